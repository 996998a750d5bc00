"""A team's Ingress, weighted pair of Ingresses, Service and five kinds of routes, and the records that they ask for."""

from collections.abc import Iterator
from contextlib import contextmanager

from e2e.emulators.route53.remote import Remote
from e2e.kube import Document, Kube, load_documents
from e2e.stack import installation
from e2e.suite.manifests import namespace
from e2e.suite.sources import GATEWAY, Implementer, document
from e2e.toolchain import gateway

TEAM = "team-b"
DOMAIN = f"{TEAM}.example.com"
GATEWAY_ADDRESS = "192.0.2.5"
Record = tuple[str, int | None, tuple[str, ...]]
"""The first label of an A record's name, its weight and its addresses."""
RECORDS: set[Record] = {
    ("shop", None, ("192.0.2.1",)),
    ("api", 90, ("192.0.2.2",)),
    ("api", 10, ("192.0.2.3",)),
    ("mqtt", None, ("192.0.2.4",)),
    *((label, None, (GATEWAY_ADDRESS,)) for label in ("http", "grpc", "tls", "tcp", "udp")),
}


def _ingress(name: str, label: str, **annotations: str) -> Document:
    spec = {"rules": [{"host": f"{label}.{DOMAIN}"}]}
    return document("networking.k8s.io/v1", "Ingress", TEAM, name, spec, **annotations)


def _service() -> Document:
    spec = {"type": "LoadBalancer", "ports": [{"port": 8883}]}
    return document("v1", "Service", TEAM, "mqtt", spec, hostname=f"mqtt.{DOMAIN}")


def _gateway() -> Document:
    listeners = [
        {"name": "http", "protocol": "HTTP", "port": 80},
        {"name": "tls", "protocol": "TLS", "port": 443, "tls": {"mode": "Passthrough"}},
        {"name": "tcp", "protocol": "TCP", "port": 5432},
        {"name": "udp", "protocol": "UDP", "port": 5353},
    ]
    return document(GATEWAY, "Gateway", TEAM, "edge", {"gatewayClassName": "any", "listeners": listeners})


def _route(protocol: str) -> Document:
    label = protocol.lower()
    host = f"{label}.{DOMAIN}"
    spec: Document = {"parentRefs": [{"name": "edge"}], "rules": [{"backendRefs": [{"name": "app", "port": 80}]}]}
    if protocol in {"TCP", "UDP"}:  # these have no field for host names
        return document(GATEWAY, f"{protocol}Route", TEAM, label, spec, hostname=host)
    return document(GATEWAY, f"{protocol}Route", TEAM, label, spec | {"hostnames": [host]})


@contextmanager
def deployed(kube: Kube) -> Iterator[None]:
    """Install the Gateway API's standard channel, and apply the objects with their addresses. Then remove both."""
    addressed = [
        (_ingress("shop", "shop"), "192.0.2.1"),
        (_ingress("blue", "api", set_identifier="blue", aws_weight="90"), "192.0.2.2"),
        (_ingress("green", "api", set_identifier="green", aws_weight="10"), "192.0.2.3"),
        (_service(), "192.0.2.4"),
        (_gateway(), GATEWAY_ADDRESS),
        *((_route(protocol), GATEWAY_ADDRESS) for protocol in ("HTTP", "GRPC", "TLS", "TCP", "UDP")),
    ]
    definitions = [load_documents(file.read_text())[0] for file in gateway.definition_files()]
    installation.definitions(kube, definitions)
    kube.apply(namespace(TEAM))
    try:
        for manifest, address in addressed:
            kube.apply(manifest)
            Implementer(kube, (address,)).implement(manifest)
        yield
    finally:
        for manifest, _ in addressed:
            kube.delete(manifest["apiVersion"], manifest["kind"], TEAM, manifest["metadata"]["name"])
        for definition in definitions:
            kube.delete(definition["apiVersion"], definition["kind"], "", definition["metadata"]["name"])


def list_records(emulator: Remote, zone_id: str) -> set[Record]:
    """Return the team's A records at the provider."""
    return {
        (record.name.partition(".")[0], record.weight, record.values)
        for record in emulator.records(zone_id)
        if record.type == "A" and record.name.endswith(f".{DOMAIN}.")
    }
