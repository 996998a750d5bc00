"""The Application and the HelmReleases for dnsapi itself fit the charts."""

from pathlib import Path

import yaml

from e2e.claims import title
from e2e.kube import load_documents
from e2e.toolchain.helm import find_oldest_helm
from tests.charts.conftest import CHART, rendered

EXAMPLES = CHART.parents[1] / "examples" / "gitops"
(APPLICATION,) = load_documents((EXAMPLES / "argocd-application.yaml").read_text())
_, *RELEASES = (one["spec"] for one in load_documents((EXAMPLES / "flux-helmrelease.yaml").read_text()))


def test_both_name_the_charts_of_this_version() -> None:
    charts = (yaml.safe_load((CHART.parent / name / "Chart.yaml").read_text()) for name in ("dnsapi-crds", "dnsapi"))
    wanted = [(one["name"], one["version"]) for one in charts]

    assert [(one["chart"], one["targetRevision"]) for one in APPLICATION["spec"]["sources"]] == wanted
    assert [(one["chart"]["spec"]["chart"], one["chart"]["spec"]["version"]) for one in RELEASES] == wanted


def test_both_render_the_same_objects_with_either_helm(helm: Path, tmp_path: Path) -> None:
    by_argocd = rendered(find_oldest_helm(), tmp_path, APPLICATION["spec"]["sources"][1]["helm"]["valuesObject"])
    by_flux = rendered(helm, tmp_path, RELEASES[1]["values"])

    assert sorted(by_argocd, key=title) == sorted(by_flux, key=title)
    assert "Deployment dns-system/dnsapi-sources" in map(title, by_flux)
