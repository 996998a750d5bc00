"""A name stays in the parent Zone until resolvers are sent to the child Zone."""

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
from tests.sources_controller.world import SERVICES, World, load_balancer

TTL = 20


@pytest.fixture
async def name(world: World) -> OneName:
    world.cluster_provider("main", PARENT, zones={"selector": {}}, defaults={"ttl": TTL})
    report(world, PARENT)
    await world.start()
    return OneName(world)


@pytest.mark.parametrize("servers", [None, ["ns.example.org"], [SERVERS[0], "ns.example.org"]])
async def test_a_name_is_updated_in_both_zones_while_the_child_is_not_delegated(
    name: OneName, servers: list[str] | None
) -> None:
    await publish(name)
    add_child(name.world)
    delegate(name.world, servers)
    await zones_after(name, TTL)

    await publish(name, "192.0.2.8")

    assert name.world.records() == {"apps/www.shop A": ["192.0.2.8"], "apps/www A": ["192.0.2.8"]}
    assert ("Service/svc", "NotDelegated") in name.world.events()


async def test_the_parents_record_goes_one_ttl_after_the_child_is_delegated_and_live(name: OneName) -> None:
    await publish(name)
    name.blocked = {CHILD}
    add_child(name.world)
    delegate(name.world, SERVERS)
    assert await zones_after(name, TTL) == [PARENT, CHILD]

    name.blocked = set()
    assert await zones_after(name) == [PARENT, CHILD]
    assert await zones_after(name, TTL) == [CHILD]


async def test_the_parents_record_stays_while_the_parent_reports_nothing(name: OneName) -> None:
    await publish(name)
    add_child(name.world)

    assert await zones_after(name, TTL) == [PARENT, CHILD]


@pytest.mark.parametrize("is_reported", [False, True])
async def test_a_new_name_enters_the_parent_once_the_delegation_is_known_to_be_missing(
    name: OneName, *, is_reported: bool
) -> None:
    add_child(name.world)
    if is_reported:
        delegate(name.world, SERVERS)
    await name.world.settle()
    await publish(name)
    assert await zones_after(name) == [CHILD]

    delegate(name.world, None)
    assert await zones_after(name) == [PARENT, CHILD]


async def test_a_name_that_was_published_only_in_the_child_is_not_created_in_the_parent(name: OneName) -> None:
    add_child(name.world)
    delegate(name.world, None)
    name.world.cluster_provider("main", CHILD)
    await name.world.settle()
    await publish(name)
    writes = name.world.recordset_writes()

    name.world.cluster_provider("main", PARENT, zones={"selector": {}})

    assert (await zones_after(name), name.world.recordset_writes()) == ([CHILD], writes)


async def test_a_private_child_needs_no_delegation(name: OneName) -> None:
    report(name.world, PARENT, visibility="Private")
    await publish(name)
    add_child(name.world, visibility="Private")

    assert await zones_after(name) == [CHILD]


async def test_a_name_that_moves_to_the_pipeline_of_an_undelegated_child_keeps_its_record(name: OneName) -> None:
    name.world.cluster_provider("main", PARENT)
    name.world.cluster_provider("shop", CHILD)
    add_child(name.world)
    delegate(name.world, None)
    await name.world.settle()
    await publish(name, cluster_provider="main")

    await publish(name, cluster_provider="shop")
    assert await zones_after(name) == [PARENT, CHILD]

    delegate(name.world, SERVERS)
    assert await zones_after(name) == [CHILD]


async def test_a_namespace_that_has_lost_the_name_in_the_parent_does_not_take_it_in_the_child(name: OneName) -> None:
    await publish(name)
    rival = load_balancer("www.shop.example.com", ip="192.0.2.9")
    rival["metadata"]["namespace"] = "default"
    name.world.put(SERVICES, rival)
    await name.run()

    name.world.zone("shop.example.com")
    await name.run()
    add_child(name.world)
    await name.run()

    assert sorted(name.world.records()) == ["apps/www A", "apps/www.shop A", "default/www.shop A"]
