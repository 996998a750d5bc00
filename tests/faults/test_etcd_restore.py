"""A real snapshot of etcd is restored under running replicas, and the operator types the runbook.

`DNSAPI_ETCD_REVISION=kept` restores it without raising the revision.
"""

import os
from collections.abc import Iterator
from contextlib import ExitStack
from functools import partial
from pathlib import Path

import pytest
import yaml

from e2e.claims import DNS, is_true
from e2e.controlplane import ControlPlane
from e2e.controlplane.snapshots import Etcd
from e2e.emulators.route53.faults import Fault
from e2e.kube import Document
from e2e.polling import eventually
from e2e.protection import confirm
from e2e.route53_records import Route53Reader
from e2e.soak.replicas import REPLICAS, Replicas
from e2e.stack import CORE, ROUTE53, Stack, up
from e2e.stack.layout import ACCOUNT_ID, ROOT
from e2e.stack.sources import sources
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.sources import EXTERNAL_DNS, document
from e2e.switch.reader import Reader
from e2e.switch.zones import Record, Route53Zone

PAGE, SECTION = ROOT / "docs" / "how-to" / "restore.md", "Restore etcd from a snapshot"
TEAM, DOMAIN = "team", "snapshot.example.com"
OLD, NEW, THEIRS = "192.0.2.1", "192.0.2.2", "203.0.113.9"
TODAY = {
    "same": OLD,
    "edited": NEW,
    "newer": NEW,
    "ended": "",
    "reused": THEIRS,
    "web": NEW,
    "newweb": NEW,
    "oldweb": "",
}
WANTED = {name for name, address in TODAY.items() if address in {OLD, NEW}}
ZONE = manifests.zone(TEAM, "zone", DOMAIN)
ZONE["spec"]["protection"] = {}


def record(name: str, address: str = OLD) -> Document:
    return manifests.a_record(TEAM, name, "zone", (address,))


def ingress(name: str, address: str = OLD) -> Document:
    spec = {"rules": [{"host": f"{name}.{DOMAIN}"}]}
    return document("networking.k8s.io/v1", "Ingress", TEAM, name, spec, target=address)


MANIFESTS = [
    ZONE,
    record("same"),
    record("edited", NEW),
    record("newer", NEW),
    ingress("web", NEW),
    ingress("newweb", NEW),
]
DELETED = [record("ended"), record("reused"), ingress("oldweb")]


def answers(outside: Route53Zone) -> dict[str, str]:
    return {key[0]: value for key, value in outside.answers((name, "A") for name in TODAY).items()}


def asked_for(cluster: Cluster) -> set[str]:
    claims = cluster.kube.list(DNS, "RecordSet", TEAM)
    return {one["spec"]["name"] for one in claims if "deletionTimestamp" not in one["metadata"]}


def await_live(cluster: Cluster, names: set[str]) -> None:
    def live() -> set[str]:
        claims = cluster.kube.list(DNS, "RecordSet", TEAM)
        return {one["spec"]["name"] for one in claims if is_true(one, "Programmed")}

    eventually(live, names.__eq__, within=WITHIN, what=f"only {sorted(names)} Programmed")


@pytest.fixture
def stack(tmp_path: Path) -> Iterator[Stack]:
    try:
        yield up(tmp_path / "stack", print)
    finally:
        Stack.down(tmp_path / "stack")


@pytest.fixture
def cluster(stack: Stack) -> Iterator[Cluster]:
    found = Cluster(stack.kube(), stack.emulator, Route53Reader(stack.emulator.http), ACCOUNT_ID)
    yield found
    found.route53.close()
    found.kube.close()


def publish(cluster: Cluster) -> None:
    pipeline = {"type": "aws", "zones": {"refs": [{"name": "zone"}]}, "defaults": {"ttl": 60}}
    cluster.apply(
        *(manifests.namespace(manifests.PLATFORM), manifests.namespace(TEAM), manifests.identity(ACCOUNT_ID)),
        *(manifests.zone_class(manifests.DELETE, "Delete"), ZONE),
        document(EXTERNAL_DNS, "DNSProvider", TEAM, "main", pipeline),
        *map(record, ("same", "edited", "ended", "reused")),
        *map(ingress, ("web", "oldweb")),
    )
    await_live(cluster, TODAY.keys() - {"newer", "newweb"})


