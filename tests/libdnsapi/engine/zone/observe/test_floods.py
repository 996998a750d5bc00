"""Where changes are complete at once, a flood reaches DNS first and gets its results afterwards. Nobody else waits."""

from collections.abc import Callable, Collection, Mapping
from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import Guard, Priority, RecordKey, RecordSet, Traits
from libdnsapi.engine.budget.pacing_limits import FLOOD_END, LONGEST_UNVERIFIED, OVERDUE
from libdnsapi.engine.zone.memory import floods
from libdnsapi.engine.zone.observe import floods as observed_floods
from libdnsapi.engine.zone.plan.sending import pacing
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.items import UNIT, a, leaving, slice_document
from libdnsapi.testing.memory import MemoryProvider
from tests.libdnsapi.testing.setups import memory_of, setup_of

SMALL, FLOOD = 2, 4
BATCH = FLOOD + 1
SLICE = ObjectKey(UNIT.namespace, "example-com-000")
SOON = FLOOD_END / 2
MOMENT = timedelta(seconds=0.5)
PROGRAMMED = "True Programmed"


@pytest.fixture(autouse=True)
def small_floods(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in (floods, observed_floods, pacing):
        monkeypatch.setattr(module, "SMALL", SMALL)
    monkeypatch.setattr(floods, "FLOOD", FLOOD)


@pytest.fixture
def reads(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """The number of names in each read."""
    look_up = MemoryProvider.look_up
    sizes = []

    async def counted(
        self: MemoryProvider,
        zone_id: str,
        names: Collection[str],
        known: int,
        goes_on: Callable[[], bool],
        priority: Priority,
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        sizes.append(len(names))
        return await look_up(self, zone_id, names, known, goes_on, priority)

    monkeypatch.setattr(MemoryProvider, "look_up", counted)
    return sizes


async def open_zone() -> TestedZone:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.CONTENT, atomic=True)))
    world.put(ZONE_UNIT_SLICES, slice_document(SLICE.name))
    await world.run()
    world.kubernetes.requests.clear()
    return world


async def wait(world: TestedZone, duration: timedelta) -> None:
    """Let time pass, and reconcile only when the controller has asked for it."""
    end = world.clock.now() + duration
    while (pause := await world.step()) is not None and world.clock.now() + pause <= end:
        world.clock.jump(pause)
    world.clock.jump(end - world.clock.now())


async def publish(world: TestedZone, count: int, then: timedelta = SOON, first: JsonObject | None = None) -> None:
    """Let the flooding team have this many records."""
    items = [a(f"n{number}") for number in range(count)]
    await world.set_items(first or items[0], *items[1:], resource=ZONE_UNIT_SLICES, key=SLICE)
    await wait(world, then)


def of_team_b(name: str, address: str = "192.0.2.1", generation: int = 1) -> JsonObject:
    return {**a(name, address, generation=generation), "recordSetNamespace": "team-b"}


def find_addresses(world: TestedZone, name: str) -> list[str]:
    records = memory_of(world).zones[world.zone_id].records
    return [record.value for record in records.get(RecordKey(f"{name}.example.com", "A"), ())]


def count_programmed(world: TestedZone) -> int:
    return list(world.all_programmed().values()).count(PROGRAMMED)


def count_slice_writes(world: TestedZone) -> int:
    return world.kubernetes.writes()["replace", "zoneunitslices/status"]


async def test_the_batches_of_a_flood_share_one_read_and_one_write_of_their_slice(reads: list[int]) -> None:
    world = await open_zone()
    for batches in (1, 2, 3):
        await publish(world, batches * BATCH)
        assert find_addresses(world, f"n{batches * BATCH - 1}") == ["192.0.2.1"]
    assert (reads, count_slice_writes(world), world.aggregate()) == ([], 0, "False ProviderChangePending")

    await wait(world, FLOOD_END)
    assert (reads, count_slice_writes(world), count_programmed(world)) == ([3 * BATCH], 1, 3 * BATCH)
    assert world.aggregate() == PROGRAMMED


