"""One failover: a Gateway gets a new address, and whichever program runs brings it to Route 53."""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from benchmarks.arrivals import Arrivals
from benchmarks.machine import describe_machine
from benchmarks.rig import Usage, counts, emit, progress, usage
from benchmarks.routes import set_address
from benchmarks.runs import summary
from benchmarks.traffic import FIGURES, traffic
from benchmarks.trial import build_aws_settings, shorten
from e2e.kube import Kube
from e2e.request_counts import object_writes
from e2e.stack.stack import Stack
from libdnsapi.api.meta import JsonObject

MAIN, OTHER = "main", "other"
"""The Gateway that fails over, and one with a single route in a zone of its own."""
OTHER_DOMAIN = "other.example.com"
OTHER_HOST = f"www.{OTHER_DOMAIN}"
OTHER_EDIT_SECONDS = shorten(3.0, trial=0.5)
"""When the other Gateway gets a new address, counted from the start of the failover."""
CONTROL_PLANE = ("kube-apiserver", "etcd")


def divide_cpu(seconds_by_process: Mapping[str, float]) -> JsonObject:
    """Return the CPU of the measured programs, that of the control plane, and the control plane's share of both."""
    total = sum(seconds_by_process.values())
    control_plane = sum(seconds_by_process[name] for name in CONTROL_PLANE)
    return {
        "programs_cpu_seconds": round(total - control_plane, 1),
        "control_plane_cpu_seconds": round(control_plane, 1),
        "control_plane_cpu_percent": round(100 * control_plane / total) if total else 0,
    }


class Rows:
    """The figures of all runs, by program and version."""

    def __init__(self) -> None:
        """Start without figures."""
        self._runs: dict[tuple[str, str | None], list[JsonObject]] = {}

    def add(self, program: str, version: str | None, figures: JsonObject) -> None:
        """Keep the figures of one run. They are shown at once, in case the benchmark is ended early."""
        self._runs.setdefault((program, version), []).append(figures)
        progress(f"{program} {version or ''}: {figures}")

    def emit(self, heading: JsonObject) -> None:
        """Print the medians of each program and version."""
        for (program, version), runs in self._runs.items():
            emit(heading | {"program": program, "version": version, "machine": describe_machine()} | summary(runs))


@dataclass(frozen=True)
class Program:
    """dnsapi or ExternalDNS. `settle` returns when its statuses are final."""

    processes: Sequence[str]
    settle: Callable[[], object]


@dataclass(frozen=True)
class Failover:
    """A stack with routes for `hosts` on the main Gateway."""

    found: Stack
    kube: Kube
    hosts: Sequence[str]
    _addresses: Iterator[str] = field(default_factory=lambda: (f"192.0.2.{last}" for last in range(1, 255)))

    def publish(self) -> None:
        """Give both Gateways a new address, and wait until Route 53 has it for all routes."""
        progress("publishing the routes")
        address, arrivals = next(self._addresses), Arrivals(self.found.emulator)
        for name in (MAIN, OTHER):
            set_address(self.kube, name, address)
        arrivals.of((host, address) for host in (*self.hosts, OTHER_HOST))

    def time_main(self) -> float:
        """Give the main Gateway a new address, and return the seconds until Route 53 has it for all routes."""
        address, arrivals = next(self._addresses), Arrivals(self.found.emulator)
        started = time.time()
        set_address(self.kube, MAIN, address)
        return round(max(arrivals.of((host, address) for host in self.hosts)) - started, 2)

    def measure(self, program: Program) -> JsonObject:
        """Fail over. Calls count until Route 53 has the last change; writes and CPU until all has settled.

        Route 53 has its limits only until that change.
        """
        emulator = self.found.emulator
        quick = emulator.settings()
        emulator.settings(**build_aws_settings())
        address, arrivals = next(self._addresses), Arrivals(emulator)
        writes, earlier, before = object_writes(self.kube), traffic(self.kube), self.usages(program.processes)
        emulator.reset_counters()

        started = time.time()
        set_address(self.kube, MAIN, address)
        time.sleep(OTHER_EDIT_SECONDS)
        edited = time.time()
        set_address(self.kube, OTHER, address)
        last = max(arrivals.of((host, address) for host in self.hosts))
        calls, throttled = emulator.calls(), emulator.throttled()
        (other,) = arrivals.of([(OTHER_HOST, address)])
        emulator.settings(**quick.model_dump(mode="json", by_alias=True))  # which ends the pending changes
        program.settle()

        after, written = self.usages(program.processes), object_writes(self.kube) - writes
        passed = traffic(self.kube) - earlier
        cpu = {name: round(after[name].cpu_seconds - before[name].cpu_seconds, 1) for name in after}
        return {
            "seconds": round(last - started, 1),
            "other_zone_seconds": round(other - edited, 1),
            "calls": sum(calls.values()),
            "calls_by_kind": counts(calls),
            "throttled": sum(throttled.values()),
            "writes_a_record": round(written.total() / len(self.hosts), 2),
            "writes_by_kind": counts(written),
            **{f"{name}_a_record": round(passed[name] / len(self.hosts), 1) for name in FIGURES.values()},
            **divide_cpu(cpu),
            "cpu_seconds_by_process": dict(cpu),
            "rss_mib": round(sum(after[name].rss_mib for name in program.processes)),
            "rss_of_files_mib": round(sum(after[name].files_mib for name in program.processes)),
            "control_plane_rss_mib": round(sum(after[name].rss_mib for name in CONTROL_PLANE)),
            "rss_mib_by_process": {name: round(after[name].rss_mib) for name in program.processes},
        }

    def usages(self, processes: Sequence[str]) -> dict[str, Usage]:
        """Return the figures of these processes and of the control plane."""
        layout = self.found.layout
        own = {name: usage(name, layout.pids) for name in processes}
        return own | {name: usage(name, layout.control_plane) for name in CONTROL_PLANE}
