"""Decides about the items that outlive their claims in a protected Zone.

Such an item is left alone until it is due, or until its successor is in the ledger. `replacedBy` remembers a successor:
if that goes before it has replaced the record, the delay starts again.
"""

from collections.abc import Container, Iterable, Sequence
from dataclasses import replace

from core_controller.zoneunit.plan.acceptance.adoption import adoption_verdict
from core_controller.zoneunit.plan.acceptance.record_sets import rules_verdict
from core_controller.zoneunit.plan.deletion.delays import delayed
from core_controller.zoneunit.plan.deletion.due import after_outage, is_due, is_paused
from core_controller.zoneunit.plan.deletion.withdrawals import delegates_to, withdrawn
from core_controller.zoneunit.plan.ownership.addresses import entry_conflict
from core_controller.zoneunit.plan.ownership.conflicts import age
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, NameState
from core_controller.zoneunit.plan.ownership.delayed_successors import (
    Decisions,
    foreign_successors,
    live_place,
    own_successors,
    ready_successor,
)
from core_controller.zoneunit.plan.ownership.items import desired_item, newest_places
from core_controller.zoneunit.plan.ownership.returns import free_key, is_copy
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PlacedItem
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._deletion_delay import WITHDRAWAL
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns._addresses import ADDRESS_TYPES


def let_others_in(name: NameState, group: NameGroup) -> set[ObjectKey]:
    """Offer records that are due for deletion to the oldest RecordSets of other namespaces that want to replace them.

    Return the keys of the ledger items that a RecordSet still waits for.
    All items in a claim's way become free together. Otherwise the first would be deleted while the last still blocks.
    """
    conflicting = {item.key: foreign_successors(name, group, item) for _, item in _delayed(group)}
    if not any(conflicting.values()):
        return set()
    free = {item.key: (place, item) for place, item in _delayed(group) if not own_successors(name, group, item)}
    asking = {new.claim.key: new for key in free for new in conflicting[key]}
    heirs: dict[ObjectKey, str] = {}
    awaited: set[ObjectKey] = set()
    for new in sorted(asking.values(), key=lambda new: (live_place(new) is None, age(new))):
        namespace = new.claim.key.namespace
        way = {
            key
            for key, (_, item) in free.items()
            if heirs.get(key) != namespace and _blocks(item, new, conflicting[key])
        }
        if way & (awaited | heirs.keys()) or not _can_enter(name, new, free):
            continue
        if live_place(new) is not None or all(_is_given_up(name, group, *free[key]) for key in way):
            heirs |= dict.fromkeys(way, namespace)
        else:
            awaited |= way
    name.owners[:] = [
        replace(one, item=transitions.hand_over(one.item, heirs[one.key])) if one.key in heirs else one
        for one in name.owners
    ]
    return {key for key in awaited if conflicting[key]}


def decide_delayed(
    name: NameState, group: NameGroup, decided: Iterable[ClaimDecision], awaited: Container[ObjectKey]
) -> None:
    """Update a DNS name's ledger items whose deletion is delayed, after its RecordSets are decided.

    `awaited` are the items that a RecordSet of another namespace waits for.
    """
    decisions = {decision.facts.claim.key: decision for decision in decided}
    for place, item in _delayed(group):
        if place.foreign or name.placement.planned(place.ref, item.key) or is_copy(group, item):
            continue
        if _has_no_record(place):
            wanted = item if item.is_leaving else transitions.request_deletion(item)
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
                bool(item.skips_delay)
                and place.cause == WaitCause.DELETION_DELAY
                and not name.snapshot.holds_deletions()
            )
            is_awaited = item.key in awaited and not is_urgent and not item.is_unconfirmed
            wanted = _without_successor(name, place, item, is_awaited=is_awaited)
        if wanted != item:
            name.placement.update(place, wanted)


def _delayed(group: NameGroup) -> list[tuple[PlacedItem, RecordSetItem]]:
    places = newest_places(group.items).values()
    return [(place, place.item) for place in places if place.item and place.item.is_delayed and not place.is_clean]


