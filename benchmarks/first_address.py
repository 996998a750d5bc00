"""What new records cost: a Gateway with many routes gets its first address; a JSON line for each program.

Each run has a new stack. Times, writes and CPU count until Route 53 has the last record, so statuses are left out.
"""

import argparse
import time
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from benchmarks import routes
from benchmarks.arrivals import Arrivals
from benchmarks.failover import REFILL_SECONDS, SOURCE, Shape, prepare, remove_addresses
from benchmarks.failover_run import MAIN, Failover, divide_cpu
from benchmarks.machine import describe_machine, facts
from benchmarks.peer import OURS, THEIRS, peer_binary, start_peer
from benchmarks.rig import counts, deadline, emit, progress, stack, with_defaults
from benchmarks.runs import summary
from benchmarks.traffic import traffic
from e2e.emulators.route53.profiles import AWS
from e2e.request_counts import object_writes
from e2e.stack import sources
from e2e.stack.services import SERVICES
from e2e.toolchain import daemons
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.meta import JsonObject

ADDRESS = "192.0.2.1"


def measure(setup: Failover, processes: Sequence[str]) -> JsonObject:
    """Give the Gateway its address, and return the figures of the running program."""
    emulator, kube = setup.found.emulator, setup.kube
    time.sleep(REFILL_SECONDS)
    emulator.reset_counters()
    arrivals, writes, earlier, before = Arrivals(emulator), object_writes(kube), traffic(kube), setup.usages(processes)
    started = time.time()
    routes.set_address(kube, MAIN, ADDRESS)
    seconds = max(arrivals.of((host, ADDRESS) for host in setup.hosts)) - started
    after, written = setup.usages(processes), object_writes(kube) - writes
    cpu = {name: round(after[name].cpu_seconds - before[name].cpu_seconds, 1) for name in after}
    progress(f"{seconds:.1f} s, CPU: {cpu}")
    return {
        "seconds": round(seconds, 1),
        "calls": sum(emulator.calls().values()),
        **divide_cpu(cpu),
        "writes": written.total(),
        "writes_by_kind": counts(written),
        **(traffic(kube) - earlier),
    }


def measure_programs(count: int, binary: Path | None) -> dict[str, JsonObject]:
    """Measure dnsapi and then ExternalDNS on one new stack."""
    with stack({}) as found, closing(found.kube()) as kube:
        with_defaults(found)
        setup = Failover(found, kube, prepare(kube, Shape(count, 1)))
        found.emulator.profile(AWS)
        services = [service.name for service in SERVICES]
        with sources.sources(found, found.layout.pids, SOURCE):
            rows = {OURS: measure(setup, [*services, sources.NAME])}
        if binary:
            for name in services:
                daemons.stop_recorded(name, found.layout.pids)
            remove_addresses(found.emulator)
            routes.set_address(kube, MAIN, None)
            start_peer(found, binary, [SOURCE])
            rows[THEIRS] = measure(setup, [THEIRS])
        return rows


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--routes", type=int, default=1000)
    parser.add_argument("--external-dns", type=peer_binary, help="the binary; without it, only dnsapi is measured")
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--minutes", type=float, default=30, help="after so many, all is ended")
    options = parser.parse_args()
    make_orderly()
    emit(facts())
    with deadline(60 * options.minutes):
        runs = [measure_programs(options.routes, options.external_dns) for _ in range(options.runs)]
    for program in runs[0]:
        figures = summary([run[program] for run in runs])
        row: JsonObject = {"bench": "first-address", "program": program, "routes": options.routes}
        emit(row | {"machine": describe_machine()} | figures)


if __name__ == "__main__":
    main()
