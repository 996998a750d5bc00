"""How soon Route 53 follows a Gateway's new address, and what that costs; a JSON line for each shape and program.

The emulator has the profile `aws`, and the controllers have their defaults. In each run, today's version, each commit
of `--beside` and ExternalDNS take turns on one stack, with the same routes and hosted zones. Numbers are medians; the
figures by kind or process are those of the last run.
"""

import argparse
import re
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from benchmarks import routes
from benchmarks.arrivals import LIMIT, await_programmed
from benchmarks.beside import TODAY, runner_of
from benchmarks.failover_run import MAIN, OTHER, OTHER_DOMAIN, OTHER_HOST, Failover, Program, Rows
from benchmarks.machine import facts
from benchmarks.peer import OURS, THEIRS, peer_binary, start_peer
from benchmarks.rig import deadline, emit, progress, stack, with_default_pace, without_rate_limit
from benchmarks.trial import shorten
from e2e.bulk_objects import NAMESPACE, platform, zone_of
from e2e.claims import DNS, is_true
from e2e.emulators.route53.edits import RecordDocument, RecordEdits, RecordKey
from e2e.emulators.route53.remote import Remote
from e2e.kube import Kube
from e2e.polling import eventually
from e2e.releases import start_services, stop_services
from e2e.stack import sources
from e2e.stack.services import SERVICES, Runner
from e2e.stack.stack import Stack
from e2e.toolchain import daemons
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.meta import JsonObject

SOURCE = "--source=gateway-httproute"
REFILL_SECONDS = shorten(10.0, trial=0.5)
LIST_SECONDS = shorten(15.0, trial=0.5)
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


def run(shape: Shape, options: argparse.Namespace) -> None:
    """Measure all programs on one stack."""
    progress(f"routes: {shape.routes:,}, zones: {shape.zones:,}")
    rows = Rows()
    with stack({}) as found, closing(found.kube()) as kube:
        without_rate_limit(found)
        failover = Failover(found, kube, prepare(kube, shape))
        with sources.sources(found, found.layout.pids, SOURCE):
            failover.publish()
            _settle(kube)
        stop_services(found)

        runners = {version: runner_of(found.runner, version) for version in (TODAY, *options.beside)}
        for _ in range(options.runs):
            for version, runner in runners.items():
                rows.add(OURS, version, _measure_ours(failover, runner, shape))
            if options.external_dns:
                rows.add(THEIRS, None, _measure_theirs(failover, options.external_dns))
    rows.emit({"bench": "failover", **shape._asdict()})


def _measure_ours(failover: Failover, runner: Runner, shape: Shape) -> JsonObject:
    emulator = failover.found.emulator
    emulator.reset_counters()
    with running(failover.found, runner) as processes:
        eventually(
            lambda: emulator.calls().get("ListResourceRecordSets", 0),
            lambda reads: reads > shape.zones,
            within=LIMIT,
            what="a read of each zone",
        )
        time.sleep(REFILL_SECONDS)
        return failover.measure(Program(processes, lambda: _settle(failover.kube)))


def _measure_theirs(failover: Failover, binary: Path) -> JsonObject:
    """Measure ExternalDNS. Afterwards, the Gateways and the hosted zones are as dnsapi left them."""
    found, kube = failover.found, failover.kube
    address = routes.get_address(kube, MAIN)
    with without_records(found.emulator):
        start_peer(found, binary, [SOURCE])
        failover.publish()
        time.sleep(REFILL_SECONDS)
        row = failover.measure(Program([THEIRS], lambda: None))
        daemons.stop_recorded(THEIRS, found.layout.pids)
    for gateway in (MAIN, OTHER):
        routes.set_address(kube, gateway, address)
    return row


def _settle(kube: Kube) -> None:
    while True:
        time.sleep(LIST_SECONDS)
        if all(is_true(one, "Programmed") for one in kube.list(DNS, "RecordSet", NAMESPACE)):
            return


@contextmanager
def running(found: Stack, runner: Runner) -> Iterator[list[str]]:
    """Run the services and the sources of a version with their defaults, and yield the names of their processes."""
    version = replace(found, runner=with_default_pace(runner))
    start_services(version)
    with sources.sources(version, found.layout.pids, SOURCE):
        yield [*(service.name for service in SERVICES), sources.NAME]
    stop_services(version)


@contextmanager
def without_records(emulator: Remote) -> Iterator[None]:
    """Empty the hosted zones for a while, because ExternalDNS changes only records that it has created."""
    saved = {str(zone["id"]): _remove_records(emulator, str(zone["id"])) for zone in emulator.zones()}
    yield
    for zone_id, records in saved.items():
        _remove_records(emulator, zone_id)
        emulator.edit(RecordEdits(hosted_zone_id=zone_id, put=records))


def _remove_records(emulator: Remote, zone_id: str) -> tuple[RecordDocument, ...]:
    """Delete the addresses and ExternalDNS's markers, and return them."""
    records = tuple(record for record in emulator.records(zone_id) if record.type in ("A", "TXT"))
    keys = tuple(RecordKey(name=record.name, type=record.type) for record in records)
    emulator.edit(RecordEdits(hosted_zone_id=zone_id, delete=keys))
    return records


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--shape", type=shape_of, help="ROUTES/ZONES; default: 1000/1, then 600/200")
    parser.add_argument("--external-dns", type=peer_binary, help="the binary; without it, only dnsapi is measured")
    parser.add_argument("--beside", nargs="*", default=[], metavar="COMMIT", help="also measure these versions")
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--minutes", type=float, default=90, help="after so many, all is ended")
    options = parser.parse_args()
    make_orderly()
    emit(facts())
    with deadline(60 * options.minutes):
        for shape in [options.shape] if options.shape else [Shape(1000, 1), Shape(600, 200)]:
            run(shape, options)


if __name__ == "__main__":
    main()
