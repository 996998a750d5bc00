"""A team finds the way back from an edit on the page of its name."""

import pytest
import yaml

from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.histories import a, live
from tests.kubectl_dns.teams import TeamCluster, edited, grant


def test_a_team_sees_the_old_value_and_gets_its_manifest(monkeypatch: pytest.MonkeyPatch, start: Start) -> None:
    team = start(TeamCluster(monkeypatch, grant(), edited(live(a(2)), 11, a(1))))

    page = team.get("name", name="www.example.com")
    undo = team.get(page.link("Undo the last change…"))

    assert "old: 192.0.2.1 (ttl 300)" in page.text
    assert yaml.safe_load(undo.manifest)["spec"]["a"] == a(1)["a"]


def test_an_edit_that_nothing_has_timed_does_not_get_the_time_of_the_page(
    monkeypatch: pytest.MonkeyPatch, start: Start
) -> None:
    unseen = changed(edited(live(a(2)), 11, a(1)), metadata__generation=9, metadata__managedFields=[])
    team = start(TeamCluster(monkeypatch, grant(), unseen))

    assert "(www.example.com A), time unknown:" in team.get("name", name="www.example.com").text
