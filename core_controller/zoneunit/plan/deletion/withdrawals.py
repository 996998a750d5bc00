"""Withdraws the delegation to a deleted child Zone, and makes the child's ledger wait for that.

Whoever gets a zone on the name servers of a deleted one can answer for a name that is still delegated to them. The
order is: the child's RecordSets go, the parent's item is marked as deleted, the provider deletes the NS record, and
only then the child's ledger is deleted. The delegating RecordSet stays and waits for a new child. A zone that
other clusters use is not deleted, and keeps its delegation.
"""

from collections.abc import Iterable

from core_controller.zoneunit.plan.acceptance.child_zones import child_ends, points_at
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, deletion_outcome, outcome_in
from core_controller.zoneunit.plan.acceptance.shared_children import is_shared
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, without_finalizer
from core_controller.zoneunit.plan.ownership.items import newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.waits import removal
from core_controller.zoneunit.snapshot import ClaimFacts, ParentClaim, PlacedItem, UnitSnapshot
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


def decide_withdrawal(name: NameState, facts: ClaimFacts, place: PlacedItem) -> ClaimDecision | None:
    """Decide about an `ns.fromZone` RecordSet whose delegation is withdrawn. Return None if the delegation stays.

    The finalizer goes before the item, as for a deleted claim. Otherwise the item would seem lost after a crash.
    """
    item, child = place.item, facts.claim.child_key
    if item is None or child is None or not (item.is_leaving or child_ends(facts, item)):
        return None
    if not item.is_leaving:
        outcome = deletion_outcome(name.snapshot, facts.claim)
        if outcome is not Outcome.DELETED:
            return ClaimDecision(facts, outcome, place) if isinstance(outcome, Verdict) else None
        item = withdrawn(name.snapshot, item)
        name.placement.update(place, item)
    verdict = undecided(
        Reason.ZONE_NOT_RESOLVED,
        f"The delegation is being withdrawn. It is published again when Zone {child} exists and has name servers.",
    )
    is_over = item is place.item and place.is_clean and len(facts.placed) == 1
    finalizers = without_finalizer(facts, unplaced=False) if is_over else None
    marked = PlacedItem(place.ref, item, place.status, place.foreign, place.unobserved)
    return ClaimDecision(facts, verdict, marked, finalizers, programmed=removal(place.status))


def withdrawn(snapshot: UnitSnapshot, item: RecordSetItem) -> RecordSetItem:
    """Return a delegation's item with its deletion requested. In a protected Zone, the item skips the delay."""
    if snapshot.protection is None and not item.is_delayed:
        return transitions.request_deletion(item)
    return transitions.withdraw(item)


def delegates_to(item: RecordSetItem, child: Zone, parent: ObjectKey) -> bool:
    """Return True if an item without a claim has a Zone's name servers, and its namespace may name that Zone."""
    may_name = item.key.namespace in {child.key.namespace, parent.namespace}
    return may_name and item.ns is not None and not set(item.ns.name_servers).isdisjoint(name_servers(child))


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
