"""Decides when a name goes to another namespace. `ownership/successors.py` says which RecordSets want it.

The old owner is first offered to that namespace, so that its claims can enter the ledger. The deletion is requested
only when they are there. The provider then replaces the record in one change.
"""

from collections.abc import Collection, Container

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
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey


def offer_due_records(name: NameState) -> None:
    """Keep each record for the oldest RecordSet of another namespace that could enter, and offer it when it is due.

    A successor in the record's own namespace comes first. All items in a claim's way become free together. Otherwise
    the first would be deleted while the last still blocks.
    """
    kept_out = {item.key: find_kept_out(name, item) for _, item in name.delayed_items()}
    if not any(kept_out.values()):
        return
    free = {item.key: (place, item) for place, item in name.delayed_items() if not own_successors(name, item)}
    asking = {claim: new for key in free for claim, new in kept_out[key].items()}
    free_soon = free.keys() | _ending(name)
    able = [new for new in asking.values() if _can_enter(name, new, free_soon)]
    given_up = {key for key, pair in free.items() if _is_given_up(name, *pair)}
    promised: dict[ObjectKey, str] = {}
    for new in sorted(able, key=lambda new: (live_place(new) is None, age(new))):
        namespace = new.claim.key.namespace
        way = {key: pair for key, pair in free.items() if new.claim.key in kept_out[key]}
        if any(promised.get(key, namespace) != namespace for key in way):
            continue
        is_free = way.keys() <= given_up and _can_enter(name, new, free)
        for key in way.keys() - promised.keys() if is_free or live_place(new) else ():
            name.offer(key, namespace)
        promised |= dict.fromkeys(way, namespace)
        for item in _patient(name, way.values(), is_free=is_free):
            # An address of another type is not replaced. It stays only if the name would otherwise have none.
            is_needed = item.key in name.awaited or item.type is new.claim.spec.type or len(way) == 1
            if is_needed or foreign_successors(name, item):
                name.awaited.add(item.key)


def _ending(name: NameState) -> set[ObjectKey]:
    """Return the owners that are about to leave the ledger or to get a delay, and that no successor holds up."""
    places = newest_places(name.group.items)
    leaving = (one for one in name.owners if one.leaving)
    return {
        one.key
        for one in leaving
        if places[one.key].is_clean or not (one.item.is_delayed or own_successors(name, one.item))
    }


def _patient(
    name: NameState, way: Collection[tuple[PlacedItem, RecordSetItem]], *, is_free: bool
) -> list[RecordSetItem]:
    """Return the items that wait for a RecordSet to enter. One without a delay does not sit out that of another."""
    if is_free and name.zone.composed.is_true:
        return [item for _, item in way if name.snapshot.now < entry_deadline(name.snapshot, item)]
    is_soon = all(item.skips_delay and not item.is_unconfirmed for _, item in way)
    return [item for place, item in way if is_soon or not (item.skips_delay and _has_passed_guard(name, place))]


def _has_passed_guard(name: NameState, place: PlacedItem) -> bool:
    return place.cause == WaitCause.DELETION_DELAY and not (place.item and is_held(name.snapshot, place.item))


def _can_enter(name: NameState, new: ClaimFacts, free: Container[ObjectKey]) -> bool:
    """Return True if a RecordSet is in the ledger, or could enter it once the items in `free` are gone."""
    if live_place(new) is not None:
        return True
    snapshot, item = name.snapshot, desired_item(new)
    lost = entry_conflict(snapshot, item, [one for one in name.owners if one.key not in free])
    return not (lost or rules_verdict(snapshot, new) or adoption_verdict(snapshot, new, item))


def _is_given_up(name: NameState, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if another namespace may replace a deleted record. The deletion guard must have checked it first."""
    if item.is_unconfirmed:
        return False  # its claim may have come back since the backup
    if item.is_leaving:
        return place.cause == WaitCause.DELETION and not foreign_successors(name, item)
    is_lost = place.cause == WaitCause.EARLIER_CHANGE and not place.is_marked  # the guard never counted it
    is_checked = is_lost or _has_passed_guard(name, place)
    return is_checked and not (item.is_revoked or item.replaced_by) and is_due(name.snapshot, item)


def offer_pipeline_records(name: NameState) -> None:
    """Offer the records of pipelines that never delete to the oldest successor, with the other members of its group."""
    for key, place in newest_places(name.group.items).items():
        if place.item is not None and not place.item.is_leaving and (found := pipeline_successors(name, place.item)):
            first, *others = found
            members = (one for one in others if one.claim.spec.set_identifier and _group(one) == _group(first))
            # With a delay, a follower's copy can come back if its successor goes before it is published.
            copy = next(
                (one.claim for one in name.group.claims if one.claim.key == key and one.claim.original_key), None
            )
            old = delayed_for_claim(name.snapshot, place.item, copy) if copy else place.item
            item = transitions.hand_over(old, *first.claim.key)
            name.handovers[key] = Handover(place, item, (first, *members))
            name.offer(key, first.claim.key.namespace)


def hand_over_pipeline_records(name: NameState) -> None:
    """Request each deletion whose successors are all in the ledger, or enter it with the same write."""
    for handover in name.handovers.values():
        if all(has_item(new) or enters_with(name, new, handover.place) for new in handover.successors):
            name.placement.update(handover.place, handover.item)


def _group(facts: ClaimFacts) -> tuple[object, ...]:
    return facts.claim.key.namespace, facts.claim.spec.type, bool(facts.claim.spec.set_identifier)
