"""A release's examples, its example provider, and the output of its `init` and `migrate` work in a new cluster."""

import sys
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import pytest

from e2e import releases
from e2e.claims import DNS, title, verdict
from e2e.kube import Document, Kube, KubeError, load_documents
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.stack import installation, values
from e2e.stack.bringup import up
from e2e.stack.layout import ROOT
from e2e.stack.stack import Stack
from e2e.suite import manifests
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document, hosted_zone
from e2e.switch.installation import at_route53
from e2e.switch.zones import Record, Route53Zone
from e2e.toolchain import daemons
from tests.golden import everyday
from tests.golden.backends import Backend, Route53
from tests.golden.cluster import await_word
from tests.golden.scenes import LAST_VERSION, PRINTED

OLD, NEW = "192.0.2.1", "192.0.2.2"
VALUES = values.merged(values.FOR_TESTS, {"route53": {"settings": {"runtimeIdentityNamespaces": []}}})
"""As in the chart, and unlike in other local stacks, only the platform's namespaces may use the controller's role."""
_BRIDGE = {"identityNamespaces": ["platform"], "webhook": {"image": {"repository": "not-pulled", "tag": "v1"}}}
OTHER_PROVIDERS = dict.fromkeys(releases.OPTIONAL.values(), Backend.values) | {
    releases.OPTIONAL["bridge"]: {"enabled": True, "instances": {"home": _BRIDGE}}
}
"""Their values. Admission needs only their Providers, so their controllers are not started."""


@dataclass(frozen=True)
class Cluster:
    """Today's stack with the Providers of all providers. `examples` and `printed` are folders of the release."""

    stack: Stack
    kube: Kube
    examples: Path
    printed: Path

    def apply(self, *files: Path) -> list[Document]:
        return self.kube.apply_all(found for file in files for found in load_documents(file.read_text()))

    def expose(self, name: str, host: str) -> None:
        ingress = document(everyday.NETWORKING, "Ingress", "team-a", name, {"rules": [{"host": host}]})
        Implementer(self.kube, (NEW,)).implement(self.kube.apply(ingress))


@pytest.fixture(params=repeated(PRINTED, first=[LAST_VERSION]))
def cluster(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Cluster]:
    releases.unpack(releases.BY_VERSION[request.param], tmp_path / "source")
    try:
        stack = up(tmp_path / "stack", print, chosen=VALUES)
        releases.start_services(releases.with_services(stack, {releases.SOURCES: {}}))
        with closing(stack.kube()) as kube:
            kube.apply(manifests.namespace("platform"))  # the chart has Roles there
            releases.with_services(stack, OTHER_PROVIDERS)
            everyday.install_dns_endpoints(stack, kube)
            yield Cluster(stack, kube, tmp_path / "source" / "examples", PRINTED[request.param])
    finally:
        Stack.down(tmp_path / "stack")


def read_our_objects(file: Path) -> list[Document]:
    """Return the objects of dnsapi's kinds."""
    groups = ("dns.appthrust.io/", "externaldns.k8s.io/")
    documents = load_documents(file.read_text())
    return [found for found in documents if any(group in found.get("apiVersion", "") for group in groups)]


def check_admission(cluster: Cluster) -> None:
    """A server-side apply refuses an unknown field, so a field that was removed is noticed too."""
    kind, provider = load_documents((cluster.examples / "provider" / "definitions.yaml").read_text())
    installation.definitions(cluster.kube, [kind])
    cluster.kube.apply(provider)

    files = [*cluster.examples.rglob("*.yaml"), *cluster.printed.glob("*.yaml")]
    objects = [(file, found) for file in files for found in read_our_objects(file)]
    namespaces = {found["metadata"].get("namespace") for _, found in objects} - {None}
    cluster.kube.apply_all(map(manifests.namespace, namespaces))

    refusals = []
    for file, found in objects:
        try:
            cluster.kube.apply(found, dry_run=True)
        except KubeError as error:
            refusals.append(f"{file}: {title(found)}: {error.message}")
    assert len(objects) > 100
    assert refusals == []


def publish_quickstart(cluster: Cluster) -> None:
    cluster.apply(*sorted((cluster.examples / "quickstart").glob("*.yaml")))

    def read_verdicts() -> list[str]:
        return [verdict(found, "Programmed") for found in cluster.kube.list(DNS, "RecordSet", "team-a")]

    eventually(read_verdicts, ([everyday.LIVE] * 8).__eq__, what="the records of the quick start")


def publish_with_example_provider(cluster: Cluster, folder: Path) -> None:
    """The provider's file is that of the release, and its library is today's."""
    example = cluster.examples / "provider"
    command = [sys.executable, str(example / "zonefiles.py"), "--root", str(folder / "zones"), "--no-leader-elect"]
    command += ["--health-host", "127.0.0.1", "--health-port", "0", "--kubeconfig", str(cluster.kube.kubeconfig)]
    environment = {"PATH": "/usr/bin:/bin", "PYTHONPATH": str(ROOT)}
    daemons.start("zonefiles", command, folder, log=folder / "zonefiles.log", env=environment, cwd=folder)
    try:
        *_, record_set = cluster.apply(example / "zone.yaml")
        await_word(cluster.kube, record_set, everyday.LIVE)
    finally:
        daemons.stop_recorded("zonefiles", folder)
    assert "www.files.example. 300 IN A 192.0.2.10" in (folder / "zones/public/files.example.zone").read_text()


def publish_with_output_of_init(cluster: Cluster) -> None:
    applied = cluster.apply(cluster.printed / "init-route53.yaml")
    cluster.expose("web", "web.team-a.example.com")

    (printed_zone,) = (found for found in applied if found["kind"] == "Zone")
    await_word(cluster.kube, printed_zone, everyday.LIVE)
    zone = Route53Zone("example.com", cluster.stack.emulator, Route53(cluster.stack, "example.com").zone()["id"])
    eventually(zone.records, {("web.team-a", "A"): Record(NEW, 300)}.__eq__, what="the record of the Ingress")


def take_over_with_output_of_migrate(cluster: Cluster) -> None:
    emulator = cluster.stack.emulator
    zone = Route53Zone("example.net", emulator, hosted_zone(emulator.http, "example.net"))
    marked = at_route53(zone).marked({("shop", "A"): Record(OLD, 300)})
    zone.put(marked)
    cluster.expose("shop", "shop.example.net")

    cluster.apply(cluster.printed / "migrate-route53.yaml")
    cluster.kube.merge_patch(EXTERNAL_DNS, "ClusterDNSProvider", "", "external-dns", {"spec": {"preview": None}})

    eventually(zone.records, (marked | {("shop", "A"): Record(NEW, 300)}).__eq__, what="the takeover")


def test_the_manifests_of_a_release_are_admitted_and_publish(cluster: Cluster, tmp_path: Path) -> None:
    """One test, because a stack is slow to start."""
    check_admission(cluster)
    publish_quickstart(cluster)
    publish_with_example_provider(cluster, tmp_path)
    publish_with_output_of_init(cluster)
    take_over_with_output_of_migrate(cluster)
