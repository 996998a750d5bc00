"""How soon a rebuilt cluster has its names back, beside failovers within one cluster without and with receipts.

Each time begins when the Ingresses begin to get a new address, and ends when Route 53 has the last change. The
rebuilt cluster has only its Ingresses then, so its time includes the Zone, the succession and all new RecordSets.
The emulator has the profile `aws`. A run starts two clusters, and takes about four minutes.
"""

import argparse
import re
import tempfile
import time
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from benchmarks import routes
from benchmarks.arrivals import CREATORS, LIMIT, Arrivals, create_side_by_side
from benchmarks.machine import facts
from benchmarks.rig import deadline, emit, progress, with_defaults
from benchmarks.runs import summary
from benchmarks.trial import build_aws_settings, shorten
from e2e.active_passive.accounts import find_hosted_zone
from e2e.active_passive.clusters import SOURCES, Cluster, Pair, run_pair
from e2e.active_passive.lab import RECEIPT_LENGTH
from e2e.active_passive.repository import GROUP
from e2e.bulk_objects import NAMESPACE, platform
from e2e.claims import DNS, is_true
from e2e.controlplane.binaries import current_etcd
from e2e.emulators.route53.remote import Remote
from e2e.followers.site import with_spec
from e2e.polling import eventually
from e2e.request_counts import object_writes
from e2e.stack import CORE, ROUTE53
from e2e.suite.sources import balanced, document
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.meta import JsonObject

DOMAIN, NETWORKING = "bench.example.com", "networking.k8s.io/v1"
VALUES = {"global": {"clusterName": "lab"}, "sources": {"enabled": True, "settings": {"source": ["ingress"]}}}
GREATEST_RATIO = 2
REST_SECONDS = shorten(15.0, trial=0.5)
"""Before each measurement, so that Route 53's budget of 1,500 changes is full."""
SETTLED_SECONDS = shorten(60.0, trial=0.5)
"""So long a settled Zone is watched. Receipts may be written again afterwards, so the next failover meets them."""


def create_ingresses(cluster: Cluster, hosts: Sequence[str]) -> None:
    """Start the sources, and create Ingresses without an address."""
    progress(f"{len(hosts):,} Ingresses in {cluster.name}")
    with_defaults(cluster.stack)
    cluster.kube.apply(platform()[0])
    ingresses = [document(NETWORKING, "Ingress", NAMESPACE, host, {"rules": [{"host": host}]}) for host in hosts]
    create_side_by_side(cluster.kube.kubeconfig, cluster.stack.layout.directory / "ingresses", ingresses)
    cluster.add(SOURCES)


def apply_zone(cluster: Cluster, activation: str) -> None:
    """Apply the account, the Zone and the pipeline."""
    *account, zone = platform(domain=DOMAIN)
    zone = with_spec(zone, activePassive=GROUP | {"activation": activation})
    cluster.kube.apply_all([*account, zone, routes.pipeline()])


def set_addresses(cluster: Cluster, hosts: Sequence[str], address: str) -> None:
    """Write an address into the status of each Ingress, as an Ingress controller with several workers does."""

    def write(share: Sequence[str]) -> None:
        with closing(cluster.stack.kube()) as kube:
            for host in share:
                kube.merge_patch(NETWORKING, "Ingress", NAMESPACE, f"{host}/status", {"status": balanced(address)})

    with ThreadPoolExecutor(CREATORS) as workers:
        list(workers.map(write, [hosts[number::CREATORS] for number in range(CREATORS)]))


def finish_changes(emulator: Remote) -> None:
    """Spare the 45 seconds until Route 53 calls a change in sync. No measured time includes them."""
    for batch in emulator.log():
        emulator.finish(batch.change_id)


def settle(cluster: Cluster, count: int) -> None:
    """Wait until all RecordSets are Programmed."""

    def count_programmed() -> int:
        finish_changes(cluster.stack.emulator)
        return sum(is_true(record, "Programmed") for record in cluster.kube.list(DNS, "RecordSet", NAMESPACE))

    eventually(count_programmed, count.__eq__, within=LIMIT, pause=3, what=f"all records in {cluster.name}")


def read_receipts(emulator: Remote) -> set[str]:
    """Return the receipts that the active cluster has written for its own records."""
    receipts = set()
    for record in emulator.records(find_hosted_zone(emulator, DOMAIN)):
        text = "".join(record.values).replace('" "', "")
        for packed in re.findall(r" own=(\S*) ", text):
            receipts.update(re.findall(f".{{{RECEIPT_LENGTH}}}", packed))
    return receipts


