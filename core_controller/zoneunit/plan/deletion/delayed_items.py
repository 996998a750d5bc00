"""Decides about the items with a delay: the deletions of a protected Zone, and those that wait for a successor.

Such an item is left alone until it is due, or until its successor is in the ledger. `replacedBy` remembers a successor:
if that goes before it has replaced the record, the delay starts again. In a Zone without protection the delay is
zero at first, and `REVERT_TIME` when it starts again.
"""

from collections.abc import Sequence

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.deletion.choices import apply_choice
from core_controller.zoneunit.plan.deletion.delays import delayed
from core_controller.zoneunit.plan.deletion.due import after_outage, is_due, is_zone_halted
from core_controller.zoneunit.plan.deletion.reservations import is_to_keep
from core_controller.zoneunit.plan.deletion.withdrawals import delegates_to, withdrawn
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.items import live_place
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.readiness import ready_successor, refused_successor
from core_controller.zoneunit.plan.ownership.returns import free_key, is_copy
from core_controller.zoneunit.plan.ownership.successors import (
    are_standbys,
    foreign_successors,
    own_successors,
    provider_refuses,
)
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._deletion_delay import WITHDRAWAL
from libdnsapi.api._lifecycle import successor_of
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns.zoneunit import RecordSetItem


def decide_delayed_items(name: NameState) -> None:
    """Update the items with a delay, after the RecordSets of their name are decided."""
    for place, item in name.delayed_items():
        is_open = not (place.foreign or name.placement.planned(place.ref, item.key) or is_copy(name.group, item))
        if is_open and (wanted := _next(name, place, item)) != item:
            name.placement.update(place, wanted)


def _next(name: NameState, place: PlacedItem, item: RecordSetItem) -> RecordSetItem:
    if _has_no_record(place):
        return item if item.is_leaving else transitions.request_deletion(item)
    if free_key(name, place, item):
        return item  # a new RecordSet needs its key, so it moves to another one first
    if item.skips_delay == WITHDRAWAL or any(delegates_to(item, one, name.snapshot.key) for one in name.group.ending):
        return withdrawn(name.snapshot, item)
    if chosen := apply_choice(name.snapshot, item):
        return chosen
    successors = _successors(name, item)
    if not successors and _awaits_manifests(name, item):
        return transitions.orphan(_waiting(name, place, item))
    item = transitions.reclaim(item) if item.orphaned else item
    wanted = for_successors(name, place, item, successors) if successors else _without_successor(name, place, item)
    # Only the request shows that the provider refuses this successor. If it were revoked, it would be made again.
    return item if not wanted.is_leaving and _is_offered_in_vain(name, item) else wanted


def _awaits_manifests(name: NameState, item: RecordSetItem) -> bool:
    """Return True if a record's successor went with its CRD. Nobody took it back, so the record stays for it."""
    snapshot = name.snapshot
    is_missing = item.orphaned or (item.replaced_by and snapshot.lacks_record_sets)
    return bool(is_missing) and not (snapshot.zone_deleting or snapshot.ends_wait_of(item))


def _is_offered_in_vain(name: NameState, item: RecordSetItem) -> bool:
    """Return True if a record without a delay goes to another namespace, whose RecordSet the provider refuses."""
    if item.successor_namespace == item.key.namespace or not name.snapshot.has_no_delay(item):
        return False
    live = (one for one in name.group.claims if not one.claim.metadata.deleting)
    return any(tuple(one.claim.key) == successor_of(item) and provider_refuses(one) for one in live)


def _has_no_record(place: PlacedItem) -> bool:
    """Return True if the provider has no record for a ledger item whose deletion is delayed.

    While a write may still arrive, the provider reports another cause than the deletion delay.
    """
    if place.is_marked or place.has_saved_result or place.cause != WaitCause.DELETION_DELAY:
        return False
    return not place.unobserved or (place.item is not None and place.item.is_leaving)


def _successors(name: NameState, item: RecordSetItem) -> list[ClaimFacts]:
    """Return the RecordSets for which a deleted record stays published.

    Another namespace is admitted only while the record's own has no successor. From then on, the name is theirs.
    """
    foreign = ((new, name.decisions.get(new.claim.key)) for new in foreign_successors(name, item))
    admitted = [new for new, said in foreign if live_place(new) or (said is not None and _enters(said))]
    return admitted or own_successors(name, item)


def _enters(decision: ClaimDecision) -> bool:
    return decision.awaits_finalizer or (decision.verdict is not None and decision.verdict.is_true)


def for_successors(
    name: NameState, place: PlacedItem, item: RecordSetItem, successors: Sequence[ClaimFacts]
) -> RecordSetItem:
    """Hand a waiting record over if its successors are ready. Otherwise note that it stays for them."""
    first = refused_successor(name, successors) or successors[0].claim.key
    ready = ready_successor(name, place, successors)
    is_own = first.namespace == item.key.namespace
    is_early = is_own and are_standbys(name, successors, item)
    if ready is not None and not is_early:
        return transitions.hand_over(item, *ready)
    is_coming = _enters(name.decisions[first]) if is_early else name.decisions[first].awaits_finalizer
    is_noted = is_own and not is_coming  # a note costs a write, and restarts the delay when it ends
    return transitions.await_successor(_waiting(name, place, item), first.name if is_noted else item.replaced_by)


def _without_successor(name: NameState, place: PlacedItem, item: RecordSetItem) -> RecordSetItem:
    """Restart an item's delay, request its deletion, or wait."""
    snapshot, is_awaited = name.snapshot, _is_awaited(name, place, item)
    is_offered = item.successor_namespace != item.key.namespace
    if is_offered and is_to_keep(name, item):
        return transitions.revoke(item, snapshot.now)  # the request to keep it would not cover a new delay
    if is_offered and snapshot.has_no_delay(item):
        item = transitions.forget_successor(item)
    if item.replaced_by:
        return delayed(snapshot, _waiting(name, place, item))
    if item.is_leaving:
        can_stop = place.cause in {WaitCause.CONFIRMATION, WaitCause.LOST_ANSWER}
        goes = not is_zone_halted(snapshot) and not (is_awaited and can_stop)
    else:
        goes = is_due(snapshot, item) and not is_awaited
    if goes and not _has_refused_sibling(name, item):
        return transitions.request_deletion(item)
    return after_outage(snapshot, _waiting(name, place, item))


def _is_awaited(name: NameState, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if a record stays for another namespace whose RecordSet is not admitted yet.

    A provider controller that knows no delays would never report on one, so its records are simply deleted.
    """
    knows_no_delays = (
        name.snapshot.waits_only_for_successor(item) and place.has_answer and not (place.cause or place.has_digest)
    )
    is_entering = any(_enters(said) for key, said in name.entering.items() if key.namespace != item.key.namespace)
    return (is_entering or item.key in name.awaited) and not (item.is_unconfirmed or knows_no_delays)


def _has_refused_sibling(name: NameState, item: RecordSetItem) -> bool:
    groups = {(each.key.namespace, each.spec.type) for each in name.refused_members}
    return bool(item.set_identifier) and (item.key.namespace, item.type) in groups


def _waiting(name: NameState, place: PlacedItem, item: RecordSetItem) -> RecordSetItem:
    if item.is_revoked and place.is_settled:
        return transitions.end_revocation(item)
    return transitions.revoke(item, name.snapshot.now)
