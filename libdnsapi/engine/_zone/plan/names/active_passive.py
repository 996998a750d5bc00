"""Compares a passive cluster's items with the provider, and offers what an activation would take over. Pure.

As for a preview, the ordinary rules decide on a draft that is thrown away. No result has a mark.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns._adoptable import Adoptable
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.items import Item, ItemFacts
from libdnsapi.engine._zone.model.outcomes import RecordOutcome
from libdnsapi.engine._zone.plan.evidence.context import ZoneContext
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.previews import without_history
from libdnsapi.engine._zone.plan.names.records import decide_name

_OBSTACLES = frozenset({Reason.PROVIDER_CONFLICT, Reason.EXTERNAL_RESOURCE_NOT_FOUND})


def decide_passive(items: Iterable[Item], context: ZoneContext, active: str) -> dict[ObjectKey, RecordOutcome]:
    """Return the result of each passive item. `active` names the active cluster, if there is one."""
    results: dict[ObjectKey, RecordOutcome] = {}
    names: dict[str, list[Item]] = {}
    for item in items:
        programmed = item.facts.programmed
        is_current = programmed is not None and (programmed.reason, programmed.generation) == (
            Reason.PASSIVE,
            item.generation,
        )
        if item.leaving:
            results[item.key] = outcomes.completed(item)
        elif item.waiting:  # without a mark, core ends the delay
            results[item.key] = outcomes.without_mark(outcomes.waiting(item, WaitCause.DELETION_DELAY))
        elif is_current and item.name in context.stale_names:
            results[item.key] = outcomes.without_mark(outcomes.outcome(item, programmed))
        else:
            names.setdefault(item.name, []).append(_as_newcomer(item, context))
    blank = without_history(context)
    who = f"Cluster {active} publishes this Zone." if active else "No cluster is known to publish this Zone."
    for name, at_name in names.items():
        draft = _decide(name, at_name, blank)
        offers = {key: result.adoptable for key, result in draft.outcomes.items() if result.adoptable}
        if 0 < len(offers) < len(at_name):  # the others may only need these takeovers, as a new member does
            tokens = frozenset(offer.token for offer in offers.values())
            draft = _decide(name, at_name, replace(blank, adoption=replace(blank.adoption, confirmed=tokens)))
        results.update((item.key, _report(item, draft, offers.get(item.key), blank, who)) for item in at_name)
    return results


def _as_newcomer(item: Item, context: ZoneContext) -> Item:
    """Return the item without a claim to an existing record, so that the list of an activation shows each."""
    adopts = item.adopts and context.state_of(item).observed is None
    allowed = item.allowed or item.is_unconfirmed
    return replace(item, facts=ItemFacts(), adopts=adopts, allowed=allowed, restored=None, disposable=False)


def _decide(name: str, items: Sequence[Item], context: ZoneContext) -> NameDraft:
    return decide_name(list(map(context.state_of, items)), NameDraft(name, context.records.get(name, ())), context)


def _report(item: Item, draft: NameDraft, offer: Adoptable | None, context: ZoneContext, who: str) -> RecordOutcome:
    state, decided = context.state_of(item), draft.outcomes.get(item.key)
    programmed = decided.programmed if decided else None
    is_wrong = item.invalid_adoption or (
        programmed is not None and programmed.reason == Reason.PROVIDER_INVALID_REQUEST
    )
    if decided is not None and (is_wrong or not item.allowed or item.name in context.stale_names):
        return decided
    obstacle = programmed.message if programmed is not None and programmed.reason in _OBSTACLES else ""
    types = sorted({found.key.type for found in state.seen} - {item.type})
    if obstacle and (excluding := [type_ for type_ in types if context.dialect.excludes(type_, item.type)]):
        obstacle = f"this name has a record of type {excluding[0]}."  # the usual advice would delete a live record
    if state.is_as_desired:
        cause = WaitCause.PASSIVE_EQUAL
    else:
        cause = WaitCause.PASSIVE_DIFFERING if state.observed or obstacle else WaitCause.PASSIVE_MISSING
    about = f"{who} An activation alone would not publish it: {obstacle}" if obstacle and offer is None else who
    return replace(outcomes.waiting(item, cause, about), adoptable=offer)
