"""A team learns why a pattern of its ZoneGrant still has a placeholder."""

import pytest

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.connection.rights import READ, make_team_rights
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.teams import grant


class ViewerCluster(RecordedCluster):
    """Refuses dry runs, so that the ZoneGrant answers."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document, team: str = "team-a") -> None:
        super().__init__(monkeypatch, *objects, rights=make_team_rights(team, READ))


def test_zones_explain_and_the_console_tell_of_a_missing_label(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    unfilled = changed(grant(), spec__records=[{"name": {"pattern": r"{label:team}\.teams"}, "types": ["A"]}])
    client = start(ViewerCluster(monkeypatch, unfilled))

    for command in (["zones"], ["explain", "shop.teams.example.com", "--no-dns"]):
        ended = called(*command, "--namespace=team-a")
        assert "{label:team} matches nothing until" in " ".join((ended.out + ended.err).split())
    assert "stands for that label" in client.get("zone", zone="dns/public").text
