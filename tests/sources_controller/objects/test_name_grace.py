"""The grace time belongs to the name: its record outlasts the object that it came from."""

from datetime import timedelta

import pytest

from tests.sources_controller.objects.sources import heir
from tests.sources_controller.services import named, service
from tests.sources_controller.world import CRDS, GATEWAYS, HTTP_ROUTES, SERVICES, Document, World, gateway, http_route

OLD = {"apps/a A": ["192.0.2.7"]}
HOSTS = ("a.example.com",)


async def after(world: World, minutes: float) -> dict[str, list[str]]:
    await world.settle()
    await world.clock.advance(timedelta(minutes=minutes))
    await world.settle()
    return world.records()


def held(world: World) -> float | None:
    return world.manager.metrics.registry.get_sample_value("dnsapi_sources_held")


async def replace_by(world: World, other: Document) -> None:
    world.put(GATEWAYS, gateway())
    world.put(SERVICES, service(named()))
    world.put(HTTP_ROUTES if "parentRefs" in other["spec"] else SERVICES, other)
    await world.start()
    await after(world, 6)
    await world.delete(SERVICES, "apps", "svc")


@pytest.mark.parametrize(
    "other",
    [
        heir(),
        heir(target="not a host"),
        heir(ip="192.0.2.8", cluster_provider="mistyped"),
        http_route(hosts=HOSTS, accepted="False"),
        http_route(hosts=HOSTS) | {"status": {}},
        http_route(hosts=HOSTS, generation=2, observed=1),
    ],
)
async def test_a_record_stays_for_the_grace_time_while_another_object_waits(world: World, other: Document) -> None:
    await replace_by(world, other)

    assert (await after(world, 4), held(world)) == (OLD, 1)
    assert (await after(world, 1), held(world)) == ({}, 0)


async def test_the_waiting_object_takes_over_the_same_record_set(world: World) -> None:
    await replace_by(world, heir())
    await after(world, 2)

    world.put(SERVICES, heir(ip="192.0.2.8"))

    assert (await after(world, 0), world.recordset_writes()) == ({"apps/a A": ["192.0.2.8"]}, 2)


async def test_further_objects_do_not_extend_the_grace_time(world: World) -> None:
    await replace_by(world, heir())
    assert await after(world, 4) == OLD

    world.put(SERVICES, heir("third"))

    assert await after(world, 1) == {}


@pytest.mark.parametrize("other", [heir(namespace="default"), heir(**{"example.net/skip": "yes"})])
async def test_an_object_of_another_namespace_or_outside_the_filter_keeps_nothing(
    world: World, other: Document
) -> None:
    world.cluster_provider("main", "example-com", annotationFilter="!example.net/skip")
    await replace_by(world, other)

    assert await after(world, 0) == {}


@pytest.mark.parametrize("restarts", [False, True])
async def test_the_objects_of_a_kind_that_is_installed_again_get_the_grace_time(
    world: World, *, restarts: bool
) -> None:
    world.put(GATEWAYS, gateway(addresses=("192.0.2.7",)))
    world.put(HTTP_ROUTES, http_route(hosts=HOSTS))
    await world.start()
    await world.delete(CRDS, "", "httproutes.gateway.networking.k8s.io")
    await world.delete(HTTP_ROUTES, "apps", "web")
    await after(world, 6)

    world.install(HTTP_ROUTES)
    if restarts:
        await world.stop()
        await world.start()

    assert (await after(world, 4), held(world)) == (OLD, 1)
    assert await after(world, 1) == {}
