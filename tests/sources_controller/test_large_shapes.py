"""The work for routes, VirtualServices and rules grows with their size, and not with its square."""

import cProfile
import gc
import pstats
from collections import Counter

import pytest

from libdnsapi.sources.kinds.gateway import source as gateway_source
from libdnsapi.sources.kinds.gateway.targets import RouteView
from libdnsapi.sources.objects.adapters import LARGE_BYTES
from libdnsapi.sources.objects.claimant import Rules
from libdnsapi.sources.objects.endpoints import SourceEvaluation
from tests.libdnsapi.sources.kinds.istio.istio_objects import (
    ISTIO_GATEWAYS,
    VIRTUAL_SERVICES,
    istio_gateway,
    virtual_service,
)
from tests.sources_controller.large_shapes import MOST_PARENTS, SHAPES, Objects, take_in, world_for_shapes
from tests.sources_controller.objects.sources import ingress
from tests.sources_controller.world import (
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    SERVICES,
    World,
    gateway,
    http_route,
    load_balancer,
)

PADDING = {"cloudflare-record-comment": "x" * LARGE_BYTES}


async def count_calls(objects: Objects) -> int:
    """Return how many calls the code of the kinds makes for these objects."""
    world = world_for_shapes()
    await world.start()
    gc.disable()  # the finalizers of earlier tests' garbage would count as calls of whatever runs at that moment
    try:
        with cProfile.Profile() as profile:
            await take_in(world, objects)
    finally:
        gc.enable()
    await world.stop()

    calls = 0
    for *_, callers in pstats.Stats(profile).stats.values():
        calls += sum(counts[0] for (file, _, _), counts in callers.items() if "/kinds/" in file)
    return calls


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["route-names", "istio-hosts-times-gateways", "istio-missing-gateways", "traefik-long-rule"]
)
async def test_each_further_name_costs_as_much_as_the_one_before(name: str) -> None:
    small, middle, large = [await count_calls(SHAPES[name].build(size)) for size in (50, 100, 150)]

    assert 0 < large - middle <= (middle - small) * 1.05


async def test_a_route_is_not_evaluated_again_for_each_parent_that_is_missing(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    await world.start()
    evaluations = Counter[str]()
    evaluate_route = gateway_source.evaluate_route

    def counting(view: RouteView, rules: Rules) -> SourceEvaluation:
        evaluations[view.route.metadata.name] += 1
        return evaluate_route(view, rules)

    monkeypatch.setattr(gateway_source, "evaluate_route", counting)
    await take_in(world, SHAPES["route-without-parents"].build(2))

    assert 0 < evaluations["large"] < MOST_PARENTS / 4


@pytest.mark.parametrize("name", ["route-names-times-parents", "route-refused-by-listeners"])
async def test_a_route_with_too_many_names_at_its_parents_keeps_its_records(world: World, name: str) -> None:
    world.put(GATEWAYS, gateway())
    world.put(HTTP_ROUTES, http_route("large", hosts=("kept.example.com",)))
    await world.start()

    await take_in(world, SHAPES[name].build(2000))
    await world.settle(400)

    assert world.records() == {"apps/kept A": ["192.0.2.1"]}
    assert ("HTTPRoute/large", "ObjectTooLarge") in world.events()
    assert "names times its Gateways and refusing listeners exceed 50,000" in world.notes()


async def test_a_large_route_follows_the_reference_of_its_gateway(world: World) -> None:
    reference = "services/apps/svc#{{ (index .status.loadBalancer.ingress 0).ip }}"
    world.put(GATEWAYS, gateway(annotations={PREFIX + "target-from": reference}))
    world.put(HTTP_ROUTES, http_route(hosts=("a.example.com",), annotations=PADDING))
    await world.start()

    for address in ("192.0.2.5", "192.0.2.6"):
        world.put(SERVICES, load_balancer("svc.example.net", ip=address))
        await world.settle()
        assert world.records() == {"apps/a A": [address]}


async def test_large_istio_objects_follow_the_ingress_that_their_gateway_names() -> None:
    world = world_for_shapes()
    world.put(ISTIO_GATEWAYS, istio_gateway("a.example.com", ingress="apps/ing", **PADDING))
    world.put(VIRTUAL_SERVICES, virtual_service("a.example.com", **PADDING))
    await world.start()

    for address in ("192.0.2.5", "192.0.2.6"):
        world.put(INGRESSES, ingress(address))
        await world.settle()
        assert world.records() == {name: [address] for name in ("apps/ing A", "apps/a A", "infra/a A")}
    await world.stop()
