"""A migration from ExternalDNS that 0.7.0 began goes on after the upgrade."""

import json
from collections.abc import Iterator
from contextlib import AbstractContextManager, closing
from dataclasses import dataclass
from pathlib import Path

import pytest

from e2e import releases
from e2e.claims import DNS, verdict
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.sources import sources
from e2e.stack.stack import Stack
from e2e.suite import manifests
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document, hosted_zone
from e2e.switch.installation import OWNER, at_route53
from e2e.switch.reader import Reader
from e2e.switch.zones import Record, Route53Zone
from tests.golden.cluster import at_rest, await_word, made

HOME = manifests.PLATFORM
MANAGED, NAMED = "managed.example", "named.example"
"""One pipeline creates its Zone, and the other was translated with --zone."""
HOSTS = ("first", "second", "third")
OLD, NEW = "192.0.2.1", "192.0.2.2"
LIVE = "True/Programmed"
WIDE, NARROW = "dns.appthrust.io/allow-adoption", "dns.appthrust.io/allow-marker-adoption"


@dataclass(frozen=True)
class Migration:
    released: Stack
    kube: Kube
    zones: list[Route53Zone]
    reader: Reader

    def run_sources(self, stack: Stack) -> AbstractContextManager[object]:
        return sources(stack, self.reader.folder, "--source", "ingress", "--pipeline-namespace", HOME)

    def take_over(self, host: str) -> None:
        """Give a marked host an Ingress with a new address, and wait until both zones have that address."""
        rules = [{"host": f"{host}.{zone.domain}"} for zone in self.zones]
        ingress = self.kube.apply(document("networking.k8s.io/v1", "Ingress", "shop", host, {"rules": rules}))
        Implementer(self.kube, (NEW,)).implement(ingress)
        eventually(lambda: self.read_addresses(host), [NEW, NEW].__eq__, what=f"the takeover of {host}")

    def read_addresses(self, host: str) -> list[str]:
        return [zone.records()[host, "A"].value for zone in self.zones]

    def list_zones(self) -> list[Document]:
        return self.kube.list(DNS, "Zone", HOME)

    def await_permissions(self, *expected: set[str]) -> None:
        def read_permissions() -> list[set[str]]:
            return [zone["metadata"].get("annotations", {}).keys() & {WIDE, NARROW} for zone in self.list_zones()]

        eventually(read_permissions, list(expected).__eq__, what=f"the permissions {expected}")

    def check(self) -> list[Document]:
        checked = self.reader.type("kubectl dns check --no-dns -ojson 2>/dev/null")
        return json.loads(checked.stdout)["findings"]


def make_objects(named: Route53Zone) -> list[Document]:
    """Return the Zone and the two pipelines, as the guide of 0.7.0 leaves them after the switch."""
    zone = manifests.zone(HOME, "named", NAMED, class_name=manifests.RETAIN, shared=True)
    zone["metadata"]["annotations"] = {WIDE: "true"}
    zone["spec"] |= {"adoption": {"hostedZoneId": named.id}, "protection": {}}
    common = {"type": "aws", "takeOver": {"txtOwnerId": OWNER}}
    creating = {
        "domainFilter": {"include": [MANAGED]},
        "config": {"aws-account-id": ACCOUNT_ID, "aws-region": "us-east-1"},
        "allowedNamespaces": {"selector": {"matchLabels": manifests.TEAM_LABEL}},
        "allowedRecords": {},
        "protection": {},
    }
    naming = {"zones": {"refs": [{"namespace": HOME, "name": "named"}]}}
    return [
        manifests.namespace(HOME),
        manifests.namespace("shop", manifests.TEAM_LABEL),
        manifests.identity(ACCOUNT_ID),
        manifests.zone_class(manifests.RETAIN, "Retain"),
        zone,
        made(EXTERNAL_DNS, "ClusterDNSProvider", "", "managed", common | creating),
        made(EXTERNAL_DNS, "ClusterDNSProvider", "", "named", common | naming),
    ]


@pytest.fixture
def migration(tmp_path: Path) -> Iterator[Migration]:
    """ExternalDNS has marked three hosts in each zone, and nas is hand-made."""
    with releases.stack_of(releases.SEVENTH, tmp_path) as stack, closing(stack.kube()) as kube:
        emulator = stack.emulator
        zones = [Route53Zone(domain, emulator, hosted_zone(emulator.http, domain)) for domain in (MANAGED, NAMED)]
        for zone in zones:
            marked = at_route53(zone).marked({(host, "A"): Record(OLD, 300) for host in HOSTS})
            zone.put(marked | {("nas", "A"): Record(OLD, 300)})
        kube.apply_all(make_objects(zones[1]))
        (tmp_path / "desk").mkdir()
        reader = Reader(kube.kubeconfig, tmp_path / "desk", {})
        yield Migration(stack, kube, zones, reader)


def assert_no_team_overwrites(migration: Migration) -> None:
    for zone in migration.list_zones():
        reference = {"namespace": HOME, "name": zone["metadata"]["name"]}
        spec = {"name": "nas", "type": "A", "ttl": 60, "a": {"addresses": ["192.0.2.66"]}}
        spec["adoption"] = {"enabled": True, "whenDifferent": "Overwrite"}
        attempt = migration.kube.apply(manifests.record_set("shop", "nas", reference, spec))
        await_word(migration.kube, attempt, "False/NotAllowedByZone")
        migration.kube.delete(DNS, "RecordSet", "shop", "nas")
        eventually(lambda: migration.kube.find(DNS, "RecordSet", "shop", "nas") is None, what="its end")


@pytest.mark.nightly("it needs a stack of 0.7.0, and takes over records before and after the upgrade")
def test_a_migration_goes_on_after_the_upgrade_with_less_permission(migration: Migration) -> None:
    with migration.run_sources(migration.released):
        migration.take_over("first")
        migration.await_permissions({WIDE}, {WIDE})
        at_rest(migration.kube)
    writes = [zone.writes() for zone in migration.zones]

    with migration.run_sources(releases.hand_over(migration.released)):
        migration.await_permissions({WIDE, NARROW}, {WIDE})
        at_rest(migration.kube)
        assert [zone.writes() for zone in migration.zones] == writes
        migration.take_over("second")

        migration.reader.run(*(found["hint"] for found in migration.check() if "allow-adoption" in found["message"]))
        migration.await_permissions({NARROW}, {NARROW})
        migration.take_over("third")
        assert_no_team_overwrites(migration)
        at_rest(migration.kube)

    verdicts = [verdict(claim, "Programmed") for claim in migration.kube.list(DNS, "RecordSet", "shop")]
    assert verdicts == [LIVE] * 6
    assert migration.read_addresses("nas") == [OLD, OLD]
