"""Records of a protected Zone that wait for their deletion. Their RecordSets are gone, so only the ledger has them."""

from datetime import datetime

from kubectl_dns.objects import claims, members
from kubectl_dns.objects.claimed_record import DUE_AT, UNCLAIMED, WAITING
from kubectl_dns.objects.claims import Document
from kubectl_dns.restores import ledgers
from kubectl_dns.restores.ledgers import Ledger
from libdnsapi.api._waits import WAITS, WaitCause
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.dns._rdata import body_field

_MESSAGES = {
    WaitCause.RESTORE: "The deletion is from a backup. The record stays.",
    WaitCause.SUCCESSOR: "The record stays until RecordSet {successor} can replace it.",
    WaitCause.CONFIRMATION: "The deletion waits until the Zone's owner confirms it.",
    WaitCause.DELETION_DELAY: "The record stays until {due}.",
}


def of(ledger: Ledger) -> list[Document]:
    """Return a ledger's waiting records as deleted RecordSets. An item that moves to another key counts once."""
    found = {
        (item["name"], item["type"], members.identifier(item)): _claim(ledger, item, entry)
        for item, entry in ledger.pairs()
        if DUE_AT in item and not entry.get("deletionCompleted")
    }
    return list(found.values())


def since(claim: Document) -> datetime:
    """Return when a record began to wait."""
    return datetime.fromisoformat(claim["metadata"]["deletionTimestamp"])


def _claim(ledger: Ledger, item: Document, entry: Document) -> Document:
    claim, due = ledger.as_claim(item), ledgers.due_at(item)
    fields = ("zoneRef", "type", "name", "setIdentifier", "ttl", body_field(item["type"]), "options")
    spec = {name: claim["spec"][name] for name in fields if name in claim["spec"]}
    said, waits_for = ledgers.programmed(entry), entry.get("waitsFor")
    if cause := _cause(ledger, item):
        message = _MESSAGES[cause].format(due=due, successor=item.get("replacedBy"))
        said = {"type": ConditionType.PROGRAMMED, "status": ConditionStatus.FALSE}
        said |= {"reason": Reason.PROVIDER_CHANGE_DEFERRED.value, "message": message}
        waits_for = {"cause": cause.value, "needsPerson": WAITS[cause].needs_person}
    name, conditions = claims.record(claim, ledger.domains).name, [ledgers.ACCEPTED, *filter(None, [said])]
    deleted = {"deletionTimestamp": item.get("waitingSince", due), "finalizers": [RECORDSET_FINALIZER]}
    return claim | {
        "metadata": claim["metadata"] | deleted,
        "spec": spec | {"provider": ledger.unit["spec"]["provider"]},
        "status": {"fqdn": name, "conditions": conditions, "waitsFor": waits_for},
        UNCLAIMED: WAITING,
        DUE_AT: due,
    }


def _cause(ledger: Ledger, item: Document) -> WaitCause | None:
    """Return why core does not request the deletion. Once it has, the provider's controller knows the cause."""
    if ledgers.is_unconfirmed(item):
        return WaitCause.RESTORE
    if item.get("deletionRequested"):
        return None
    if item.get("replacedBy"):
        return WaitCause.SUCCESSOR
    return WaitCause.CONFIRMATION if ledger.holds_deletions else WaitCause.DELETION_DELAY
