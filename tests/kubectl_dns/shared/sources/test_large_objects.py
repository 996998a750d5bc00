"""The commands say of an object past a limit what its Event says."""

import json
from pathlib import Path

import pytest

from libdnsapi.sources.objects import size_limits
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.explain.team import Team, explain

PREFIX = "external-dns.kubernetes.io/"


@pytest.mark.parametrize("limit", ["MOST_NAMES", "MOST_ADDRESSES"])
def test_plan_explain_and_the_list_of_problems_name_the_limit(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, limit: str
) -> None:
    team = Team(monkeypatch)
    team.writable = ("ingresses",)
    monkeypatch.setattr(size_limits, limit, 5)
    names = ",".join(f"h{number}.web.shop.test" for number in range(6))
    stored = team.objects["ingresses", "web", "shop"]
    annotations = {PREFIX + "target": "192.0.2.1", PREFIX + "hostname": names}
    edited = stored | {"metadata": stored["metadata"] | {"annotations": annotations}}
    file = tmp_path / "ingress.json"
    file.write_text(json.dumps(edited))

    planned = called("plan", "--namespace=web", f"--filename={file}")
    team.add(edited)
    explained = explain("ingress/shop")
    problems = called("records", "--problems", "--namespace=web")

    assert "published records are kept, and no edit is published" in planned.out
    assert "ObjectTooLarge" in explained.out
    assert "ObjectTooLarge" in problems.out
