"""Which RecordSets are created with core's finalizer."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.sources_controller.records.zones import TEAMS, TIME, WORKS, put_zone
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, World, gateway, http_route

REFUSED = WORKS | {"type": "Accepted", "status": "False", "reason": "RecordSetConflict"}


def put_record_set(world: World, namespace: str, name: str, *conditions: dict) -> None:
    spec = {
        "zoneRef": {"namespace": "dns", "name": "example-com"},
        "provider": {"name": "route53.dns.appthrust.io", "version": "v1alpha1"},
        "name": name,
        "type": "CNAME",
        "cname": {"target": "example.net"},
    }
    metadata = {"namespace": namespace, "name": "by-hand"}
    world.put(RECORD_SETS, {"metadata": metadata, "spec": spec, "status": {"conditions": [*conditions]}})


async def publish(world: World, names: int = 24) -> list[str]:
    """Give a Gateway its first addresses. Return the types at the first name that begin with the finalizer."""
    for number in range(names):
        world.put(HTTP_ROUTES, http_route(f"r{number}", hosts=(f"h{number}.example.com",)))
    await world.start()
    world.put(GATEWAYS, gateway(addresses=("192.0.2.1", "2001:db8::1")))
    await world.settle()
    first = [one for one in world.record_sets() if one["spec"]["name"] == "h0" and one["spec"]["type"] != "CNAME"]
    assert len(first) == 2
    return sorted(one["spec"]["type"] for one in first if one["metadata"].get("finalizers"))


@pytest.mark.parametrize(("names", "types"), [(24, ["A", "AAAA"]), (3, [])])
async def test_only_a_bulk_begins_with_the_finalizer(world: World, names: int, types: list) -> None:
    put_zone(world)
    put_record_set(world, "others", "elsewhere", REFUSED)

    assert await publish(world, names) == types


@pytest.mark.parametrize(
    "zone",
    [
        {"pattern": "h[1-9].*"},
        {"quotas": [{"name": "teams", "namespaces": TEAMS, "perNamespace": 5}]},
        {"conditions": []},
        {"warnings": [{"reason": "RestoreUnfinished", "message": "so"}]},
        {"waitingDeletions": {"count": 1, "nextDueAt": TIME, "newestSince": TIME}},
    ],
    ids=lambda zone: next(iter(zone)),
)
async def test_core_decides_where_the_zone_may_refuse_or_has_old_items(world: World, zone: dict) -> None:
    put_zone(world, **zone)

    assert await publish(world) == []


@pytest.mark.parametrize("other", [("others", "h0"), ("apps", "elsewhere", REFUSED)], ids=["taken", "refused"])
async def test_core_decides_at_a_used_name_and_after_a_refusal(world: World, other: tuple) -> None:
    put_zone(world)
    put_record_set(world, *other)

    assert await publish(world) == []