def _can_enter(name: NameState, new: ClaimFacts, free: Container[ObjectKey]) -> bool:
    """Return True if a RecordSet is in the ledger, or could enter it once the items in `free` are gone."""
    if live_place(new) is not None:
        return True
    snapshot, item = name.snapshot, desired_item(new)
    lost = entry_conflict(snapshot, item, [one for one in name.owners if one.key not in free])
    return not (lost or rules_verdict(snapshot, new) or adoption_verdict(snapshot, new, item))


def _blocks(item: RecordSetItem, new: ClaimFacts, conflicting: Iterable[ClaimFacts]) -> bool:
    are_addresses = item.type in ADDRESS_TYPES and new.claim.spec.type in ADDRESS_TYPES
    return (are_addresses and live_place(new) is None) or any(one is new for one in conflicting)


def _is_given_up(name: NameState, group: NameGroup, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if another namespace may replace a deleted record. The deletion guard must have checked it first."""
    if item.is_unconfirmed:
        return False  # its claim may have come back since the backup
    if item.is_leaving:
        return not foreign_successors(name, group, item)
    is_judged = place.cause == WaitCause.DELETION_DELAY and not item.is_revoked and not name.snapshot.holds_deletions()
    return is_judged and not item.replaced_by and is_due(name.snapshot, item)


def _has_no_record(place: PlacedItem) -> bool:
    """Return True if the provider has no record for a ledger item whose deletion is delayed.

    While a write may still arrive, the provider reports another cause than the deletion delay.
    """
    if place.is_marked or place.has_saved_result or place.cause != WaitCause.DELETION_DELAY:
        return False
    return not place.unobserved or (place.item is not None and place.item.is_leaving)


def _successors(name: NameState, group: NameGroup, item: RecordSetItem, decisions: Decisions) -> list[ClaimFacts]:
    """Return the RecordSets for which a deleted record stays published. Other namespaces' count once admitted."""
    foreign = ((new, decisions.get(new.claim.key)) for new in foreign_successors(name, group, item))
    admitted = [new for new, said in foreign if live_place(new) or (said is not None and _enters(said))]
    return admitted or own_successors(name, group, item)


def _enters(decision: ClaimDecision) -> bool:
    return decision.awaits_finalizer or (decision.verdict is not None and decision.verdict.is_true)


def _for_successors(
    name: NameState, place: PlacedItem, item: RecordSetItem, successors: Sequence[ClaimFacts], decisions: Decisions
) -> RecordSetItem:
    if (ready := ready_successor(name, place, successors, decisions)) is not None:
        return transitions.hand_over(item, ready.namespace, ready.name)
    first = successors[0].claim.key
    is_coming = first in decisions and decisions[first].awaits_finalizer  # not worth a write
    is_noted = first.namespace == item.key.namespace and not is_coming
    return transitions.await_successor(_waiting(name, place, item), first.name if is_noted else item.replaced_by)


def _without_successor(name: NameState, place: PlacedItem, item: RecordSetItem, *, is_awaited: bool) -> RecordSetItem:
    """Restart an item's delay, request its deletion, or wait.

    `is_awaited` means that another namespace waits for the name and is not admitted yet.
    """
    snapshot = name.snapshot
    if item.successor_namespace != item.key.namespace and snapshot.must_go_now(item):
        item = transitions.forget_successor(item)
    if item.replaced_by:
        return delayed(snapshot, _waiting(name, place, item))
    if item.is_leaving:
        goes = not is_paused(snapshot) and not (is_awaited and place.cause == WaitCause.CONFIRMATION)
    else:
        goes = is_due(snapshot, item) and not is_awaited
    if goes and not _has_refused_sibling(name, item):
        return transitions.request_deletion(item)
    return after_outage(snapshot, _waiting(name, place, item))


def _has_refused_sibling(name: NameState, item: RecordSetItem) -> bool:
    groups = {(each.key.namespace, each.spec.type) for each in name.refused_members}
    return bool(item.set_identifier) and (item.key.namespace, item.type) in groups


def _waiting(name: NameState, place: PlacedItem, item: RecordSetItem) -> RecordSetItem:
    if item.is_revoked and place.is_settled:
        return transitions.end_revocation(item)
    return transitions.revoke(item, name.snapshot.now)
