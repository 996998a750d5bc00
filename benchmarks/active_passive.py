"""How soon all names follow `kubectl dns activate`, beside a failover of the same names within one cluster.

Two clusters have the same routes. Each run gives the active cluster's Gateway a new address, and then activates the
other cluster. Both times end when Route 53 has the last change. The emulator has the profile `aws`.
Three runs take about a quarter of an hour, most of which is waiting.
"""

import argparse
import tempfile
import time
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from benchmarks import routes
from benchmarks.arrivals import LIMIT, Arrivals, await_programmed
from benchmarks.machine import facts
from benchmarks.rig import deadline, emit, progress, with_defaults
from benchmarks.runs import summary
from benchmarks.trial import build_aws_settings, shorten
from e2e.active_passive.clusters import SOURCES, Cluster, Pair, run_pair
from e2e.active_passive.repository import GROUP
from e2e.active_passive.site import PASSIVE, PROGRAMMED
from e2e.bulk_objects import NAMESPACE, platform
from e2e.claims import DNS, verdict
from e2e.controlplane.binaries import current_etcd
from e2e.emulators.route53.remote import Remote
from e2e.followers.site import with_spec
from e2e.polling import eventually
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.meta import JsonObject

GATEWAY, DOMAIN = "main", "bench.example.com"
VALUES = {"sources": {"enabled": True, "settings": {"source": ["gateway-httproute"]}}}
GREATEST_RATIO = 2
REST_SECONDS = shorten(10.0, trial=0.5)
"""Before each measurement, so that the budgets are full."""
COMPARISON_SECONDS = shorten(60.0, trial=0.5)
"""So long after an activation, the zone is compared again. That must not slow the next failover."""


def prepare(cluster: Cluster, hosts: Sequence[str], address: str) -> None:
    """Create the Zone, the Gateway and the routes."""
    progress(f"{len(hosts):,} routes in {cluster.name}")
    kube, (*account, zone) = cluster.kube, platform(domain=DOMAIN)
    with_defaults(cluster.stack)
    routes.install_gateway_api(kube)
    kube.apply_all([*account, with_spec(zone, activePassive=GROUP), routes.pipeline(), routes.gateway(GATEWAY)])
    for host in hosts:
        routes.add_route(kube, host.partition(".")[0], GATEWAY, host)
    await_programmed(kube, "Zone")
    routes.set_address(kube, GATEWAY, address)
    cluster.add(SOURCES)


def settle(cluster: Cluster, wanted: str, count: int) -> None:
    """Wait until all RecordSets have this verdict."""

    def count_settled() -> int:
        return sum(verdict(record, "Programmed") == wanted for record in cluster.kube.list(DNS, "RecordSet", NAMESPACE))

    eventually(count_settled, count.__eq__, within=LIMIT, pause=REST_SECONDS, what=f"{wanted} in {cluster.name}")


def measure(act: Callable[[], object], emulator: Remote, hosts: Sequence[str], address: str) -> float:
    """Return the seconds from the start of an act until Route 53 has the address for all hosts."""
    time.sleep(REST_SECONDS)
    arrivals, started = Arrivals(emulator), time.time()
    act()
    return round(max(arrivals.of((host, address) for host in hosts)) - started, 2)


def run(pair: Pair, count: int, runs: int) -> None:
    """Prepare both clusters once, and measure the two acts in turn."""
    hosts, emulator = [f"r{number}.{DOMAIN}" for number in range(count)], pair.blue.stack.emulator
    active, passive = pair
    addresses = {active: "198.51.100.1", passive: "198.51.100.2"}
    for cluster, wanted in ((active, PROGRAMMED), (passive, PASSIVE)):
        prepare(cluster, hosts, addresses[cluster])
        settle(cluster, wanted, count)
    emulator.settings(**build_aws_settings())
    rows = list[JsonObject]()
    for number in range(1, runs + 1):
        progress(f"run {number} of {runs}: waiting for the last comparison")
        time.sleep(COMPARISON_SECONDS)
        settle(active, PROGRAMMED, count)
        settle(passive, PASSIVE, count)
        address = addresses[active] = f"192.0.2.{number}"
        progress(f"failing over within {active.name}")
        failover = measure(partial(routes.set_address, active.kube, GATEWAY, address), emulator, hosts, address)
        settle(active, PROGRAMMED, count)

        progress(f"activating {passive.name}")
        started = time.monotonic()
        command = passive.preview_activation()
        listing = round(time.monotonic() - started, 2)
        switch = measure(partial(passive.shell.run, command), emulator, hosts, addresses[passive])
        ratio = round(switch / failover, 2)
        rows.append(
            {"failover_seconds": failover, "switch_seconds": switch, "ratio": ratio, "dry_run_seconds": listing}
        )
        progress(f"run {number} of {runs}: failover {failover} s, switch {switch} s")
        active, passive = passive, active
    emit({"bench": "switch", "names": count, "goal_ratio": GREATEST_RATIO, **summary(rows)})


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--names", type=int, default=1000)
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--minutes", type=float, default=60, help="after so many, all is ended")
    options = parser.parse_args()
    if options.names < 1:
        parser.error("--names must be at least 1")
    make_orderly()
    current_etcd()
    emit(facts())
    with (
        deadline(60 * options.minutes),
        tempfile.TemporaryDirectory(prefix="dnsapi-bench-") as folder,
        run_pair(Path(folder), progress, VALUES) as pair,
    ):
        run(pair, options.names, options.runs)


if __name__ == "__main__":
    main()
