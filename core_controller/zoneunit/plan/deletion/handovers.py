"""Decides when a name goes to another namespace. `ownership/successors.py` says which RecordSets want it.

The old owner is first offered to that namespace, so that its claims can enter the ledger. The deletion is requested
only when they are there. The provider then replaces the record in one change.
"""

from collections.abc import Collection, Container, Mapping
from dataclasses import dataclass

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.adoption import adoption_verdict
from core_controller.zoneunit.plan.acceptance.record_sets import rules_verdict
from core_controller.zoneunit.plan.deletion.choices import is_held
from core_controller.zoneunit.plan.deletion.delays import delayed_for_claim, entry_deadline
from core_controller.zoneunit.plan.deletion.due import is_due
from core_controller.zoneunit.plan.ownership.conflicts import age
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.items import desired_item, has_item, live_place, newest_places
from core_controller.zoneunit.plan.ownership.name_state import Handover, NameState
from core_controller.zoneunit.plan.ownership.readiness import enters_with
from core_controller.zoneunit.plan.ownership.successors import (
    find_kept_out,
    foreign_successors,
    own_successors,
    pipeline_successors,
)
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.ledger import transitions


@dataclass(frozen=True, slots=True)
class _WaitingRecord:
    """A delayed item that has no successor in its own namespace."""

    place: PlacedItem
    item: RecordSetItem
    kept_out: Mapping[ObjectKey, ClaimFacts]
    """The RecordSets of other namespaces that cannot be published beside it."""


def offer_due_records(name: NameState) -> None:
    """Keep each record for the oldest RecordSet of another namespace that could enter, and offer it when it is due.

    For example, team-a has deleted the A and the AAAA of `www`, and team-b asks for a CNAME. Both records are its
    obstacles. They stay until both are due, and are then offered to team-b together.
    """
    kept_out = {item.key: find_kept_out(name, item) for _, item in name.delayed_items()}
    if not any(kept_out.values()):
        return

    # A successor in the record's own namespace comes first, so that a team does not lose its name during a change.
    available = {}
    for place, item in name.delayed_items():
        if not own_successors(name, item):
            available[item.key] = _WaitingRecord(place, item, kept_out[item.key])
    given_up = {key for key, record in available.items() if _is_given_up(name, record.place, record.item)}

    promised: dict[ObjectKey, str] = {}  # the namespace that gets each record
    for new in _list_candidates(name, available):
        namespace = new.claim.key.namespace
        obstacles = {key: record for key, record in available.items() if new.claim.key in record.kept_out}
        # A younger RecordSet must not overtake an older one that still waits for a part of the name.
        if any(promised.get(key, namespace) != namespace for key in obstacles):
            continue

        # All obstacles become free together. Otherwise the first would be deleted while the last still blocks.
        is_free = obstacles.keys() <= given_up and _can_enter(name, new, available)
        # A RecordSet in the ledger was let in by an earlier pass, and keeps the name.
        if is_free or live_place(new):
            for key in obstacles.keys() - promised.keys():
                name.offer(key, namespace)
        promised |= dict.fromkeys(obstacles, namespace)

        for item in _select_staying_items(name, obstacles.values(), is_free=is_free):
            if item.key not in name.awaited and _would_leave_gap(name, item, new, is_only_obstacle=len(obstacles) == 1):
                name.awaited.add(item.key)


def _list_candidates(name: NameState, available: Mapping[ObjectKey, _WaitingRecord]) -> list[ClaimFacts]:
    """Return the RecordSets that could replace these records: those in the ledger first, then the oldest.

    One that is refused for another reason is left out. It would keep the record from the next, who would get a gap.
    """
    asking: dict[ObjectKey, ClaimFacts] = {}
    for record in available.values():
        asking.update(record.kept_out)
    free_soon = available.keys() | _find_departing_owners(name)
    candidates = [new for new in asking.values() if _can_enter(name, new, free_soon)]
    return sorted(candidates, key=lambda new: (live_place(new) is None, age(new)))


def _find_departing_owners(name: NameState) -> set[ObjectKey]:
    """Return the owners that are about to leave the ledger or to get a delay, and that no successor holds up.

    RecordSets that are deleted together can reach core in different passes. If the later one counted as an obstacle
    for good, nobody would seem able to enter, and the first record would be deleted without its replacement.
    """
    places = newest_places(name.group.items)
    departing = set()
    for owner in name.owners:
        if not owner.leaving:
            continue
        if places[owner.key].is_clean:
            departing.add(owner.key)  # its record is deleted, and only the item is left
        elif not owner.item.is_delayed and not own_successors(name, owner.item):
            departing.add(owner.key)  # it gets a delay next, or is deleted without one
    return departing