async def test_a_lone_batch_below_a_flood_gets_its_results_at_once() -> None:
    world = await open_zone()
    await publish(world, FLOOD, then=timedelta())
    assert count_programmed(world) == FLOOD


async def test_such_batches_are_a_flood_if_they_follow_each_other() -> None:
    world = await open_zone()
    await publish(world, FLOOD)
    await publish(world, 2 * FLOOD)
    assert (find_addresses(world, f"n{FLOOD}"), count_programmed(world)) == (["192.0.2.1"], FLOOD)


@pytest.mark.parametrize("size", [1, FLOOD])
async def test_another_teams_change_is_verified_at_once_and_alone(reads: list[int], size: int) -> None:
    world = await open_zone()
    await publish(world, BATCH)
    await world.set_items(*(of_team_b(f"www{number}") for number in range(size)))
    await wait(world, timedelta())
    assert world.programmed("www0", "team-b") == PROGRAMMED
    assert (reads, count_slice_writes(world)) == ([size], 0)


async def test_it_also_goes_before_the_results_that_are_due(reads: list[int]) -> None:
    world = await open_zone()
    await publish(world, BATCH, then=timedelta())
    world.clock.jump(FLOOD_END)
    await world.set_items(of_team_b("www"))
    await wait(world, MOMENT)
    assert (reads, count_programmed(world)) == ([1, BATCH], BATCH + 1)


async def test_a_batch_that_has_another_teams_change_does_not_wait() -> None:
    world = await open_zone()
    await world.set_items(of_team_b("www"))
    await publish(world, BATCH, then=timedelta())
    assert world.programmed("www", "team-b") == PROGRAMMED


@pytest.mark.parametrize(
    ("change", "addresses"), [(a("n0", "192.0.2.2", generation=2), ["192.0.2.2"]), (leaving(a("n0")), [])]
)
async def test_the_next_change_of_an_unverified_record_does_not_wait(change: JsonObject, addresses: list[str]) -> None:
    world = await open_zone()
    await publish(world, BATCH, then=MOMENT)
    await publish(world, BATCH, then=timedelta(), first=change)
    assert find_addresses(world, "n0") == addresses


async def test_a_batch_that_ends_conflicts_does_not_leave_them_in_the_status() -> None:
    world = await open_zone()
    in_the_way = [RecordKey(f"n{number}.example.com", "A") for number in range(BATCH)]
    for key in in_the_way:
        memory_of(world).put(world.zone_id, RecordSet(key, ttl=300, values=("192.0.2.99",)))
    await world.annotate(reconcile_request="first")
    await publish(world, BATCH)
    assert set(world.all_programmed().values()) == {"False ProviderConflict"}

    for key in in_the_way:
        memory_of(world).remove(world.zone_id, key)
    await world.annotate(reconcile_request="second")
    await wait(world, timedelta())
    assert count_programmed(world) == BATCH


async def test_an_endless_flood_gets_results_before_they_are_overdue() -> None:
    world = await open_zone()
    started_at = world.clock.now()
    batches = 0
    while not count_programmed(world) and world.clock.now() - started_at < OVERDUE:
        assert count_slice_writes(world) == 0
        batches += 1
        await publish(world, batches * BATCH, then=FLOOD_END - MOMENT)
    assert LONGEST_UNVERIFIED <= world.clock.now() - started_at <= LONGEST_UNVERIFIED + FLOOD_END < OVERDUE


async def test_one_round_verifies_only_a_part_of_a_long_flood(
    reads: list[int], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(observed_floods, "VERIFIED_TOGETHER", 2 * BATCH)
    world = await open_zone()
    for batches in (1, 2, 3):
        await publish(world, batches * BATCH)
    await wait(world, FLOOD_END)
    assert (reads, count_programmed(world)) == ([2 * BATCH, BATCH], 3 * BATCH)


async def test_a_new_process_verifies_the_flood_at_once_and_sends_nothing_again() -> None:
    world = await open_zone()
    await publish(world, BATCH)
    version = memory_of(world).zones[world.zone_id].version
    assert count_programmed(world) == 0

    world.start()
    await wait(world, timedelta())
    assert (count_programmed(world), memory_of(world).zones[world.zone_id].version) == (BATCH, version)
