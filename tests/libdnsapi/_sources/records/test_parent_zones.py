"""A name stays in the parent Zone until resolvers are sent to the child Zone."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from tests.sources_controller.one_name import OneName
from tests.sources_controller.world import PREFIX, SERVICES, World, load_balancer

PARENT, CHILD = "example-com", "shop-example-com"
SERVERS = ["ns1.example.net", "ns2.example.net"]
TTL = 20


def report(world: World, zone: str, **status: object) -> None:
    status = {"provider": {"data": {"hostedZoneID": "Z1"}}, **status}
    world.put(ZONES, {"metadata": {"name": zone, "namespace": "dns"}, "status": status})


def delegate(world: World, servers: list[str] | None) -> None:
    found = {"delegatedAt": "shop.example.com", "nameServers": servers} if servers else {}
    report(world, PARENT, childZones=[{"domainName": "shop.example.com", **found}])


def add_child(world: World, **status: object) -> None:
    world.zone("shop.example.com")
    report(world, CHILD, nameServers=SERVERS, **status)


async def publish(name: OneName, ip: str = "192.0.2.7", **annotations: str) -> None:
    service = load_balancer("www.shop.example.com", ip=ip)
    service["metadata"]["annotations"] |= {PREFIX + key.replace("_", "-"): text for key, text in annotations.items()}
    name.world.put(SERVICES, service)
    await name.run()


async def zones_after(name: OneName, seconds: float = 0) -> list[str]:
    await name.run()
    if seconds:
        await name.world.settle(seconds)
        await name.run()
    return sorted(one.zone_key.name for one in name.record_sets())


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
