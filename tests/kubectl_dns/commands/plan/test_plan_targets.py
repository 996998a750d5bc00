"""A plan warns about record sets that point to nothing, now or after it."""

import json
from pathlib import Path

import pytest

from tests.apiserver.manifests import ABSENT, RECORD_SET, ZONE, Document, changed
from tests.kubectl_dns import memory_cluster
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.plan.manifests import planned

WWW = "www.example.com"
TO_WWW = {"spec__name": "shop", "spec__a": ABSENT, "spec__type": "CNAME", "spec__cname": {"target": WWW}}
CNAME = changed(RECORD_SET, metadata__name="shop", **TO_WWW)
BARE = changed(CNAME, spec__cname=ABSENT)
ALIAS = {"dnsName": f"{WWW}.", "hostedZoneID": "Z123ABC", "evaluateTargetHealth": False}
WILDCARD = changed(RECORD_SET, metadata__name="any", spec__name="*")
RETAINED = changed(RECORD_SET, metadata__annotations={"dns.appthrust.io/deletion-policy": "Retain"})
TWIN, OTHER = changed(ZONE, metadata__name="twin"), changed(ZONE, metadata__name="org", spec__domainName="example.org")
NOTE = f"RecordSet team-a/shop still points to {WWW}"


@pytest.mark.parametrize(
    ("staying", "going", "is_noted"),
    [
        ([CNAME], [RECORD_SET], True),
        (
            [changed(BARE, spec__type="MX", spec__mx={"records": [{"preference": 1, "exchange": WWW}]})],
            [WILDCARD],
            True,
        ),
        ([changed(BARE, spec__type="SRV", spec__rdata={"values": [f"1 1 1 {WWW}."]})], [RECORD_SET], True),
        ([changed(BARE, spec__type="A", spec__ttl=ABSENT, spec__options={"alias": ALIAS})], [RECORD_SET], True),
        ([OTHER, changed(CNAME, spec__zoneRef__name="org")], [RECORD_SET], True),
        ([TWIN, CNAME, changed(WILDCARD, spec__zoneRef__name="twin")], [RECORD_SET], True),
        ([TWIN, changed(CNAME, spec__zoneRef__name="twin")], [RECORD_SET], False),
        ([], [RECORD_SET, CNAME], False),
        ([CNAME], [RETAINED], False),
        ([CNAME, WILDCARD], [RECORD_SET], False),
        ([CNAME, RECORD_SET], [WILDCARD], False),
        ([CNAME], [changed(RECORD_SET, spec__name="other")], False),
        ([changed(CNAME, spec__cname={"target": [1]})], [RECORD_SET], False),
    ],
)
def test_a_deletion_names_the_record_sets_that_lose_their_target(
    staying: list[Document], going: list[Document], is_noted: bool, tmp_path: Path
) -> None:
    done = planned(tmp_path, [ZONE, *staying], [ZONE, *staying, *going])

    assert ("  - " in done.out, NOTE in done.out) == (True, is_noted), done.out


def online(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, new: Document, old: Document, *stored: Document) -> str:
    for name, document in (("new", new), ("old", old)):
        (tmp_path / f"{name}.json").write_text(json.dumps(changed(document, status=ABSENT)))
    memory_cluster.MemoryCluster(monkeypatch, memory_cluster.PUBLIC, new, old, *stored)
    return called("plan", "-f", tmp_path / "new.json", "--old", tmp_path / "old.json", "-n", "team-a").out


def test_record_sets_outside_the_manifests_count(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    www, shop = memory_cluster.claim("www"), memory_cluster.claim("shop", **TO_WWW)

    assert NOTE in online(tmp_path, monkeypatch, memory_cluster.PUBLIC, www, shop)


@pytest.mark.parametrize("reason", ["DanglingTarget", "DelegationOutdated"])
def test_a_record_set_that_dangles_already_is_named(
    reason: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    www = memory_cluster.claim("www", status__warnings=[{"reason": reason, "message": "It dangles."}])

    assert "RecordSet team-a/www has a warning today: It dangles." in online(tmp_path, monkeypatch, www, www)
