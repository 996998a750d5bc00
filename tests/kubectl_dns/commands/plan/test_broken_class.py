"""A new Zone of a ZoneClass that is not accepted gets a warning."""

import json
from pathlib import Path

import pytest

from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import PUBLIC, SHARED_CLASS, MemoryCluster


@pytest.mark.parametrize(("status", "reason"), [("Unknown", "IdentityNotResolved"), ("True", "Accepted")])
def test_a_plan_says_what_the_class_lacks(
    status: str, reason: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    accepted = {"type": "Accepted", "status": status, "reason": reason, "message": "Why."}
    MemoryCluster(monkeypatch, changed(SHARED_CLASS, status={"conditions": [accepted]}))
    (tmp_path / "zone.json").write_text(json.dumps({key: part for key, part in PUBLIC.items() if key != "status"}))

    ended = called("plan", "-f", tmp_path / "zone.json", "--namespace=dns")

    assert (ended.status, f"{reason}: Why." in ended.out) == (0, status != "True")
