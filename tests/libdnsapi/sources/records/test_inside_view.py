"""A public Zone, and a DNS server with a private Zone of the same domain: which of them gets which target."""

from collections.abc import AsyncIterator

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.names import ROUTE53_PROVIDER
from tests.libdnsapi.sources.pipelines.deployments import warnings
from tests.libdnsapi.sources.records.addresses import NAME, Put, after, ingress
from tests.libdnsapi.sources.records.views import add_inside, add_public
from tests.sources_controller.world import (
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    World,
    gateway,
    http_route,
    values_of,
)

PUBLIC, PRIVATE, TUNNEL = "192.0.2.1", "10.0.0.1", "0a1b.cfargotunnel.com"
KINDS = ["ingress", "gateway-httproute"]


@pytest.fixture
async def world() -> AsyncIterator[World]:
    world = World()
    world.install(HTTP_ROUTES, GATEWAYS)
    yield world
    await world.stop()


def read_views(world: World) -> tuple[list[str], list[str]]:
    views: dict[str, list[str]] = {"outside": [], "inside": []}
    for record_set in world.record_sets():
        views[record_set["spec"]["zoneRef"]["name"]] += values_of(record_set["spec"])
    return sorted(views["outside"]), sorted(views["inside"])


def at(*addresses: str, **annotations: str) -> list[Put]:
    return [(INGRESSES, ingress(f"web-{n}", address, **annotations)) for n, address in enumerate(addresses)]


def at_two_gateways(target: str = "") -> list[Put]:
    route = http_route(hosts=(NAME,))
    second = http_route(hosts=(NAME,), gateway="internal")
    route["spec"]["parentRefs"] += second["spec"]["parentRefs"]
    route["status"]["parents"] += second["status"]["parents"]
    public = gateway(addresses=(PUBLIC,), annotations={f"{PREFIX}target": target})
    return [(GATEWAYS, public), (GATEWAYS, gateway("internal", addresses=(PRIVATE,))), (HTTP_ROUTES, route)]


@pytest.mark.parametrize("spec", [{"sources": KINDS}, {}])
@pytest.mark.parametrize(
    ("objects", "outside", "inside"),
    [
        (at(PUBLIC), [PUBLIC], [PUBLIC]),
        (at(PRIVATE), [], [PRIVATE]),
        (at(PUBLIC, target=PRIVATE), [], [PRIVATE]),
        (at(PUBLIC, target="lb.corp.internal"), [], ["lb.corp.internal"]),
        (at(PUBLIC, PRIVATE), [PUBLIC], [PRIVATE]),
        (at(PUBLIC, "fd00::1"), [PUBLIC], [PUBLIC, "fd00::1"]),
        (at(PUBLIC, target=f"{PUBLIC},{PRIVATE}"), [PUBLIC], [PRIVATE]),
        (at(PUBLIC, target=f"{TUNNEL},{PRIVATE}"), [TUNNEL], [PRIVATE]),
        (at_two_gateways(), [PUBLIC], [PRIVATE]),
        (at_two_gateways(TUNNEL), [TUNNEL], [PRIVATE]),
        (at(PRIVATE, cluster_provider="outside,inside"), [PRIVATE], [PRIVATE]),
    ],
)
async def test_each_view_gets_the_targets_that_its_clients_reach(
    world: World, objects: list[Put], outside: list[str], inside: list[str], spec: dict[str, object]
) -> None:
    add_public(world, **spec)
    add_inside(world, **spec)
    await world.start()
    await after(world, *objects, minutes=0)

    assert read_views(world) == (outside, inside)
    assert warnings(world) == []


async def test_a_clouds_private_zone_shares_its_targets_with_the_public_one(world: World) -> None:
    add_public(world, sources=KINDS)
    add_inside(world, ROUTE53_PROVIDER, sources=KINDS)
    await world.start()
    await after(world, *at(PRIVATE), minutes=0)

    assert read_views(world) == ([PRIVATE], [PRIVATE])


async def test_a_published_private_address_follows_its_object_until_its_record_set_is_deleted(world: World) -> None:
    add_public(world, sources=KINDS)
    await world.start()
    await after(world, *at(PRIVATE), minutes=0)
    add_inside(world, sources=KINDS)
    await after(world, *at("10.0.0.2"))
    assert read_views(world) == (["10.0.0.2"], ["10.0.0.2"])

    (public,) = (stored for stored in world.record_sets() if stored["spec"]["zoneRef"]["name"] == "outside")
    await world.delete(RECORD_SETS, "apps", public["metadata"]["name"])
    await after(world)
    assert read_views(world) == ([], ["10.0.0.2"])


async def test_a_host_that_moves_inside_leaves_the_public_zone(world: World) -> None:
    add_public(world, sources=KINDS)
    add_inside(world, sources=KINDS)
    await world.start()
    await after(world, *at(PUBLIC), minutes=0)
    await after(world, *at(PRIVATE))

    assert read_views(world) == ([], [PRIVATE])


async def test_a_private_address_stays_out_of_the_public_zone_when_the_inside_pipeline_goes(world: World) -> None:
    add_public(world, sources=KINDS)
    add_inside(world, sources=KINDS)
    await world.start()
    await after(world, *at(PRIVATE), minutes=0)
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "inside")
    await after(world)

    assert read_views(world) == ([], [PRIVATE])