def await_new_receipts(emulator: Remote, count: int, old: set[str]) -> set[str]:
    """Wait until each record has a receipt that is not among the old ones, and return these."""
    progress("waiting for the receipts")
    eventually(lambda: len(read_receipts(emulator) - old), count.__eq__, within=LIMIT, pause=1, what="all receipts")
    return read_receipts(emulator)


def move(cluster: Cluster, hosts: Sequence[str], address: str, *, is_new: bool = False) -> float:
    """Return the seconds until Route 53 has this address for all hosts."""
    arrivals, started = Arrivals(cluster.stack.emulator), time.time()
    if is_new:
        apply_zone(cluster, "Automatic")
    set_addresses(cluster, hosts, address)
    return round(max(arrivals.of((host, address) for host in hosts)) - started, 2)


def watch_settled(cluster: Cluster) -> JsonObject:
    """Return the calls at Route 53 and the writes in Kubernetes while nothing changes."""
    progress("watching the settled Zone")
    emulator = cluster.stack.emulator
    calls, writes = Counter(emulator.calls()), object_writes(cluster.kube)
    time.sleep(SETTLED_SECONDS)
    return {
        "settled_seconds": SETTLED_SECONDS,
        "settled_calls": dict(Counter(emulator.calls()) - calls),
        "settled_object_writes": dict(object_writes(cluster.kube) - writes),
    }


def count_gaps(emulator: Remote, hosts: Sequence[str]) -> int:
    """Return how often a batch has left a host without a record. Route 53 applies each batch as a whole."""
    names, gaps = {f"{host}." for host in hosts}, 0
    for batch in emulator.log():
        deleted = {change.record_set.name for change in batch.changes if change.action == "DELETE"}
        written = {change.record_set.name for change in batch.changes if change.action != "DELETE"}
        gaps += len((deleted - written) & names)
    return gaps


def run(pair: Pair, count: int) -> JsonObject:
    """Measure both failovers in the old cluster, and then its rebuild."""
    old, new = pair
    hosts, emulator = [f"r{number}.{DOMAIN}" for number in range(count)], old.stack.emulator
    create_ingresses(old, hosts)
    apply_zone(old, "Manual")
    move(old, hosts, "192.0.2.1")
    settle(old, count)
    emulator.settings(**build_aws_settings())
    create_ingresses(new, hosts)

    progress("failing over with Manual")
    time.sleep(REST_SECONDS)
    manual = move(old, hosts, "192.0.2.2")
    settle(old, count)

    apply_zone(old, "Automatic")
    receipts = await_new_receipts(emulator, count, set())
    time.sleep(5)  # the pages are read back, and the status is written
    settled = watch_settled(old)

    progress("failing over with Automatic")
    automatic = move(old, hosts, "192.0.2.3")
    settle(old, count)
    await_new_receipts(emulator, count, receipts)

    progress("rebuilding")
    for service in (ROUTE53, SOURCES, CORE):
        old.stack.kill(service)
    time.sleep(REST_SECONDS)
    rebuild = move(new, hosts, "198.51.100.1", is_new=True)
    settle(new, count)
    return {
        "failover_manual_seconds": manual,
        "failover_automatic_seconds": automatic,
        "rebuild_seconds": rebuild,
        "automatic_ratio": round(automatic / manual, 2),
        "rebuild_ratio": round(rebuild / min(manual, automatic), 2),
        "missing_answers": count_gaps(emulator, hosts),
        **settled,
    }


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--names", type=int, default=1000)
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=1)
    parser.add_argument("--minutes", type=float, default=60, help="after so many, all is ended")
    options = parser.parse_args()
    if options.names < CREATORS:
        parser.error(f"--names must be at least {CREATORS}")
    make_orderly()
    current_etcd()
    emit(facts())
    rows = []
    with deadline(60 * options.minutes):
        for _ in range(options.runs):
            with (
                tempfile.TemporaryDirectory(prefix="dnsapi-bench-") as folder,
                run_pair(Path(folder), progress, VALUES) as pair,
            ):
                rows.append(run(pair, options.names))
    emit({"bench": "rebuild", "names": options.names, "goal_ratio": GREATEST_RATIO, **summary(rows)})


if __name__ == "__main__":
    main()
