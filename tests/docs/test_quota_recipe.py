"""The recipe for more room works on the Zone of the guide, and its first half alone gets a warning."""

import json
import re
from pathlib import Path

import pytest
import yaml

from e2e.pages import words
from libdnsapi.api.dns.zone import ZONES
from tests.docs.many_teams import GUIDE, read_section
from tests.docs.pages import NAMES, YAML, make_records, translate
from tests.kubectl_dns.many_teams import add_namespace, publish, share_zone
from tests.simulation.world.world import ZONE

RECIPE = read_section("quotas.md", "More room for one team")


@pytest.mark.slow
def test_one_team_gets_more_room(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    rule, _, limited, *_ = map(yaml.safe_load, YAML.findall(GUIDE))
    teams, big = yaml.safe_load(YAML.findall(RECIPE)[0])["spec"]["quotas"]
    command, shown = re.findall(r"\$ kubectl dns (.*?)\n(.*?)```", RECIPE, re.DOTALL)[0]
    with share_zone(monkeypatch) as (s, cluster):
        add_namespace(s, "team-b", {"example.com/dns": "true", "kubernetes.io/metadata.name": "team-b"})
        s.world.patch(ZONES, ZONE, {"spec": rule["spec"] | limited["spec"]})
        publish(s, *make_records("team-b", *NAMES))
        publish(s, *make_records("team-b", "blog"))
        explained = cluster.run("explain", "blog.team-b.apps.example.com", "-n=team-b", "--no-dns").out
        assert 'entry "teams"' in " ".join(explained.split())

        def plan_quotas(*quotas: dict) -> str:
            stored = s.world.api.read(ZONES, ZONE)
            zone = {"apiVersion": stored["apiVersion"], "kind": "Zone", "metadata": ZONE._asdict()}
            (tmp_path / "zone.yaml").write_text(json.dumps(zone | {"spec": stored["spec"] | {"quotas": quotas}}))
            return " ".join(cluster.run("plan", "-f", tmp_path / "zone.yaml").out.split())

        assert 'has no effect where the entry "teams" applies' in plan_quotas(*limited["spec"]["quotas"], big)
        assert "has no effect" not in plan_quotas(teams, big)

        s.world.patch(ZONES, ZONE, {"spec": {"quotas": [teams, big]}})
        s.time.wait(60)
        cluster.team = "team-b"
        done = cluster.run(*words(command))
        assert translate(done.out + done.err) == translate(shown)
