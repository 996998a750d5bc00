"""The recipe for reserved names works on the Zone of the guide, with the real core and engine."""

import re

import pytest
import yaml

from e2e.pages import words
from kubectl_dns.commands.check.findings import names_in_use
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.docs.many_teams import GUIDE, read_section
from tests.docs.pages import make_records, translate
from tests.golden.cluster import claim
from tests.kubectl_dns.many_teams import add_namespace, publish, share_zone
from tests.simulation.helpers import answers
from tests.simulation.world.world import ZONE

RECIPE = read_section("many-teams.md", "Among the subdomains of teams")
YAML = re.compile(r"```yaml\n(.*?)```", re.DOTALL)
NEXT_COMPARISON = 15 * 60


@pytest.mark.slow
def test_a_reserved_name_goes_to_no_team_and_ends_the_warning(monkeypatch: pytest.MonkeyPatch) -> None:
    command, shown = re.findall(r"\$ kubectl dns (.*?)\n(.*?)```", RECIPE, re.DOTALL)[0]
    with share_zone(monkeypatch) as (s, cluster):
        for team in ("team-a", "grafana"):
            add_namespace(s, team, {"example.com/dns": "true", "kubernetes.io/metadata.name": team})
        s.stranger.write("put", "oauth.apps", "A")
        s.time.wait(NEXT_COMPARISON)
        s.world.patch(ZONES, ZONE, yaml.safe_load(YAML.findall(GUIDE)[0]))
        publish(s, claim("grafana", namespace=ZONE.namespace, at="grafana.apps"), *make_records("team-a", "www"))

        done = cluster.run(*words(translate(command)))
        assert translate(done.out + done.err) == translate(shown), done.out + done.err
        (finding,) = names_in_use(cluster, ZONE.namespace)
        assert finding.result == "wait"
        assert "such as grafana.apps, oauth.apps (unmanaged)." in finding.message

        cluster.team = "team-a"
        done = cluster.run("zones", "--namespace=team-a").expect(0)
        assert "grafana" not in done.out + done.err
        assert not [*names_in_use(cluster, "team-a")]
        cluster.team = ""

        s.world.patch(ZONES, ZONE, yaml.safe_load(YAML.findall(RECIPE)[0]))
        publish(s, *make_records("grafana", "db"), *make_records("team-a", "api"))

        accepted, *_ = s.world.api.read(RECORD_SETS, ObjectKey("grafana", "db"))["status"]["conditions"]
        assert (accepted["reason"], answers(s, "db.grafana.apps")) == ("NotAllowedByZone", [])
        assert answers(s, "api.team-a.apps")
        assert not [*names_in_use(cluster, ZONE.namespace)]

        s.stranger.write("put", "*.apps", "A")
        s.time.wait(NEXT_COMPARISON)
        (finding,) = names_in_use(cluster, ZONE.namespace)
        assert "such as each host of the wildcard *.apps." in finding.message

        s.stranger.write("delete", "*.apps", "A")
        s.time.wait(NEXT_COMPARISON)
        assert not [*names_in_use(cluster, ZONE.namespace)]
