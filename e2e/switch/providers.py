"""Each provider beside the local stack, with an empty zone and an installation of ExternalDNS for it."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from e2e.claims import DNS
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import running
from e2e.protection import unprotect
from e2e.stack import Stack
from e2e.stack.providers import cloudflare as cloudflare_demo
from e2e.stack.providers import rfc2136 as dns_servers
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS, hosted_zone
from e2e.suite.sources_examples import Applied, withdraw_managed
from e2e.switch.installation import NAMESPACE, Installation, at_cloudflare, at_route53, on_bind
from e2e.switch.zones import BindZone, CloudflareZone, Route53Zone

PROVIDERS = ("route53", "cloudflare", "bind")
HOME = manifests.PLATFORM
"""Where the suite's sources controller creates Zones, and where pipelines have their Secrets."""


@contextmanager
def route53(cluster: Cluster, domain: str) -> Iterator[Installation]:
    """Yield an installation with an empty hosted zone."""
    zone = Route53Zone(domain, cluster.emulator, hosted_zone(cluster.emulator.http, domain))
    try:
        yield at_route53(zone)
    finally:
        cluster.emulator.delete_zone(zone.id)


@contextmanager
def cloudflare(cluster: Cluster, stack: Stack, domain: str) -> Iterator[Installation]:
    """Yield an installation with an empty zone, and run emulator and controller for it."""
    with cloudflare_demo.running(stack, cluster.kube, [HOME]) as emulator:
        yield at_cloudflare(CloudflareZone(domain, emulator, emulator.add_zone(domain)))


@contextmanager
def bind(stack: Stack, folder: Path, domain: str) -> Iterator[Installation]:
    """Yield an installation with an empty zone on a server, and run the controller for it."""
    with running(Bind(folder, zones=[domain])) as server, dns_servers.controller(stack, secret_namespace=HOME):
        yield on_bind(BindZone(domain, server))


def withdraw(applied: Applied) -> None:
    """Delete the pipelines and all that they made, while the provider's controller still runs."""
    cluster = applied.cluster
    for pipeline in cluster.kube.list(EXTERNAL_DNS, "ClusterDNSProvider"):
        cluster.kube.delete(EXTERNAL_DNS, "ClusterDNSProvider", "", pipeline["metadata"]["name"])
    # Zones begin to go first: what leaves with its zone is exempt from the guard against mass deletion.
    for zone in cluster.kube.list(DNS, "Zone", HOME):
        if "app.kubernetes.io/managed-by" in zone["metadata"].get("labels", {}):
            unprotect(cluster.kube, zone)
            cluster.kube.delete(DNS, "Zone", HOME, zone["metadata"]["name"])
    applied.withdraw()
    withdraw_managed(cluster)
    for api_version, kind in (("apps/v1", "Deployment"), ("v1", "Secret")):
        for one in cluster.kube.list(api_version, kind, NAMESPACE):
            cluster.kube.delete(api_version, kind, NAMESPACE, one["metadata"]["name"])
            cluster.kube.delete("v1", "Secret", HOME, f"{one['metadata']['name']}-credentials")
