"""The commands set, keep and miss `spec.protection`."""

from pathlib import Path

import pytest
import yaml

from kubectl_dns.commands.check import findings
from libdnsapi.api.names import END_DELAY_ANNOTATION
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.migrate.external_dns.installations import AWS, SAMPLES, deployment, translated
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, MemoryCluster
from tests.kubectl_dns.protected import PROTECTED, SINCE


@pytest.mark.parametrize("options", ["", "--protect"])
def test_migrate_protects_the_pipeline_that_makes_the_zones(options: str) -> None:
    made = translated(*SAMPLES["shared zones"], options=options)
    assert [one["spec"].get("protection") for one in made.pipelines] == [{}, None]


def test_migrate_says_how_to_protect_existing_zones() -> None:
    made = translated(deployment(*AWS), options="--zone dns/public")
    assert "protection" not in made.spec
    assert """dns public --type=merge --patch '{"spec":{"protection":{}}}'""" in made.report


@pytest.mark.parametrize(
    ("zone", "status", "specs", "said"),
    [
        (PUBLIC, 0, [PROTECTED["spec"]], "adoptions of team-a with: kubectl dns take-over"),
        (PROTECTED, 0, [], "adoptions of team-a with: kubectl dns take-over"),
        (changed(PUBLIC, metadata__labels={MANAGED_BY_LABEL: MANAGED_BY}), 2, [], "a pipeline manages"),
    ],
)
def test_import_writes_the_zone_if_it_lacks_protection(
    zone: dict, status: int, specs: list, said: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = MemoryCluster(monkeypatch, zone)
    (tmp_path / "zone").write_text("$ORIGIN example.com.\nwww 300 IN A 192.0.2.1\n")
    ended = called("import", tmp_path / "zone", "--zone=dns/public", "-n=team-a", "--protect")

    assert [one["spec"] for one in yaml.safe_load_all(ended.out) if one["kind"] == "Zone"] == specs
    assert (ended.status, said in ended.err, cluster.writes) == (status, True, [])


def test_export_keeps_the_field_but_no_confirmation(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, changed(PROTECTED, metadata__annotations={END_DELAY_ANNOTATION: SINCE}))
    (zone,) = yaml.safe_load_all(called("export", "dns/public").out)
    assert (zone["spec"]["protection"], zone["metadata"].get("annotations")) == ({}, None)


def test_check_names_unprotected_zones_without_a_warning(monkeypatch: pytest.MonkeyPatch) -> None:
    (found,) = findings.protection(MemoryCluster(monkeypatch, PROTECTED, PRIVATE), "a")
    assert (found.result, found.message) == ("info", "1 Zone has no spec.protection: dns/inside")
    assert not [*findings.protection(MemoryCluster(monkeypatch, PROTECTED), "a")]
