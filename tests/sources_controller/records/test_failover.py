"""A Gateway with many routes gets a new address: the order of the writes, and the Events."""

from datetime import timedelta
from itertools import groupby

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.runtime.isolation import SLOW_IN_A_NAMESPACE
from sources_controller.assembly import WORKERS
from tests.sources_controller.records.zones import passes
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, PREFIX, World, gateway, http_route

ROUTES, ZONES = 40, 4
NEW = ("192.0.2.2",)


@pytest.fixture(autouse=True)
async def published(world: World) -> None:
    for number in range(ZONES):
        world.zone(f"z{number}.test")
    world.cluster_provider("main", "", zones={"selector": {}})
    world.put(GATEWAYS, gateway())
    world.put(GATEWAYS, gateway("other"))
    world.put(HTTP_ROUTES, http_route("other", hosts=("www.example.com",), gateway="other"))
    for number in range(ROUTES):
        world.put(HTTP_ROUTES, http_route(f"r{number}", hosts=(f"h{number}.z{number % ZONES}.test",)))
    await world.start()


def patched_zones(world: World) -> list[str]:
    patches = (one for one in world.api.requests if one.resource == RECORD_SETS and one.verb.endswith("patch"))
    return [one.key.name.split(".")[1] for one in patches]


async def report(world: World, status: str, reason: str, step: int = 1) -> None:
    condition = {"type": "Programmed", "status": status, "reason": reason, "message": "so"}
    condition |= {"lastTransitionTime": "2026-01-01T00:00:00Z"}
    for one in world.record_sets()[::step]:
        conditions = [condition | {"observedGeneration": one["metadata"]["generation"]}]
        world.put(RECORD_SETS, one | {"status": {"conditions": conditions}})
    await world.settle()


def told(world: World, reason: str) -> list[str]:
    return [name for name, given in world.events() if given == reason]


async def test_the_edits_of_a_zone_are_written_together(world: World) -> None:
    world.put(GATEWAYS, gateway(addresses=NEW))
    await world.settle()

    assert [zone for zone, _ in groupby(patched_zones(world))] == ["z0", "z1", "z2", "z3"]


@pytest.mark.slow
async def test_a_single_edit_goes_before_the_rest_of_a_bulk(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    merge_patch = world.api.merge_patch

    async def slowly(resource: ResourceType, key: ObjectKey, patch: JsonObject, subresource: str = "") -> bytes:
        await world.clock.sleep(timedelta(seconds=1))
        return await merge_patch(resource, key, patch, subresource=subresource)

    monkeypatch.setattr(world.api, "merge_patch", slowly)
    world.put(GATEWAYS, gateway(addresses=NEW))
    await world.settle(0.5)
    world.put(GATEWAYS, gateway("other", addresses=NEW))
    await world.settle(10)

    # These had begun before the edit: slow writes free their workers until the namespace has too many.
    assert patched_zones(world).index("example") == WORKERS + SLOW_IN_A_NAMESPACE - 1


async def test_a_bulk_gets_few_events_on_progress_and_a_single_edit_beside_it_gets_its_own(world: World) -> None:
    for name in ("gw", "other"):
        world.put(GATEWAYS, gateway(name, addresses=NEW))
        await world.settle()
    await report(world, "True", "Programmed")

    assert len(told(world, "RecordSetCreated")) == 20
    assert len(told(world, "RecordSetProgrammed")) == 21
    assert "HTTPRoute/other" in told(world, "RecordSetProgrammed")


async def test_each_route_of_a_bulk_learns_of_its_failure_and_its_recovery(world: World) -> None:
    await report(world, "False", "ProviderConflict")
    await report(world, "True", "Programmed")

    assert len(told(world, "ProviderConflict")) == len(told(world, "RecordSetProgrammed")) == ROUTES + 1


async def test_each_route_that_learns_of_a_pending_change_learns_of_its_end(world: World) -> None:
    await report(world, "False", "ProviderChangePending")
    await report(world, "True", "Programmed", step=-1)

    assert len(told(world, "ProviderChangePending")) == 20
    assert {*told(world, "ProviderChangePending")} <= {*told(world, "RecordSetProgrammed")}


@pytest.mark.slow
@pytest.mark.parametrize("is_moved", [True, False])
async def test_each_warned_route_learns_that_it_is_live_after_the_repair(world: World, is_moved: bool) -> None:
    await report(world, "True", "Programmed")
    broken = gateway()
    broken["metadata"]["annotations"] = {PREFIX + "target-from": "services/absent#{{ .spec.clusterIP }}"}
    world.put(GATEWAYS, broken)
    await world.settle(30)
    assert len(told(world, "TargetFromUnresolved")) == ROUTES
    assert world.manager.metrics.registry.get_sample_value("dnsapi_sources_held") == ROUTES

    before = told(world, "RecordSetProgrammed")
    world.put(GATEWAYS, gateway(addresses=NEW) if is_moved else gateway())
    await world.settle()
    if is_moved:
        assert told(world, "RecordSetProgrammed") == before
        await report(world, "True", "Programmed")

    assert {*told(world, "TargetFromUnresolved")} <= {*told(world, "RecordSetProgrammed")}


async def test_a_change_of_one_zone_plans_only_its_names(world: World) -> None:
    before = passes(world, "sources-hosts")
    world.report_public("z0-test")
    await world.settle()

    assert passes(world, "sources-hosts") - before == ROUTES // ZONES


async def test_a_new_count_of_attached_routes_evaluates_no_route(world: World) -> None:
    before, counted = passes(world, "sources-objects"), gateway()
    counted["status"]["listeners"] = [{"name": "http", "attachedRoutes": ROUTES}]
    world.put(GATEWAYS, counted)
    await world.settle()

    assert passes(world, "sources-objects") == before
