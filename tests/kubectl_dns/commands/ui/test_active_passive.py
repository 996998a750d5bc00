"""The console shows this cluster's role."""

import pytest

from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import PUBLIC
from tests.kubectl_dns.teams import TeamCluster, grant


def test_the_owner_sees_the_active_cluster_and_the_counts(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    role = {"role": "Passive", "active": "blue", "equal": 2, "differing": 1, "missing": 0}
    zone = changed(PUBLIC, spec__activePassive={"group": "prod"}, status__activePassive=role)
    client = start(RecordedCluster(monkeypatch, zone))

    for page in (client.get(""), client.get("zone", zone="dns/public")):
        assert "role Passive (active: blue), 2 equal, 1 differing, 0 missing" in page.text


def test_a_team_sees_the_role(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(TeamCluster(monkeypatch, changed(grant(), spec__passive={"group": "prod"})))

    assert "this cluster is passive" in client.get("").text
