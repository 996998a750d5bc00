"""Records that wait for their deletion, from a Zone's ledger or from a namespace's ZoneGrant."""

from collections.abc import Iterable
from datetime import datetime

from kubectl_dns.objects import claims, ledgers, members
from kubectl_dns.objects.claimed_record import DUE_AT, UNCLAIMED, UNGUARDED, WAITING
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.ledgers import Ledger
from libdnsapi.api._chosen_deletions import is_chosen, read_choices
from libdnsapi.api._lifecycle import delay_in, fields_of
from libdnsapi.api._waits import WAITS, WaitCause, delayed_for
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.dns._rdata import body_field

_MESSAGES: dict[str, str] = {
    WaitCause.RESTORE: "The deletion is from a backup. The record stays.",
    WaitCause.SUCCESSOR: "The record stays until {successor} can replace it.",
    WaitCause.CONFIRMATION: "The deletion waits until the Zone's owner confirms it.",
    WaitCause.RESUME: "The deletion waits, because the Zone is paused.",
    WaitCause.DELETION_DELAY: "The record stays until {due}.",
}


def of(ledger: Ledger) -> list[Document]:
    """Return a ledger's waiting records as deleted RecordSets. An item that moves to another key counts once."""
    found = {
        (item["name"], item["type"], members.identifier(item)): of_item(ledger, item, entry)
        for item, entry in ledger.pairs()
        if delay_in(item) and not entry.get("deletionCompleted")
    }
    return list(found.values())


def of_grant(grant: Document) -> list[Document]:
    """Return the waiting records that a ZoneGrant lists, as deleted RecordSets."""
    return [_of_listed(grant, one) for one in (grant["spec"].get("deletions") or {}).get("records") or ()]


def beside(record_sets: Iterable[Document], records: Iterable[Document]) -> list[Document]:
    """Return the records that none of these RecordSets shows. Without protection, one stays during its hand-over."""
    staying = (one for one in record_sets if "deletionTimestamp" in one["metadata"] and claims.has_finalizer(one))
    shown = set(map(_identity, staying))
    return [one for one in records if _identity(one) not in shown]


def _identity(claim: Document) -> tuple[object, ...]:
    return claims.key_of(claim), claim["spec"]["name"], claim["spec"]["type"], members.identifier(claim["spec"])


def since(claim: Document) -> datetime:
    """Return when a record began to wait."""
    return datetime.fromisoformat(claim["metadata"]["deletionTimestamp"])


def of_item(ledger: Ledger, item: Document, entry: Document) -> Document:
    """Return an item with a delay as a deleted RecordSet."""
    claim, due = ledger.as_claim(item), ledgers.due_at(item)
    said, waits_for = ledgers.programmed(entry), entry.get("waitsFor")
    fields, choices = fields_of(item), read_choices(ledgers.annotations(ledger.unit))
    chosen = is_chosen(fields.waiting_since, choices, unconfirmed=fields.is_unconfirmed)
    if chosen and fields.skips_delay:  # a confirmation leaves the stored deadline as it is
        due = min(due, ledgers.due_at({DUE_AT: item["waitingSince"]}))
    is_guarded = fields.is_unconfirmed or "deletionTimestamp" in ledger.unit["metadata"]
    claim[UNGUARDED] = chosen or (bool(item.get("disposable")) and not is_guarded)
    held, replaced = ledger.holds_deletions and not claim[UNGUARDED], bool(fields.replaced_by)
    requested = fields.deletion_requested
    if cause := delayed_for(unconfirmed=fields.is_unconfirmed, requested=requested, replaced=replaced, held=held):
        said = _programmed(cause, due, f"RecordSet {fields.replaced_by}")
        waits_for = {"cause": cause.value, "needsPerson": WAITS[cause].needs_person}
    claim["metadata"]["deletionTimestamp"] = item.get("waitingSince", due)
    claim["spec"]["provider"] = ledger.unit["spec"]["provider"]
    return _waiting(claim, ledger.unit["spec"]["zone"]["domainName"], due, said, waits_for)


def _of_listed(grant: Document, listed: Document) -> Document:
    spec, due, waits_for = grant["spec"], ledgers.due_at({DUE_AT: listed["dueAt"]}), listed.get("waitsFor")
    metadata = {"namespace": grant["metadata"]["namespace"], "name": listed["recordSetName"]}
    claim = {
        "kind": "RecordSet",
        "metadata": metadata | {"deletionTimestamp": listed["deletedAt"]},
        "spec": listed | {"zoneRef": spec["zoneRef"], "provider": spec["deletions"]["provider"]},
    }
    said = _programmed(waits_for["cause"], due, "its successor") if waits_for else {}
    return _waiting(claim, spec["domainName"], due, said, waits_for)


def _waiting(claim: Document, domain: str, due: str, programmed: Document, waits_for: Document | None) -> Document:
    spec = claim["spec"]
    fields = ("zoneRef", "provider", "type", "name", "setIdentifier", "ttl", body_field(spec["type"]), "options")
    name = claims.record(claim, {claims.zone_of(claim): domain}).name
    return claim | {
        "metadata": claim["metadata"] | {"finalizers": [RECORDSET_FINALIZER]},
        "spec": {field: spec[field] for field in fields if field in spec},
        "status": {"fqdn": name, "conditions": [ledgers.ACCEPTED, *filter(None, [programmed])], "waitsFor": waits_for},
        UNCLAIMED: WAITING,
        DUE_AT: due,
    }


def _programmed(cause: str, due: str, successor: str) -> Document:
    """Return the condition for a cause. A ZoneGrant has no message, and can name a cause of a later release."""
    text = _MESSAGES.get(cause, "The deletion is due, and waits for: {cause}.")
    message = text.format(cause=cause, due=due, successor=successor)
    said = {"type": ConditionType.PROGRAMMED, "status": ConditionStatus.FALSE}
    return said | {"reason": Reason.PROVIDER_CHANGE_DEFERRED.value, "message": message}
