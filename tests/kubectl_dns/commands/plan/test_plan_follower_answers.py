"""Commands say where a follower with equal records gives other answers."""

import json
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import ZONE_CLASS, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.plan.manifests import CLASS
from tests.kubectl_dns.follower_zones import BEHIND, FOLLOWER, LEADER, manifest
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import claim

SEEN = changed(LEADER, status__dnssec={"state": "Ready", "keys": ["257 3 13 AAAA"]})
ASKED = changed(LEADER, spec__dnssec={"state": "Signed"})
STANDBY = changed(FOLLOWER, status__following={"state": "Equal", "since": BEHIND["since"]})
WARNED = changed(STANDBY, status__warnings=[{"reason": "UnsignedFollower", "message": "It is not signed."}])
ANY, BELOW, SHOP = claim("any", spec__name="*"), claim("api", spec__name="api.shop"), claim("shop", spec__name="shop")
UNSIGNED, HOST, UNCHECKED = "its follower dns/second is not", "answer for shop.example.com", "signing was not checked"


@pytest.mark.parametrize(
    ("stored", "new", "expected"),
    [
        ([SEEN], FOLLOWER, [UNSIGNED]),
        ([LEADER], FOLLOWER, [UNCHECKED]),
        ([LEADER, STANDBY], ASKED, [UNSIGNED]),
        ([LEADER, WARNED], changed(FOLLOWER, spec__follows__serve="Together"), [UNSIGNED]),
        ([SEEN], changed(FOLLOWER, spec__domainName="example.org"), []),
        ([LEADER, changed(STANDBY, status__visibility="Private")], ASKED, []),
        ([LEADER, ANY, BELOW], FOLLOWER, [HOST, UNCHECKED]),
        ([LEADER, FOLLOWER, ANY], BELOW, [HOST]),
        ([LEADER, FOLLOWER, BELOW], ANY, [HOST]),
        ([LEADER, FOLLOWER, ANY, BELOW], SHOP, []),
        ([LEADER, FOLLOWER, ANY, BELOW], claim("www"), []),
    ],
)
def test_a_plan_names_what_equal_records_do_not_cover(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, stored: list[Document], new: Document, expected: list[str]
) -> None:
    RecordedCluster(monkeypatch, CLASS, changed(ZONE_CLASS, metadata={"namespace": "dns", "name": "public"}), *stored)
    (tmp_path / "new.yaml").write_text(yaml.safe_dump(manifest(new)))

    (change,) = json.loads(called("plan", "-f", tmp_path / "new.yaml", "-n", "team-a", "-o", "json").out)["changes"]

    assert [words for words in (UNSIGNED, HOST, UNCHECKED) if words in str(change["notes"])] == expected, change[
        "notes"
    ]
    assert change["verdict"] == "accepted", change["notes"]


def test_an_unsigned_follower_is_one_problem_of_its_owner(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, LEADER, WARNED, SHOP)

    assert called("records", "--problems", "-A").out.count("UnsignedFollower: It is not signed.") == 1
    assert "UnsignedFollower" not in called("records", "--problems", "-n", "team-a").expect(0).out


@pytest.mark.parametrize(("state", "count"), [("Failing", 1), ("Leaving", 0)])
def test_failed_signing_is_a_problem_of_the_owner(monkeypatch: pytest.MonkeyPatch, state: str, count: int) -> None:
    warnings = [{"reason": "SigningStalled", "message": "A key is gone."}]
    RecordedCluster(monkeypatch, changed(LEADER, status__dnssec={"state": state}, status__warnings=warnings), SHOP)

    assert called("records", "--problems", "-A").out.count("SigningStalled: A key is gone.") == count
