"""Each shape at a real API server, with a new sources process that holds its Lease.

The webhook admits what is written. Core and the Route 53 controller are stopped, so only the sources are measured.
"""

import http.client
import tempfile
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.request import urlopen

from benchmarks.large_objects import cluster
from benchmarks.rig import Usage, progress, stack, usage_of
from core_controller.main import SOURCES_NAME
from e2e.kube import Kube
from e2e.stack import Stack, StackError
from e2e.stack.layout import SYSTEM_NAMESPACE
from e2e.stack.sources import Sources, sources
from libdnsapi.api.meta import JsonObject
from sources_controller.settings import KNOWN_SOURCES
from tests.sources_controller.large_shapes import Objects, Shape

LIMIT_SECONDS = 600.0
EDIT_LIMIT_SECONDS = 30.0
EDIT_PAUSE_SECONDS = 0.2
PROBE_PAUSE_SECONDS = 0.02
QUIET_SECONDS = 1.5
QUIET_SHARE = 0.15
"""The share of a core below which the process counts as idle. The probes and the other team's edits take some."""


class Probe(threading.Thread):
    """Asks `/healthz` again and again. The event loop answers it, so no pause is much longer than the slowest answer.

    It also reads the process's usage, which is lost when the process ends.
    """

    def __init__(self, running: Sources) -> None:
        """Prepare the thread."""
        super().__init__(daemon=True)
        self.longest_seconds = 0.0
        self.usage: Usage = usage_of(running.daemon.pid)
        self._running = running
        self._ended = threading.Event()

    def run(self) -> None:
        """Ask until `end` is called, or the process has ended."""
        connection = http.client.HTTPConnection(self._running.health.removeprefix("http://"), timeout=LIMIT_SECONDS)
        with suppress(OSError, http.client.HTTPException):
            while not self._ended.wait(PROBE_PAUSE_SECONDS):
                self._ask(connection)
                self._read_usage()
        connection.close()

    def _ask(self, connection: http.client.HTTPConnection) -> None:
        began = time.monotonic()
        try:
            connection.request("GET", "/healthz")
            connection.getresponse().read()
        finally:
            self.longest_seconds = max(self.longest_seconds, time.monotonic() - began)

    def _read_usage(self) -> None:
        found = usage_of(self._running.daemon.pid)
        if found.peak_mib:  # a process that has just ended shows no memory
            self.usage = found

    def end(self) -> None:
        """Ask no more. A question that is under way ends with the process."""
        self._ended.set()


def measure(shapes: Sequence[Shape]) -> Iterator[JsonObject]:
    """Yield a row for each shape."""
    with stack({}) as found:
        cluster.prepare(found)
        kube = found.kube()
        team = cluster.OtherTeam(kube)
        objects: Objects = []
        for shape in shapes:
            progress(shape.name)
            cluster.remove(kube, objects)
            objects = shape.build(shape.largest)
            figures = _measure_shape(found, kube, team, shape, objects)
            yield {"case": "server", "shape": shape.name, "size": shape.largest, **figures}
        kube.close()


def _measure_shape(found: Stack, kube: Kube, team: cluster.OtherTeam, shape: Shape, objects: Objects) -> JsonObject:
    with (
        tempfile.TemporaryDirectory(prefix="dnsapi-bench-") as folder,
        _started(found, Path(folder)) as running,
    ):
        team.edit(LIMIT_SECONDS)  # the process leads once this has arrived
        holder = _lease_holder(kube)
        probe = Probe(running)
        before, began = probe.usage, time.monotonic()
        probe.start()
        cluster.create(kube, objects)
        longest_edit, is_idle = _edit_until_idle(team, running, probe)
        probe.end()
        seconds = time.monotonic() - began
        is_lease_kept = running.daemon.alive and _lease_holder(kube) == holder
    probe.join()

    record_sets = cluster.count_record_sets(kube)
    return {
        "pause_seconds": round(probe.longest_seconds, 2),
        "added_mib": round(probe.usage.peak_mib - before.rss_mib),
        "edit_seconds": round(longest_edit, 2),
        "lease_kept": is_lease_kept,
        "finished": is_idle and (record_sets == shape.largest or not shape.is_published),
        "record_sets": record_sets,
        "cpu_seconds": round(probe.usage.cpu_seconds - before.cpu_seconds, 1),
        "seconds": round(seconds, 1),
    }


@contextmanager
def _started(found: Stack, folder: Path) -> Iterator[Sources]:
    """Run the sources for all kinds. That they end by themselves is a result here, and no error."""
    running = None
    try:
        with sources(found, folder, "--source", ",".join(KNOWN_SOURCES)) as running:
            yield running
    except StackError as error:
        if running is None:
            raise
        progress(str(error))


def _edit_until_idle(team: cluster.OtherTeam, running: Sources, probe: Probe) -> tuple[float, bool]:
    """Return the seconds of the other team's slowest edit, and whether the process has finished its work."""
    deadline = time.monotonic() + LIMIT_SECONDS
    since, cpu_before = time.monotonic(), probe.usage.cpu_seconds
    longest = 0.0
    while running.daemon.alive and longest < EDIT_LIMIT_SECONDS and time.monotonic() < deadline:
        longest = max(longest, team.edit(EDIT_LIMIT_SECONDS))
        time.sleep(EDIT_PAUSE_SECONDS)
        seconds = time.monotonic() - since
        if seconds < QUIET_SECONDS:
            continue
        is_quiet = probe.usage.cpu_seconds - cpu_before < seconds * QUIET_SHARE
        if is_quiet and has_empty_queues(running):
            return longest, True
        since, cpu_before = time.monotonic(), probe.usage.cpu_seconds
    return longest, False


def has_empty_queues(running: Sources) -> bool:
    """Return True if the process answers and has no work. One that waits for the API server uses little CPU too."""
    try:
        with urlopen(f"{running.health}/metrics", timeout=EDIT_LIMIT_SECONDS) as answer:  # noqa: S310 — our own process
            lines = answer.read().decode().splitlines()
    except OSError:
        return False
    gauges = [line for line in lines if line.startswith(("workqueue_depth", "controller_runtime_active_workers"))]
    return not any(float(line.rpartition(" ")[2]) for line in gauges)


def _lease_holder(kube: Kube) -> str:
    lease = kube.get("coordination.k8s.io/v1", "Lease", SYSTEM_NAMESPACE, SOURCES_NAME)
    return str(lease["spec"].get("holderIdentity", ""))