def _select_staying_items(
    name: NameState, obstacles: Collection[_WaitingRecord], *, is_free: bool
) -> list[RecordSetItem]:
    """Return the obstacles of a RecordSet that stay until it has entered the ledger, even if they are due."""
    # The RecordSet may enter now. If core cannot store it, the records must not stay for ever. The deadline does not
    # count while the Zone is not accepted, because that alone can keep the RecordSet out.
    if is_free and name.zone.composed.is_true:
        now = name.snapshot.now
        return [record.item for record in obstacles if now < entry_deadline(name.snapshot, record.item)]

    # Records without a delay are all free in a moment, so they wait for each other. One from a backup needs a person.
    are_free_soon = all(record.item.skips_delay and not record.item.is_unconfirmed for record in obstacles)
    if are_free_soon:
        return [record.item for record in obstacles]

    # A record that must go at once does not sit out the delay of another.
    staying = []
    for record in obstacles:
        must_go_now = record.item.skips_delay and _has_passed_guard(name, record.place)
        if not must_go_now:
            staying.append(record.item)
    return staying


def _would_leave_gap(name: NameState, item: RecordSetItem, new: ClaimFacts, *, is_only_obstacle: bool) -> bool:
    """Return True if the name would lack an answer between an obstacle's deletion and the entry of a RecordSet.

    An address of another type is not replaced. It stays only if the name would otherwise have none.
    """
    if is_only_obstacle:
        return True
    # The same type is always replaced. Testing that first spares a large routing group the search.
    return item.type is new.claim.spec.type or bool(foreign_successors(name, item))


def _has_passed_guard(name: NameState, place: PlacedItem) -> bool:
    """Return True if the provider's controller has counted a waiting deletion, and does not hold it."""
    if place.cause != WaitCause.DELETION_DELAY:
        return False
    return place.item is None or not is_held(name.snapshot, place.item)


def _can_enter(name: NameState, new: ClaimFacts, free: Container[ObjectKey]) -> bool:
    """Return True if a RecordSet is in the ledger, or could enter it once the items in `free` are gone."""
    if live_place(new) is not None:
        return True
    snapshot = name.snapshot
    item = desired_item(new)
    lost = entry_conflict(snapshot, item, [owner for owner in name.owners if owner.key not in free])
    return not (lost or rules_verdict(snapshot, new) or adoption_verdict(snapshot, new, item))


def _is_given_up(name: NameState, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if another namespace may replace a deleted record. The deletion guard must have checked it first."""
    if item.is_unconfirmed:
        return False  # its claim may have come back since the backup

    # A RecordSet that would replace the record waits until that is gone, or `delayed_items.py` has revoked the request.
    # An address of another type may enter as soon as the provider is really deleting, and no longer holds the deletion.
    if item.is_leaving:
        return place.cause == WaitCause.DELETION and not foreign_successors(name, item)

    # Otherwise a mass deletion would give names away before the guard could hold it. But the guard never counts a
    # record whose creation got no answer, and the name would wait for as long as that call can still arrive.
    is_creation_lost = place.cause == WaitCause.EARLIER_CHANGE and not place.is_marked
    if not is_creation_lost and not _has_passed_guard(name, place):
        return False

    if item.is_revoked:
        return False  # the provider has yet to say whether it had sent the deletion
    if item.replaced_by:
        return False  # its successor has just gone, so its delay starts again
    return is_due(name.snapshot, item)


def offer_pipeline_records(name: NameState) -> None:
    """Offer the records of pipelines that never delete to the oldest successor, with the other members of its group."""
    for key, place in newest_places(name.group.items).items():
        item = place.item
        if item is None or item.is_leaving:
            continue
        successors = pipeline_successors(name, item)
        if not successors:
            continue

        # The record waits for the whole routing group. Otherwise the first member would get all traffic.
        first, *others = successors
        members = [other for other in others if _are_members_of_one_group(first, other)]

        # With a delay, a follower's copy can come back if its successor goes before it is published.
        if copy := _find_followers_copy(name, key):
            item = delayed_for_claim(name.snapshot, item, copy)

        namespace = first.claim.key.namespace
        handed_over = transitions.hand_over(item, namespace, first.claim.key.name)
        name.handovers[key] = Handover(place, handed_over, (first, *members))
        name.offer(key, namespace)


def hand_over_pipeline_records(name: NameState) -> None:
    """Request each deletion whose successors are all in the ledger, or enter it with the same write."""
    for handover in name.handovers.values():
        if all(has_item(new) or enters_with(name, new, handover.place) for new in handover.successors):
            name.placement.update(handover.place, handover.item)


def _are_members_of_one_group(first: ClaimFacts, other: ClaimFacts) -> bool:
    if not (first.claim.spec.set_identifier and other.claim.spec.set_identifier):
        return False
    return first.claim.key.namespace == other.claim.key.namespace and first.claim.spec.type == other.claim.spec.type


def _find_followers_copy(name: NameState, key: ObjectKey) -> RecordSet | None:
    """Return the RecordSet with this key, if it is the copy of a leader's record."""
    for facts in name.group.claims:
        if facts.claim.key == key and facts.claim.original_key:
            return facts.claim
    return None
