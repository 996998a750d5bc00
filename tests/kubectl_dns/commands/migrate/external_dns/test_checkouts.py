"""What the other files of a Git checkout say about an installation."""

from pathlib import Path

import pytest

from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    OFFICIAL,
    Document,
    checked_out,
    kustomized,
    release,
    translated,
)

BEFORE_AAAA = ["A", "CNAME"]
CHART, VALUES = "external-dns/Chart.yaml", "external-dns/values.yaml"
BITNAMI = {"name": "external-dns", "version": "8.3.5"}


def parent(*dependencies: Document) -> dict[str, Document]:
    return {CHART: {"dependencies": [*dependencies]}, VALUES: {"external-dns": {"provider": "cloudflare"}}}


@pytest.mark.parametrize("passed", ["app.yaml", VALUES])
def test_a_chart_with_its_own_templates_is_not_trusted(tmp_path: Path, passed: str) -> None:
    found = checked_out(tmp_path, {CHART: {"name": "external-dns"}, VALUES: OFFICIAL}, passed)

    assert (found.status, "has its own templates" in found.report) == (1, True)


def test_a_chart_that_flux_reads_from_git_is_not_trusted() -> None:
    chart = {"chart": "./charts/external-dns", "version": "1.0.0", "sourceRef": {"kind": "GitRepository", "name": "a"}}

    assert translated(release(OFFICIAL, chart={"spec": chart})).status == 1


@pytest.mark.parametrize("passed", [["app.yaml"], [VALUES], [VALUES, CHART]])
def test_a_parent_chart_names_the_chart_and_its_version(tmp_path: Path, passed: list[str]) -> None:
    official = checked_out(tmp_path, parent({"name": "external-dns", "version": "1.12.0"}), *passed)

    assert (official.status, official.spec["managedRecordTypes"]) == (0, BEFORE_AAAA)
    assert "values dependencies" not in official.report
    assert "read from the parent chart's Chart.yaml" in official.report
    assert checked_out(tmp_path, parent(BITNAMI), *passed).spec["config"] == {"cloudflare-proxied": "true"}


def test_a_second_installation_in_a_parent_chart_is_named(tmp_path: Path) -> None:
    assert "several times" in checked_out(tmp_path, parent(BITNAMI, BITNAMI | {"alias": "lan"}), VALUES).report


def test_values_without_those_of_their_parent_chart_are_not_trusted(tmp_path: Path) -> None:
    files = parent(BITNAMI) | {"external-dns/prod.yaml": parent()[VALUES]}

    assert "the parent chart: may set any flag" in checked_out(tmp_path, files, "external-dns/prod.yaml").report


def test_the_repository_beside_a_release_names_the_version(tmp_path: Path) -> None:
    spec = {"url": "oci://mirror.example/external-dns", "ref": {"tag": "1.12.0"}}
    files: dict[str, Document] = {
        "hr.yaml": release(OFFICIAL, chart=None, chartRef={"kind": "OCIRepository", "name": "dns"}),
        "ocirepository.yaml": {"kind": "OCIRepository", "metadata": {"name": "dns"}, "spec": spec},
    }

    assert checked_out(tmp_path, files, "hr.yaml").spec["managedRecordTypes"] == BEFORE_AAAA


@pytest.mark.parametrize("passed", [[], ["dns.yaml"]])
@pytest.mark.parametrize(
    ("fields", "status"),
    [
        ({"patches": [{"path": "flags.yaml"}]}, 1),
        ({"patches": [{"target": {"kind": "Deployment", "name": "ext.*"}}]}, 1),
        ({"patchesStrategicMerge": ["flags.yaml"]}, 1),
        ({"patches": [{"target": {"kind": "ClusterRole"}}, {"target": {"kind": "Deployment", "name": "web"}}]}, 0),
    ],
)
def test_a_patch_that_may_set_flags_gives_a_warning(
    tmp_path: Path, passed: list[str], fields: Document, status: int
) -> None:
    assert checked_out(tmp_path, kustomized(**fields), *passed).status == status


def test_rendered_output_beside_its_kustomization_is_read_as_it_is(tmp_path: Path) -> None:
    found = checked_out(tmp_path, kustomized(resources=["base"], namespace="other", components=["a"]), "dns.yaml")

    assert (found.status, "--namespace edns" in found.report) == (0, True)


def test_a_kustomization_sets_the_namespace_and_the_image(tmp_path: Path) -> None:
    images = [{"name": "mirror:5000/external-dns", "newTag": "v0.13.1"}]
    found = checked_out(tmp_path, kustomized(namespace="network", images=images), "dns.yaml")

    assert found.spec["managedRecordTypes"] == BEFORE_AAAA
    assert "deployment external-dns --namespace network" in found.report


def test_flux_sets_the_namespace_of_the_releases_in_its_path(tmp_path: Path) -> None:
    files: dict[str, Document] = {
        f"{one}.yaml": {"kind": "Kustomization", "spec": {"path": f"./apps/{one}", "targetNamespace": one}}
        for one in ("net", "network")
    }
    files["apps/network/hr.yaml"] = release({**OFFICIAL, "namespaced": True}) | {"metadata": {"name": "dns"}}

    assert checked_out(tmp_path, files).spec["namespaces"] == ["network"]


def test_a_folder_or_a_patch_gets_the_advice_to_render_it(tmp_path: Path) -> None:
    assert "kubectl kustomize" in checked_out(tmp_path, {}, ".").report
    assert "kubectl kustomize" in translated("- {op: add}").report
