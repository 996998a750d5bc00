"""Predicts the results of items that are only a preview. Pure.

The ordinary rules decide, on a draft that is then thrown away. A preview never gets a mark or a change.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.descriptions import difference, same_answers, shown
from libdnsapi.engine.zone.model.items import ConditionValue, Item, ItemFacts
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, outcome, unprogrammed
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.records import decide_name

ByName = Mapping[str, Sequence[Item]]


def without_previews(found: ByName) -> tuple[ByName, list[Item]]:
    """Return the items that can own a record set by name, and the previews."""
    previews = [item for at_name in found.values() for item in at_name if item.preview]
    if not previews:
        return found, previews
    others = {name: [item for item in at_name if not item.preview] for name, at_name in found.items()}
    return {name: at_name for name, at_name in others.items() if at_name}, previews


def decide_previews(previews: Iterable[Item], context: ZoneContext) -> dict[ObjectKey, RecordOutcome]:
    """Return the result of each preview. A deleted one has nothing to clean up."""
    results: dict[ObjectKey, RecordOutcome] = {}
    names: dict[str, list[Item]] = {}
    for item in previews:
        if item.leaving:
            results[item.key] = outcomes.completed(item)
        else:
            names.setdefault(item.name, []).append(replace(item, facts=ItemFacts()))
    blank = without_history(context)
    for name, items in names.items():
        draft = decide_name(list(map(blank.state_of, items)), NameDraft(name, context.records.get(name, ())), blank)
        results.update((item.key, _result(item, draft, context)) for item in items)
    return results


def is_decided(item: Item, result: RecordOutcome) -> bool:
    """Return True if a preview's status has a result that only an edit or a new read can change."""
    programmed = result.programmed
    if programmed is None or programmed.reason == Reason.PROVIDER_CHANGE_DEFERRED:
        return False
    if programmed.cause == WaitCause.UNMANAGED_NAME:  # that depends on other names, and on the Zone's rules
        return False
    return outcomes.says_nothing_new(item, result)


def without_history(context: ZoneContext) -> ZoneContext:
    """Return the context without the state that earlier items with the same keys have left in it."""
    return ZoneContext(
        context.now,
        context.dialect,
        context.zone_id,
        context.records,
        stale_names=context.stale_names,
        serving=context.serving,
        denied=context.denied,
        is_shared=context.is_shared,
        other_active=context.other_active,
        items=context.items,
        domain=context.domain,
        surroundings=context.surroundings and replace(context.surroundings, with_previews=True),
        adoption=replace(context.adoption, restored=frozenset(), confirmed=frozenset()),
    )


def _result(item: Item, draft: NameDraft, context: ZoneContext) -> RecordOutcome:
    decided = draft.outcomes.get(item.key)
    if decided is not None and decided.mark is None:
        return decided
    return outcome(item, _prediction(item, draft, context))


def _prediction(item: Item, draft: NameDraft, context: ZoneContext) -> ConditionValue:
    dialect = context.dialect
    provider = context.dialect.words.provider
    desired = draft.creates.get(item.key)
    observed = draft.observed(item)
    if desired is None:
        return unprogrammed(item, Reason.WOULD_ADOPT, "Preview: the record set would be taken over as it is.")
    if observed is None:
        return unprogrammed(item, Reason.WOULD_CREATE, f"Preview: {shown(desired, dialect)} would be created.")
    theirs, ours = difference(observed, desired, dialect)
    reason = Reason.WOULD_CORRECT if same_answers(desired, observed, dialect) else Reason.WOULD_OVERWRITE
    return unprogrammed(item, reason, f"Preview: {provider} has {theirs}, which would become {ours}.")
