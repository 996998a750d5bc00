"""The Zone of all teams, a Zone in another account, and the edits that are timed in both."""

import asyncio
import itertools
import statistics
import time
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from dataclasses import dataclass
from functools import partial

from benchmarks import peer, rig
from benchmarks.arrivals import CREATORS, LIMIT, Arrivals, Version, await_programmed
from e2e import bulk_objects
from e2e.claims import DNS, is_true
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack.stack import Stack
from libdnsapi.api.meta import JsonObject, ResourceType

EACH = 10
"""The records of an ordinary team."""
QUIET_TEAM = 20
QUIET = f"team-{QUIET_TEAM}"
"""Its items are in a slice, like those of all but the first two teams."""
SHARED, APART, PEER = "zone", "apart", "peer"
OTHER_ACCOUNT = "210987654321"
EDIT_SECONDS = 3.0
"""Between two timed edits of one Zone."""
RULE: Document = {
    "namespaces": {"selector": {"matchLabels": {"dns": "yes"}}},
    "records": [{"name": {"pattern": r".+\.{namespace}\.apps"}, "types": ["A"]}],
}
QUOTA = {"name": "teams", "namespaces": RULE["namespaces"], "perNamespace": 5000}
"""All records are counted, but no neighbour is stopped."""
_ttls = itertools.count(1000)


@dataclass(frozen=True)
class TeamRecord:
    """An A record of a team. In the zone `PEER` it is a DNSEndpoint for ExternalDNS."""

    namespace: str
    index: int
    zone: str = SHARED

    @property
    def host(self) -> str:
        """Its DNS name."""
        return f"r{self.index}.{self.namespace}.apps.{self.zone}.example.com"

    @property
    def address(self) -> tuple[str, str, str, str]:
        """The version, kind, namespace and name of its object."""
        manifest = self.build_manifest()
        return manifest["apiVersion"], manifest["kind"], self.namespace, manifest["metadata"]["name"]

    def build_manifest(self, ttl: int = 300) -> Document:
        """Return its object."""
        manifest: Document = (
            peer.endpoint(self.index, ttl) if self.zone == PEER else bulk_objects.record(self.index, self.zone, ttl)
        )
        if self.zone == PEER:
            manifest["spec"]["endpoints"][0]["dnsName"] = self.host
        else:
            manifest["spec"]["zoneRef"]["namespace"] = bulk_objects.NAMESPACE
            manifest["spec"]["name"] = self.host.removesuffix(f".{self.zone}.example.com")
        manifest["metadata"]["namespace"] = self.namespace
        return manifest

    def edit_ttl(self, kube: Kube) -> Version:
        """Give it a TTL that no record has had."""
        ttl = next(_ttls)
        kube.merge_patch(*self.address, {"spec": self.build_manifest(ttl)["spec"]})
        return self.host, ttl


def list_records(teams: Iterable[int], zone: str = SHARED) -> list[TeamRecord]:
    """Return all records of these ordinary teams."""
    return [TeamRecord(f"team-{team}", index, zone) for team, index in itertools.product(teams, range(EACH))]


def add_namespace(kube: Kube, name: str) -> None:
    """Create a namespace that the Zones admit."""
    kube.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": {"dns": "yes"}}})


def add_zones(kube: Kube) -> None:
    """Create both accounts and the three Zones."""
    ours: list[Document] = bulk_objects.platform()[:-1]
    others: list[Document] = bulk_objects.platform()[1:-1]
    identity, zone_class = others
    identity["metadata"]["name"] = zone_class["metadata"]["name"] = zone_class["spec"]["identityRef"]["name"] = APART
    role = {"roleARN": f"arn:aws:iam::{OTHER_ACCOUNT}:role/dns"}
    identity["spec"] |= {"accountID": OTHER_ACCOUNT, "assumeRoleChain": [role]}
    kube.apply_all([*ours, *others])
    only_quiet = {"namespaces": {"selector": {"matchLabels": {"kubernetes.io/metadata.name": QUIET}}}}
    specs: dict[str, Document] = {
        SHARED: {"allowedRecordSets": [RULE], "quotas": [QUOTA]},
        APART: {"allowedRecordSets": [RULE | only_quiet], "zoneClassRef": {"name": APART}},
        PEER: {},
    }
    for name, spec in specs.items():
        zone: Document = bulk_objects.zone_of(name, f"{name}.example.com")
        zone["spec"] |= spec
        kube.apply(zone)
    await_programmed(kube, "Zone")


def create_records(found: Stack, records: Sequence[TeamRecord]) -> None:
    """Create objects of one kind as fast as the API server takes them from several clients."""
    api_version, kind, _, _ = records[0].address
    group, version = api_version.split("/")
    resource = ResourceType(group, version, kind, f"{kind.lower()}s")

    async def create() -> None:
        client = await rig.client_of(found)
        jobs = (partial(client.create, resource, record.namespace, record.build_manifest()) for record in records)
        try:
            await rig.in_parallel(jobs, CREATORS)
        finally:
            await client.close()

    asyncio.run(create())


def publish_records(found: Stack, records: Sequence[TeamRecord]) -> None:
    """Create objects, and wait until Route 53 has their records."""
    arrivals = Arrivals(found.emulator)
    create_records(found, records)
    arrivals.of((record.host, 300) for record in records)


def await_statuses(kube: Kube, namespace: str) -> None:
    """Wait until the RecordSets of a namespace are Programmed. Lists are rare, because they slow the server down."""
    while waiting := [one for one in kube.list(DNS, "RecordSet", namespace) if not is_true(one, "Programmed")]:
        for metadata in (claim["metadata"] for claim in waiting[::-50]):
            read = partial(kube.get, DNS, "RecordSet", metadata["namespace"], metadata["name"])
            eventually(read, lambda claim: is_true(claim, "Programmed"), within=LIMIT, pause=1, what="Programmed")


def time_edits(found: Stack, kube: Kube, zones: Sequence[str], neighbour: Callable[[], JsonObject]) -> JsonObject:
    """Edit the quiet team's records in these zones by turns while a neighbour acts. Return the waits and its figures.

    An edit does not wait for the one before, so slow phases get their full weight.
    """
    arrivals, began = Arrivals(found.emulator), time.monotonic()
    edits: dict[str, list[tuple[float, Version]]] = {zone: [] for zone in zones}
    with ThreadPoolExecutor(1) as pool:
        acting = pool.submit(neighbour)
        for zone in itertools.cycle(zones):
            if wait([acting], EDIT_SECONDS / len(zones)).done and all(edits.values()):
                break
            edits[zone].append((time.time(), TeamRecord(QUIET, len(edits[zone]) % EACH, zone).edit_ttl(kube)))
    figures = acting.result() | {"neighbour_seconds": round(time.monotonic() - began), "edits": len(edits[zones[0]])}
    for zone, made in edits.items():
        arrivals.of(version for _, version in made[-EACH:])
        waits = []
        for number, (started, _) in enumerate(made):
            this_or_later = [version for _, version in made[number::EACH]]  # a slow program skips versions
            waits.append(arrivals.first_of(this_or_later) - started)
        prefix = "other_account_" if zone == APART else ""
        figures[f"{prefix}median_seconds"] = round(statistics.median(waits), 2)
        figures[f"{prefix}worst_seconds"] = round(max(waits), 2)
    return figures
