"""Releases a deleted RecordSet that has no item, and tells its team if the record stays."""

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.deletion_policy import (
    RETAIN,
    Outcome,
    deletion_outcome,
    is_kept_by_policy,
)
from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.plan.ownership.conflicts import end_of_wait
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, is_released, without_finalizer
from core_controller.zoneunit.plan.ownership.items import subject
from core_controller.zoneunit.plan.ownership.new_claims import had_item
from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import reference_to
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WAITS, WaitCause
from libdnsapi.api.verdicts import undecided
from libdnsapi.dns.names import fqdn
from libdnsapi.ledger.lifecycle import successor_of

RETAINED = "ExternalResourceRetained"
MAX_WAITING_EVENTS = 20
"""A namespace with more waiting records gets no Events about them, so that a mass deletion costs no further writes."""


def release_without_item(snapshot: UnitSnapshot, facts: ClaimFacts) -> ClaimDecision:
    """Release a deleted claim that has no item, unless its ledger object is missing.

    A claim that retains its record set is released in that case too. Before a finalizer is removed, the API server is
    checked for an item.
    """
    if not had_item(snapshot, facts):
        return ClaimDecision(facts, None, finalizers=without_finalizer(facts))
    stays = is_released(facts.claim) or deletion_outcome(snapshot, facts.claim) is Outcome.RETAINED
    if stays or is_kept_by_policy(snapshot, facts):
        event = _retained(snapshot, facts.claim)
        return ClaimDecision(facts, None, finalizers=without_finalizer(facts, events=(event,)))
    verdict = undecided(
        Reason.OWNER_STATE_NOT_RESOLVED,
        "The ledger object with this record set is missing, so its deletion waits. If the object is lost, delete the "
        f"record at the provider and set the annotation {DELETION_POLICY_ANNOTATION}: {RETAIN} here. The Zone's owner "
        "may have to permit that.",
    )
    return ClaimDecision(facts, verdict, unseen=True)


def waiting_events(snapshot: UnitSnapshot, facts: ClaimFacts, place: PlacedItem) -> tuple[EmitEvent, ...]:
    """Return the Event that says until when a deleted RecordSet's record stays published."""
    item = place.item
    if item is None:
        return ()
    claim = facts.claim
    regarding = reference_to(RECORD_SETS, claim)

    successor = successor_of(item) if snapshot.waits_only_for_successor(item) else None
    if successor is not None and not place.is_clean:
        message = WAITS[WaitCause.SUCCESSOR].message.format(successor)
        return (EmitEvent(regarding, warning=True, reason=Reason.PROVIDER_CHANGE_DEFERRED, message=message),)

    if not item.is_waiting or not place.is_marked:
        return ()
    zone = snapshot.zone
    due_at = item.deletion_due_at
    if zone is None or due_at is None or due_at <= snapshot.now:
        return ()
    if facts.namespace_deleting or snapshot.waiting_in(claim.key.namespace) > MAX_WAITING_EVENTS:
        return ()
    message = (
        f"The {claim.spec.type.value} record of {fqdn(claim.spec.name, zone.spec.domain_name)} stays "
        f"{end_of_wait(snapshot, item, due_at)}. A RecordSet of this namespace can take it over at once."
    )
    return (EmitEvent(regarding, warning=False, reason=Reason.PROVIDER_CHANGE_DEFERRED, message=message),)


def _retained(snapshot: UnitSnapshot, claim: RecordSet) -> EmitEvent:
    """Return the Event for a deleted claim whose record set stays at the provider."""
    effect = "Its record stays at the provider, unmanaged."
    if snapshot.zone is not None and snapshot.zone.spec.active_passive is not None:
        effect = "Nothing changes at the provider, and this cluster does not manage the record."
    message = f"{subject(claim.spec)} was deleted from Zone {claim.zone_key}. {effect}"
    zone = reference_to(ZONES, snapshot.zone) if snapshot.zone is not None else None
    return EmitEvent(reference_to(RECORD_SETS, claim), warning=False, reason=RETAINED, message=message, related=zone)
