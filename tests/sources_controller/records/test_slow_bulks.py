"""A Gateway gets its first address on a slow machine. Its routes are a bulk, whatever is slow."""

from datetime import timedelta
from typing import NamedTuple

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ResourceType
from libdnsapi.runtime.reconciler import Result
from libdnsapi.sources.objects.endpoints import SourceKey
from sources_controller.reconciler import SourceReconciler
from tests.sources_controller.records.zones import put_zone
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, World, gateway, http_route

pytestmark = pytest.mark.slow
ROUTES = 60


class Seconds(NamedTuple):
    """How long one write waits for the API server, and how long one evaluation keeps the process busy."""

    write: float
    evaluation: float


def slow_down(world: World, monkeypatch: pytest.MonkeyPatch, seconds: Seconds) -> list[str]:
    """Return a list that gets the name of each new RecordSet when its write begins."""
    create = world.api.create
    reconcile = SourceReconciler.reconcile
    names: list[str] = []

    async def create_slowly(resource: ResourceType, namespace: str, body: JsonObject) -> bytes:
        if resource == RECORD_SETS:
            names.append(body["spec"]["name"])
            await world.clock.sleep(timedelta(seconds=seconds.write))
        return await create(resource, namespace, body)

    async def evaluate_slowly(reconciler: SourceReconciler, key: SourceKey) -> Result:
        world.clock.jump(timedelta(seconds=seconds.evaluation))
        return await reconcile(reconciler, key)

    monkeypatch.setattr(world.api, "create", create_slowly)
    monkeypatch.setattr(SourceReconciler, "reconcile", evaluate_slowly)
    return names


@pytest.fixture(autouse=True)
async def without_address(world: World) -> None:
    put_zone(world)
    world.put(GATEWAYS, gateway(addresses=()))
    world.put(GATEWAYS, gateway("other"))
    for number in range(ROUTES):
        world.put(HTTP_ROUTES, http_route(f"r{number}", hosts=(f"h{number}.example.com",)))
    await world.start()


def add_single_route(world: World) -> None:
    world.put(HTTP_ROUTES, http_route("single", hosts=("single.example.com",), gateway="other"))


def list_left_to_core(world: World) -> list[str]:
    """Return the names of the RecordSets that cost core a write for its finalizer."""
    return [found["spec"]["name"] for found in world.record_sets() if not found["metadata"].get("finalizers")]


def list_told_of_creation(world: World) -> list[str]:
    return [route for route, reason in world.events() if reason == "RecordSetCreated"]


@pytest.mark.parametrize("seconds", [Seconds(0.3, 0), Seconds(0, 0.03), Seconds(0.3, 0.03)], ids=str)
async def test_core_adds_few_finalizers_and_few_routes_get_an_event(
    world: World, monkeypatch: pytest.MonkeyPatch, seconds: Seconds
) -> None:
    slow_down(world, monkeypatch, seconds)

    world.put(GATEWAYS, gateway())
    await world.settle(10)

    assert len(world.records()) == ROUTES
    assert len(list_left_to_core(world)) <= 0.1 * ROUTES
    # Twenty names may pass before the bulk shows. It gets twenty Events at once, and then one in two seconds.
    assert len(list_told_of_creation(world)) <= 20 + 20 + 3


async def test_routes_that_come_one_by_one_and_pile_up_begin_with_the_finalizer(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    slow_down(world, monkeypatch, Seconds(0.3, 0))

    for number in range(ROUTES):
        world.put(HTTP_ROUTES, http_route(f"new{number}", hosts=(f"new{number}.example.com",), gateway="other"))
        await world.clock.advance(timedelta(seconds=0.02))
    await world.settle(10)

    assert len(world.records()) == ROUTES
    assert len(list_left_to_core(world)) <= 20 + 12  # before twenty wait, twelve are being written


@pytest.mark.parametrize("evaluation", [0, 0.012])
async def test_a_single_route_goes_before_the_rest_of_the_bulk_and_gets_its_event(
    world: World, monkeypatch: pytest.MonkeyPatch, evaluation: float
) -> None:
    written = slow_down(world, monkeypatch, Seconds(0.3, evaluation))
    world.put(GATEWAYS, gateway())
    await world.clock.advance(timedelta(seconds=0.01))

    add_single_route(world)
    await world.settle(10)

    assert written.index("single") < ROUTES / 2
    assert "HTTPRoute/single" in list_told_of_creation(world)


async def test_a_single_route_after_the_bulk_is_left_to_core(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    slow_down(world, monkeypatch, Seconds(0.3, 0.03))
    world.put(GATEWAYS, gateway())
    await world.settle(10)

    add_single_route(world)
    await world.settle()

    assert list_left_to_core(world) == ["single"]


async def test_many_evaluations_that_change_one_name_are_no_bulk(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    listener = gateway()["spec"]["listeners"][0]
    world.put(GATEWAYS, gateway(listeners=[listener | {"hostname": "other.example.com"}]))
    await world.settle()
    slow_down(world, monkeypatch, Seconds(0, 0.03))

    second = listener | {"name": "second", "hostname": "h9.example.com"}
    world.put(GATEWAYS, gateway(listeners=[listener | {"hostname": "other.example.com"}, second]))
    await world.settle()

    assert list_left_to_core(world) == ["h9"]
