"""Records that only a ledger has: their RecordSet ended with its namespace, is missing, or was deleted a while ago."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, waiting
from kubectl_dns.objects.claimed_record import DUE_AT, KEPT, ORPHANED, UNCLAIMED
from kubectl_dns.objects.claims import Document
from kubectl_dns.restores import ledgers
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.reasons import Reason

UNSEEN = "You may not read all ledgers (ZoneUnits), so records that outlived their RecordSet can be missing here."


def widest(cluster: Cluster, namespace: str) -> tuple[list[Document], bool]:
    """Read the ledgers of all namespaces, or of one if that is forbidden. Also return whether all were read."""
    found, whole = read(cluster, "")
    return found if whole or not namespace else read(cluster, namespace)[0], whole


def read(cluster: Cluster, namespace: str) -> tuple[list[Document], bool]:
    """Return these records in the form of RecordSets, and whether the ledgers of the namespace could be read."""
    try:
        objects = [one for kind in ledgers.RESOURCES.values() for one in cluster.list(kind, namespace, exact=False)]
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return [], False
    return [one for ledger in ledgers.grouped(objects) for one in _of(ledger) if not claims.is_preview(one)], True


def _of(ledger: ledgers.Ledger) -> Iterator[Document]:
    yield from waiting.of(ledger)
    for item, entry in ledger.pairs():
        if (item.get(KEPT) or item.get(ORPHANED)) and DUE_AT not in item and not entry.get("deletionCompleted"):
            claim = ledger.as_claim(item)
            name = claims.record(claim, ledger.domains).name
            status = {
                "fqdn": name,
                "conditions": [ledgers.ACCEPTED, *_programmed(entry)],
                "warnings": entry.get("warnings"),
            }
            status["waitsFor"] = entry.get("waitsFor")
            yield claim | {"status": status, UNCLAIMED: KEPT if item.get(KEPT) else ORPHANED}


def _programmed(entry: Document) -> Iterator[Document]:
    """Yield the provider's result. Its controller does not know why it may not write, and blames a policy."""
    if said := ledgers.programmed(entry):
        message = "The provider may have other values, or none. Nothing is written without a RecordSet."
        yield said | {"message": message} if said["reason"] == Reason.PROVIDER_CHANGE_DEFERRED else said
