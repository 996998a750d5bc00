"""Deleted RecordSets, and a Zone that holds their deletions."""

from kubectl_dns.client.cluster import Document
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.status.waits import WAITS, WaitCause
from tests.apiserver.manifests import changed
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim

NOW = "2026-01-01T00:00:00Z"
STATUSES = {
    "held": ("Programmed", "ProviderChangeDeferred", WAITS[WaitCause.CONFIRMATION].message, 2),
    "paused": ("Programmed", "ProviderChangeDeferred", WAITS[WaitCause.RESUME].message, 2),
    "late": ("Programmed", "ProviderConflict", "said before the deletion", 1),
    "pending": ("Programmed", "ProviderChangePending", "", 2),
    "replaced": (
        "Programmed",
        "ProviderChangeDeferred",
        "The record stays until RecordSet a/paused-cname can replace it.",
        2,
    ),
    "nonsense": ("Programmed", "ProviderChangeDeferred", "Blah.", 2),
    "retaining": ("Accepted", "NotAllowedByZone", "", 2),
}


def deleted(name: str, status: str = "held", **changes: object) -> Document:
    type_, reason, message, generation = STATUSES[status]
    said = {"type": type_, "status": "False", "reason": reason, "message": message, "observedGeneration": generation}
    going = {"metadata__deletionTimestamp": NOW, "metadata__finalizers": [RECORDSET_FINALIZER]}
    return claim(name, metadata__generation=2, status__conditions=[said], **going, **changes)


def holding(number: int, **changes: object) -> Document:
    return changed(PUBLIC, status__heldDeletions={"count": number, "since": NOW, "token": "abc"}, **changes)


def annotations(cluster: MemoryCluster) -> dict[str, str]:
    return cluster.objects["zones", "dns", "public"]["metadata"].get("annotations", {})
