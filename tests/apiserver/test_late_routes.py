"""The chart's default sources in a cluster without the Gateway API, which then gets one release after another."""

import json
import re
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from e2e.claims import is_true
from e2e.controlplane import ControlPlane
from e2e.kube import Document, Kube, load_documents
from e2e.plugin import called
from e2e.polling import eventually
from e2e.stack import charts, installation
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document
from e2e.toolchain.gateway import GROUP, KINDS, definition_files
from e2e.toolchain.ports import free_ports
from kubectl_dns.commands.init.manifests import SOURCES
from tests.apiserver import definitions
from tests.apiserver.manifests import API
from tests.apiserver.program import tenant

SYSTEM, TEAM, DOMAIN = "dns-system", "late-routes", "late.example.com"
RELEASES = {
    "0.8": ("v1beta1", ("gateways", "httproutes"), ("HTTPRoute",)),
    "1.2": ("v1", ("gateways", "httproutes", "grpcroutes"), ("GRPCRoute",)),
    "1.6": ("v1", KINDS, ("TLSRoute", "TCPRoute", "UDPRoute")),
}
"""Of the standard channel: the newest version that it serves, its resources, and its new kinds of routes."""
LISTENERS = [
    {"name": "http", "port": 80, "protocol": "HTTP"},
    {"name": "tls", "port": 443, "protocol": "TLS", "tls": {"mode": "Passthrough"}},
    {"name": "tcp", "port": 5432, "protocol": "TCP"},
    {"name": "udp", "port": 53, "protocol": "UDP"},
]


@dataclass(frozen=True)
class Sources:
    """What the process tells."""

    log: Path
    port: int

    def list_complaints(self) -> list[Document]:
        lines = map(json.loads, self.log.read_text().splitlines())
        return [line for line in lines if line["level"] not in {"debug", "info"}]

    def list_watched(self) -> set[str]:
        """Return the Gateway API's resources whose watches an alert can see."""
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/metrics") as answer:
            lines = answer.read().decode().splitlines()
        ages = "\n".join(line for line in lines if line.startswith("dnsapi_informer_last_event_age_seconds"))
        return {resource for resource in KINDS if resource in ages}


@pytest.fixture
def sources(kube: Kube, control_plane: ControlPlane, tmp_path: Path) -> Iterator[Sources]:
    """The process with the chart's default kinds and rights."""
    definitions.install(kube, (SYSTEM, TEAM))
    remove_gateway_api(kube)
    values = {"webhook": {"tls": {"mode": "secret", "secretName": "x", "caBundle": "Y2E="}}}
    rendered = charts.render(values, tmp_path / "values")
    installation.rights(kube, rendered.rights())
    account = control_plane.kubeconfig_for(SYSTEM, rendered.account("sources"), tmp_path / "kubeconfig")

    started = Sources(tmp_path / "log", free_ports(1)[0])
    options = [option for option in rendered.arguments("sources") if option.startswith("--source=")]
    options += ["--controllers=sources", f"--kubeconfig={account}", "--no-leader-elect"]
    options += ["--health-host=127.0.0.1", f"--health-port={started.port}"]
    command = [sys.executable, "-m", "core_controller", *options]
    with started.log.open("wb") as log, subprocess.Popen(command, stderr=log) as process:  # noqa: S603 — ours
        try:
            yield started
            remove_objects(kube)
        finally:
            process.kill()
    remove_gateway_api(kube)


def remove_objects(kube: Kube) -> None:
    """Other modules list the problems of all namespaces. The sources must still run, to release their pipeline."""
    kube.delete(EXTERNAL_DNS, "DNSProvider", TEAM, "main")
    eventually(lambda: not kube.list(EXTERNAL_DNS, "DNSProvider", TEAM), what="the end of the pipeline")
    for version, kind in (("networking.k8s.io/v1", "Ingress"), (API, "RecordSet"), (API, "Zone")):
        for stored in kube.list(version, kind, TEAM):
            kube.delete(version, kind, TEAM, stored["metadata"]["name"])


