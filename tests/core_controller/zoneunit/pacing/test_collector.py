"""Many new RecordSets enter the ledger together, and nobody else waits for them."""

import asyncio
import random
from collections.abc import AsyncIterator, Iterable
from datetime import timedelta

import pytest

from core_controller.zoneunit.pacing.collector import Collector
from core_controller.zoneunit.pacing.dirty_names import DirtyNames
from core_controller.zoneunit.pacing.limits import (
    AT_ONCE,
    COLLECTING_END,
    COLLECTING_WINDOW,
    FINALIZERS_IN_A_ROW,
    FULL_TURN,
    LONG_SERIES,
    LONGEST_COLLECTING,
    NAMES_A_PASS,
    SHARED_TURN,
    TURN,
)
from core_controller.zoneunit.snapshot import LedgerLimits
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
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


@pytest.mark.parametrize(("zones", "turns", "longest"), [(1, 9, 2.51), (10, 16, 12)])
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


async def test_a_long_series_fills_its_passes_and_its_rest_follows_soon(arrivals: Arrivals) -> None:
    await arrivals.create(LONG_SERIES, 0.02)
    before = arrivals.turns
    await arrivals.create(2 * NAMES_A_PASS, 0.02)
    assert arrivals.turns - before == 2
    assert 0 < len(arrivals.created) - len(arrivals.waits) < FULL_TURN
    await arrivals.clock.advance(COLLECTING_END + TURN)
    assert len(arrivals.waits) == len(arrivals.created)


@pytest.mark.parametrize(("pause", "longest"), [(0.2, COLLECTING_END + TURN), (0.06, LONGEST_COLLECTING + TURN)])
async def test_a_long_series_that_is_too_slow_to_fill_a_pass_still_goes_on(
    arrivals: Arrivals, pause: float, longest: timedelta
) -> None:
    await arrivals.create(LONG_SERIES, 0)
    await arrivals.create(NAMES_A_PASS, pause)
    await arrivals.clock.advance(SHARED_TURN)
    assert len(arrivals.waits) == len(arrivals.created)
    assert max(arrivals.waits.values()) <= longest.total_seconds()


@pytest.mark.parametrize(
    ("earlier", "spec", "policy", "waits"),
    [
        (LONG_SERIES - 1, {}, "Delete", False),
        (LONG_SERIES, {}, "Delete", True),
        (LONG_SERIES, {}, "Immediate", False),
        (LONG_SERIES, {"setIdentifier": "blue"}, "Delete", False),
    ],
)
async def test_only_an_ordinary_deletion_in_a_long_series_waits(
    earlier: int, spec: dict[str, str], policy: str, waits: bool
) -> None:
    world, key = World(), ObjectKey(ZONE.namespace, "www")
    world.put(*platform(), zone(), record_set("www", **spec))
    await world.edit(RECORD_SETS, key, {"metadata": {"annotations": {DELETION_POLICY_ANNOTATION: policy}}})
    await world.settle()
    for _ in range(earlier):
        world.mappers.long_series.add(key.namespace, ZONE, "other")

    await world.api.delete(RECORD_SETS, key)
    await world.sync()

    names = world.dirty.take(ZONE).names
    assert ("www" not in names) == waits
    world.mappers.queue_names(ZONE, names)
    world.clock.jump(COLLECTING_END)
    await world.settle()
    assert world.api.read(RECORD_SETS, key) is None


@pytest.mark.parametrize(
    ("namespace", "earlier", "policy", "interrupts"),
    [
        (ZONE.namespace, AT_ONCE - 1, "Delete", True),
        (ZONE.namespace, AT_ONCE, "Delete", False),
        (ZONE.namespace, AT_ONCE, "Immediate", True),
        ("other", AT_ONCE, "Delete", True),
    ],
)
async def test_a_deletion_interrupts_a_pass_unless_it_is_an_ordinary_one_of_many(
    namespace: str, earlier: int, policy: str, interrupts: bool
) -> None:
    world, key = World(), ObjectKey(ZONE.namespace, "www")
    world.put(*platform(), zone(), record_set("www"))
    await world.edit(RECORD_SETS, key, {"metadata": {"annotations": {DELETION_POLICY_ANNOTATION: policy}}})
    await world.settle()
    for _ in range(earlier):
        world.mappers.long_series.add(namespace, ZONE, "other")

    await world.api.delete(RECORD_SETS, key)
    await world.sync()

    assert world.dirty.postpone(ZONE, ["running"]) == interrupts


@pytest.mark.parametrize(("seconds_left", "waits"), [(60, True), (30, False)])
async def test_the_guard_hears_of_each_deletion_at_once_when_an_earlier_one_is_almost_due(
    seconds_left: int, waits: bool
) -> None:
    world = World()
    world.queue.add_after = world.later.__setitem__  # the delay's timer waits
    world.put(*platform(), zone(protection={"deletionDelay": "5m"}), record_set("first"), record_set("www"))
    await world.settle()
    await world.api.delete(RECORD_SETS, ObjectKey(ZONE.namespace, "first"))
    await world.settle()
    world.clock.jump(timedelta(minutes=5, seconds=-seconds_left))
    for _ in range(LONG_SERIES):
        world.mappers.long_series.add(ZONE.namespace, ZONE, "other")

    await world.api.delete(RECORD_SETS, ObjectKey(ZONE.namespace, "www"))
    await world.sync()

    assert ("www" not in world.dirty.take(ZONE).names) == waits


