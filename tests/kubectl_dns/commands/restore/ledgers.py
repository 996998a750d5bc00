"""Ledgers after a restore, and a record that is offered for a takeover."""

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION, RESTORE_ANNOTATION
from libdnsapi.testing.items import a, unit_document
from tests.apiserver.manifests import changed
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim

NOW = "2026-01-01T00:00:00Z"
OLD = {"restored": {"at": NOW, "content": {}, "confirmed": False}, "allowed": False}
WWW = claim("www", status__observedGeneration=1)
DELETED = changed(WWW, metadata__deletionTimestamp=NOW)
DEFERRED = "ProviderChangeDeferred"
OFFER = {"token": "t", "found": "A (192.0.2.7)", "wanted": "A (192.0.2.1)"}
LOST = [{"type": "Accepted", "status": "False", "reason": "RecordSetConflict", "observedGeneration": 1}]
RIVAL = claim("rival", metadata__namespace="team-b", status__conditions=LOST)
UNIT, ZONE = ("zoneunits", "dns", "public"), ("zones", "dns", "public")


def unit(reason: str = DEFERRED, **fields: object) -> Document:
    said = {"type": "Programmed", "status": str(reason == "Programmed"), "reason": reason, "observedGeneration": 1}
    key = {"recordSetNamespace": "team-a", "recordSetName": "www"}
    entry = key | {"conditions": [said | {"message": "", "lastTransitionTime": NOW}]}
    return changed(
        unit_document("example", key=ObjectKey("dns", "public"), uid="unit"),
        kind="ZoneUnit",
        metadata__annotations={RESTORE_ANNOTATION: "review"},
        spec__recordSets=[a("www") | key | fields],
        status={"observedGeneration": 1, "recordSets": [entry]},
    )


IN_CONFLICT = changed(unit("ProviderConflict"), metadata__annotations={})


def offering(**fields: object) -> Document:
    (item,), (entry,) = IN_CONFLICT["spec"]["recordSets"], IN_CONFLICT["status"]["recordSets"]
    entry = entry | {"conditions": [LIVE[0], *entry["conditions"]], "adoptable": OFFER | fields}
    return changed(IN_CONFLICT, spec__recordSets=[item | {"observedGeneration": 1}], status__recordSets=[entry])


def served(monkeypatch: pytest.MonkeyPatch, *objects: Document) -> MemoryCluster:
    """Return a cluster whose controller takes the record over when the Zone has its token."""
    cluster = MemoryCluster(monkeypatch, PUBLIC, WWW, *objects)

    def settle() -> None:
        (entry,) = cluster.objects[UNIT]["status"]["recordSets"]
        if cluster.objects[ZONE]["metadata"].get("annotations", {}).get(CONFIRM_ADOPTIONS_ANNOTATION) == "t":
            del entry["adoptable"]
            entry["conditions"] = LIVE

    cluster.settle = settle
    return cluster
