"""`kubectl dns restore` leaves a follower out while its copies may be outdated."""

import pytest

from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.restore.ledgers import DEFERRED, DELETED, OLD, WWW, unit
from tests.kubectl_dns.follower_zones import COPY, COPY_NAME, FOLLOWER
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster

PRUNE = f"kubectl delete recordset {COPY_NAME} --namespace dns --wait=false"


@pytest.mark.parametrize(
    ("reason", "objects", "advice"),
    [
        (DEFERRED, [FOLLOWER, PUBLIC, WWW], ""),
        ("Programmed", [FOLLOWER, PUBLIC, WWW, unit(**OLD)], "dns/public comes first"),
        (DEFERRED, [FOLLOWER, PUBLIC], PRUNE),
        (DEFERRED, [FOLLOWER, PUBLIC, DELETED], PRUNE),
        (DEFERRED, [FOLLOWER], "remove spec.follows"),
        (DEFERRED, [changed(FOLLOWER, spec__follows=ABSENT)], ""),
        ("Programmed", [FOLLOWER, unit(**OLD)], ""),
    ],
)
def test_a_follower_is_finished_after_its_leader_and_brings_no_record_back(
    reason: str, objects: list, advice: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    ledger = changed(unit(reason, **OLD), metadata__name="second", spec__zone__ref__name="second")
    for part in ("spec", "status"):
        ledger[part]["recordSets"][0] |= {"recordSetNamespace": "dns", "recordSetName": COPY_NAME}
    cluster = MemoryCluster(monkeypatch, ledger, changed(COPY, status__observedGeneration=1), *objects)
    ended = called("restore", "--yes", "--timeout=0")
    assert (advice in ended.err, "second" in str(cluster.writes)) == (True, not advice)
