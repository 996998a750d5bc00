"""A slip in a manifest is named, and does not hide what DNS gives."""

from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from kubectl_dns.commands.check import findings
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.installation import TEAM, Installation, explain, ingress, route
from tests.kubectl_dns.shared.problems.other_zones import AtCloudflare

pytestmark = pytest.mark.slow
HOST = "app.example.com"
PROXIES = {"config": {"cloudflare-proxied": "true"}}


@pytest.mark.parametrize(("field", "value"), [("name", False), ("name", 404), ("namespace", 404)])
def test_a_name_that_yaml_reads_as_no_text_is_refused(
    field: str, value: object, install: Callable[..., Installation], tmp_path: Path
) -> None:
    install()
    manifest = ingress(HOST)
    manifest["metadata"][field] = value
    file = tmp_path / "app.yaml"
    file.write_text(yaml.safe_dump(manifest))

    planned = called("plan", "-f", file, f"--namespace={TEAM}")
    waited = called("wait", "-f", file, f"--namespace={TEAM}", "--timeout=0s")

    assert (planned.status, waited.status) == (1, 2)
    assert f"metadata.{field}: must be a text" in planned.out
    assert f"metadata.{field}: must be a text" in waited.err


@pytest.mark.parametrize(
    ("annotations", "pipeline", "said"),
    [
        ({"cloudflare-proxied": "flase"}, PROXIES, "cloudflare-proxied is 'flase'"),
        ({"cloudflare-proxid": "false"}, PROXIES, "cloudflare-proxid"),
        ({"ttl": "soon"}, {"defaults": {"ttl": 600}}, "InvalidTTL"),
    ],
)
def test_an_ignored_annotation_is_explained_and_holds_up_no_team(
    annotations: dict[str, str], pipeline: dict[str, object], said: str, install: Callable[..., Installation]
) -> None:
    cluster = install(at=AtCloudflare)
    cluster.run_sources(["ingress"])
    cluster.add_pipeline(**pipeline)
    cluster.put(ingress(HOST, **annotations))
    cluster.tenant = TEAM

    waited = called("wait", "ingress/app", f"--namespace={TEAM}", "--timeout=0s")
    explained = explain("ingress/app")

    assert (waited.status, explained.status, explained.out.count(said)) == (0, 0, 1)


def test_a_name_without_a_pipeline_is_not_called_live(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources()
    cluster.put(ingress(HOST))
    checked = next(findings.records(cluster, TEAM))
    cluster.tenant = TEAM

    assert checked.message == "of 0 RecordSets and 1 unmet request: 1 needs attention"
    assert explain("ingress/app").out.startswith(f"{HOST} has no RecordSet, but another record may answer.")


def test_a_team_is_told_that_a_silent_gateway_may_not_exist(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources()
    cluster.add_pipeline()
    cluster.put(route(HOST) | {"status": {}})
    cluster.tenant = TEAM

    assert "may not exist" in explain("httproute/app").out


def test_a_misspelt_annotation_is_named_also_without_a_record_set(install: Callable[..., Installation]) -> None:
    install().put(ingress(HOST, "", tagret="192.0.2.1"))

    assert "tagret" in explain("ingress/app").out
