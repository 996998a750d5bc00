"""Warnings and Events about records without a RecordSet. Tenants and the webhook cannot read them from the ledger."""

from collections.abc import Iterator, Sequence

from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.plan.addresses import entry_conflict
from core_controller.zoneunit.plan.due import end_of_wait
from core_controller.zoneunit.plan.ownership import desired_item, name_owners
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PlacedItem, UnitSnapshot
from libdnsapi.api.conditions import Condition
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import reference_to
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.dns.advice import Advice
from libdnsapi.dns.names import fqdn

MAX_WAITING_EVENTS = 20
"""A namespace with more waiting records gets no Events about them, so that a mass deletion costs no further writes."""


def kept_advice(snapshot: UnitSnapshot) -> Iterator[Advice]:
    """Yield the warning for a Zone with reserved records. It has no count, which would cause more status writes."""
    if any(room.has_reserved for room in snapshot.rooms):
        yield Advice(
            WarningReason.RECORDS_KEPT,
            "Kept records have no RecordSet, so they are not repaired. Apply their manifests again; "
            "`kubectl dns records -A` lists them.",
        )


def takeover_advice(
    snapshot: UnitSnapshot, group: NameGroup, facts: ClaimFacts, conditions: Sequence[Condition]
) -> Iterator[Advice]:
    """Yield the warning for a claim whose conflict ends when the delayed records of its name are due."""
    if is_preview(facts.claim.spec.adoption) or all(one.reason != Reason.RECORD_SET_CONFLICT for one in conditions):
        return
    owners = name_owners(snapshot, group, frozenset())
    if not any(one.leaving and (one.item.is_delayed or snapshot.protection is not None) for one in owners):
        return
    if entry_conflict(snapshot, desired_item(facts), [one for one in owners if not one.leaving]) is None:
        yield Advice(
            WarningReason.TAKEOVER_PENDING,
            "This RecordSet waits until the record of a deleted one is due. If the Zone holds that deletion, its owner "
            "must confirm it first.",
        )


def waiting_events(snapshot: UnitSnapshot, facts: ClaimFacts, place: PlacedItem) -> tuple[EmitEvent, ...]:
    """Return the Event that says until when a deleted RecordSet's record stays published."""
    claim, zone, item = facts.claim, snapshot.zone, place.item
    due_at = item.deletion_due_at if item and item.is_waiting and place.is_marked else None
    if zone is None or due_at is None or due_at <= snapshot.now:
        return ()
    if facts.namespace_deleting or snapshot.waiting_in(claim.key.namespace) > MAX_WAITING_EVENTS:
        return ()
    message = (
        f"The {claim.spec.type.value} record of {fqdn(claim.spec.name, zone.spec.domain_name)} stays "
        f"{end_of_wait(snapshot, due_at)}. A RecordSet of this namespace can take it over at once."
    )
    regarding = reference_to(RECORD_SETS, claim)
    return (EmitEvent(regarding, warning=False, reason=Reason.PROVIDER_CHANGE_DEFERRED, message=message),)