def live_a_day(cluster: Cluster) -> Route53Zone:
    """Edit, create and delete RecordSets and Ingresses, and let a stranger use a deleted name."""
    outside = Route53Zone(DOMAIN, cluster.emulator, cluster.hosted_zone_id(ZONE))
    cluster.apply(*MANIFESTS)
    cluster.delete(*DELETED)

    def end_delays() -> dict[str, str]:
        confirm(cluster.kube, cluster.get(ZONE))
        return answers(outside)

    eventually(end_delays, (TODAY | {"reused": ""}).__eq__, within=WITHIN, what="today's records")
    outside.put({("reused", "A"): Record(THEIRS, 300)})
    return outside


@pytest.fixture
def leading_sources(stack: Stack, cluster: Cluster, tmp_path: Path) -> Iterator[ExitStack]:
    """Publish the first records with two replicas of each controller. Closing the result ends the sources' leader."""
    replicas = Replicas(stack)
    with ExitStack() as second, ExitStack() as leader:
        for folder in ("first", "second"):
            (tmp_path / folder).mkdir()
        leader.enter_context(sources(stack, tmp_path / "first", "--source", "ingress"))
        replicas.keep()
        publish(cluster)
        second.enter_context(sources(stack, tmp_path / "second", "--source", "ingress"))
        for one in REPLICAS:
            eventually(partial(replicas.sample, one, "dnsapi_informer_objects"), within=WITHIN, what=f"caches of {one}")
        yield leader


def follow_the_runbook(cluster: Cluster, folder: Path) -> None:
    (folder / "manifests").mkdir()
    (folder / "manifests" / "dns.yaml").write_text(yaml.safe_dump_all(MANIFESTS))
    reader = Reader(cluster.kube.kubeconfig, folder, page=PAGE)
    mark, apply, finish = reader.commands(SECTION)
    reader.run(mark)
    cluster.emulator.disarm()
    await_live(cluster, {"same"})  # the other statuses of the snapshot are untrue by now
    reader.run(apply)
    cluster.delete(*DELETED, wait=False)
    eventually(partial(asked_for, cluster), WANTED.__eq__, within=WITHIN, what="the sources' changes")
    reader.run(f"{finish} --yes")


@pytest.mark.nightly("It starts a stack of its own.")
@pytest.mark.parametrize("revision", os.environ.get("DNSAPI_ETCD_REVISION", "raised").split())
def test_the_runbook_works_under_running_replicas(
    stack: Stack, cluster: Cluster, leading_sources: ExitStack, tmp_path: Path, revision: str
) -> None:
    etcd, replicas, snapshot = Etcd(stack.control_plane), Replicas(stack), tmp_path / "snapshot.db"
    etcd.save(snapshot)
    outside = live_a_day(cluster)
    before, last = outside.writes(), etcd.revision()
    leaders = [replicas.leader(service) for service in (CORE, ROUTE53)]

    etcd.stop_control_plane()
    for one in leaders:  # they would end with their leases
        replicas.kill(one)
    leading_sources.close()
    running = {one.name: replicas.pid(one.name) for one in REPLICAS}
    stack.emulator.arm(Fault(action="ChangeResourceRecordSets", kind="deny", for_seconds=3600))
    etcd.restore(snapshot)
    if {"raised": True, "kept": False}[revision]:
        etcd.raise_revision(last)
    ControlPlane.revive(stack.layout.control_plane)
    follow_the_runbook(cluster, tmp_path)

    await_live(cluster, WANTED)
    eventually(lambda: len(cluster.kube.list(DNS, "RecordSet", TEAM)) == len(WANTED), what="no other RecordSets")
    cluster.wait([ZONE], lambda one: "warnings" not in one["status"], "no warning", WITHIN)
    assert (answers(outside), outside.writes()) == (TODAY, before)
    assert {one.name: replicas.pid(one.name) for one in REPLICAS} == running
