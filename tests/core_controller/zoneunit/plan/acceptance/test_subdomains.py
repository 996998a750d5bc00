"""One rule with a placeholder gives each namespace its own subdomain."""

import cProfile
from datetime import timedelta

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.core_controller.grants import world as grants_world
from tests.core_controller.zoneunit.objects import ZONE, allow, namespace, record_set, zone
from tests.core_controller.zoneunit.reading import PROGRAMMED, items, words
from tests.core_controller.zoneunit.world import World

RULES = [allow(r"(.+\.)?{namespace}\.apps"), allow(r"(.+\.)?{label:team}\.teams")]


@pytest.fixture
async def shared(world: World) -> World:
    world.put(zone(allowedRecordSets=[*RULES]), namespace("a", dns="yes", team="shop"), namespace("b", dns="yes"))
    world.put(record_set("a.apps", "a"), record_set("shop.teams", "a"))
    world.put(record_set("b.a.apps", "b"), record_set("b.shop.teams", "b"))
    await world.settle()
    assert words(world, ObjectKey("a", "a.apps")) == words(world, ObjectKey("a", "shop.teams")) == PROGRAMMED
    assert items(world).keys() == {"a.apps", "shop.teams"}
    return world


async def test_a_changed_label_keeps_the_records_and_stops_their_edits(shared: World) -> None:
    await shared.edit(NAMESPACES, ObjectKey("", "a"), {"metadata": {"labels": {"team": "blog"}}})
    await shared.edit(NAMESPACES, ObjectKey("", "b"), {"metadata": {"labels": {"team": "shop"}}})
    await shared.edit(RECORD_SETS, ObjectKey("a", "shop.teams"), {"spec": {"ttl": 61}})
    await shared.settle()

    assert items(shared)["shop.teams"] == "not allowed"
    assert {item.ttl for item in shared.unit(ZONE).spec.record_sets} == {300}
    assert words(shared, ObjectKey("b", "b.shop.teams")) == PROGRAMMED
    assert shared.provider.deleted == []


async def test_a_grant_shows_the_values_and_a_label_touches_only_its_own_grant() -> None:
    world = grants_world.World()
    world.zone(grants_world.zone(a="{namespace}[.]{label:unit}", b="{namespace}"))
    assert [*(await world.settle()).values()] == [["(?:a)[.]{label:unit}"], ["(?:b)"]]

    world.namespace("a", labels={"team": "a", "unit": "shop"})

    assert world.queued == [grants_world.A]
    assert (await world.settle())[grants_world.A] == ["(?:a)[.](?:shop)"]


def add_team(world: World, name: str) -> None:
    world.put(namespace(name, dns="yes"), record_set(f"{name}.apps", name))


async def drain_collector(world: World) -> None:
    """Drop the namespaces that a real queue would drop. The world visits each for ever."""
    await world.wait(timedelta(minutes=1))
    for key in world.collecting.keys:
        assert (await world.mappers.collector.reconcile(key)).requeue_after is None
    world.collecting.keys.clear()


async def count_calls(world: World, team: str) -> int:
    """Return the function calls of core's passes for a new team. Unlike CPU time, they do not depend on the machine."""
    add_team(world, team)
    profile, is_busy = cProfile.Profile(), True
    while is_busy:
        await world.sync()
        with profile:
            is_busy = await world.reconcile()
        is_busy |= await world.provide()
    assert words(world, ObjectKey(team, f"{team}.apps")) == PROGRAMMED
    return sum(one.callcount for one in profile.getstats())


@pytest.mark.slow
@pytest.mark.parametrize("few", [20, pytest.param(100, marks=pytest.mark.repetition)])
async def test_a_new_team_costs_the_same_among_ten_times_as_many(world: World, few: int) -> None:
    world.put(zone(allowedRecordSets=[*RULES]))
    calls = []
    for numbers in (range(few), range(few, 10 * few)):
        for number in numbers:
            add_team(world, f"team-{number}")
        await world.settle()
        await drain_collector(world)
        calls.append(await count_calls(world, f"new-{numbers.stop}"))

    assert calls[1] <= 1.5 * calls[0]
