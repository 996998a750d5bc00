"""A deleted RecordSet with its item, and the questions that the steps of `deleted_claims.py` ask about it."""

from typing import NamedTuple

from core_controller.zoneunit.facts.placed_items import PlacedItem, is_item_of
from core_controller.zoneunit.plan.acceptance.child_zones import child_ends
from core_controller.zoneunit.plan.acceptance.deletion_policy import (
    Outcome,
    can_be_delayed,
    deletion_outcome,
    is_kept_by_policy,
)
from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.plan.ownership.decisions import (
    ClaimDecision,
    is_generated,
    without_finalizer,
)
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.readiness import (
    refused_successor,
)
from core_controller.zoneunit.plan.ownership.successors import (
    holds_predecessor,
    own_successors,
    provider_refuses,
)
from core_controller.zoneunit.plan.waits import waiting
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER, is_wildcard_copy
from libdnsapi.api.status.waits import WaitCause


class Deletion(NamedTuple):
    """A deleted RecordSet, and the newest item with its key."""

    name: NameState
    facts: ClaimFacts
    place: PlacedItem
    item: RecordSetItem

    @property
    def is_own(self) -> bool:
        """False if the item is left from an earlier RecordSet of this name, for another record set."""
        return is_item_of(self.item, self.facts.claim)

    def write(self, item: RecordSetItem) -> ClaimDecision:
        """Change the item. The next pass goes on from there."""
        if item.is_delayed and self.is_own:  # the Zone's owner may list the uid just as the RecordSet goes
            item = item.model_copy(update={"record_set_uid": self.facts.claim.metadata.uid})
        self.name.placement.update(self.place, item)
        return ClaimDecision(self.facts, None)

    def wait(self, cause: WaitCause, about: ObjectKey) -> ClaimDecision:
        """Say in the status that the record stays for another RecordSet."""
        return ClaimDecision(self.facts, None, self.place, programmed=waiting(cause, about))

    def release(self, *events: EmitEvent) -> ClaimDecision:
        """Let the RecordSet go. Its item stays."""
        return ClaimDecision(self.facts, None, finalizers=without_finalizer(self.facts, unplaced=False, events=events))


def record_goes(deletion: Deletion) -> bool:
    """Return True if the record is to be deleted. A RecordSet's policy does not cover that of an earlier namesake."""
    name, facts, _, _ = deletion
    if deletion_outcome(name.snapshot, facts.claim) is Outcome.DELETED and not is_kept_by_policy(name.snapshot, facts):
        return True
    return not deletion.is_own


def can_wait_without_protection(deletion: Deletion) -> bool:
    """Return True if the Zone has no protection, and the record can get a delay of zero to wait for a successor."""
    if deletion.name.snapshot.protection is not None:
        return False
    if not deletion.is_own or not can_be_delayed(deletion.item):
        return False
    if deletion.item.is_unconfirmed:
        return False  # a deletion from a backup is requested, so that the guard holds it
    return record_goes(deletion)


def may_be_reverted(deletion: Deletion) -> bool:
    """Return True if a published record stays for a successor that core or the provider refuses."""
    name, facts, place, item = deletion
    if is_generated(facts.claim):
        return False  # the sources take a change back under another object name, so their RecordSets need not make way
    if not place.is_marked or place.is_clean or not may_wait(deletion):
        return False

    successors = own_successors(name, item)
    if refused := refused_successor(name, successors):
        verdict = name.decisions[refused].verdict
        return verdict is not None and verdict.status is ConditionStatus.FALSE  # an undecided one may still enter
    return place.cause == WaitCause.SUCCESSOR and any(map(provider_refuses, successors))


def may_wait(deletion: Deletion) -> bool:
    """Return True if a deleted claim may wait for a successor."""
    name, facts, place, item = deletion
    if facts.namespace_deleting or name.snapshot.zone_deleting or child_ends(facts, item):
        return False  # it would hold up the deletion of its namespace, Zone or child Zone
    if not place.may_have_record and not holds_predecessor(facts, name.group):
        return False  # there is no record to keep
    if is_wildcard_copy(facts.claim.metadata.labels):
        return False  # a wildcard's copy ends with its ACME token
    return deletion_outcome(name.snapshot, facts.claim) is Outcome.DELETED


def had_the_item(claim: RecordSet) -> bool:
    """Return True if the item belongs to this claim, which must have core's finalizer and a Programmed condition.

    A released claim fails this test, and so does a later claim of the same key that was never admitted.
    """
    return claim.shows_item and RECORDSET_FINALIZER in claim.metadata.finalizers
