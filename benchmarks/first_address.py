"""What new records cost: a Gateway with many routes gets its first address; a JSON line for each program.

In each run, today's version, each commit of `--beside` and ExternalDNS take turns. Each version has a new stack. Times,
writes and CPU count until Route 53 has the last record, so statuses are left out.
"""

import argparse
import time
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from benchmarks import routes
from benchmarks.arrivals import Arrivals
from benchmarks.beside import TODAY, runner_of
from benchmarks.failover import REFILL_SECONDS, SOURCE, Shape, prepare, running, without_records
from benchmarks.failover_run import MAIN, Failover, Rows, divide_cpu
from benchmarks.machine import facts
from benchmarks.peer import OURS, THEIRS, peer_binary, start_peer
from benchmarks.rig import counts, deadline, emit, stack
from benchmarks.traffic import traffic
from benchmarks.trial import build_aws_settings
from e2e.releases import stop_services
from e2e.request_counts import object_writes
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
    return {
        "seconds": round(seconds, 1),
        "calls": sum(emulator.calls().values()),
        **divide_cpu(cpu),
        "cpu_seconds_by_process": dict(cpu),
        "writes": written.total(),
        "writes_by_kind": counts(written),
        **(traffic(kube) - earlier),
    }


def measure_on_new_stack(rows: Rows, count: int, version: str, binary: Path | None) -> None:
    """Measure a version of dnsapi, and then ExternalDNS if it is named."""
    with stack({}) as found, closing(found.kube()) as kube:
        setup = Failover(found, kube, prepare(kube, Shape(count, 1)))
        stop_services(found)
        found.emulator.settings(**build_aws_settings())
        with running(found, runner_of(found.runner, version)) as processes:
            rows.add(OURS, version, measure(setup, processes))
        if binary:
            routes.set_address(kube, MAIN, None)
            with without_records(found.emulator):
                start_peer(found, binary, [SOURCE])
                rows.add(THEIRS, None, measure(setup, [THEIRS]))


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--routes", type=int, default=1000)
    parser.add_argument("--external-dns", type=peer_binary, help="the binary; without it, only dnsapi is measured")
    parser.add_argument("--beside", nargs="*", default=[], metavar="COMMIT", help="also measure these versions")
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--minutes", type=float, default=30, help="after so many, all is ended")
    options = parser.parse_args()
    make_orderly()
    emit(facts())
    rows = Rows()
    with deadline(60 * options.minutes):
        for _ in range(options.runs):
            for commit in options.beside:
                measure_on_new_stack(rows, options.routes, commit, None)
            measure_on_new_stack(rows, options.routes, TODAY, options.external_dns)
    rows.emit({"bench": "first-address", "routes": options.routes})


if __name__ == "__main__":
    main()
