"""The first examples of the guides to routing policies and to signed zones show what the controllers do."""

import re
from contextlib import nullcontext, redirect_stderr, redirect_stdout
from io import StringIO

import pytest
import yaml

from e2e.pages import manifests, section, words
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.start.main import program
from libdnsapi.api.dns.zone import ZONES
from tests.docs.pages import ROOT, translate
from tests.kubectl_dns.many_teams import publish, share_zone
from tests.simulation.dnssec.objects import key
from tests.simulation.dnssec.provider import SLOW
from tests.simulation.dnssec.simulation import DAY, HOUR, DnssecSimulation
from tests.simulation.world.world import ZONE

HOW_TO = ROOT / "docs" / "how-to"


@pytest.mark.slow
def test_the_weighted_members_are_listed_as_the_guide_shows(monkeypatch: pytest.MonkeyPatch) -> None:
    page = HOW_TO / "routing.md"
    ((command, shown),) = re.findall(r"\$ kubectl dns (.*?)\n(.*?)```", page.read_text(), re.DOTALL)
    members = manifests(page, "Split traffic by weight")
    for member in members:
        member["spec"]["zoneRef"] = {"namespace": ZONE.namespace, "name": ZONE.name}

    with share_zone(monkeypatch) as (s, cluster):
        monkeypatch.setattr(ConnectionOptions, "open", lambda _: nullcontext(cluster))
        publish(s, *members)
        s.time.wait(60)
        with redirect_stdout(StringIO()) as both, redirect_stderr(both):
            program.main(words(command), standalone_mode=False)

    assert translate(both.getvalue()) == translate(shown), both.getvalue()


@pytest.mark.slow
def test_a_signed_zone_settles_for_50_hours_and_then_has_the_status_of_the_guide() -> None:
    guide = section((HOW_TO / "dnssec.md").read_text(), "Sign a zone")
    _parameters, spec = re.findall(r"```text\n(.*?)```", guide, re.DOTALL)
    (printed,) = re.findall(r"^\.\.\.\n(.*?)```", guide, re.DOTALL | re.MULTILINE)
    shown = yaml.safe_load(printed)["dnssec"]

    with DnssecSimulation(SLOW, registry=True, interval=4 * HOUR, unseen_ttl=2 * DAY) as s:
        s.blue.create(None)
        s.time.wait(HOUR)
        s.world.patch(ZONES, key("blue"), {"spec": yaml.safe_load(spec)})
        s.time.wait(50 * HOUR)
        assert s.state() == "Settling CachedAnswers"
        assert "until" in s.objects.status("blue")

        s.time.wait(HOUR)
        status = s.objects.status("blue")

    assert (status["state"], status["message"]) == (shown["state"], shown["message"])
    assert [ds.split()[1:3] for ds in status["ds"]] == [ds.split()[1:3] for ds in shown["ds"]]
