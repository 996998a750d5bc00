"""The first plan of a team that knows a Zone only from its ZoneGrant."""

import json
from pathlib import Path

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.teams import Tenant


def test_the_first_plan_shows_full_names(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    tenant = Tenant(monkeypatch)
    tenant.grant("public")
    created = called(
        "create", "--namespace=team-a", "team-a.example.com", "A", "192.0.2.1", "--dry-run=client", "-ojson"
    )
    manifest = json.loads(created.out) | {"metadata": {"namespace": "team-a", "name": "first"}}
    (tmp_path / "first.json").write_text(json.dumps(manifest))

    assert "team-a.example.com" in called("plan", "--namespace=team-a", "-f", str(tmp_path / "first.json")).out
