"""Withdraws the delegation to a deleted child Zone, and makes the child's ledger wait for that.

Whoever gets a zone on the name servers of a deleted one can answer for a name that is still delegated to them. The
order is: the child's RecordSets go, the parent's item is marked as deleted, the provider deletes the NS record, and
only then the child's ledger is deleted. The delegating RecordSet stays and waits for a new child. A zone that
other clusters use is not deleted, and keeps its delegation.

A DS with `rdata.fromZone` is withdrawn in the same way, and also when it would no longer fit the child.
"""

from collections.abc import Iterable
from dataclasses import replace

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.child_zones import (
    child_ends,
    child_values,
    has_values_of,
    is_ds,
    needs_no_ds,
    own_report,
    points_at,
)
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, deletion_outcome, outcome_in
from core_controller.zoneunit.plan.acceptance.record_sets import zone_refuses
from core_controller.zoneunit.plan.acceptance.shared_children import is_shared
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, without_finalizer
from core_controller.zoneunit.plan.ownership.items import is_served, newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.waits import removal
from core_controller.zoneunit.snapshot import ClaimFacts, ParentClaim, UnitSnapshot
from libdnsapi.api import _transitions as transitions
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem, ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import IGNORE_DELEGATIONS_ANNOTATION, RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import undecided
from libdnsapi.dns._child_zones import name_servers
from libdnsapi.dns._dnssec import fits
from libdnsapi.ledger._restores import is_in_review


def decide_withdrawal(name: NameState, facts: ClaimFacts, place: PlacedItem) -> ClaimDecision | None:
    """Decide about a RecordSet with `fromZone` whose record is withdrawn. Return None if the record stays.

    The finalizer and Programmed go before the item. Otherwise it would seem lost after a crash, or a new admission.
    """
    item, child = place.item, facts.claim.child_key
    if item is None or child is None:
        return None
    if not (item.is_leaving or child_ends(facts, item) or _ds_ends(name, facts, place)):
        return None
    if not item.is_leaving:
        outcome = deletion_outcome(name.snapshot, facts.claim)
        if outcome is not Outcome.DELETED:
            return ClaimDecision(facts, outcome, place) if isinstance(outcome, Verdict) else None
        item = withdrawn(name.snapshot, item)
    if name.snapshot.unit and is_in_review(name.snapshot.unit):  # the end of a restore drops unconfirmed deletions
        is_needed = bool(facts.child and facts.child.ends) or _ds_ends(name, facts, place)
        item = transitions.confirm_restored(item, confirmed=is_needed)
    if item != place.item:
        name.placement.update(place, item)
    what, when = (
        ("DS", "is Ready and delegated") if is_ds(facts.claim) else ("delegation", "exists and has name servers")
    )
    message = f"The {what} is being withdrawn. It is published again when Zone {child} {when}."
    verdict = undecided(Reason.ZONE_NOT_RESOLVED, message)
    if item == place.item and place.is_clean and len(facts.placed) == 1:
        return ClaimDecision(facts, verdict, finalizers=without_finalizer(facts, unplaced=False))
    return ClaimDecision(facts, verdict, replace(place, item=item), programmed=removal(place.status))


def _ds_ends(name: NameState, facts: ClaimFacts, place: PlacedItem) -> bool:
    """Return True if the child Zone wants no DS, or if the old DS keeps the delegation from moving to that Zone.

    A RecordSet that the parent's rules refuse cannot remove its DS by naming another Zone.
    """
    child = facts.child.zone if facts.child is not None else None
    if child is None or child.status.dnssec is None or not is_ds(facts.claim):
        return False
    if place.item and zone_refuses(name.snapshot, facts) and not points_at(facts.claim, place.item, child):
        return False
    if needs_no_ds(facts):
        return True
    report = own_report(name.snapshot, facts)
    if not (place.is_marked and child_values(facts) and report and report.dnssec and report.dnssec.ds):
        return False
    items = (one.item for one in name.group.items if one.item is not None and one.item.ns and is_served(one.item))
    moves = not report.reaches(name_servers(child)) and any(has_values_of(one, child) for one in items)
    return moves and not fits(report.domain_name, report.dnssec.ds, child.status.dnssec.keys)


def withdrawn(snapshot: UnitSnapshot, item: RecordSetItem) -> RecordSetItem:
    """Return a delegation's item with its deletion requested. In a protected Zone, the item skips the delay."""
    if snapshot.protection is None and not item.is_delayed:
        return transitions.request_deletion(item)
    return transitions.withdraw(item)


def delegates_to(item: RecordSetItem, child: Zone, parent: ObjectKey) -> bool:
    """Return True if an item without a claim has a Zone's name servers or DS, and its namespace may name it."""
    may_name = item.key.namespace in {child.key.namespace, parent.namespace}
    return may_name and has_values_of(item, child)


def awaited(child: Zone, unit: ZoneUnit | None, parents: Iterable[ParentClaim]) -> ParentClaim | None:
    """Return the first delegation that the ledger of a deleted Zone waits for, or None."""
    if is_true(child.metadata.annotations.get(IGNORE_DELEGATIONS_ANNOTATION)) or is_shared(child, unit):
        return None
    return next((parent for parent in parents if _delegates(parent, child)), None)


def _delegates(parent: ParentClaim, child: Zone) -> bool:
    """Return whether a claim has a record that delegates to a Zone, or is about to get one, and does not retain it."""
    claim = parent.claim
    place = newest_places(parent.placed).get(parent.key)
    if place is not None and place.item is not None and place.item.is_delayed:
        return delegates_to(place.item, child, parent.zone.key) and not place.is_clean
    if claim is None:
        return False
    is_leaving = place is not None and place.item is not None and place.item.is_leaving
    if not is_leaving and outcome_in(parent.zone.key, parent.zone, claim) is Outcome.RETAINED:
        return False
    if claim.original_key is not None:
        item = None if place is None or place.is_clean or parent.has_original else place.item
        return item is not None and has_values_of(item, child)
    if place is None or place.item is None:
        return claim.child_key == child.key and RECORDSET_FINALIZER in claim.metadata.finalizers
    return points_at(claim, place.item, child) and not (is_leaving and place.is_clean)


def waiting_message(child: Zone, unit: ZoneUnit | None, parent: ParentClaim) -> str:
    """Return the status message of a deleted Zone that waits for the removal of its delegation."""
    zone = parent.zone
    if is_shared(child, unit) is None:
        cause = "The controller of this Zone's provider must first report whether other clusters use the zone."
    elif zone.status.paused is not None:
        cause = f"The parent Zone {zone.key} is paused."
    elif zone.status.held_deletions is not None:
        cause = f"Deletions in the parent Zone {zone.key} wait for a confirmation."
    else:
        cause = "See its status."
    return (
        f"The Zone waits until RecordSet {parent.key} has withdrawn its delegation. {cause} To continue and "
        f'risk a takeover of the domain, set the annotation {IGNORE_DELEGATIONS_ANNOTATION}: "true".'
    )
