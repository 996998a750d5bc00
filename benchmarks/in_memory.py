"""One Zone with the real core and engine in virtual time. The API server and Route 53 are in memory.

Each run has one process, so memory and CPU are those of all four together.
"""

import argparse
import asyncio
import multiprocessing
import random
import resource
import time
from abc import ABC, abstractmethod
from bisect import bisect_left
from collections import Counter
from collections.abc import Awaitable, Callable, Sequence
from functools import partial
from typing import ClassVar

from structlog.testing import capture_logs

from benchmarks.machine import facts
from benchmarks.rig import emit
from benchmarks.runs import growth, summary
from core_controller.assembly import add_zoneunit
from core_controller.settings import CoreSettings
from e2e.bulk_objects import NAMESPACE, record, zone_of
from e2e.claims import verdict
from e2e.kube import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import Priority, RecordKey, RecordSet
from libdnsapi.runtime.launch import ease_collection
from route53_controller.aws.api import RecordPage
from route53_controller.dialect import ROUTE53
from route53_controller.service import Route53Service
from tests.fakes.route53 import FakeRoute53, place
from tests.simulation.world.clock import VirtualClock
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network
from tests.simulation.world.platform import seed_platform
from tests.simulation.world.process import Events, Process, assemble_engine

DOMAIN, ZONE = "bench.example.com", ObjectKey(NAMESPACE, "zone")
PER_SECOND = 50
"""About the pace of the sources controller."""
CALLS_PER_SECOND = 5
PATIENCE_SECONDS = 600
REST_SECONDS = 15
"""Before each step, so that core does not take it for more of the last one."""
GONE = "gone"
FIGURES = ("provider_calls", "object_writes", "cpu_seconds", "added_mib")
Step = Callable[[], Awaitable[JsonObject]]


class PacedRoute53(FakeRoute53):
    """Lists records at the pace of an account. It sorts them once, because these benchmarks add none."""

    _ordered: Sequence[RecordSet] = ()

    async def list_record_sets(
        self, zone_id: str, *, start: RecordKey | None = None, max_items: int = 300, priority: Priority = Priority.USER
    ) -> RecordPage:
        """Return one page."""
        del priority
        self.calls["ListResourceRecordSets"] += 1
        await asyncio.sleep(1 / CALLS_PER_SECOND)
        self._ordered = self._ordered or self.zones[zone_id].ordered()
        first = bisect_left(self._ordered, place(start), key=lambda one: place(one.key)) if start else 0
        found = [self.zones[zone_id].records[one.key] for one in self._ordered[first : first + max_items + 1]]
        return RecordPage(tuple(found[:max_items]), found[max_items].key if len(found) > max_items else None)


