"""Decides about one owner name. Begin with `STEPS`; `libdnsapi/ledger/lifecycle.py` has the states of an item."""

from collections.abc import Callable
from enum import Enum, auto

from core_controller.zoneunit.facts.placed_items import PlacedItem, is_item_of
from core_controller.zoneunit.facts.quota_room import QuotaRoom
from core_controller.zoneunit.plan.acceptance.record_sets import ZoneVerdicts
from core_controller.zoneunit.plan.deletion.claim_deletion import Deletion
from core_controller.zoneunit.plan.deletion.cleanup import clean_up, evict_duplicates
from core_controller.zoneunit.plan.deletion.delayed_items import decide_delayed_items
from core_controller.zoneunit.plan.deletion.delays import after_its_claim
from core_controller.zoneunit.plan.deletion.deleted_claims import decide_deleted
from core_controller.zoneunit.plan.deletion.handovers import (
    hand_over_pipeline_records,
    offer_due_records,
    offer_pipeline_records,
)
from core_controller.zoneunit.plan.deletion.kept_records import decide_kept_records
from core_controller.zoneunit.plan.deletion.quota_disposables import guard_ordinary_records
from core_controller.zoneunit.plan.deletion.releases import release_without_item
from core_controller.zoneunit.plan.deletion.reservations import reserve_delayed_items
from core_controller.zoneunit.plan.deletion.withdrawals import decide_withdrawal
from core_controller.zoneunit.plan.ownership.conflicts import age, name_owners
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, earlier_claim_leaves
from core_controller.zoneunit.plan.ownership.follower_overrides import annotate_displaced_copies
from core_controller.zoneunit.plan.ownership.items import newest_place
from core_controller.zoneunit.plan.ownership.live_claims import decide_evicted, decide_live, kept_verdict
from core_controller.zoneunit.plan.ownership.marked_namespaces import evict_unproven, offer_marked_names
from core_controller.zoneunit.plan.ownership.members import refused_members
from core_controller.zoneunit.plan.ownership.moves import find_moves
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.new_claims import decide_newcomer
from core_controller.zoneunit.plan.ownership.orphans import note_orphans
from core_controller.zoneunit.plan.ownership.quotas import store_totals
from core_controller.zoneunit.plan.ownership.returns import AWAITS_PROVIDER, returns_to
from core_controller.zoneunit.plan.ownership.waiting_line import tell_who_is_next
from core_controller.zoneunit.plan.ownership.waiting_teams import (
    decide_overruled,
    evict_waiting_teams,
    offer_names_of_waiting_teams,
)
from core_controller.zoneunit.plan.placement import ItemPlacement
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.ledger.lifecycle import ItemState, state_of


class Presence(Enum):
    """What has become of the RecordSet of an item. If it is missing, the steps about items decide."""

    LIVE = auto()
    DELETED = auto()
    """It is being deleted, and a finalizer keeps it."""
    RECREATED = auto()
    """It has the item's key, but asks for another name, type or set identifier."""


def decide_name(
    snapshot: UnitSnapshot, zone: ZoneVerdicts, group: NameGroup, placement: ItemPlacement, room: QuotaRoom
) -> list[ClaimDecision]:
    """Decide about every claim of one owner name, and put the changes of its items into `placement`."""
    name = NameState(snapshot, zone, group, placement, room)
    for step in STEPS:
        step(name)
    return list(name.decisions.values())


def _find_owners(name: NameState) -> None:
    name.owners = name_owners(name.snapshot, name.group, frozenset(name.evicted))
    name.refused_members = refused_members(name.snapshot, name.zone, name.group)
    name.moves = find_moves(name)


def _decide_claims_without_item(name: NameState) -> None:
    """Decide about the oldest first. A claim that wants its delayed item back competes like a new one."""
    outside = (candidate for candidate in name.group.claims if newest_place(candidate) is None or returns_to(candidate))
    for facts in sorted(outside, key=age):
        is_deleted = facts.claim.metadata.deleting
        decision = release_without_item(name.snapshot, facts) if is_deleted else decide_newcomer(name, facts)
        name.entering[facts.claim.key] = name.decisions[facts.claim.key] = decision


def _decide_claims_with_item(name: NameState) -> None:
    """Decide about deleted claims last, because they depend on their successors."""
    for facts in sorted(name.group.claims, key=lambda facts: facts.claim.metadata.deleting):
        if facts.claim.key in name.entering:
            continue
        place = newest_place(facts)
        if place is not None and place.item is not None:
            name.decisions[facts.claim.key] = _decide(name, facts, place, place.item)


def _decide(name: NameState, facts: ClaimFacts, place: PlacedItem, item: RecordSetItem) -> ClaimDecision:
    match _presence(facts.claim, item), state_of(item):
        case Presence.DELETED, _:
            decision = decide_deleted(Deletion(name, facts, place, item))
        case _, ItemState.DELAYED | ItemState.DELETING if item.is_delayed:
            decision = ClaimDecision(facts, AWAITS_PROVIDER)  # the item moves to another key first
        case _ if item.key in name.evicted:
            decision = decide_evicted(name, facts)
        case Presence.RECREATED, ItemState.DELETING:
            decision = ClaimDecision(facts, earlier_claim_leaves(facts))
        case Presence.RECREATED, _:
            name.placement.update(place, after_its_claim(name.snapshot, item))  # no pass over its own name would see it
            decision = ClaimDecision(facts, earlier_claim_leaves(facts))
        case Presence.LIVE, ItemState.DELETING:
            decision = decide_withdrawal(name, facts, place) or decide_evicted(name, facts)
        case Presence.LIVE, _ if item.key in name.overruled:
            decision = decide_overruled(name, facts, place, item)
        case Presence.LIVE, ItemState.KEPT | ItemState.RESERVED if verdict := kept_verdict(name, facts, item):
            decision = ClaimDecision(facts, verdict)
        case _:
            decision = decide_withdrawal(name, facts, place) or decide_live(name, facts, place, item)
    return decision


def _presence(claim: RecordSet, item: RecordSetItem) -> Presence:
    if claim.metadata.deleting:
        return Presence.DELETED
    return Presence.LIVE if is_item_of(item, claim) else Presence.RECREATED


STEPS: tuple[Callable[[NameState], None], ...] = (
    # Which items own the name?
    note_orphans,
    clean_up,
    evict_duplicates,
    _find_owners,
    # Which of them make way for a successor?
    offer_pipeline_records,
    decide_kept_records,
    reserve_delayed_items,
    offer_due_records,
    offer_names_of_waiting_teams,
    offer_marked_names,
    # What happens to each RecordSet?
    _decide_claims_without_item,
    tell_who_is_next,
    hand_over_pipeline_records,
    _decide_claims_with_item,
    annotate_displaced_copies,
    evict_waiting_teams,
    evict_unproven,
    # What happens to the records that wait?
    decide_delayed_items,
    # Which records do the guard and the quotas count from now on?
    guard_ordinary_records,
    store_totals,
)
"""If two steps change the same item, the later one counts."""
