"""Records that wait for their deletion, from a Zone's ledger or from a namespace's ZoneGrant."""

from collections.abc import Iterable
from datetime import datetime

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, ledgers
from kubectl_dns.objects.claimed_record import WAITING
from kubectl_dns.objects.fitting import UNKNOWN_TIME
from kubectl_dns.objects.ledgers import Ledger, Row
from kubectl_dns.objects.models import RecordSet, ZoneGrant
from kubectl_dns.objects.times import spell_seconds, spell_time
from libdnsapi.api.conditions import ConditionStatus, ConditionType
from libdnsapi.api.deletions.chosen import is_chosen, read_choices
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.domains import fqdn
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause, delayed_for
from libdnsapi.dns.rdata import body_field
from libdnsapi.ledger.lifecycle import delay_in

_MESSAGES: dict[str, str] = {
    WaitCause.RESTORE: "The deletion is from a backup. The record stays.",
    WaitCause.SUCCESSOR: "The record stays until {successor} can replace it.",
    WaitCause.CONFIRMATION: "The deletion waits until the Zone's owner confirms it.",
    WaitCause.RESUME: "The deletion waits, because the Zone is paused.",
    WaitCause.DELETION_DELAY: "The record stays until {due}.",
}


def list_waiting_records(ledger: Ledger) -> list[RecordSet]:
    """Return a ledger's waiting records as deleted RecordSets. An item that moves to another key counts once."""
    found = {}
    for row in ledger.rows():
        item = row.item
        if delay_in(item) and not row.entry.deletion_completed:
            found[item.name, item.type, item.set_identifier] = describe_item(ledger, row)
    return list(found.values())


def list_of_grant(grant: ZoneGrant) -> list[RecordSet]:
    """Return the waiting records that a ZoneGrant lists, as deleted RecordSets."""
    deletions = grant.spec.deletions
    if deletions is None or not deletions.records:
        return []
    # `undo` prints these records as manifests, so their specs come from the grant's JSON.
    spec = grant.document["spec"]
    references = {"zoneRef": spec["zoneRef"], "provider": spec["deletions"]["provider"]}
    documents = spec["deletions"]["records"]

    found = []
    for record, document in zip(deletions.records, documents, strict=True):
        due = spell_seconds(record.due_at)
        cause = record.waits_for.cause
        programmed = _make_programmed(cause, due, "its successor") if cause else None
        metadata = {
            "namespace": grant.metadata.namespace,
            "name": record.record_set_name,
            "deletionTimestamp": spell_time(record.deleted_at),
        }
        status = _make_status(record.name, grant.spec.domain_name, programmed, record.waits_for if cause else None)
        claim = _make_claim(metadata, document | references, status)
        found.append(claim.model_copy(update={"unclaimed": WAITING, "due_at": due}))
    return found


def drop_shown(record_sets: Iterable[RecordSet], records: Iterable[RecordSet]) -> list[RecordSet]:
    """Return the records that none of these RecordSets shows. Without protection, one stays during its hand-over."""
    shown = {_identify(claim) for claim in record_sets if claim.metadata.deleting and claims.has_finalizer(claim)}
    return [record for record in records if _identify(record) not in shown]


def _identify(claim: RecordSet) -> tuple[object, ...]:
    return claim.key, claim.spec.name, claim.spec.type, claim.spec.set_identifier


def since(claim: RecordSet) -> datetime:
    """Return when a record began to wait."""
    return claim.metadata.deletion_timestamp or UNKNOWN_TIME


def describe_item(ledger: Ledger, row: Row) -> RecordSet:
    """Return an item with a delay as a deleted RecordSet."""
    item = row.item
    choices = read_choices(ledger.unit.metadata.annotations)
    chosen = is_chosen(item.waiting_since, choices, unconfirmed=item.is_unconfirmed)
    due = ledgers.spell_due_time(item)
    if chosen and item.skips_delay and item.waiting_since:
        # A confirmation leaves the stored deadline as it is.
        due = min(due, spell_seconds(item.waiting_since))

    is_always_guarded = item.is_unconfirmed or ledger.unit.metadata.deleting
    is_unguarded = chosen or (bool(item.disposable) and not is_always_guarded)
    cause = delayed_for(
        unconfirmed=item.is_unconfirmed,
        requested=item.is_leaving,
        replaced=bool(item.replaced_by),
        held=ledger.holds_deletions and not is_unguarded,
    )
    programmed: Document | None = None
    waits_for = row.entry.waits_for
    if cause:
        programmed = _make_programmed(cause, due, f"RecordSet {item.replaced_by}")
        waits_for = WaitsFor.of(cause)
    elif reported := ledgers.find_programmed(row.entry):
        programmed = reported.to_json()

    document = ledger.make_claim_document(row)
    deleted_at = spell_time(item.waiting_since) if item.waiting_since else due
    status = _make_status(item.name, ledger.unit.spec.zone.domain_name, programmed, waits_for)
    claim = _make_claim(document["metadata"] | {"deletionTimestamp": deleted_at}, document["spec"], status)
    return claim.model_copy(update={"item": item, "unclaimed": WAITING, "due_at": due, "is_unguarded": is_unguarded})


def _make_claim(metadata: Document, spec: Document, status: Document) -> RecordSet:
    """Return a deleted RecordSet. Of `spec` it gets the fields that would publish the record again."""
    fields = ("zoneRef", "provider", "type", "name", "setIdentifier", "ttl", body_field(spec["type"]), "options")
    document = {
        "kind": "RecordSet",
        "metadata": metadata | {"finalizers": [RECORDSET_FINALIZER]},
        "spec": {field: spec[field] for field in fields if field in spec},
        "status": status,
    }
    return RecordSet.read(document)


def _make_status(name: str, domain: str, programmed: Document | None, waits_for: WaitsFor | None) -> Document:
    return {
        "fqdn": fqdn(name, domain),
        "conditions": [ledgers.ACCEPTED, programmed] if programmed else [ledgers.ACCEPTED],
        "waitsFor": waits_for.to_json() if waits_for else None,
    }


def _make_programmed(cause: str, due: str, successor: str) -> Document:
    """Return the condition for a cause. A ZoneGrant has no message, and can name a cause of a later release."""
    text = _MESSAGES.get(cause, "The deletion is due, and waits for: {cause}.")
    message = text.format(cause=cause, due=due, successor=successor)
    reason = Reason.PROVIDER_CHANGE_DEFERRED
    return ledgers.make_condition(ConditionType.PROGRAMMED, ConditionStatus.FALSE, reason, message)
