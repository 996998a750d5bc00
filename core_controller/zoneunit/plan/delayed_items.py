"""Decides about the items that outlive their claims in a protected Zone.

Such an item is left alone until it is due, or until its successor is in the ledger. `replacedBy` remembers a successor:
if that goes before it has replaced the record, the delay starts again.
"""

from collections.abc import Container, Iterable, Sequence
from dataclasses import replace

from core_controller.zoneunit.plan.addresses import entry_conflict
from core_controller.zoneunit.plan.adoption import adoption_verdict
from core_controller.zoneunit.plan.decisions import ClaimDecision, NameState
from core_controller.zoneunit.plan.delayed_successors import (
    Decisions,
    foreign_successors,
    live_place,
    own_successors,
    ready_successor,
)
from core_controller.zoneunit.plan.delays import delayed
from core_controller.zoneunit.plan.due import is_due, is_held, is_paused
from core_controller.zoneunit.plan.ownership import age, desired_item, leaving, newest_places
from core_controller.zoneunit.plan.record_acceptance import rules_verdict
from core_controller.zoneunit.plan.returns import free_key, is_copy
from core_controller.zoneunit.plan.revocations import is_answered, revoked
from core_controller.zoneunit.plan.withdrawals import delegates_to, withdrawn
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PlacedItem
from libdnsapi.api._deletion_delay import WITHDRAWAL
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns._addresses import ADDRESS_TYPES


def let_others_in(name: NameState, group: NameGroup) -> bool:
    """Let the oldest claim of another namespace pass the items that are due. Return False if one must still wait.

    All items in its way become free together. Otherwise the first would be deleted while the last still blocks.
    """
    if not any(foreign_successors(name, group, item) for _, item in _delayed(group)):
        return True
    free = [(place, item) for place, item in _delayed(group) if not own_successors(name, group, item)]
    keys = {item.key for _, item in free}
    asking = [new for _, item in free for new in foreign_successors(name, group, item) if _can_enter(name, new, keys)]
    if not asking:
        return True
    first = min(asking, key=lambda new: (live_place(new) is None, age(new)))
    free = [(place, item) for place, item in free if _blocks(name, group, item, first)]
    if live_place(first) is None and not all(_is_given_up(name, group, place, item) for place, item in free):
        return False
    keys, heir = {item.key for _, item in free}, {"yields_to": first.claim.key.namespace}
    name.owners[:] = [
        replace(one, item=one.item.model_copy(update=heir)) if one.key in keys else one for one in name.owners
    ]
    return True


def decide_delayed(name: NameState, group: NameGroup, decided: Iterable[ClaimDecision], *, is_open: bool) -> None:
    """Edit the delayed items of a name, after its claims are decided. `is_open`: no other namespace waits."""
    decisions = {decision.facts.claim.key: decision for decision in decided}
    for place, item in _delayed(group):
        if place.foreign or name.placement.planned(place.ref, item.key) or is_copy(group, item):
            continue
        if _has_no_record(place):
            wanted = item if item.is_leaving else leaving(item)
        elif free_key(name, group, place, item):
            continue
        elif item.skips_delay == WITHDRAWAL or any(
            delegates_to(item, zone, name.snapshot.key) for zone in group.ending
        ):
            wanted = withdrawn(name.snapshot, item)
        elif successors := _successors(name, group, item, decisions):
            wanted = _for_successors(name, place, item, successors, decisions)
        else:
            is_urgent = (
                bool(item.skips_delay) and place.cause == WaitCause.DELETION_DELAY and not is_held(name.snapshot)
            )
            is_awaited = not (is_open or is_urgent) and bool(foreign_successors(name, group, item))
            wanted = _without_successor(name, place, item, is_awaited=is_awaited)
        if wanted != item:
            name.placement.update(place, wanted)


def _delayed(group: NameGroup) -> list[tuple[PlacedItem, RecordSetItem]]:
    places = newest_places(group.items).values()
    return [(place, place.item) for place in places if place.item and place.item.is_delayed and not place.is_clean]


