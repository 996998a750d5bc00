"""A team's Gateway gets a new address, by turns at rest and while another team floods its Zone; one JSON line.

The emulator has the profile `aws`, and the controllers have their defaults. Each run has one flood, and repeats the
failover until Route 53 has all of the flood. Numbers are medians of the runs.
"""

import argparse
import statistics
import time
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import closing
from functools import partial
from itertools import cycle

from benchmarks import rig, routes
from benchmarks.arrivals import Arrivals, await_programmed
from benchmarks.bulks import MAIN, Routes, Shape
from benchmarks.machine import describe_machine, facts
from benchmarks.runs import summary
from benchmarks.teams.shared_zone import add_namespace, await_statuses
from benchmarks.trial import build_aws_settings, shorten
from e2e.bulk_objects import NAMESPACE, platform
from e2e.claims import DNS
from e2e.kube import Document, Kube
from e2e.stack import Stack, sources
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.meta import JsonObject

HOSTS_AN_INGRESS = 100
FLOOD_ADDRESS = "198.51.100.1"
PAUSE_SECONDS = shorten(5.0, trial=0.5)
"""Before each failover. It refills what the last one took of the account's budget."""
FAILOVERS_AT_REST = shorten(2, trial=1)


class Failover:
    """A stack with one Zone, and a Gateway with a team's routes."""

    def __init__(self, found: Stack, kube: Kube, count: int) -> None:
        """Create the Zone, the Gateway and so many routes."""
        self.found = found
        self.kube = kube
        self._addresses = cycle(f"192.0.2.{last}" for last in range(1, 255))
        self._routes = Routes(found, kube, Shape(count, 1))
        routes.install_gateway_api(kube)
        kube.apply_all([*platform("z0", "z0.example.com"), routes.pipeline()])
        self._routes.create(None)
        await_programmed(kube, "Zone")

    def time_main(self) -> float:
        """Give the Gateway a new address, and return the seconds until Route 53 has it for all routes."""
        address, arrivals = next(self._addresses), Arrivals(self.found.emulator)
        started = time.time()
        routes.set_address(self.kube, MAIN, address)
        return round(max(arrivals.of(self._routes.expect_records(address).items())) - started, 2)


def admit_teams(kube: Kube) -> None:
    """Let the namespaces of the floods use the Zone."""
    rule = {
        "namespaces": {"selector": {"matchLabels": {"dns": "yes"}}},
        "records": [{"name": {"pattern": ".+"}, "types": ["A"]}],
    }
    kube.merge_patch(DNS, "Zone", NAMESPACE, "z0", {"spec": {"allowedRecordSets": [rule]}})


def build_ingress(namespace: str, name: str, hosts: list[str]) -> Document:
    """Return an Ingress that needs no load balancer."""
    annotations = {"external-dns.alpha.kubernetes.io/target": FLOOD_ADDRESS}
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "Ingress",
        "metadata": {"namespace": namespace, "name": name, "annotations": annotations},
        "spec": {"rules": [{"host": host} for host in hosts]},
    }


def measure_run(failover: Failover, namespace: str, size: int) -> JsonObject:
    """Fail over at rest, and then during a flood of so many new names."""
    at_rest = []
    for _ in range(FAILOVERS_AT_REST):
        time.sleep(PAUSE_SECONDS)
        at_rest.append(failover.time_main())

    add_namespace(failover.kube, namespace)
    hosts = [f"h{number}.{namespace}.z0.example.com" for number in range(size)]
    arrivals = Arrivals(failover.found.emulator)
    began = time.time()
    for start in range(0, size, HOSTS_AN_INGRESS):
        failover.kube.create(build_ingress(namespace, f"i{start}", hosts[start : start + HOSTS_AN_INGRESS]))

    in_flood: list[float] = []
    with ThreadPoolExecutor(1) as pool:
        flood = pool.submit(partial(arrivals.of, [(host, FLOOD_ADDRESS) for host in hosts]))
        while not wait([flood], PAUSE_SECONDS).done or not in_flood:
            in_flood.append(failover.time_main())
    rig.progress(f"at rest: {at_rest}, in the flood: {in_flood}")
    return {
        "at_rest_seconds": round(statistics.median(at_rest), 2),
        "in_flood_seconds": round(statistics.median(in_flood), 2),
        "worst_in_flood_seconds": max(in_flood),
        "ratio": round(statistics.median(in_flood) / statistics.median(at_rest), 2),
        "flood_seconds": round(max(flood.result()) - began),
    }


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--routes", type=int, default=100, help="the team's host names")
    parser.add_argument("--flood", type=int, default=3000, help="the other team's new names in each run")
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--minutes", type=float, default=30, help="after so many, all is ended")
    options = parser.parse_args()
    if options.routes + options.flood * options.runs > 9900:
        parser.error("the hosted zone takes 10,000 record sets; lower --flood or --runs")
    make_orderly()
    rig.emit(facts())
    with rig.deadline(60 * options.minutes), rig.stack({}) as found, closing(found.kube()) as kube:
        rig.with_defaults(found)
        failover = Failover(found, kube, options.routes)
        admit_teams(kube)
        with sources.sources(found, found.layout.pids, "--source=gateway-httproute", "--source=ingress"):
            failover.time_main()
            found.emulator.settings(**build_aws_settings())
            rows = []
            for run in range(options.runs):
                if run:
                    await_statuses(kube, f"flood-{run - 1}")
                rows.append(measure_run(failover, f"flood-{run}", options.flood))
    sizes = {"routes": options.routes, "flood": options.flood}
    rig.emit({"bench": "failover-flood", **sizes, "machine": describe_machine(), **summary(rows)})


if __name__ == "__main__":
    main()
