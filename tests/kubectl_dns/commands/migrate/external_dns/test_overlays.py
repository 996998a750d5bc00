"""Kustomizations elsewhere in a Git checkout, which the user has not passed."""

from pathlib import Path

import pytest
import yaml

from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    CLOUDFLARE,
    OFFICIAL,
    Document,
    checked_out,
    deployment,
    kustomized,
    release,
)

FILE = "apps/base/dns.yaml"
OWN, OTHER = ({"kind": "Deployment", "metadata": {"name": name}} for name in ("external-dns", "web"))
SETTINGS = {"name": "A", "valueFrom": {"configMapKeyRef": {"name": "settings", "key": "a"}}}
BASE: dict[str, Document] = {
    FILE: deployment(*CLOUDFLARE, image="external-dns:v0.20.0", env=[SETTINGS]),
    "apps/base/kustomization.yaml": {"resources": ["dns.yaml"]},
    "all/kustomization.yaml": {"resources": ["../apps/base", "../all"]},
    "prod/own.yaml": OWN,
    "prod/other.yaml": OTHER,
    "filter/kustomization.yaml": {"patches": [{"patch": yaml.safe_dump(OWN)}]},
    "cycle/kustomization.yaml": {"components": ["."]},
}


def flux(path: str, **spec: object) -> Document:
    return {"apiVersion": "kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization", "spec": {"path": path, **spec}}


@pytest.mark.parametrize(
    ("fields", "status"),
    [
        ({"patches": [{"path": "own.yaml"}]}, 1),
        ({"patchesStrategicMerge": ["own.yaml"]}, 1),
        ({"components": ["../filter"]}, 1),
        ({"components": ["../cycle"]}, 1),
        ({"components": ["https://git.example/a"]}, 1),
        ({"replacements": [{"targets": [{"select": {"kind": "Deployment"}}]}]}, 1),
        ({"configMapGenerator": [{"name": "settings", "behavior": "merge"}]}, 1),
        ({"patches": [{"target": {"kind": "ServiceAccount", "name": "external-dns"}}]}, 1),
        ({"images": [{"name": "external-dns", "newTag": "v0.13.1"}]}, 1),
        ({"patches": [{"path": "other.yaml"}, {"patch": yaml.safe_dump(OTHER)}]}, 0),
        ({"patches": [{"path": "own.yaml"}], "resources": ["../another"]}, 0),
    ],
)
def test_an_overlay_that_may_change_the_installation_is_named(tmp_path: Path, fields: Document, status: int) -> None:
    found = checked_out(tmp_path, BASE | {"prod/kustomization.yaml": {"resources": ["../all"], **fields}}, FILE)

    assert (found.status, "prod/kustomization.yaml (" in found.report) == (status, bool(status))


@pytest.mark.parametrize(("path", "status"), [("./apps/base", 1), ("apps", 1), ("./all", 1), ("./prod", 0)])
def test_a_patch_of_flux_reaches_what_its_path_includes(tmp_path: Path, path: str, status: int) -> None:
    files = BASE | {"clusters/a.yaml": flux(path, patches=[{"target": {"kind": "Deployment"}}])}

    assert checked_out(tmp_path, files, FILE).status == status


@pytest.mark.parametrize(
    ("path", "names", "namespace"),
    [
        ("apps/base", ["net"], "net"),
        ("apps/base", ["a", "b"], "edns"),
        ("apps", ["${A}"], "edns"),
        ("./", ["a"], "edns"),
    ],
)
def test_flux_sets_the_namespace_if_it_is_clear(tmp_path: Path, path: str, names: list[str], namespace: str) -> None:
    found = checked_out(tmp_path, BASE | {f"{one}.yaml": flux(path, targetNamespace=one) for one in names}, FILE)

    assert f"deployment external-dns --namespace {namespace}" in found.report
    assert f"{names[0]}.yaml" in found.report


def test_a_component_for_other_objects_gives_no_warning(tmp_path: Path) -> None:
    component = {"replacements": [{"targets": [{"select": {"kind": "PrometheusRule"}}]}]}
    files = kustomized(components=["alerts"]) | {"alerts/kustomization.yaml": component}

    assert checked_out(tmp_path, files, "dns.yaml").status == 0


@pytest.mark.parametrize(
    ("patch", "status"),
    [
        ("- {op: add, path: /spec/install/crds, value: Create}", 0),
        ("spec: {upgrade: {crds: Create}}", 0),
        ("- {op: remove, path: /spec/interval}\n- {op: remove, path: /spec/values/interval}", 1),
        ("spec: {interval: 1m, values: {policy: sync}}", 1),
        ("[", 1),
        ("", 1),
    ],
)
def test_a_patch_that_only_tunes_the_rollout_gives_no_warning(tmp_path: Path, patch: str, status: int) -> None:
    patches = [{"target": {"kind": "HelmRelease"}, "patch": patch}]
    files = {FILE: release(OFFICIAL), "a.yaml": flux("apps", patches=patches)}

    assert checked_out(tmp_path, files, FILE).status == status
