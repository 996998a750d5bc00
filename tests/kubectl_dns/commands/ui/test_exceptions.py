"""A team sees which names its ZoneGrant excepts."""

import pytest

from kubectl_dns.commands.init.teams import build_open_rule
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.connection.rights import READ, make_team_rights
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.teams import grant


def test_zones_explain_and_the_console_show_the_exceptions(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    reserved = ["www", *(f"host-{number}" for number in range(6))]
    narrowed = changed(grant(), spec__records=build_open_rule(reserved)["records"])
    client = start(RecordedCluster(monkeypatch, narrowed, rights=make_team_rights("team-a", READ)))

    listed = " ".join(called("zones", "--namespace=team-a").out.split())
    explained = called("explain", "www.example.com", "--no-dns", "--namespace=team-a")

    assert "except www, host-0, host-1, host-2, host-3 and 2 more" in listed
    assert "has an exception for it" in " ".join((explained.out + explained.err).split())
    for page in (client.get("zone", zone="dns/public"), client.get("")):
        assert f"except{','.join(reserved)}" in "".join(page.text.split())
