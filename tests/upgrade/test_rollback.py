"""The last release takes a cluster back from today's services, without further steps."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import pytest

from e2e import releases
from e2e.claims import DNS, verdict
from e2e.kube import Kube
from e2e.polling import eventually
from e2e.stack.stack import Stack
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document
from tests.golden import everyday
from tests.golden.backends import Cloudflare
from tests.golden.cluster import at_rest, made
from tests.golden.sites import Site, create_zones, serving

SECURE = everyday.make_secure_ingress("example.org")
CNAME = ("example.org", "CNAME", "0a1b.cfargotunnel.com")
MX = ("example.org", "MX", "mail.example.net")


@dataclass(frozen=True)
class Cluster:
    released: Stack
    kube: Kube
    site: Site

    def await_records(self, *expected: tuple[str, str, str]) -> None:
        """Wait until Cloudflare has exactly these records."""

        def read_records() -> set[tuple[str, str, str]]:
            return {(found["name"], found["type"], found["content"]) for found in self.site.backend.zone()["records"]}

        eventually(read_records, set(expected).__eq__, what=f"the records {expected}")


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Cluster]:
    """Today's pipeline publishes an MX beside the apex's CNAME, and no wildcard of a certificate."""
    with (
        releases.stack_of(releases.LAST, tmp_path) as stack,
        closing(stack.kube()) as kube,
        Cloudflare(stack, "example.org").running() as backend,
    ):
        site = Site(backend, backend.port, releases.LAST)
        released = releases.with_services(serving(stack, kube, [site]), {releases.SOURCES: {}})
        everyday.install_dns_endpoints(released, kube)
        releases.hand_over(released)
        create_zones(kube, [site])

        spec = {"type": "dns-api", "zones": {"refs": [site.zone_ref]}}
        pipeline = made(EXTERNAL_DNS, "ClusterDNSProvider", "", "main", spec)
        entry = {"dnsName": "example.org", "recordType": "MX", "targets": ["10 mail.example.net"]}
        mail = document(EXTERNAL_DNS, "DNSEndpoint", "app", "mail", {"endpoints": [entry]})
        kube.apply_all([pipeline, SECURE, everyday.APEX_INGRESS, mail])
        Implementer(kube, ("192.0.2.1",)).implement(SECURE)

        found = Cluster(released, kube, site)
        found.await_records(CNAME, MX, ("secure.example.org", "A", "192.0.2.1"))
        yield found


def test_the_last_release_sends_nothing_and_owns_all_records(cluster: Cluster) -> None:
    kube, backend = cluster.kube, cluster.site.backend
    at_rest(kube)
    releases.stop_services(cluster.released)
    changes, reads = backend.changes(), backend.reads()

    releases.take_back(cluster.released)
    eventually(lambda: backend.reads() > reads, what="a read of the provider")
    at_rest(kube)

    assert backend.changes() == changes
    assert [verdict(found, "Programmed") for found in kube.list(DNS, "RecordSet")] == [everyday.LIVE] * 3

    Implementer(kube, ("192.0.2.2",)).implement(SECURE)
    kube.delete(EXTERNAL_DNS, "DNSEndpoint", "app", "mail")
    cluster.await_records(CNAME, ("secure.example.org", "A", "192.0.2.2"))
