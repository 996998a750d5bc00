"""A route with `useDefaultGateways` has its parents only in its status."""

import pytest

from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, Document, World, gateway, http_route

PUBLISHED = {"apps/a A": ["192.0.2.1"]}


def make_gateway(scope: str = "All", admitted: str = "All") -> Document:
    made = gateway()
    made["spec"]["defaultScope"] = scope
    made["spec"]["listeners"][0]["allowedRoutes"]["namespaces"]["from"] = admitted
    return made


def make_route(scope: str = "All", accepted: str = "True") -> Document:
    return http_route(accepted=accepted) | {"spec": {"hostnames": ["a.example.com"], "useDefaultGateways": scope}}


async def start(serving: Document, route: Document) -> World:
    world = World()
    world.install(GATEWAYS, HTTP_ROUTES)
    world.zone("example.com")
    world.cluster_provider("main", "example-com")
    world.put(GATEWAYS, serving)
    world.put(HTTP_ROUTES, route)
    await world.start()
    return world


@pytest.mark.parametrize(
    ("serving", "route", "reason"),
    [
        (make_gateway(), make_route() | {"status": {}}, "RouteNotAccepted"),
        (make_gateway(), make_route(accepted="False"), "RouteNotAccepted"),
        (make_gateway(scope="None"), make_route(), "RouteNotAccepted"),
        (make_gateway(admitted="Same"), make_route(), "NotAdmitted"),
        (make_gateway(), make_route(scope="None"), "NoGateway"),
    ],
)
async def test_a_route_that_no_default_gateway_serves_is_told_why(
    serving: Document, route: Document, reason: str
) -> None:
    world = await start(serving, route)
    await world.settle(600)
    await world.stop()

    assert (world.records(), set(world.events())) == ({}, {("HTTPRoute/web", reason)})


@pytest.mark.parametrize("is_deleted", [False, True])
async def test_the_record_stays_for_the_grace_time_when_its_default_gateway_is_lost(*, is_deleted: bool) -> None:
    world = await start(make_gateway(), make_route())
    assert world.records() == PUBLISHED

    if is_deleted:
        await world.delete(GATEWAYS, "infra", "gw")
    else:
        world.put(GATEWAYS, make_gateway(scope="None"))
    await world.settle(60)
    assert world.records() == PUBLISHED

    await world.settle(300)
    await world.stop()
    assert world.records() == {}
