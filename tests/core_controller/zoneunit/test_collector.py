"""Many new RecordSets enter the ledger together, and nobody else waits for them."""

import asyncio
import random
from collections.abc import AsyncIterator, Iterable
from datetime import timedelta

import pytest

from core_controller.zoneunit.pacing.collector import Collector
from core_controller.zoneunit.pacing.limits import (
    AT_ONCE,
    COLLECTING_END,
    COLLECTING_WINDOW,
    LONGEST_COLLECTING,
    SHARED_TURN,
    TURN,
)
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.clock import FakeClock
from tests.core_controller.zoneunit.objects import ZONE, platform, record_set, zone
from tests.core_controller.zoneunit.world import World


class Arrivals:
    """A collector, how often it handed names on, and how long each name waited."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.queue = WorkQueue[ObjectKey]("collector", self.clock)
        self.collector = Collector(self.mark, self.queue.add, self.clock)
        self.created: list[float] = []
        self.waits: dict[int, float] = {}
        self.turns = 0

    def mark(self, _: ObjectKey, names: Iterable[str]) -> None:
        self.turns += 1
        self.waits |= {int(name): self.clock.monotonic() - self.created[int(name)] for name in names}

    async def create(self, count: int, pause: float, zones: int = 1, namespace: str = "team") -> None:
        for number in range(len(self.created), len(self.created) + count):
            self.created.append(self.clock.monotonic())
            self.collector.add(namespace, ObjectKey("dns", str(number % zones)), str(number))
            await self.clock.advance(timedelta(seconds=pause))


@pytest.fixture
async def arrivals() -> AsyncIterator[Arrivals]:
    made = Arrivals()
    running = asyncio.create_task(Controller("collector", made.collector, made.queue, clock=made.clock).run())
    yield made
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)


@pytest.mark.parametrize(("count", "pause"), [(AT_ONCE, 0), (100, 0.6)])
async def test_a_few_at_once_and_a_slow_stream_do_not_wait(arrivals: Arrivals, count: int, pause: float) -> None:
    await arrivals.create(count, pause)
    assert list(arrivals.waits.values()) == [0] * count


@pytest.mark.parametrize(("zones", "turns", "longest"), [(1, 21, 0.51), (10, 16, 12)])
async def test_a_bulk_goes_in_few_turns(arrivals: Arrivals, zones: int, turns: int, longest: float) -> None:
    await arrivals.create(500, 0.02, zones)
    await arrivals.clock.advance(2 * SHARED_TURN)
    assert len(arrivals.waits) == 500
    assert arrivals.turns <= AT_ONCE + turns
    assert max(arrivals.waits.values()) <= longest


@pytest.mark.parametrize("count", range(200, 300, 20))
async def test_no_zone_waits_for_its_turn_after_the_bulk_has_ended(arrivals: Arrivals, count: int) -> None:
    await arrivals.create(count, 0.02, zones=10)
    await arrivals.clock.advance(COLLECTING_END + TURN)
    assert len(arrivals.waits) == count


async def test_another_namespace_does_not_wait_for_a_bulk(arrivals: Arrivals) -> None:
    await arrivals.create(100, 0)
    await arrivals.create(1, 0, namespace="other")
    assert arrivals.waits.keys() == {*range(AT_ONCE), 100}


@pytest.mark.parametrize("seed", range(5))
async def test_every_name_is_handed_on_in_time_and_then_nothing_runs(arrivals: Arrivals, seed: int) -> None:
    pick = random.Random(seed).choice  # noqa: S311 — seeded
    for _ in range(8):
        await arrivals.create(pick((1, 25, 120)), pick((0, 0.1, 0.4, 2)), pick((1, 3, 200)), pick("ab"))
    await arrivals.clock.advance(COLLECTING_WINDOW + SHARED_TURN)
    assert len(arrivals.waits) == len(arrivals.created)
    assert max(arrivals.waits.values()) <= (LONGEST_COLLECTING + SHARED_TURN).total_seconds()
    assert arrivals.queue.view(0).delayed == 0


@pytest.mark.parametrize("edits", [1, 10])
async def test_an_edit_does_not_wait_for_the_finalizers_of_another_zone(
    monkeypatch: pytest.MonkeyPatch, edits: int
) -> None:
    world, other = World(), ObjectKey(ZONE.namespace, "other")
    world.put(
        *platform(), zone(), zone(other, domainName="example.org"), *(record_set(f"www{n}") for n in range(edits))
    )
    await world.settle()
    world.put(*(record_set(f"bulk-{number}", zoneRef={"name": other.name}) for number in range(50)))
    for n in range(edits):
        await world.edit(RECORD_SETS, ObjectKey(ZONE.namespace, f"www{n}"), {"spec": {"ttl": 61}})
    await world.sync()
    began = asyncio.Event()

    async def hang(*_: object) -> None:
        began.set()
        await asyncio.Event().wait()

    monkeypatch.setattr(world.api, "merge_patch", hang)
    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        bulk = tasks.create_task(world.reconciler.reconcile(other))
        await began.wait()
        await world.reconciler.reconcile(ZONE)
        bulk.cancel()
    assert [item.ttl for item in world.unit(ZONE).spec.record_sets] == [61] * edits
