"""The output of a release's `init` still gives a team's Ingress its record, at every provider."""

import json
from pathlib import Path

import pytest
import yaml

from e2e.repetitions import repeated
from e2e.suite.sources import document
from tests.golden.everyday import NETWORKING
from tests.golden.printed import INIT_OPTIONS
from tests.golden.scenes import LAST_VERSION, PRINTED
from tests.kubectl_dns.calls import called

HOSTS = dict.fromkeys(INIT_OPTIONS, "web.team-a.example.com") | {"route53-rebuildable": "web.team-a.apps.example.com"}


@pytest.mark.slow
@pytest.mark.parametrize("version", repeated(PRINTED, first=[LAST_VERSION]))
@pytest.mark.parametrize(("name", "host"), HOSTS.items())
def test_the_plan_publishes_an_ingress(version: str, name: str, host: str, tmp_path: Path) -> None:
    metadata = {"name": "team-a", "labels": {"example.com/dns": "true"}}
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}
    ingress = document(NETWORKING, "Ingress", "team-a", "web", {"rules": [{"host": host}]}, target="192.0.2.1")
    (tmp_path / "team.yaml").write_text(yaml.safe_dump_all([namespace, ingress]))
    manifests = PRINTED[version] / f"init-{name}.yaml"

    ended = called("plan", "--offline", "-ojson", "-f", manifests, "-f", tmp_path / "team.yaml")

    assert ended.status == 0, ended
    records = [change for change in json.loads(ended.out)["changes"] if change["type"]]
    assert [(record["action"], record["name"], record["type"]) for record in records] == [("create", host, "A")]
