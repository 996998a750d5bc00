"""The Ingresses of a cluster that moves in, and the records that ExternalDNS gives them."""

from e2e.kube import Document
from e2e.suite.sources import Implementer
from e2e.suite.sources_examples import Applied
from e2e.switch.installation import LOAD_BALANCER, Installation
from e2e.switch.zones import Record, Records
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES


def publish(applied: Applied, namespace: str, host: str, *targets: str, **annotations: str) -> Document:
    """Apply an Ingress whose load balancer has these targets, and return it."""
    # ExternalDNS reads one prefix, which depends on its version.
    given = {one + key.replace("_", "-"): value for key, value in annotations.items() for one in ANNOTATION_PREFIXES}
    name = annotations.get("set_identifier") or host.partition(".")[0].replace("*", "wildcard")
    metadata = {"namespace": namespace, "name": name, "annotations": given}
    spec = {"rules": [{"host": host}]}
    ingress = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": spec}
    applied.apply(ingress, implementer=Implementer(applied.cluster.kube, targets))
    return ingress


def publish_usual(applied: Applied, namespace: str, installation: Installation) -> Records:
    """Apply one Ingress of each usual kind, and return their records without markers."""

    def ingress(name: str, *targets: str, **annotations: str) -> None:
        publish(applied, namespace, f"{name}.{installation.zone.domain}", *targets, **annotations)

    ingress("www", "192.0.2.1", "2001:db8::1")
    ingress("*.apps", "192.0.2.2")
    ingress("cdn", "edge.example.net")
    ingress("shop", LOAD_BALANCER)
    ingress("short", "192.0.2.3", ttl="120", cloudflare_proxied="false")
    ingress("direct", "192.0.2.4", cloudflare_proxied="false")
    return {
        ("www", "A"): installation.record("192.0.2.1"),
        ("www", "AAAA"): installation.record("2001:db8::1"),
        ("*.apps", "A"): installation.record("192.0.2.2"),
        ("cdn", "CNAME"): installation.record("edge.example.net"),
        **installation.load_balancer("shop"),
        ("short", "A"): Record("192.0.2.3", 120),
        ("direct", "A"): Record("192.0.2.4", installation.ttl),
    }
