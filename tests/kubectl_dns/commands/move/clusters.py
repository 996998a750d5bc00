"""A cluster in which the copies of `move` get their conditions."""

import pytest

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import changed
from tests.apiserver.program import condition
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim

ADOPTION = "dns.appthrust.io/allow-adoption"
ZONE = changed(PUBLIC, metadata__annotations={"dns.appthrust.io/allow-retain": "true"})
REFUSED = [condition("Accepted", "False", "RecordSetConflict", "")]
FORGOTTEN = claim("old", metadata__namespace="team-c", status__conditions=REFUSED)


def cluster_with(monkeypatch: pytest.MonkeyPatch, *objects: Document, conditions: object = LIVE) -> MemoryCluster:
    """Return a cluster in which copies get these conditions once team-a has no RecordSet left."""
    cluster = MemoryCluster(monkeypatch, ZONE, *objects)

    def settle() -> None:
        if all(key[1] != "team-a" for key in cluster.objects):
            for key in (key for key in cluster.objects if key[0] == "recordsets"):
                cluster.objects[key]["status"] = {"conditions": conditions}

    cluster.settle = settle
    return cluster


def move(*options: str, name: str = "blue") -> Ended:
    return called("move", f"team-a/{name}", "--to=dns", "--timeout=0s", *options)
