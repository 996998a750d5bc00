"""The guide for many teams shows what its commands print, with its own rule and quotas."""

import json
import re
from contextlib import nullcontext, redirect_stderr, redirect_stdout
from io import StringIO
from pathlib import Path

import pytest
import yaml

from e2e.pages import words
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.start.main import program
from libdnsapi.api.dns.zone import ZONES
from tests.docs.many_teams import GUIDE
from tests.docs.pages import NAMES, make_records, translate
from tests.kubectl_dns.many_teams import add_namespace, publish, share_zone
from tests.simulation.world.world import ZONE


@pytest.mark.slow
def test_each_command_prints_what_the_guide_shows(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    rule, _, quotas, previews = map(yaml.safe_load, re.findall(r"```yaml\n(.*?)```", GUIDE, re.DOTALL))
    examples = re.findall(r"\$ kubectl dns (.*?)\n(.*?)```", GUIDE, re.DOTALL)
    (blog,) = make_records("team-a", "blog")
    monkeypatch.chdir(tmp_path)
    Path("blog.yaml").write_text(json.dumps(blog))
    with share_zone(monkeypatch) as (s, cluster):
        monkeypatch.setattr(ConnectionOptions, "open", lambda _: nullcontext(cluster))

        def type_next(team: str = "") -> None:
            (command, shown), cluster.team = examples.pop(0), team
            with redirect_stdout(StringIO()) as both, redirect_stderr(both):
                program.main(words(translate(command)), standalone_mode=False)
            assert translate(both.getvalue()) == translate(shown), both.getvalue()

        for team in ("team-a", "team-b", "pr-17", "pr-18"):
            is_preview = json.dumps(team.startswith("pr-"))
            add_namespace(s, team, {"example.com/dns": "true", "example.com/preview": is_preview})
        s.world.patch(ZONES, ZONE, rule)
        publish(s, *make_records("team-a", *NAMES), *make_records("team-b", "old", "www"))
        type_next("team-a")
        s.world.patch(ZONES, ZONE, quotas)
        type_next("team-a")
        publish(s, blog)
        type_next("team-a")
        s.tenants.delete("team-a/blog")
        s.world.patch(ZONES, ZONE, {"spec": {"quotas": quotas["spec"]["quotas"] + previews}})
        s.time.wait(1)
        publish(s, *make_records("pr-17", "api", "www"), *make_records("pr-18", "www"))
        type_next()
        s.tenants.delete(*(f"team-a/{name}" for name in NAMES), "team-b/old")
        s.time.wait(30)
        type_next()
    assert not examples
