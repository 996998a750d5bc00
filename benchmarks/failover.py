"""How soon Route 53 follows a Gateway's new address, and what that costs; a JSON line for each shape and program.

The emulator has the profile `aws`, and the controllers have their defaults. If ExternalDNS is named, it gets the same
routes and hosted zones afterwards. Numbers are medians; the figures by kind or process are those of the last run.
"""

import argparse
import re
import time
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

from benchmarks import routes
from benchmarks.arrivals import LIMIT, await_programmed
from benchmarks.failover_run import MAIN, OTHER, OTHER_DOMAIN, OTHER_HOST, Failover, Program
from benchmarks.machine import describe_machine, facts
from benchmarks.peer import OURS, THEIRS, peer_binary, start_peer
from benchmarks.rig import deadline, emit, progress, stack, with_defaults, without_rate_limit
from benchmarks.runs import summary
from e2e.bulk_objects import NAMESPACE, platform, zone_of
from e2e.claims import DNS, is_true
from e2e.emulators.route53.edits import RecordEdits, RecordKey
from e2e.emulators.route53.profiles import AWS
from e2e.emulators.route53.remote import Remote
from e2e.kube import Kube
from e2e.polling import eventually
from e2e.stack import sources
from e2e.stack.services import SERVICES
from e2e.stack.stack import Stack
from e2e.toolchain import daemons
from e2e.toolchain.endings import make_orderly

SOURCE = "--source=gateway-httproute"
REFILL_SECONDS = 10.0
LIST_SECONDS = 15.0
"""Between two lists of all RecordSets, which count in the control plane's CPU."""


class Shape(NamedTuple):
    """So many routes, spread evenly over so many zones."""

    routes: int
    zones: int


def shape_of(text: str) -> Shape:
    """Read ROUTES/ZONES. Raises ArgumentTypeError."""
    match = re.fullmatch(r"(\d+)/(\d+)", text)
    if not match or not int(match[1]) >= int(match[2]) > 0:
        raise argparse.ArgumentTypeError(f"{text!r} is not ROUTES/ZONES with a route for each zone, such as 600/200")
    return Shape(int(match[1]), int(match[2]))


def prepare(kube: Kube, shape: Shape) -> list[str]:
    """Create the Zones, Gateways and routes. Return the host names of the main Gateway."""
    routes.install_gateway_api(kube)
    zones = [zone_of(f"z{number}", f"z{number}.example.com") for number in range(shape.zones)]
    kube.apply_all([*platform(OTHER, OTHER_DOMAIN), *zones, routes.pipeline(), *map(routes.gateway, (MAIN, OTHER))])
    hosts = [f"r{number}.z{number % shape.zones}.example.com" for number in range(shape.routes)]
    for number, host in enumerate(hosts):
        routes.add_route(kube, f"r{number}", MAIN, host)
    routes.add_route(kube, OTHER, OTHER, OTHER_HOST)
    progress("waiting for the hosted zones")
    await_programmed(kube, "Zone")
    return hosts


def run(shape: Shape, runs: int, binary: Path | None) -> None:
    """Measure both programs on one stack, one after the other."""
    progress(f"routes: {shape.routes:,}, zones: {shape.zones:,}")
    with stack({}) as found, closing(found.kube()) as kube:
        without_rate_limit(found)
        failover = Failover(found, kube, prepare(kube, shape))
        services = [service.name for service in SERVICES]
        with sources.sources(found, found.layout.pids, SOURCE):
            failover.publish()
            _settle(kube)
            _start_with_defaults(found, shape)
            _report(failover, Program(OURS, [*services, sources.NAME], lambda: _settle(kube)), shape, runs)
        if binary:
            for name in services:
                daemons.stop_recorded(name, found.layout.pids)
            remove_addresses(found.emulator)
            start_peer(found, binary, [SOURCE])
            failover.publish()
            _report(failover, Program(THEIRS, [THEIRS], lambda: None), shape, runs)


def _start_with_defaults(found: Stack, shape: Shape) -> None:
    """Wait until the new controller has read the zones, and its budget is full again."""
    progress("the Route 53 controller starts with its defaults")
    found.emulator.reset_counters()
    with_defaults(found)
    eventually(
        lambda: found.emulator.calls().get("ListResourceRecordSets", 0),
        lambda reads: reads > shape.zones,
        within=LIMIT,
        what="a read of each zone",
    )
    time.sleep(REFILL_SECONDS)


def _report(failover: Failover, program: Program, shape: Shape, runs: int) -> None:
    """Measure a program that has published all routes. Route 53 has its limits only meanwhile."""
    emulator = failover.found.emulator
    quick = emulator.settings()
    emulator.profile(AWS)
    rows = []
    for number in range(runs):
        rows.append(failover.measure(program))
        progress(f"{program.name}, run {number + 1} of {runs}: {rows[-1]['seconds']} s")
    emit(
        {
            "bench": "failover",
            "program": program.name,
            **shape._asdict(),
            "machine": describe_machine(),
            **summary(rows),
        }
    )
    emulator.settings(**quick.model_dump(mode="json", by_alias=True))


def _settle(kube: Kube) -> None:
    while True:
        time.sleep(LIST_SECONDS)
        if all(is_true(one, "Programmed") for one in kube.list(DNS, "RecordSet", NAMESPACE)):
            return


def remove_addresses(emulator: Remote) -> None:
    """Delete all A records, because ExternalDNS changes only records that it has created."""
    for zone in emulator.zones():
        keys = [RecordKey(name=one.name, type="A") for one in emulator.records(str(zone["id"])) if one.type == "A"]
        emulator.edit(RecordEdits(hosted_zone_id=str(zone["id"]), delete=tuple(keys)))


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--shape", type=shape_of, help="ROUTES/ZONES; default: 1000/1, then 600/200")
    parser.add_argument("--external-dns", type=peer_binary, help="the binary; without it, only dnsapi is measured")
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--minutes", type=float, default=90, help="after so many, all is ended")
    options = parser.parse_args()
    make_orderly()
    emit(facts())
    with deadline(60 * options.minutes):
        for shape in [options.shape] if options.shape else [Shape(1000, 1), Shape(600, 200)]:
            run(shape, options.runs, options.external_dns)


if __name__ == "__main__":
    main()
