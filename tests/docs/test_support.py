"""The numbers of the support page are those that the tests, images and charts really use."""

import re

import pytest
import yaml

from e2e.toolchain.programs import OLDEST_KUBERNETES
from tests.docs.pages import ROOT

PAGE = (ROOT / "docs" / "reference" / "support.md").read_text()
RAN, WOULD_RUN = PAGE.split("## What only a workflow would run")
MODULES = {
    "Kubernetes": ("e2e/toolchain/programs.py", r'NEWEST_KUBERNETES = "([\d.]+)"'),
    "Helm": ("e2e/toolchain/programs.py", r'NEWEST_HELM = "([\d.]+)"'),
    "Gateway API": ("e2e/toolchain/gateway/go.mod", r"sigs\.k8s\.io/gateway-api v([\d.]+)"),
    "Istio": ("e2e/toolchain/istio/go.mod", r"istio\.io/api v([\d.]+)"),
    "ExternalDNS": ("e2e/toolchain/externaldns/go.mod", r"sigs\.k8s\.io/external-dns v([\d.]+)"),
    "Traefik": ("e2e/toolchain/programs.py", r'TRAEFIK_VERSION = "([\d.]+)"'),
}
PACKAGED = ("Kubernetes", "Helm")
"""These are upper limits. The tests ran with older packages from conda-forge."""


def row(of: str) -> str:
    """Return the line of the page about something."""
    return next(line for line in PAGE.splitlines() if line.startswith(f"| {of} |"))


def pinned(file: str, pattern: str) -> set[str]:
    return set(re.findall(pattern, (ROOT / file).read_text()))


@pytest.mark.parametrize("of", MODULES)
def test_what_the_tests_are_built_from_is_told(of: str) -> None:
    versions = pinned(*MODULES[of])

    assert len(versions) == 1
    assert all(version in row("`ci.yaml`" if of in PACKAGED else of) for version in versions)


def test_the_kubernetes_versions_of_the_workflow_are_told() -> None:
    workflow = yaml.safe_load((ROOT / ".github/workflows/e2e.yaml").read_text())
    versions = [one["kubernetes"] for one in workflow["jobs"]["kind"]["strategy"]["matrix"]["include"]]

    assert all(version.removeprefix("v") in row("`e2e.yaml`") for version in versions)


def test_each_minor_version_since_the_oldest_is_tried_and_told() -> None:
    (packaged,) = pinned("make/servers.mk", r"KUBERNETES \?= (.+)")
    workflow = yaml.safe_load((ROOT / ".github/workflows/kubernetes.yaml").read_text())
    others = workflow["jobs"]["quickstart"]["strategy"]["matrix"]["kubernetes"]
    tried = [int(version.removeprefix("1.")) for version in (*packaged.split(), *others)]

    assert f"1.{tried[0]}" == OLDEST_KUBERNETES
    assert tried == list(range(tried[0], tried[-1] + 1))
    assert f"{packaged.split()[0]} to {packaged.split()[-1]}" in row("Kubernetes")
    assert f"{others[0]} to {others[-1]}" in row("`kubernetes.yaml`")


@pytest.mark.parametrize("chart", ["dnsapi", "dnsapi-crds"])
def test_the_oldest_kubernetes_is_the_one_that_the_charts_take(chart: str) -> None:
    metadata = yaml.safe_load((ROOT / "charts" / chart / "Chart.yaml").read_text())
    oldest = metadata["kubeVersion"].removeprefix(">=").removesuffix(".0-0")

    assert f"| Kubernetes | {oldest} and newer" in PAGE


def test_the_package_the_images_and_the_workflow_have_one_python() -> None:
    version = (ROOT / ".python-version").read_text().strip()
    images = {found for file in ROOT.glob("Dockerfile.*") for found in pinned(file.name, r"FROM python:([\d.]+)-")}
    jobs = yaml.safe_load((ROOT / ".github/workflows/ci.yaml").read_text())["jobs"]
    del jobs["newest-python"]

    assert images == {version}
    assert pinned("pyproject.toml", r'requires-python = ">=([\d.]+)"') == {version}
    assert set(re.findall(r"python-version: '([\d.]+)'", yaml.safe_dump(jobs))) == {version}
    assert f"| Python | {version} and newer" in PAGE
    assert version in row("`ci.yaml`")


def test_each_workflow_is_told_apart_from_what_ran() -> None:
    workflows = {file.name for file in (ROOT / ".github/workflows").iterdir()}

    assert set(re.findall(r"^\| `(\S+)` \|", WOULD_RUN, re.MULTILINE)) == workflows


def test_every_row_says_how_it_is_tested() -> None:
    rows = [line.split("|")[1:-1] for line in RAN.splitlines() if line.startswith("| ")][2:]

    assert all(len(cells) == 3 and all(cell.strip() for cell in cells) for cells in rows)
    assert len(rows) > len(MODULES)
