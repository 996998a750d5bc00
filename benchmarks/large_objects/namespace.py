"""`python -m benchmarks.large_objects.namespace`: one namespace with very many, or very large, Ingresses.

On a real API server, the namespace gets small Ingresses, then large ones, and then the sources restart. Each stage
prints their peak memory, and how long another team waits meanwhile. Exits with 1 if a stage misses a goal.
"""

import argparse
import asyncio
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from benchmarks.large_objects import cluster
from benchmarks.large_objects.server import Probe, has_empty_queues
from benchmarks.machine import facts
from benchmarks.rig import client_of, emit, in_parallel, progress, stack
from benchmarks.trial import IS_TRIAL, shorten
from e2e.bulk_objects import NAMESPACE as OTHER_NAMESPACE
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack import Stack
from e2e.stack.sources import Sources, sources
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject
from tests.sources_controller.large_shapes import NAMESPACE, SERVED, UNSERVED
from tests.sources_controller.world import INGRESSES, PREFIX

MEMORY_LIMIT_MIB = 512
"""The chart's limit for the sources."""
HOSTS = 30_000
"""Of a large Ingress, which then has about a megabyte."""
STEP_LIMIT_SECONDS = 300.0
PAUSE_SECONDS = shorten(10.0, trial=0.5)
POLL_SECONDS = 0.5


def ingress(namespace: str, name: str, hosts: Iterable[str], address: str = "192.0.2.7") -> Document:
    """Return an Ingress with a target annotation."""
    metadata = {"namespace": namespace, "name": name, "annotations": {PREFIX + "target": address}}
    spec = {"rules": [{"host": host} for host in hosts]}
    return {"apiVersion": INGRESSES.api_version, "kind": INGRESSES.kind, "metadata": metadata, "spec": spec}


def small_ingresses(count: int) -> Iterator[Document]:
    """Yield Ingresses with one host that the pipeline serves."""
    for number in range(count):
        yield ingress(NAMESPACE, f"small-{number}", [f"s{number}.{SERVED}"])


def large_ingresses(count: int, domain: str) -> Iterator[Document]:
    """Yield Ingresses near the size limit, each with its own hosts."""
    for number in range(count):
        yield ingress(NAMESPACE, f"large-{number}", (f"c{host}.r{number}.{domain}" for host in range(HOSTS)))


async def create_all(found: Stack, documents: Iterable[Document], workers: int) -> None:
    """Create Ingresses in the large namespace."""
    client = await client_of(found)
    await in_parallel((partial(client.create, INGRESSES, NAMESPACE, document) for document in documents), workers)
    await client.close()


class Teams:
    """Times the steps of the team with the large namespace, and of another one."""

    def __init__(self, kube: Kube) -> None:
        """Publish the name that the large namespace edits later."""
        self._kube = kube
        self._edits = 0
        kube.apply(ingress(NAMESPACE, "web", [f"web-{NAMESPACE}.{SERVED}"]))
        (record_set,) = eventually(lambda: kube.list(RECORD_SETS.api_version, RECORD_SETS.kind, NAMESPACE))
        self._own_record_set: str = record_set["metadata"]["name"]

    def edit_own_name(self) -> float:
        """Return the seconds until a published name of the large namespace has a new address."""
        return self._edit(NAMESPACE, self._list_own_addresses)

    def play_other_team(self) -> dict[str, float]:
        """Return the seconds for a new name, its edit and its deletion."""
        new = self._edit(OTHER_NAMESPACE, self._list_other_addresses)
        edit = self._edit(OTHER_NAMESPACE, self._list_other_addresses)
        self._kube.delete(INGRESSES.api_version, INGRESSES.kind, OTHER_NAMESPACE, "web")
        deletion = _time_until(lambda: not self._list_other_addresses())
        # Core is stopped, so nobody else would remove the finalizer that a RecordSet gets during a bulk.
        for record_set in self._kube.list(RECORD_SETS.api_version, RECORD_SETS.kind, OTHER_NAMESPACE):
            name, patch = record_set["metadata"]["name"], {"metadata": {"finalizers": None}}
            self._kube.merge_patch(RECORD_SETS.api_version, RECORD_SETS.kind, OTHER_NAMESPACE, name, patch)
        return {"new_name_seconds": new, "edit_seconds": edit, "deletion_seconds": deletion}

    def _edit(self, namespace: str, list_addresses: Callable[[], list[str]]) -> float:
        self._edits += 1
        address = f"10.1.{self._edits >> 8}.{self._edits & 255}"
        self._kube.apply(ingress(namespace, "web", [f"web-{namespace}.{SERVED}"], address))
        return _time_until(lambda: address in list_addresses())

    def _list_own_addresses(self) -> list[str]:
        record_set = self._kube.get(RECORD_SETS.api_version, RECORD_SETS.kind, NAMESPACE, self._own_record_set)
        return _read_addresses([record_set])

    def _list_other_addresses(self) -> list[str]:
        return _read_addresses(self._kube.list(RECORD_SETS.api_version, RECORD_SETS.kind, OTHER_NAMESPACE))


