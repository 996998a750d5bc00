"""A team's changes do not wait for the flood of another team. The tests count writes, not time."""

import itertools
from datetime import timedelta

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ResourceType
from libdnsapi.runtime.reconciler import Result
from libdnsapi.sources.objects.endpoints import SourceKey
from sources_controller.reconciler import SourceReconciler
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, INGRESSES, World, gateway, http_route

pytestmark = pytest.mark.slow
FLOOD = [f"h{number}" for number in range(300)]


def put_ingress(world: World, namespace: str, names: list[str], address: str = "192.0.2.1") -> None:
    spec = {"rules": [{"host": f"{name}.example.com"} for name in names]}
    status = {"loadBalancer": {"ingress": [{"ip": address}] if address else []}}
    world.put(INGRESSES, {"metadata": {"name": names[0], "namespace": namespace}, "spec": spec, "status": status})


def list_writers(world: World, verb: str = "") -> list[str]:
    """Return the namespace of each write of a RecordSet."""
    requests = [request for request in world.api.requests if request.resource == RECORD_SETS]
    verbs = [verb] if verb else ["create", "patch", "delete"]
    return [request.key.namespace for request in requests if request.verb.endswith(tuple(verbs))]


@pytest.fixture(autouse=True)
def slow_creations(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    create = world.api.create

    async def create_slowly(
        resource: ResourceType, namespace: str, body: JsonObject, *, dry_run: bool = False
    ) -> bytes:
        if resource == RECORD_SETS and not dry_run:
            await world.clock.sleep(timedelta(seconds=0.2))
        return await create(resource, namespace, body, dry_run=dry_run)

    monkeypatch.setattr(world.api, "create", create_slowly)


@pytest.mark.parametrize("hosts_an_ingress", [1, 100])
async def test_a_new_address_of_many_hosts_overtakes_a_flood(world: World, hosts_an_ingress: int) -> None:
    shop = [f"w{number}" for number in range(40)]
    for name in shop:
        put_ingress(world, "apps", [name])
    await world.start()
    world.api.requests.clear()

    for start in range(0, len(FLOOD), hosts_an_ingress):
        put_ingress(world, "default", FLOOD[start : start + hosts_an_ingress])
    await world.settle(0.1)
    for name in shop:
        put_ingress(world, "apps", [name], "192.0.2.9")
    await world.settle(15)

    writers = list_writers(world)
    assert writers[: 2 * len(shop)].count("apps") == len(shop)
    assert writers.count("default") == len(FLOOD)


async def test_an_object_is_evaluated_before_the_flood_of_another_namespace(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    reconcile = SourceReconciler.reconcile
    evaluated: list[str] = []

    async def evaluate_slowly(reconciler: SourceReconciler, key: SourceKey) -> Result:
        evaluated.append(key.namespace)
        await world.clock.sleep(timedelta(seconds=0.01))
        return await reconcile(reconciler, key)

    monkeypatch.setattr(SourceReconciler, "reconcile", evaluate_slowly)
    await world.start()
    for name in FLOOD:
        put_ingress(world, "default", [name], address="")
    put_ingress(world, "apps", ["www"])
    await world.settle(1)

    assert "apps" in evaluated[:3]


@pytest.mark.parametrize("is_moved", [False, True])
async def test_a_deletion_overtakes_a_flood_unless_that_asks_for_the_name(world: World, is_moved: bool) -> None:
    put_ingress(world, "apps", ["zz"])
    await world.start()
    world.api.requests.clear()

    put_ingress(world, "default", FLOOD[:100])
    put_ingress(world, "default", FLOOD[100:200])
    put_ingress(world, "default", [*FLOOD[200:-1], "zz" if is_moved else "other"])
    await world.settle(0.1)
    await world.delete(INGRESSES, "apps", "zz")
    await world.settle(20)

    writers = list_writers(world)
    assert list_writers(world, "delete") == ["apps"]
    assert (writers.index("apps") == len(FLOOD)) is is_moved


@pytest.mark.parametrize("has_new_objects", [False, True])
async def test_a_deletion_does_not_wait_for_a_namespace_that_never_rests(
    world: World, monkeypatch: pytest.MonkeyPatch, has_new_objects: bool
) -> None:
    reconcile = SourceReconciler.reconcile
    numbers = itertools.count()

    async def evaluate_and_change_again(reconciler: SourceReconciler, key: SourceKey) -> Result:
        await world.clock.sleep(timedelta(seconds=0.05))
        result = await reconcile(reconciler, key)
        if key.namespace == "default":
            name = f"new{next(numbers)}" if has_new_objects else key.name
            spec = {"ingressClassName": f"class{next(numbers)}"}
            world.put(INGRESSES, {"metadata": {"name": name, "namespace": "default"}, "spec": spec})
        return result

    put_ingress(world, "apps", ["old"])
    await world.start()
    monkeypatch.setattr(SourceReconciler, "reconcile", evaluate_and_change_again)
    for name in FLOOD[:150]:
        put_ingress(world, "default", [name], address="")
    await world.settle(1)

    await world.delete(INGRESSES, "apps", "old")
    await world.settle(20)

    assert next(numbers) > 300
    assert list_writers(world, "delete") == ["apps"]


async def test_a_deletion_waits_for_an_object_that_was_queued_before_it(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    reconcile = SourceReconciler.reconcile

    async def evaluate_slowly(reconciler: SourceReconciler, key: SourceKey) -> Result:
        await world.clock.sleep(timedelta(seconds=0.05))
        return await reconcile(reconciler, key)

    put_ingress(world, "apps", ["moved"])
    await world.start()
    world.api.requests.clear()
    monkeypatch.setattr(SourceReconciler, "reconcile", evaluate_slowly)
    for name in FLOOD[:150]:
        put_ingress(world, "default", [name], address="")
    put_ingress(world, "default", ["moved"])

    await world.delete(INGRESSES, "apps", "moved")
    await world.settle(20)

    assert (list_writers(world)[0], list_writers(world, "delete")) == ("default", ["apps"])


async def test_the_routes_of_a_gateway_are_written_in_the_order_of_their_record_sets_ages(world: World) -> None:
    names = [f"r{number * 7 % 60:02}" for number in range(60)]
    world.put(GATEWAYS, gateway())
    await world.start()
    for name in names:
        world.put(HTTP_ROUTES, http_route(name, hosts=(f"{name}.example.com",)))
        await world.settle(1)
    world.api.requests.clear()

    world.put(GATEWAYS, gateway(addresses=("192.0.2.9",)))
    await world.settle(5)

    written = [request.key.name for request in world.api.requests if request.resource == RECORD_SETS]
    assert [name.partition(".")[0] for name in written] == names
