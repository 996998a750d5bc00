"""Helm leaves a release whose webhook is down, with the commands of the manual. Admission stays closed meanwhile."""

import os
import re
import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml

from e2e import releases
from e2e.claims import DNS
from e2e.controlplane import ControlPlane, find_binaries
from e2e.kube import MERGE, Document, Kube, KubeError
from e2e.pages import commands
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.stack.layout import ROOT
from e2e.toolchain.helm import find_helm, find_oldest_helm
from tests.apiserver.manifests import NAMESPACE, RECORD_SET, ZONE, ZONE_UNIT

PAGE = ROOT / "docs/how-to/upgrade.md"
(ROLLBACK,) = (line for line in commands(PAGE) if line.startswith("helm rollback"))
ROUTE53, ROUTE53_FILE = "route53.dns.appthrust.io", "charts/route53/files/provider.yaml"
SERVICE = re.compile(r'service:\n.*\n.*\n +path: "(.*)"\n +port: 443')
*_, LAST = releases.BY_VERSION
HELMS = {"Helm 3.17": find_oldest_helm, "Helm 4": find_helm}


def replace_in(file: Path, pattern: str | re.Pattern[str], replacement: str) -> None:
    text, count = re.subn(pattern, replacement, file.read_text())
    assert count, f"{file} lacks {pattern}"
    file.write_text(text)


@pytest.fixture(scope="module")
def charts(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """The charts `released`, `today` and `later`, which has another Provider. Their webhook is at a closed port."""
    folder = tmp_path_factory.mktemp("charts")
    releases.unpack(releases.BY_VERSION[request.param], folder / "source")
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = rf'url: "https://127.0.0.1:{closed.getsockname()[1]}\1"'
        for name, source in (("released", folder / "source"), ("today", ROOT), ("later", ROOT)):
            shutil.copytree(source / "charts/dnsapi", folder / name)
            replace_in(folder / name / "charts/webhook/templates/configuration.yaml", SERVICE, url)
        replace_in(folder / "later" / ROUTE53_FILE, "must be absent", "must be left out")
        replace_in(folder / "later/templates/acme.yaml", r"(  service:\n.*\n    name:).*", r"\1 absent")
        yield folder


@dataclass(frozen=True)
class Cluster:
    kube: Kube
    charts: Path
    environment: dict[str, str]

    def run(self, line: str, revision: int = 0) -> str:
        command = ["bash", "-o", "pipefail", "-c", line.replace("REVISION", str(revision))]
        answer = subprocess.run(  # noqa: S603 — lines of our own pages
            command, cwd=self.charts, env=self.environment, capture_output=True, text=True, check=False, timeout=600
        )
        assert answer.returncode == 0, f"{line}\n{answer.stderr}"
        return answer.stdout

    def provider(self) -> Document:
        return self.kube.get(DNS, "Provider", "", ROUTE53)

    def has_provider_of(self, chart: str) -> bool:
        return bool(self.provider()["spec"] == yaml.safe_load((self.charts / chart / ROUTE53_FILE).read_text())["spec"])

    def needs_webhook(self, method: str, path: str, body: Document | None = None) -> bool:
        content_type = MERGE if method == "PATCH" else "application/json"
        try:
            self.kube.request(method, f"{path}?dryRun=All", body, content_type=content_type)
        except KubeError as error:
            if "failed calling webhook" not in error.message:
                raise
            return True
        return False

    def edit_needs_webhook(self, name: str = ROUTE53, **spec: object) -> bool:
        return self.needs_webhook("PATCH", self.kube.path(DNS, "Provider", "", name), {"spec": spec})

    def creation_needs_webhook(self, one: Document) -> bool:
        return self.needs_webhook("POST", self.kube.path(DNS, one["kind"], NAMESPACE), one)


@pytest.fixture
def cluster(request: pytest.FixtureRequest, charts: Path, tmp_path: Path) -> Iterator[Cluster]:
    """Revision 1 is the release. There is also an outside Provider."""
    plane = ControlPlane.start(tmp_path / "plane", find_binaries(), watch_cache=False)
    try:
        path = os.pathsep.join((str(HELMS[request.param]().parent), os.environ["PATH"]))
        with closing(Kube(plane.kubeconfig)) as kube:
            made = Cluster(kube, charts, dict(os.environ) | {"KUBECONFIG": str(plane.kubeconfig), "PATH": path})
            install(made)
            yield made
    finally:
        plane.stop()


def install(cluster: Cluster) -> None:
    cluster.run("helm install dnsapi-crds source/charts/dnsapi-crds -n dns-system --create-namespace --wait")
    outside = yaml.safe_load((cluster.charts / "released" / ROUTE53_FILE).read_text())
    cluster.kube.apply(outside | {"metadata": {"name": "outside.example"}})
    cluster.kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    cluster.run("helm install dnsapi released -n dns-system")
    eventually(lambda: cluster.creation_needs_webhook(ZONE), what="the admission rules of the release")
    cluster.run(f"helm upgrade dnsapi-crds '{ROOT}/charts/dnsapi-crds' -n dns-system --wait")


def assert_admission_is_closed(cluster: Cluster) -> None:
    (used,) = cluster.provider()["spec"]["versions"]
    added = used | {"name": "v2"}
    assert all(map(cluster.creation_needs_webhook, (ZONE, RECORD_SET, ZONE_UNIT)))
    assert cluster.edit_needs_webhook(versions=[added])
    assert cluster.edit_needs_webhook(versions=[used | {"served": False}])
    assert cluster.edit_needs_webhook(versions=[used | {"storage": False}, added])
    assert cluster.edit_needs_webhook("outside.example", display={"name": "Edited"})
    assert cluster.needs_webhook("DELETE", cluster.kube.path(DNS, "Provider", "", ROUTE53))


@pytest.mark.nightly("it needs an API server of its own, and seven runs of Helm")
@pytest.mark.parametrize("cluster", HELMS, indirect=True)
@pytest.mark.parametrize("charts", ["0.3.0"], indirect=True)
def test_helm_upgrades_and_takes_back_bad_values_while_the_webhook_is_down(cluster: Cluster) -> None:
    # The rules of 0.3.0 can refuse today's Provider. Helm replaces them all the same, so the second attempt works.
    cluster.run("helm upgrade dnsapi today -n dns-system || true")
    eventually(lambda: not cluster.edit_needs_webhook(display={"name": "Edited"}), what="today's admission rules")
    cluster.run("helm upgrade dnsapi today -n dns-system")

    cluster.run("helm upgrade dnsapi later -n dns-system --set acme.enabled=true")
    assert cluster.has_provider_of("later")
    assert_admission_is_closed(cluster)

    cluster.run(ROLLBACK, 3)
    assert cluster.has_provider_of("today")
    assert_admission_is_closed(cluster)


@pytest.mark.parametrize("cluster", repeated(HELMS, first=["Helm 3.17"]), indirect=True)
@pytest.mark.parametrize("charts", [LAST], indirect=True)
def test_helm_leaves_the_last_release_and_returns_to_it_without_further_steps(cluster: Cluster) -> None:
    cluster.run("helm upgrade dnsapi later -n dns-system --reset-then-reuse-values")
    assert cluster.has_provider_of("later")
    assert not cluster.has_provider_of("released")

    cluster.run(ROLLBACK, 1)
    assert cluster.has_provider_of("released")
    assert_admission_is_closed(cluster)
