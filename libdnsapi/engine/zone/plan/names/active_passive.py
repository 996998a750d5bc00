"""Compares a passive cluster's items with the provider, and offers what an activation would take over. Pure.

As for a preview, the ordinary rules decide on a draft that is thrown away. No result has a mark.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from libdnsapi.api.dns.fields.adoptable import Adoptable
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole
from libdnsapi.engine.zone.model.items import Item, ItemFacts
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.previews import without_history
from libdnsapi.engine.zone.plan.names.records import decide_name

_OBSTACLES = frozenset({Reason.PROVIDER_CONFLICT, Reason.EXTERNAL_RESOURCE_NOT_FOUND})


def describe_publisher(role: StoredRole, own_name: str) -> str:
    """Return what a passive item says about the active cluster."""
    if role.is_displaced(own_name):
        return (
            f"Another cluster that is also named {role.active} has taken over this Zone, so no change made here is "
            "published. Tell the Zone's owner, who can take it back."
        )
    if role.active:
        return f"Cluster {role.active} publishes this Zone."
    return "No cluster is known to publish this Zone."


def decide_passive(items: Iterable[Item], context: ZoneContext, who: str) -> dict[ObjectKey, RecordOutcome]:
    """Return the result of each passive item. `who` comes from `describe_publisher`."""
    results: dict[ObjectKey, RecordOutcome] = {}
    names: dict[str, list[Item]] = {}
    for item in items:
        if item.leaving:
            # The record is the active cluster's, so there is nothing to delete.
            results[item.key] = outcomes.completed(item)
        elif item.waiting:
            # Without a mark, core ends the delay.
            results[item.key] = outcomes.without_mark(outcomes.waiting(item, WaitCause.DELETION_DELAY))
        elif item.name in context.stale_names and _is_compared(item):
            # The last comparison stays in the status until the name has been read again.
            results[item.key] = outcomes.without_mark(outcomes.outcome(item, item.facts.programmed))
        else:
            names.setdefault(item.name, []).append(_as_newcomer(item, context))

    blank = without_history(context)
    for name, at_name in names.items():
        draft = _decide(name, at_name, blank)
        offers = {key: result.adoptable for key, result in draft.outcomes.items() if result.adoptable}
        # The items without an offer may only need these takeovers, as a new member of a group does.
        if 0 < len(offers) < len(at_name):
            tokens = frozenset(offer.token for offer in offers.values())
            draft = _decide(name, at_name, replace(blank, adoption=replace(blank.adoption, confirmed=tokens)))
        for item in at_name:
            results[item.key] = _report_comparison(item, draft, offers.get(item.key), blank, who)
    return results


def _is_compared(item: Item) -> bool:
    """Return True if the item's status has a passive cluster's result for its current generation."""
    programmed = item.facts.programmed
    return programmed is not None and programmed.reason == Reason.PASSIVE and programmed.generation == item.generation


def _as_newcomer(item: Item, context: ZoneContext) -> Item:
    """Return the item without a claim to an existing record, so that the list of an activation shows each."""
    adopts = item.adopts and context.state_of(item).observed is None
    allowed = item.allowed or item.is_unconfirmed
    return replace(item, facts=ItemFacts(), adopts=adopts, allowed=allowed, restored=None, disposable=False)


def _decide(name: str, items: Sequence[Item], context: ZoneContext) -> NameDraft:
    return decide_name(list(map(context.state_of, items)), NameDraft(name, context.records.get(name, ())), context)


def _report_comparison(
    item: Item, draft: NameDraft, offer: Adoptable | None, context: ZoneContext, who: str
) -> RecordOutcome:
    """Return whether the provider has a passive item's record, and what would keep an activation from publishing it."""
    decided = draft.outcomes.get(item.key)
    if decided is not None and _prevents_comparison(item, decided, context):
        return decided

    state = context.state_of(item)
    obstacle = _describe_obstacle(state, decided)
    if state.is_as_desired:
        cause = WaitCause.PASSIVE_EQUAL
    elif state.observed or obstacle:
        cause = WaitCause.PASSIVE_DIFFERING
    else:
        cause = WaitCause.PASSIVE_MISSING

    about = who
    if obstacle and offer is None:
        about = f"{who} An activation alone would not publish it: {obstacle}"
    return replace(outcomes.waiting(item, cause, about), adoptable=offer)


def _prevents_comparison(item: Item, decided: RecordOutcome, context: ZoneContext) -> bool:
    """Return True if the item is invalid, refused or not read yet. Its status must say that, as in an active ledger."""
    if item.invalid_adoption or not item.allowed or item.name in context.stale_names:
        return True
    return decided.programmed is not None and decided.programmed.reason == Reason.PROVIDER_INVALID_REQUEST


def _describe_obstacle(state: RecordState, decided: RecordOutcome | None) -> str:
    """Return why the ordinary rules would not publish the item, or ""."""
    programmed = decided.programmed if decided else None
    if programmed is None or programmed.reason not in _OBSTACLES or not programmed.message:
        return ""
    # For an excluding type, the usual advice would delete a live record of the active cluster.
    other_types = {found.key.type for found in state.seen} - {state.item.type}
    for type_ in sorted(other_types):
        if state.dialect.excludes(type_, state.item.type):
            return f"this name has a record of type {type_}."
    return programmed.message
