# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A real Traefik writes the statuses of an Ingress, a Gateway and its routes, and the sources publish from them.

The test plays only the cloud, which gives Traefik's Service its address.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest

from e2e.kube import Document, load_documents
from e2e.polling import eventually
from e2e.stack import Stack, installation
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.sources import GATEWAY, Implementer, document
from e2e.suite.sources_examples import Applied
from e2e.toolchain import daemons
from e2e.toolchain.gateway import definition_files
from e2e.toolchain.ports import free_ports
from e2e.toolchain.programs import TRAEFIK

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources")

NAME = "traefik"
"""The name of Traefik's Service, GatewayClass and Gateway."""
MORE_KINDS = ("gatewayclasses", "referencegrants", "backendtlspolicies")
"""The kinds that Traefik needs and the sources do not."""
BALANCER = "lb-1.us-east-1.elb.amazonaws.com"


@pytest.fixture
def gateway_class(cluster: Cluster) -> Iterator[None]:
    """Install Traefik's GatewayClass and the further kinds for one test."""
    texts = [file.read_text() for file in definition_files(kinds=MORE_KINDS)]
    definitions = load_documents("\n---\n".join(texts))
    installation.definitions(cluster.kube, definitions)
    made = document(GATEWAY, "GatewayClass", "", NAME, {"controllerName": "traefik.io/gateway-controller"})
    cluster.apply(made)
    yield
    cluster.delete(made)
    cluster.delete(*definitions)


@pytest.fixture
def traefik_port(stack: Stack, team: str, gateway_class: None, tmp_path: Path) -> Iterator[int]:
    """Run Traefik for the test's namespace. It listens on loopback, and connects only to the API server."""
    (port,) = free_ports(1)
    command = [
        str(TRAEFIK.find()),
        "--global.checkNewVersion=false",
        "--global.sendAnonymousUsage=false",
        f"--entryPoints.web.address=127.0.0.1:{port}",
        f"--providers.kubernetesIngress.namespaces={team}",
        f"--providers.kubernetesIngress.ingressEndpoint.publishedService={team}/{NAME}",
        f"--providers.kubernetesGateway.namespaces={team}",
        f"--providers.kubernetesGateway.statusAddress.service.namespace={team}",
        f"--providers.kubernetesGateway.statusAddress.service.name={NAME}",
    ]
    # Without the test's environment and folder, it finds no other configuration, and no other cluster.
    environment = {"KUBECONFIG": str(stack.control_plane.kubeconfig), "HOME": str(tmp_path)}
    daemons.start(NAME, command, tmp_path, log=stack.layout.log(NAME), env=environment, cwd=tmp_path)
    yield port
    daemons.stop_recorded(NAME, tmp_path)


def make_gateway(team: str, port: int, hostname: str) -> Document:
    listener = {"name": "web", "protocol": "HTTP", "port": port, "hostname": hostname}
    return document(GATEWAY, "Gateway", team, NAME, {"gatewayClassName": NAME, "listeners": [listener]})


def make_route(team: str, name: str, host: str) -> Document:
    rule = {"backendRefs": [{"name": "shop", "port": 80}]}
    spec = {"parentRefs": [{"name": NAME}], "hostnames": [host], "rules": [rule]}
    return document(GATEWAY, "HTTPRoute", team, name, spec)


def make_ingress(team: str, host: str) -> Document:
    path = {"path": "/", "pathType": "Prefix", "backend": {"service": {"name": "shop", "port": {"number": 80}}}}
    rule = {"host": host, "http": {"paths": [path]}}
    return document("networking.k8s.io/v1", "Ingress", team, "shop", {"rules": [rule]})


def read_acceptance(cluster: Cluster, route: Document) -> str:
    (parent,) = cluster.get(route)["status"]["parents"]
    (accepted,) = (condition for condition in parent["conditions"] if condition["type"] == "Accepted")
    return f"{accepted['status']}/{accepted['reason']}"


def await_records(cluster: Cluster, zone: Document, hosts: list[str], value: str) -> None:
    """Wait until the hosted zone has exactly these A records."""
    expected = {(f"{host}.", "A"): (value,) for host in hosts}

    def read_values() -> dict[tuple[str, str], tuple[str, ...]]:
        return {key: answer.shown() for key, answer in cluster.records(zone).items()}

    eventually(read_values, expected.__eq__, within=WITHIN, what=f"the records with {value}")


def test_an_ingress_and_a_route_follow_the_address_that_traefik_reports(
    cluster: Cluster, team: str, zone: Document, applied: Applied, traefik_port: int
) -> None:
    domain = zone["spec"]["domainName"]
    ingress_host = f"shop.{domain}"
    route_host = f"api.apps.{domain}"
    balancer = document("v1", "Service", team, NAME, {"type": "LoadBalancer", "ports": [{"port": 80}]})
    applied.apply(balancer, implementer=Implementer(cluster.kube, ("192.0.2.1",)))
    refused_route = make_route(team, "refused", f"api.other.{domain}")
    served = [
        document("v1", "Service", team, "shop", {"ports": [{"port": 80}]}),
        make_ingress(team, ingress_host),
        make_gateway(team, traefik_port, f"*.apps.{domain}"),
        make_route(team, "api", route_host),
        refused_route,
    ]
    # `applied.apply` would write their statuses itself.
    applied.documents += cluster.apply(*served)

    await_records(cluster, zone, [ingress_host, route_host], "192.0.2.1")
    refusal = eventually(lambda: read_acceptance(cluster, refused_route), what="the status of the other route")
    assert refusal == "False/NoMatchingListenerHostname"

    Implementer(cluster.kube, (BALANCER,)).implement(balancer)

    await_records(cluster, zone, [ingress_host, route_host], f"ALIAS {BALANCER}.")
