"""A Zone shows its visibility, and warnings consider only Zones of the same visibility."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.core_controller.zoneunit.families import CHILD, FIRST, NS, child, delegation, parent, prepared, warnings
from tests.core_controller.zoneunit.objects import ZONE, condition, record_set, renamed, zone

PRIVATE: JsonObject = {"visibility": "Private", "nameServers": None}
UNREPORTED: JsonObject = {"nameServers": None, "conditions": [condition("Accepted", "True", "Accepted")]}
BELOW = ObjectKey("platform", "www.team")


@pytest.mark.parametrize(
    ("above", "below", "expected"),
    [
        ({}, {}, ["BelongsToOtherZone"]),
        (PRIVATE, PRIVATE, ["BelongsToOtherZone"]),
        ({}, PRIVATE, []),
        (PRIVATE, {}, []),
    ],
)
@pytest.mark.parametrize("late", [ZONE, CHILD], ids=["parent reported last", "child reported last"])
async def test_a_name_belongs_only_to_a_zone_that_is_known_to_have_the_same_visibility(
    above: JsonObject, below: JsonObject, expected: list[str], late: ObjectKey
) -> None:
    world, reported = prepared(), {ZONE: above, CHILD: below}
    world.provider.zones = reported | {late: UNREPORTED}
    world.put(parent(), child(), record_set(BELOW.name))
    await world.settle()
    assert not warnings(world, BELOW)
    world.provider.zones = reported
    await world.settle()
    assert warnings(world, BELOW) == expected
    assert world.zone(CHILD).status.visibility == below.get("visibility")


async def test_a_public_and_a_private_zone_of_one_domain_get_no_warning() -> None:
    world, twin = prepared(), ObjectKey("platform", "private")
    world.provider.zones[twin] = PRIVATE
    world.put(zone(), zone(twin), record_set("www"), renamed(record_set("www", zoneRef={"name": twin.name}), "inner"))
    await world.settle()
    assert len(world.provider.external) == 2
    assert not [event for event in world.recorder.events if event.type == "Warning"]


async def test_a_private_twin_does_not_hide_that_a_delegation_is_abandoned() -> None:
    world, twin = prepared(), ObjectKey("team", "private")
    world.provider.zones[twin] = PRIVATE
    world.put(parent(), child(), child(twin), delegation(ns={"nameServers": list(FIRST)}))
    await world.settle()
    assert (world.record_set(NS).status.delegation, warnings(world)) == ("Served", [])
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert warnings(world) == ["DelegationOutdated"]