async def test_another_namespace_does_not_wait_for_a_bulk(arrivals: Arrivals) -> None:
    await arrivals.create(100, 0)
    await arrivals.create(1, 0, namespace="other")
    assert arrivals.waits.keys() == {*range(AT_ONCE), 100}


@pytest.mark.slow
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


@pytest.mark.slow
@pytest.mark.parametrize("deletes", [False, True])
async def test_an_edit_interrupts_the_finalizers_of_a_bulk_in_its_zone_and_none_is_forgotten(
    monkeypatch: pytest.MonkeyPatch, deletes: bool
) -> None:
    world, names = World(), [f"bulk-{number}" for number in range(2 * FINALIZERS_IN_A_ROW)]
    world.put(*platform(), zone(), record_set("www"))
    await world.settle()
    world.put(*map(record_set, names))
    if deletes:
        await world.settle()
        for name in names:
            await world.api.delete(RECORD_SETS, ObjectKey(ZONE.namespace, name))
    patch, ttls = world.api.merge_patch, []

    async def edit_during_the_first(resource: ResourceType, key: ObjectKey, body: JsonObject) -> bytes:
        if key.name in names:
            ttls.append(next(item.ttl for item in world.unit(ZONE).spec.record_sets if item.name == "www"))
            if len(ttls) == 1:
                edited = await patch(RECORD_SETS, ObjectKey(ZONE.namespace, "www"), {"spec": {"ttl": 61}})
                world.caches.record_sets.observe(edited)
        return await patch(resource, key, body)

    monkeypatch.setattr(world.api, "merge_patch", edit_during_the_first)
    await world.settle()

    assert len(ttls) == len(names)
    assert ttls[-1] == 61


@pytest.mark.parametrize(("singles", "overtake"), [(1, True), (100, True), (101, False)])
def test_edits_outside_a_flood_get_a_pass_of_their_own_but_not_twice_in_a_row(singles: int, overtake: bool) -> None:
    dirty, bulk = DirtyNames(), [f"bulk-{number}" for number in range(500)]
    urgent = sorted(f"single-{number}" for number in range(singles))
    dirty.mark(ZONE, [*bulk, *urgent])
    for name in urgent:
        dirty.mark_urgent(ZONE, name, is_edit=True)

    assert list(dirty.take_edits(ZONE)) == (urgent if overtake else [])
    dirty.mark_urgent(ZONE, "next", is_edit=True)
    dirty.mark(ZONE, ["next"])
    assert dirty.take_edits(ZONE) == ()
    assert list(dirty.take(ZONE).names) == (["next", *bulk] if overtake else ["next", *urgent, *bulk])


@pytest.mark.parametrize(("singles", "interrupts"), [(1, True), (20, True), (21, False)])
def test_new_and_deleted_record_sets_keep_their_order_and_hide_no_edit(singles: int, interrupts: bool) -> None:
    dirty, names = DirtyNames(), [f"r{number}" for number in range(500)]
    dirty.mark(ZONE, names)
    for name in names[-singles:]:
        dirty.mark_urgent(ZONE, name)
    assert (dirty.postpone(ZONE, ()), dirty.take_edits(ZONE)) == (interrupts, ())

    dirty.mark_urgent(ZONE, "edited", is_edit=True)

    assert (dirty.postpone(ZONE, ()), dirty.take_edits(ZONE)) == (True, ("edited",))
    assert list(dirty.take(ZONE).names) == names


@pytest.mark.parametrize(("earlier", "waits"), [(99, False), (100, True)])
async def test_a_flood_enters_the_ledger_together_after_its_finalizers(earlier: int, waits: bool) -> None:
    world = World()
    world.put(*platform(), zone())
    await world.settle()
    for _ in range(earlier):
        world.mappers.long_series.add(f"{ZONE.namespace}/admitted", ZONE, "other")
    world.put(record_set("www"))
    await world.sync()
    for _ in ("the finalizer", "the item"):
        await world.reconciler.reconcile(ZONE)

    assert len(world.unit(ZONE).spec.record_sets) == (0 if waits else 1)
    world.clock.jump(COLLECTING_END)
    await world.settle()
    assert [item.name for item in world.unit(ZONE).spec.record_sets] == ["www"]


async def test_a_bulk_fills_the_ledger_objects_by_age() -> None:
    world = World(LedgerLimits(inline=25))
    world.put(*platform(), zone())
    await world.settle()
    names = [f"r{99 - second}" for second in range(60)]

    world.put(*(record_set(name, created=f"2026-01-01T00:00:{second:02}Z") for second, name in enumerate(names)))
    await world.settle()
    world.clock.jump(COLLECTING_END)
    await world.settle()

    assert {item.name for item in world.unit(ZONE).spec.record_sets} == set(names[:25])
