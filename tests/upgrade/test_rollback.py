"""The last release takes a cluster back from today's services, after the steps of the manual."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import pytest

from e2e import releases
from e2e.claims import DNS, verdict
from e2e.kube import Kube
from e2e.polling import eventually
from e2e.stack.layout import ROOT
from e2e.stack.stack import Stack
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document
from e2e.switch.reader import Reader
from tests.golden import everyday
from tests.golden.backends import Cloudflare
from tests.golden.cluster import at_rest, made
from tests.golden.sites import Site, create_zones, serving

PAGE = ROOT / "docs" / "how-to" / "upgrade.md"
*_, LAST = releases.BY_VERSION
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
    """A pipeline without a level publishes an MX beside the apex's CNAME, and no wildcard of a certificate."""
    release = releases.BY_VERSION[LAST]
    with (
        releases.stack_of(release, tmp_path) as stack,
        closing(stack.kube()) as kube,
        Cloudflare(stack, "example.org").running() as backend,
    ):
        site = Site(backend, backend.port, release)
        released = releases.with_services(serving(stack, kube, [site]), {releases.SOURCES: {}})
        everyday.install_dns_endpoints(released, kube)
        releases.hand_over(released)
        create_zones(kube, [site])

        spec = {"type": "dns-api", "zones": {"refs": [site.zone_ref]}}
        pipeline = made(EXTERNAL_DNS, "ClusterDNSProvider", "", "main", spec)
        of_team = made(EXTERNAL_DNS, "DNSProvider", "other", "own", spec)
        entry = {"dnsName": "example.org", "recordType": "MX", "targets": ["10 mail.example.net"]}
        mail = document(EXTERNAL_DNS, "DNSEndpoint", "app", "mail", {"endpoints": [entry]})
        kube.apply_all([pipeline, of_team, SECURE, everyday.APEX_INGRESS, mail])
        Implementer(kube, ("192.0.2.1",)).implement(SECURE)

        found = Cluster(released, kube, site)
        found.await_records(CNAME, MX, ("secure.example.org", "A", "192.0.2.1"))
        yield found


def test_after_the_steps_the_last_release_sends_nothing_and_owns_all_records(cluster: Cluster, tmp_path: Path) -> None:
    kube, backend = cluster.kube, cluster.site.backend
    (tmp_path / "desk").mkdir()
    Reader(kube.kubeconfig, tmp_path / "desk", {}, PAGE).follow(f"To {LAST}")
    at_rest(kube)
    releases.stop_services(cluster.released)
    changes, reads = backend.changes(), backend.reads()

    releases.take_back(cluster.released)
    eventually(lambda: backend.reads() > reads, what="a read of the provider")
    at_rest(kube)

    assert backend.changes() == changes
    assert [verdict(found, "Programmed") for found in kube.list(DNS, "RecordSet")] == [everyday.LIVE] * 3
    assert kube.get(EXTERNAL_DNS, "DNSProvider", "other", "own")["spec"]["compatibility"] == {"level": 3}

    Implementer(kube, ("192.0.2.2",)).implement(SECURE)
    kube.delete(EXTERNAL_DNS, "DNSEndpoint", "app", "mail")
    cluster.await_records(CNAME, ("secure.example.org", "A", "192.0.2.2"))
