"""Withdraws the delegation to a deleted child Zone, and makes the child's ledger wait for that.

Whoever gets a zone on the name servers of a deleted one can answer for a name that is still delegated to them. The
order is: the child's RecordSets go, the parent's item is marked as deleted, the provider deletes the NS record, and
only then the child's ledger is deleted. The delegating RecordSet stays and waits for a new child. A zone that
other clusters use is not deleted, and keeps its delegation.

A DS with `rdata.fromZone` is withdrawn in the same way, and also when it would no longer fit the child
(`dnssec.py`).
"""

from collections.abc import Iterable
from dataclasses import replace

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.child_zones import (
    child_ends,
    has_values_of,
    is_ds,
    points_at,
)
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, deletion_outcome, outcome_in
from core_controller.zoneunit.plan.acceptance.shared_children import is_shared
from core_controller.zoneunit.plan.deletion.dnssec import must_withdraw_ds
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, without_finalizer
from core_controller.zoneunit.plan.ownership.items import newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.waits import removal
from core_controller.zoneunit.snapshot import ClaimFacts, ParentClaim, UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem, ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import IGNORE_DELEGATIONS_ANNOTATION, RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import undecided
from libdnsapi.ledger import transitions
from libdnsapi.ledger.restores import is_in_review


def decide_withdrawal(name: NameState, facts: ClaimFacts, place: PlacedItem) -> ClaimDecision | None:
    """Decide about a RecordSet with `fromZone` whose record is withdrawn. Return None if the record stays."""
    snapshot = name.snapshot
    item = place.item
    if item is None or facts.claim.child_key is None:
        return None

    if not item.is_leaving:
        if not child_ends(facts, item) and not must_withdraw_ds(name, facts, place):
            return None
        # A withdrawal is a deletion, so it obeys the RecordSet's deletion policy, and waits while that is unclear.
        outcome = deletion_outcome(snapshot, facts.claim)
        if isinstance(outcome, Verdict):
            return ClaimDecision(facts, outcome, place)
        if outcome is Outcome.RETAINED:
            return None
        item = withdrawn(snapshot, item)

    # The end of a restore drops unconfirmed deletions. That is right only for a withdrawal that nothing needs today.
    if snapshot.unit is not None and is_in_review(snapshot.unit):
        is_child_ending = facts.child is not None and facts.child.ends
        is_needed = is_child_ending or must_withdraw_ds(name, facts, place)
        item = transitions.confirm_restored(item, confirmed=is_needed)

    verdict = _describe_withdrawal(facts.claim)
    if item != place.item:
        name.placement.update(place, item)
    elif place.is_clean and len(facts.placed) == 1:
        # The finalizer and Programmed go before the item. Otherwise it would seem lost after a crash, or after a new
        # admission.
        return ClaimDecision(facts, verdict, finalizers=without_finalizer(facts, unplaced=False))
    return ClaimDecision(facts, verdict, replace(place, item=item), programmed=removal(place.status))


def _describe_withdrawal(claim: RecordSet) -> Verdict:
    if is_ds(claim):
        what = "DS"
        when = "is Ready and delegated"
    else:
        what = "delegation"
        when = "exists and has name servers"
    message = f"The {what} is being withdrawn. It is published again when Zone {claim.child_key} {when}."
    return undecided(Reason.ZONE_NOT_RESOLVED, message)


def withdrawn(snapshot: UnitSnapshot, item: RecordSetItem) -> RecordSetItem:
    """Return a delegation's item with its deletion requested. In a protected Zone, the item skips the delay."""
    if snapshot.protection is None and not item.is_delayed:
        return transitions.request_deletion(item)
    return transitions.withdraw(item)


def delegates_to(item: RecordSetItem, child: Zone, parent: ObjectKey) -> bool:
    """Return True if an item without a claim has a Zone's name servers or DS, and its namespace may name it."""
    may_name = item.key.namespace in {child.key.namespace, parent.namespace}
    return may_name and has_values_of(item, child)


def find_awaited_delegation(child: Zone, unit: ZoneUnit | None, parents: Iterable[ParentClaim]) -> ParentClaim | None:
    """Return the first delegation that the ledger of a deleted Zone waits for, or None."""
    if is_true(child.metadata.annotations.get(IGNORE_DELEGATIONS_ANNOTATION)) or is_shared(child, unit):
        return None
    return next((parent for parent in parents if _delegates(parent, child)), None)


def _delegates(parent: ParentClaim, child: Zone) -> bool:
    """Return whether a claim has a record that delegates to a Zone, or is about to get one, and does not retain it."""
    place = newest_places(parent.placed).get(parent.key)
    item = place.item if place is not None else None
    is_deleted = place is not None and place.is_clean

    # In a protected parent, the record outlives its RecordSet.
    if item is not None and item.is_delayed:
        return delegates_to(item, child, parent.zone.key) and not is_deleted
    claim = parent.claim
    if claim is None:
        return False

    # A retained delegation is never withdrawn, so the child would wait for ever.
    is_leaving = item is not None and item.is_leaving
    if not is_leaving and outcome_in(parent.zone.key, parent.zone, claim) is Outcome.RETAINED:
        return False

    # A follower of the parent answers with its copy until that is deleted too. A copy stays as long as its original.
    if claim.original_key is not None:
        if item is None or is_deleted or parent.has_original:
            return False
        return has_values_of(item, child)

    # A RecordSet gets its finalizer just before its item.
    if item is None:
        return claim.child_key == child.key and RECORDSET_FINALIZER in claim.metadata.finalizers

    is_withdrawn = is_leaving and is_deleted
    return points_at(claim, item, child) and not is_withdrawn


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