def _can_enter(name: NameState, new: ClaimFacts, free: Container[ObjectKey]) -> bool:
    """Return True if nothing but these items keeps a claim out."""
    if live_place(new) is not None:
        return True
    snapshot, item = name.snapshot, desired_item(new)
    lost = entry_conflict(snapshot, item, [one for one in name.owners if one.key not in free])
    return not (lost or rules_verdict(snapshot, new) or adoption_verdict(snapshot, new, item))


def _blocks(name: NameState, group: NameGroup, item: RecordSetItem, new: ClaimFacts) -> bool:
    are_addresses = item.type in ADDRESS_TYPES and new.claim.spec.type in ADDRESS_TYPES
    return are_addresses or bool(foreign_successors(name, group, item))


def _is_given_up(name: NameState, group: NameGroup, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if another namespace may replace the record. The guard must have judged the deletion before."""
    if item.is_leaving:
        return not foreign_successors(name, group, item)
    is_judged = place.cause == WaitCause.DELETION_DELAY and not item.is_revoked and not is_held(name.snapshot)
    return is_judged and not item.replaced_by and is_due(name.snapshot, item)


def _has_no_record(place: PlacedItem) -> bool:
    """Return True if the provider has found nothing to keep. While a write may still arrive, it names another cause."""
    if place.is_marked or place.has_saved_result or place.cause != WaitCause.DELETION_DELAY:
        return False
    return not place.unobserved or (place.item is not None and place.item.is_leaving)


def _successors(name: NameState, group: NameGroup, item: RecordSetItem, decisions: Decisions) -> list[ClaimFacts]:
    """Return the claims that keep the record alive. Those of other namespaces count once they are admitted."""
    foreign = ((new, decisions.get(new.claim.key)) for new in foreign_successors(name, group, item))
    admitted = [new for new, said in foreign if live_place(new) or (said is not None and _enters(said))]
    return admitted or own_successors(name, group, item)


def _enters(decision: ClaimDecision) -> bool:
    return decision.awaits_finalizer or (decision.verdict is not None and decision.verdict.is_true)


def _for_successors(
    name: NameState, place: PlacedItem, item: RecordSetItem, successors: Sequence[ClaimFacts], decisions: Decisions
) -> RecordSetItem:
    if (ready := ready_successor(name, place, successors, decisions)) is not None:
        return leaving(item, ready.name).model_copy(update={"yields_to": ready.namespace})
    first = successors[0].claim.key
    is_coming = first in decisions and decisions[first].awaits_finalizer  # not worth a write
    is_noted = first.namespace == item.key.namespace and not is_coming
    return _waiting(name, place, item).model_copy(update={"replaced_by": first.name if is_noted else item.replaced_by})


def _without_successor(name: NameState, place: PlacedItem, item: RecordSetItem, *, is_awaited: bool) -> RecordSetItem:
    """Restart the delay, request the deletion, or wait. `is_awaited`: another namespace is yet to be let in."""
    snapshot = name.snapshot
    if item.replaced_by:
        return delayed(snapshot, _waiting(name, place, item))
    if item.is_leaving:
        goes = not is_paused(snapshot) and not (is_awaited and place.cause == WaitCause.CONFIRMATION)
    else:
        goes = is_due(snapshot, item) and not is_awaited
    return leaving(item) if goes and not _has_refused_sibling(name, item) else _waiting(name, place, item)


def _has_refused_sibling(name: NameState, item: RecordSetItem) -> bool:
    groups = {(each.key.namespace, each.spec.type) for each in name.refused_members}
    return bool(item.set_identifier) and (item.key.namespace, item.type) in groups


def _waiting(name: NameState, place: PlacedItem, item: RecordSetItem) -> RecordSetItem:
    if item.is_revoked and is_answered(place):
        return item.model_copy(update={"deletion_revoked_at": None})
    return revoked(item, name.snapshot.now)
