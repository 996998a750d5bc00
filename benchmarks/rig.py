"""A local stack to measure on: bring-up, bulk writes, process figures, counters of the API server."""

import asyncio
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from types import FrameType

import orjson
import psutil

from benchmarks.trial import build_aws_settings
from e2e.bulk_objects import NAMESPACE
from e2e.controlplane.binaries import current_etcd
from e2e.stack.bringup import await_service, up
from e2e.stack.services import ROUTE53, SERVICES, Runner, Service
from e2e.stack.stack import EMULATOR, Stack
from e2e.toolchain import daemons
from libdnsapi.api.meta import JsonObject, ResourceType
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.connection import connect

MIB = 1024 * 1024
TICK_SECONDS = 10.0


def emit(document: JsonObject) -> None:
    """Print one figure as a JSON line."""
    sys.stdout.write(orjson.dumps(document).decode() + "\n")
    sys.stdout.flush()


def progress(text: str) -> None:
    """Tell a person what goes on, apart from the figures."""
    sys.stderr.write(f"  {text}\n")
    sys.stderr.flush()


@contextmanager
def deadline(seconds: float) -> Iterator[None]:
    """Leave with exit status 1 after so many seconds, and tell every ten how many have gone.

    To be used in the main thread, around all of a benchmark: what it started is ended as SystemExit unwinds it, which
    no task keeps to itself.
    """
    started = time.monotonic()

    def tick(_number: int, _frame: FrameType | None) -> None:
        gone = time.monotonic() - started
        if gone >= seconds:
            signal.setitimer(signal.ITIMER_REAL, 0)
            sys.exit(f"error: not done within {seconds:.0f} s")
        progress(f"{gone:.0f} s")

    before = signal.signal(signal.SIGALRM, tick)
    pause = min(TICK_SECONDS, seconds)
    signal.setitimer(signal.ITIMER_REAL, pause, pause)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, before)


@contextmanager
def stack(settings: JsonObject | None = None) -> Iterator[Stack]:
    """Run a stack of its own and end it afterwards.

    Its Route 53 has the pace and the limits of a real account, unless `settings` say otherwise ({}: a quick one).
    """
    etcd = subprocess.check_output([current_etcd(), "--version"], text=True).split()[2]  # noqa: S603 — our own program
    with tempfile.TemporaryDirectory(prefix="dnsapi-bench-") as folder:
        directory = Path(folder)
        found = up(directory, progress)
        try:
            found.emulator.settings(**(build_aws_settings() if settings is None else settings))
            emit({"fact": "stack", "etcd": etcd, "kubernetes": found.kube().request("GET", "/version")["gitVersion"]})
            yield found
        finally:
            Stack.down(directory)


def with_defaults(found: Stack) -> Stack:
    """Start the Route 53 controller again without the pace that the local stack gives it for a quick emulator."""
    return _restarted(found, with_default_pace(found.runner))


def with_default_pace(runner: Runner) -> Runner:
    """Return a runner whose Route 53 controller polls as it does in a real account."""
    given = runner.chart_arguments[ROUTE53.name]
    return _with_arguments(runner, [argument for argument in given if not argument.startswith("--change-poll-initial")])


def without_rate_limit(found: Stack) -> Stack:
    """Start the Route 53 controller again with its highest request rate, to prepare many zones quickly."""
    arguments = [*found.runner.chart_arguments[ROUTE53.name], "--requests-per-second=1000"]
    return _restarted(found, _with_arguments(found.runner, arguments))


def _with_arguments(runner: Runner, arguments: list[str]) -> Runner:
    return replace(runner, chart_arguments={**runner.chart_arguments, ROUTE53.name: arguments})


def _restarted(found: Stack, runner: Runner) -> Stack:
    daemons.stop_recorded(ROUTE53.name, found.layout.pids)
    runner.start(ROUTE53)
    await_service(runner, ROUTE53)
    return replace(found, runner=runner)


@dataclass(frozen=True, slots=True)
class Usage:
    """What a process has used so far: CPU seconds, resident and peak memory in MiB."""

    cpu_seconds: float
    rss_mib: float
    peak_mib: float
    files_mib: float = 0.0
    """The part of the resident memory that maps files, such as libraries."""


def usage(name: str, pids: Path) -> Usage:
    """Return the figures of a stack's process."""
    running = daemons.running(name, pids)
    assert running is not None, f"{name} does not run"
    return usage_of(running.pid)


def usage_of(pid: int) -> Usage:
    """Return a process's figures."""
    process = psutil.Process(pid)
    times = process.cpu_times()
    memory = process.memory_info()
    # psutil does not report the peak on Linux.
    peak = re.search(r"VmHWM:\s+(\d+) kB", Path(f"/proc/{pid}/status").read_text())
    peak_mib = int(peak.group(1)) / 1024 if peak else 0.0
    return Usage(times.user + times.system, memory.rss / MIB, peak_mib, memory.shared / MIB)


def usages(found: Stack, among: Sequence[Service] = SERVICES) -> dict[str, Usage]:
    """Return the figures of services by component, and of what they talk to."""
    services = {service.component: usage(service.name, found.layout.pids) for service in among}
    around = {name: usage(name, found.layout.control_plane) for name in ("kube-apiserver", "etcd")}
    return services | around | {"emulator": usage(EMULATOR, found.layout.pids)}


async def client_of(found: Stack) -> KubernetesClient:
    """Return a client with the administrator's rights."""
    return KubernetesClient(await connect(str(found.control_plane.kubeconfig)), field_manager="bench")


async def in_parallel(jobs: Iterable[Callable[[], Awaitable[object]]], workers: int = 16) -> None:
    """Run jobs, so many at a time."""
    waiting = iter(jobs)

    async def work() -> None:
        for job in waiting:
            await job()

    await asyncio.gather(*(work() for _ in range(workers)))


async def create_all(client: KubernetesClient, resource: ResourceType, bodies: Sequence[JsonObject]) -> None:
    """Create objects as fast as the server takes them."""

    def job(body: JsonObject) -> Callable[[], Awaitable[object]]:
        return lambda: client.create(resource, NAMESPACE, body)

    await in_parallel(job(body) for body in bodies)


async def until(condition: Callable[[], bool], limit: float, pause: float = 0.05) -> float:
    """Poll until a condition holds and return the seconds that took; raises TimeoutError after `limit` seconds."""
    started = time.monotonic()
    while not condition():
        if time.monotonic() - started > limit:
            raise TimeoutError(f"not reached within {limit} s")
        await asyncio.sleep(pause)
    return time.monotonic() - started


def counts(found: Mapping[str, int]) -> JsonObject:
    """Return counters as a JSON object."""
    return dict(found)


def percentiles(samples: Sequence[float], what: str = "change") -> JsonObject:
    """Return p50, p95 and p99 of samples in seconds, as milliseconds."""
    ordered = sorted(samples)
    if len(ordered) < 2:
        return {f"{what}_p50_ms": round(ordered[0] * 1000)} if ordered else {}
    cuts = statistics.quantiles(ordered, n=100, method="inclusive")
    return {f"{what}_p{n}_ms": round(cuts[n - 1] * 1000) for n in (50, 95, 99)}