def _read_addresses(record_sets: Iterable[Document]) -> list[str]:
    present = [record_set for record_set in record_sets if "deletionTimestamp" not in record_set["metadata"]]
    return [record_set["spec"]["a"]["addresses"][0] for record_set in present]


def _time_until(condition: Callable[[], bool]) -> float:
    began = time.monotonic()
    while not condition() and time.monotonic() - began < STEP_LIMIT_SECONDS:
        time.sleep(POLL_SECONDS)
    return round(time.monotonic() - began, 1)


def measure(found: Stack, running: Sources, teams: Teams, write: Callable[[], None], seconds: float) -> JsonObject:
    """Play the other team again and again, until the writes and their work are done or the time is over."""
    probe = Probe(running)
    probe.start()
    began = time.monotonic()
    longest: dict[str, float] = {}
    is_idle = False
    with ThreadPoolExecutor(1) as executor:
        writing = executor.submit(write)
        while not is_idle and (not writing.done() or time.monotonic() - began < seconds):
            for step, needed in teams.play_other_team().items():
                longest[step] = max(longest.get(step, 0), needed)
            time.sleep(PAUSE_SECONDS)
            is_idle = writing.done() and has_empty_queues(running)
        writing.result()
    longest["own_edit_seconds"] = teams.edit_own_name()
    probe.end()

    kube = found.kube()
    record_sets = cluster.count_record_sets(kube)
    kube.close()
    misses = [step for step, needed in longest.items() if needed >= STEP_LIMIT_SECONDS]
    if probe.usage.peak_mib > MEMORY_LIMIT_MIB:
        misses.append("peak_mib")
    return {
        "peak_mib": round(probe.usage.peak_mib),
        **longest,
        "pause_seconds": round(probe.longest_seconds, 1),
        "record_sets": record_sets,
        "finished": is_idle,
        "cpu_seconds": round(probe.usage.cpu_seconds),
        "seconds": round(time.monotonic() - began),
        "misses": [*misses],
    }


def run_stages(found: Stack, folder: Path, options: argparse.Namespace) -> Iterator[tuple[str, JsonObject]]:
    """Yield the name and the figures of each stage."""
    small = small_ingresses(options.small)
    large = large_ingresses(options.large, SERVED if options.served else UNSERVED)
    kube = found.kube()
    with sources(found, folder) as running:
        teams = Teams(kube)
        yield (
            "small",
            measure(found, running, teams, lambda: asyncio.run(create_all(found, small, 16)), options.seconds),
        )
        yield "large", measure(found, running, teams, lambda: asyncio.run(create_all(found, large, 2)), options.seconds)
    with sources(found, folder) as running:
        yield "restart", measure(found, running, teams, lambda: None, options.seconds)
    kube.close()


def main() -> int:
    """Read the options, measure and print."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--small", type=int, default=20_000, help="the number of Ingresses with one host")
    parser.add_argument("--large", type=int, default=100, help=f"the number of Ingresses with {HOSTS:,} hosts")
    parser.add_argument("--served", action="store_true", help="let the pipeline serve the hosts of the large ones")
    parser.add_argument("--seconds", type=float, default=1800, help="how long a stage waits for the sources to finish")
    options = parser.parse_args()

    make_orderly()
    emit(facts())
    has_missed = False
    with stack({}) as found, tempfile.TemporaryDirectory(prefix="dnsapi-bench-") as folder:
        cluster.prepare(found)
        progress("measuring")
        for stage, figures in run_stages(found, Path(folder), options):
            has_missed |= bool(figures["misses"])
            emit({"bench": "large-namespace", "stage": stage, **figures})
    return 1 if has_missed and not IS_TRIAL else 0


if __name__ == "__main__":
    sys.exit(main())
