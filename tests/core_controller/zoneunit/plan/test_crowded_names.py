"""Any number of RecordSets can wait for one name. A pass must not compare them in pairs."""

from collections.abc import Callable

import pytest
from pydantic import JsonValue

from core_controller.zoneunit.plan.ownership.addresses import shared_name_advice
from core_controller.zoneunit.plan.passes import plan
from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.core_controller.zoneunit.contracts import contract
from tests.core_controller.zoneunit.objects import ZONE, Body, allow, namespace, platform, record_set, renamed, zone
from tests.core_controller.zoneunit.world import World
from tests.growth import MOST_GROWTH, count_lines

OTHER: JsonValue = {"addresses": ["192.0.2.2"]}
Crowd = Callable[[int], list[Body]]


def claims(count: int, team: str, **spec: JsonValue) -> list[Body]:
    return [renamed(record_set("www", team, **spec), f"claim-{number}") for number in range(count)]


def members(count: int, team: str, prefix: str, **spec: JsonValue) -> list[Body]:
    names = [f"{prefix}-{number}" for number in range(count)]
    return [renamed(record_set("www", team, setIdentifier=name, **spec), name) for name in names]


async def gather(owners: list[Body], rivals: list[Body], *, deletes: bool) -> UnitSnapshot:
    world = World()
    world.put(*platform(), contract(setIdentifiers=True), namespace("a", dns="yes"), namespace("b", dns="yes"))
    world.put(zone(allowedRecordSets=[allow()], protection={}), *owners)
    await world.settle()
    for _, owner in owners if deletes else ():
        await world.delete(RECORD_SETS, ObjectKey("a", owner["metadata"]["name"]))
    world.put(*rivals)
    for _ in range(4):
        await world.sync()
        await world.reconcile()
        await world.provide()
    await world.sync()
    return await world.gatherer.snapshot(ZONE, ["www"], world.clock.now())


OWNER = [record_set("www", "a")]
CROWDS: dict[str, tuple[list[Body], Crowd, bool]] = {
    "with other values": (OWNER, lambda n: claims(n, "b", a=OTHER), False),
    "with the owner's values": (OWNER, lambda n: claims(n, "a"), False),
    "behind invalid successors": (OWNER, lambda n: claims(n, "a", ttl=None) + claims(n, "b", a=OTHER), True),
    "invalid members after a deleted one": (members(1, "a", "old"), lambda n: members(n, "a", "new", ttl=None), True),
}


@pytest.mark.parametrize("crowd", CROWDS)
async def test_a_pass_grows_no_faster_than_the_rivals(crowd: str) -> None:
    owners, build_rivals, deletes = CROWDS[crowd]
    few = await gather(owners, build_rivals(5), deletes=deletes)
    many = await gather(owners, build_rivals(50), deletes=deletes)

    assert len(many.groups[0].claims) >= 50
    # The fixed part of a pass would hide a square, so only what the rivals add is compared.
    none = await gather(owners, [], deletes=deletes)
    base = count_lines(lambda: plan(none))
    assert count_lines(lambda: plan(many)) - base < MOST_GROWTH * (count_lines(lambda: plan(few)) - base)


async def test_each_deleted_member_adds_little_for_a_rival() -> None:
    snapshot = await gather(members(20, "a", "old"), members(20, "b", "new"), deletes=True)
    assert count_lines(lambda: plan(snapshot)) < 700 * 20 * 20


async def test_a_member_does_not_search_its_own_group_for_another_namespace() -> None:
    async def count(size: int) -> int:
        (group,) = (await gather(members(size, "a", "m"), [], deletes=False)).groups
        return count_lines(lambda: [[*shared_name_advice(facts, group, "www")] for facts in group.claims])

    assert await count(30) < MOST_GROWTH * await count(3)
