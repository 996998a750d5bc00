"""Decides about one owner name: clean up its items, then let claims in, update or remove them."""

from collections import Counter

from core_controller.zoneunit.plan.acceptance.record_sets import ZoneVerdicts
from core_controller.zoneunit.plan.deletion.delayed_items import decide_delayed, let_others_in
from core_controller.zoneunit.plan.deletion.delays import after_its_claim, decide_delay
from core_controller.zoneunit.plan.deletion.handovers import hand_over, make_room
from core_controller.zoneunit.plan.deletion.kept_items import decide_kept
from core_controller.zoneunit.plan.deletion.reservations import decide_reserved, keep_delayed
from core_controller.zoneunit.plan.ownership.conflicts import age, displaced_items, name_owners
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, NameState
from core_controller.zoneunit.plan.ownership.items import newest_places
from core_controller.zoneunit.plan.ownership.live_claims import decide_evicted, decide_holder
from core_controller.zoneunit.plan.ownership.members import refused_members
from core_controller.zoneunit.plan.ownership.moves import find_moves, wait_for_copy
from core_controller.zoneunit.plan.ownership.new_claims import decide_newcomer
from core_controller.zoneunit.plan.ownership.orphans import note_orphans
from core_controller.zoneunit.plan.ownership.returns import returns_to
from core_controller.zoneunit.plan.ownership.successors import is_handing_over, refused_entry, wait_for_refused
from core_controller.zoneunit.plan.placement import ItemPlacement
from core_controller.zoneunit.snapshot import NameGroup, OwnerState, UnitSnapshot
from libdnsapi.api import _transitions as transitions
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER


def decide_name(
    snapshot: UnitSnapshot, zone: ZoneVerdicts, group: NameGroup, placement: ItemPlacement
) -> list[ClaimDecision]:
    """Decide about every claim of one owner name, and put the changes of its items into `placement`."""
    if not snapshot.orphans:  # these end with their ledger
        note_orphans(group, placement)
    _clean_up(snapshot, group, placement)
    evicted = _evict(snapshot, group, placement)
    owners = name_owners(snapshot, group, evicted)
    name = NameState(snapshot, zone, owners, placement, refused_members(snapshot, zone, group))
    handovers = make_room(name, group)
    unkept = keep_delayed(name, group)
    awaited = let_others_in(name, unkept)
    places = {facts.claim.key: newest_places(facts.placed).get(facts.claim.key) for facts in group.claims}
    places.update({facts.claim.key: None for facts in group.claims if returns_to(facts)})
    newcomers = sorted((facts for facts in group.claims if places[facts.claim.key] is None), key=age)
    moves = find_moves(name, group)
    entering = [decide_newcomer(name, facts, group, moves) for facts in newcomers]
    for handover in handovers.values():
        hand_over(name, handover, entering)
    decisions = list(entering)
    for facts in sorted(group.claims, key=lambda facts: facts.claim.metadata.deleting):  # successors come first
        place = places[facts.claim.key]
        if (
            place is not None
            and facts.claim.key not in handovers
            and (delay := decide_reserved(name, facts, place) or decide_delay(name, facts, place))
        ):
            decisions.append(delay)
            continue
        if place is None or is_handing_over(name, facts, place, entering, group):
            continue
        if facts.claim.key in evicted:
            decisions.append(decide_evicted(name, facts))
        elif facts.claim.key in handovers:
            decisions.append(handovers[facts.claim.key].waiting(facts, refused_entry(entering, decisions)))
        else:
            refused = refused_entry(entering, decisions) if facts.claim.metadata.deleting else {}
            decisions.append(
                decide_kept(name, facts, place)
                or wait_for_copy(facts, place, moves, entering)
                or wait_for_refused(name, facts, place, refused, group)
                or decide_holder(name, facts, place, group)
            )
    decide_delayed(name, unkept, decisions, awaited)
    return decisions


def _evict(snapshot: UnitSnapshot, group: NameGroup, placement: ItemPlacement) -> frozenset[ObjectKey]:
    """Mark the items as deleted that lose their name to others; return the keys of their claims."""
    evicted = set()
    if any(placed.foreign for placed in group.items):
        return frozenset()  # the provider's marks in foreign slices do not count yet
    for placed in displaced_items(snapshot, group):
        if placed.item is not None:
            placement.update(placed, transitions.request_deletion(placed.item))
            evicted.add(placed.item.key)
    return frozenset(evicted)


def _clean_up(snapshot: UnitSnapshot, group: NameGroup, placement: ItemPlacement) -> None:
    """Remove old copies of moved items and items whose deletion is over; mark items of former claims as deleted.

    The old copy of a moved item goes first: if it outlived the new one it would count as the item again. It goes only
    once the provider has seen the new copy, because the caches may show a slice that does not exist any more.
    """
    newest = newest_places(group.items)
    places = Counter(placed.item.key for placed in group.items if placed.item is not None)
    claims = {facts.claim.key: facts.claim for facts in group.claims}
    for placed in group.items:
        if placed.item is None:
            continue
        key = placed.item.key
        if newest[key] is not placed:
            if newest[key].is_reported:
                placement.remove(placed, successor=newest[key])
            continue
        was_too_late = (placed.item.is_revoked or placed.item.is_waiting) and placed.is_clean
        if was_too_late and not placed.item.is_leaving:
            placement.update(placed, transitions.request_deletion(placed.item))
        elif group.owners.get(key) is OwnerState.DELETED and not (placed.item.is_leaving or placed.item.is_delayed):
            placement.update(placed, after_its_claim(snapshot, placed.item))
        claim = claims.get(key)
        if placed.item.is_leaving and _is_released(claim, placed.item) and places[key] == 1 and placed.is_clean:
            placement.remove(placed)


def _is_released(claim: RecordSet | None, item: RecordSetItem) -> bool:
    """Return True if a deleted item may leave the ledger.

    A deleted RecordSet or a withdrawn delegation must lose its finalizer first.
    """
    if claim is None or RECORDSET_FINALIZER not in claim.metadata.finalizers:
        return True
    return not claim.metadata.deleting and (
        item.is_delayed or claim.child_key is None or claim.spec.type is not item.type
    )
