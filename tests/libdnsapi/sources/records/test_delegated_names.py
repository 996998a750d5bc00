"""Which of two pipelines, one for a Zone and one for its child, get a name of the child."""

import pytest

from tests.libdnsapi.sources.records.child_zones import (
    CHILD,
    PARENT,
    SERVERS,
    add_child,
    delegate,
    publish,
    report,
    zones_after,
)
from tests.sources_controller.one_name import OneName
from tests.sources_controller.world import World

BOTH = [PARENT, CHILD]


async def start(world: World, parent: dict[str, object] | None = None, **child_status: object) -> OneName:
    world.cluster_provider("main", PARENT, sources=["service"], **parent or {})
    world.cluster_provider("child", CHILD, sources=["service"])
    report(world, PARENT)
    add_child(world, **child_status)
    await world.start()
    return OneName(world)


@pytest.mark.parametrize(("servers", "zones"), [(SERVERS, [CHILD]), (None, BOTH), (["ns.example.org"], BOTH)])
async def test_the_parent_gets_the_name_unless_it_delegates_to_the_child(
    world: World, servers: list[str] | None, zones: list[str]
) -> None:
    name = await start(world)
    delegate(world, servers)
    await publish(name)
    assert await zones_after(name) == zones


async def test_both_get_the_name_while_the_delegation_is_unknown(world: World) -> None:
    name = await start(world)
    await publish(name)
    assert await zones_after(name) == BOTH


async def test_the_parent_gets_the_name_when_the_delegation_ends(world: World) -> None:
    name = await start(world)
    delegate(world, SERVERS)
    await publish(name)
    delegate(world, None)
    assert await zones_after(name) == BOTH


async def test_a_private_child_needs_no_delegation_to_get_the_name_alone(world: World) -> None:
    name = await start(world, visibility="Private")
    await publish(name)
    assert await zones_after(name) == [CHILD]


@pytest.mark.parametrize(
    ("parent", "zones"),
    [
        ({"compatibility": {"exposeInternalIPv6": True}}, [CHILD]),
        ({"defaults": {"targets": ["192.0.2.99"], "forceTargets": True}}, BOTH),
    ],
)
async def test_only_the_requested_values_must_be_alike(
    world: World, parent: dict[str, object], zones: list[str]
) -> None:
    name = await start(world, parent)
    delegate(world, SERVERS)
    await publish(name)
    assert await zones_after(name) == zones


async def test_an_object_that_names_both_pipelines_gets_both(world: World) -> None:
    name = await start(world)
    delegate(world, SERVERS)
    await publish(name, cluster_provider="main,child")
    assert await zones_after(name) == BOTH