def remove_gateway_api(kube: Kube) -> None:
    """Other modules share the API server, and their CRDs stay."""
    kind = ("apiextensions.k8s.io/v1", "CustomResourceDefinition")

    def list_names() -> list[str]:
        return [stored["metadata"]["name"] for stored in kube.list(*kind) if stored["spec"]["group"] == GROUP]

    for name in list_names():
        kube.delete(*kind, "", name)
    eventually(lambda: not list_names(), what="a cluster without the Gateway API")


def install_release(kube: Kube, newest: str, resources: tuple[str, ...]) -> None:
    """Install the pinned release's CRDs, with only the kinds and versions that an earlier release had."""
    documents = [load_documents(file.read_text())[0] for file in definition_files(kinds=resources)]
    for definition in documents:
        for version in definition["spec"]["versions"]:
            version["served"] &= newest == "v1" or version["name"] == newest
    installation.definitions(kube, documents)


def put_route(kube: Kube, version: str, kind: str) -> None:
    host = f"{kind.lower()}.{DOMAIN}"
    spec = {"parentRefs": [{"name": "gw"}], "rules": [{"backendRefs": [{"name": "app", "port": 80}]}]}
    spec |= {"hostnames": [host]} if kind == "TLSRoute" else {}
    stored = kube.apply(document(f"{GROUP}/{version}", kind, TEAM, "app", spec, hostname=host))
    Implementer(kube).implement(stored)


def await_names(kube: Kube, names: set[str]) -> None:
    eventually(
        lambda: {record_set["spec"]["name"] for record_set in kube.list(API, "RecordSet", TEAM)},
        lambda found: found == names,
        what=f"the RecordSets of {names}",
    )


def test_each_kind_is_published_once_it_is_installed_and_none_is_missed_before(
    sources: Sources, kube: Kube, kubeconfig: Path
) -> None:
    as_team = tenant(kube, TEAM)  # It may read no kind of route.
    options = ["--no-dns", f"--namespace={TEAM}", "--output=json", f"--kubeconfig={kubeconfig}"]
    provider = {"name": "route53.dns.appthrust.io", "version": "v1alpha1"}
    zone = {"domainName": DOMAIN, "zoneClassRef": {"name": "public"}, "provider": provider}
    kube.apply(document(API, "Zone", TEAM, "zone", zone))
    pipeline = {"type": "dns-api", "zones": {"refs": [{"name": "zone"}]}, "sources": [*SOURCES]}
    kube.apply(document(EXTERNAL_DNS, "DNSProvider", TEAM, "main", pipeline))
    ingress = {"rules": [{"host": f"ingress.{DOMAIN}"}]}
    kube.apply(document("networking.k8s.io/v1", "Ingress", TEAM, "app", ingress, target="192.0.2.1"))
    names = {"ingress"}

    def expect_no_alarm(resources: tuple[str, ...]) -> None:
        await_names(kube, names)
        eventually(sources.list_watched, lambda watched: watched == set(resources), what="watches of what is served")
        eventually(lambda: is_true(kube.get(EXTERNAL_DNS, "DNSProvider", TEAM, "main"), "Ready"), what="the pipeline")
        assert sources.list_complaints() == []
        assert [event for event in kube.list("v1", "Event", TEAM) if event["type"] == "Warning"] == []

        # No other controller runs here, so `check` has other findings, and no record is live.
        checked = called("check", *options)
        messages = [finding["message"] for finding in json.loads(checked.out)["findings"]]
        assert [message for message in messages if re.search(r"Gateway|[A-Z]Route|gateway-", message)] == []
        explained = called("explain", f"ingress.{DOMAIN}", *options, as_team)
        assert (len(json.loads(explained.out)["records"]), explained.err) == (1, "")

    expect_no_alarm(())
    for version, resources, new_kinds in RELEASES.values():
        install_release(kube, version, resources)
        spec = {"gatewayClassName": "example", "listeners": LISTENERS}
        gateway = kube.apply(document(f"{GROUP}/{version}", "Gateway", TEAM, "gw", spec))
        Implementer(kube).put_status(gateway, {"addresses": [{"value": "192.0.2.1"}]})
        for kind in new_kinds:
            put_route(kube, version, kind)
            names.add(kind.lower())
        expect_no_alarm(resources)