class ZoneInMemory(ABC):
    """A hosted zone with so many records, and a Zone that adopts it."""

    name: ClassVar[str]

    def __init__(self, records: int) -> None:
        """Fill the hosted zone and start both controllers."""
        self.clock = VirtualClock()
        self.api, self.route53 = ApiServer(self.clock), PacedRoute53()
        self.documents: list[Document] = [record(index) for index in range(records)]
        random.Random(0).shuffle(self.documents)  # noqa: S311 — real names do not arrive in the order of the zone
        self.verdicts: dict[str, str] = {}
        self.api.watchers.append(self._note)
        self._install(self._fill())
        core = partial(add_zoneunit, CoreSettings(_cli_parse_args=[], leader_elect=False))
        provider = self.documents[0]["spec"]["provider"]["name"]
        engine = partial(assemble_engine, provider, ROUTE53, partial(Route53Service, self.route53))
        Process("core", self.api, Network(self.clock, Counter()), Events(), core)
        Process("engine", self.api, Network(self.clock, Counter()), Events(), engine)

    @abstractmethod
    def prepare(self, zone: Document, zone_id: str) -> None:
        """Change the Zone's manifest and the hosted zone, before the controllers start."""

    @abstractmethod
    def steps(self) -> Sequence[Step]:
        """Return what is measured, in its order."""

    def _fill(self) -> str:
        zone_id = self.route53.add_zone(DOMAIN).id
        for spec in (one["spec"] for one in self.documents):
            address = RecordSet(RecordKey(f"{spec['name']}.{DOMAIN}", "A"), 300, tuple(spec["a"]["addresses"]))
            self.route53.put(zone_id, address)
        return zone_id

    def _install(self, zone_id: str) -> None:
        zone: Document = zone_of(ZONE.name, DOMAIN)
        zone["spec"]["adoption"] = {"hostedZoneId": zone_id}
        self.prepare(zone, zone_id)
        seed_platform(self.api)
        self.api.seed(ZONES, zone)

    def _note(self, kind: str, event: str, document: Document) -> None:
        if kind == RECORD_SETS.kind:
            self.verdicts[document["metadata"]["name"]] = (
                GONE if event == "DELETED" else verdict(document, "Programmed")
            )

    async def _measure(self, step: str, act: Callable[[Document], Awaitable[object]], wanted: str) -> JsonObject:
        for _ in range(REST_SECONDS):
            await self._second()
        calls, batches = self.route53.calls.copy(), len(self.route53.batches)
        cpu, began, writes = time.process_time(), self.clock.monotonic(), 0
        for start in range(0, len(self.documents), PER_SECOND):
            for one in self.documents[start : start + PER_SECOND]:
                await act(one)
            writes += await self._second()
        last = self.clock.monotonic()
        while (found := Counter(self.verdicts.values())).keys() != {wanted}:
            assert self.clock.monotonic() < last + PATIENCE_SECONDS, found
            writes += await self._second()
        made = self.route53.calls - calls
        return {
            "bench": self.name,
            "step": step,
            "n": len(self.documents),
            "provider_calls": made.total(),
            "calls": dict(made),
            "record_writes": sum(len(changes) for _, changes in self.route53.batches[batches:]),
            "object_writes": writes,
            "virtual_seconds": round(self.clock.monotonic() - began),
            "cpu_seconds": round(time.process_time() - cpu, 1),
        }

    async def _second(self) -> int:
        """Let a second pass and return its object writes. The API server forgets the history that watches have seen."""
        seen = {kind: len(changes) for kind, changes in self.api.changes.items()}
        await asyncio.sleep(1)
        for kind, count in seen.items():
            changes = self.api.changes[kind]
            for index in reversed(range(count)):
                version, event, document = changes[index]
                if not document:
                    break
                changes[index] = (version, event, {})
        writes = self.api.writes().total()
        self.api.requests.clear()
        return writes


def peak_mib() -> int:
    """Return the most memory that this process has had."""
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024


def measure(kind: type[ZoneInMemory], records: int) -> list[JsonObject]:
    """Return a row for each step."""
    with capture_logs() as log:
        before, bench, rows = peak_mib(), kind(records), []
        for step in bench.steps():
            row = bench.clock.loop.run_until_complete(step())
            rows.append(row | {"peak_mib": peak_mib(), "added_mib": peak_mib() - before})
        bench.clock.close()
    assert [line for line in log if line.get("frames")] == []
    return rows


def main(kind: type[ZoneInMemory], description: str) -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--records", type=int, nargs="+", default=[1250, 5000])
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    options = parser.parse_args()
    emit(facts())
    with multiprocessing.get_context("spawn").Pool(1, initializer=ease_collection, maxtasksperchild=1) as pool:
        by_size = [pool.map(partial(measure, kind), [size] * options.runs, chunksize=1) for size in options.records]
    medians = [[summary(step) for step in zip(*runs, strict=True)] for runs in by_size]
    for rows in zip(*medians, strict=True):
        for row in rows:
            emit(row)
        if len(rows) > 1:
            exponents: JsonObject = {name: growth(rows, name) for name in FIGURES if all(row[name] for row in rows)}
            emit({"bench": kind.name, "step": rows[0]["step"], "growth": exponents, "goal": 1})
