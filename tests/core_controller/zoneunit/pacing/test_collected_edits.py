"""Many edits of a Zone share their ledger writes, and nothing else waits for them."""

from datetime import timedelta

import pytest

from core_controller.zoneunit.pacing.edits import EditCollector
from core_controller.zoneunit.pacing.limits import AT_ONCE, EDITS_END, LONGEST_EDIT_DELAY
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.reconciler import Result
from libdnsapi.testing.clock import FakeClock
from tests.core_controller.zoneunit.objects import ZONE, platform, record_set, zone
from tests.core_controller.zoneunit.world import World

FEW = [f"few{number}" for number in range(AT_ONCE)]


class Edits:
    """A collector, and the names that it passed on together."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.passed: list[list[str]] = []
        self.collector = EditCollector(lambda _, names: self.passed.append([*names]), lambda _: None, self.clock)

    def add(self, *names: str, unit: str = "one", namespace: str = "team") -> None:
        for name in names:
            self.collector.add(namespace, ObjectKey("dns", unit), name)

    async def look(self, after: timedelta = EDITS_END) -> Result:
        self.clock.jump(after)
        return await self.collector.reconcile(ObjectKey("", "team"))


@pytest.mark.parametrize("names", [FEW, ["www"] * 50])
def test_edits_of_a_few_names_do_not_wait(names: list[str]) -> None:
    edits = Edits()
    edits.add(*names)
    assert edits.passed == [[name] for name in names]


async def test_edits_wait_only_while_their_namespace_edits_more_of_their_zone() -> None:
    edits = Edits()
    edits.add(*FEW, "a")
    edits.add("x", "y", "z", unit="two")
    edits.add("theirs", namespace="other")
    await edits.look()
    edits.add("b")
    await edits.look()
    assert edits.passed[AT_ONCE:] == [["theirs"], ["x", "y", "z"]]
    await edits.look()
    assert edits.passed[-1] == ["a", "b"]
    assert await edits.look(LONGEST_EDIT_DELAY) == Result()


@pytest.mark.parametrize(("begun", "pause", "waits"), [(True, 0.2, True), (True, 1, False), (False, 0.2, False)])
def test_a_bulk_that_a_busy_server_slows_down_is_still_collected(begun: bool, pause: float, waits: bool) -> None:
    edits = Edits()
    if begun:
        edits.add(*FEW, "one-more")
    for number in range(2 * AT_ONCE):
        edits.clock.jump(timedelta(seconds=pause))
        edits.add(f"r{number}", unit=f"z{number}")
    edits.add("last")
    assert ("last" not in edits.passed[-1]) == waits


async def test_edits_without_end_are_passed_on_in_time() -> None:
    edits = Edits()
    edits.add(*FEW)
    for name in "ab":
        edits.add(name)
        await edits.look(LONGEST_EDIT_DELAY / 2)
    assert edits.passed[AT_ONCE:] == [["a", "b"]]


@pytest.mark.parametrize("is_deletion", [True, False], ids=["a deletion", "an edit in a group"])
async def test_a_change_that_cannot_wait_takes_earlier_edits_along(is_deletion: bool) -> None:
    world, blue = World(), ObjectKey(ZONE.namespace, "blue")
    world.put(*platform(), zone(), *map(record_set, (*FEW, "last")))
    for member in ("blue", "green"):
        resource, document = record_set(member)
        document["spec"] |= {"name": "www", "setIdentifier": member}
        world.put((resource, document))
    await world.settle()
    for name in (*FEW, "last"):
        await world.edit(RECORD_SETS, ObjectKey(ZONE.namespace, name), {"spec": {"ttl": 61}})
    await world.sync()
    assert "last" not in world.dirty.take(ZONE).names

    await (world.api.delete(RECORD_SETS, blue) if is_deletion else world.edit(RECORD_SETS, blue, {"spec": {"ttl": 61}}))
    await world.sync()

    assert list(world.dirty.take(ZONE).names) == ["last", "www"]


async def test_collected_edits_get_a_pass_before_a_flood_that_waits() -> None:
    world = World()
    names = [f"shop{number}" for number in range(AT_ONCE + 5)]
    world.put(*platform(), zone(), *map(record_set, names))
    await world.settle()
    world.dirty.mark(ZONE, [f"flood{number}" for number in range(1000)])

    for name in names:
        await world.edit(RECORD_SETS, ObjectKey(ZONE.namespace, name), {"spec": {"ttl": 61}})
    await world.sync()
    world.mappers.edits.flush(ZONE.namespace, ZONE)

    assert set(world.dirty.take_edits(ZONE)) == set(names)
