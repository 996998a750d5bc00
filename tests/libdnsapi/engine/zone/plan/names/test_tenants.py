"""In every Zone, other namespaces neither read nor adopt a record that no RecordSet owns."""

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.items import cname
from tests.libdnsapi.engine.zone.items import ADOPTS, CONFLICT, PROGRAMMED, WWW, edit_by_hand, publish
from tests.libdnsapi.engine.zone.world import UNIT, World, a

THEIRS = "198.51.100.7"


async def with_their_record() -> World:
    world = World()
    await world.run()
    edit_by_hand(world, THEIRS)
    return world


@pytest.mark.spec("CORE-BY-015")
@pytest.mark.parametrize("allowed", [None, "true"])
@pytest.mark.parametrize(
    "item",
    [
        a("www"),
        a("www", adoption=ADOPTS),
        a("www", adoption={**ADOPTS, "preview": True}),
        a("www", adoption={**ADOPTS, "marker": {"txtOwnerId": "prod"}}),
        a("www", setIdentifier="blue", options={"weight": 1}),
        cname("www"),
    ],
)
async def test_a_conflict_shows_a_tenant_no_value(item: JsonObject, allowed: str | None) -> None:
    world = await with_their_record()
    await world.annotate(allow_adoption=allowed)
    await publish(world, item)

    assert "A (value not shown)" in world.message("www")
    copied = world.item_status("www").model_dump(exclude={"adoptable"})  # that field stays in the ledger
    assert THEIRS not in f"{copied} {world.events}"


@pytest.mark.spec("CORE-BY-014")
async def test_a_tenant_adopts_an_equal_record_only_with_the_zones_permission() -> None:
    world = await with_their_record()
    await publish(world, a("www", adoption=ADOPTS))
    to_a_wrong_guess = world.message("www")
    await publish(world, a("www", THEIRS, generation=2, adoption=ADOPTS))
    assert (world.programmed("www"), world.message("www")) == (CONFLICT, to_a_wrong_guess)
    assert "A team cannot adopt it by itself. The Zone's owner can take it over" in to_a_wrong_guess

    await world.annotate(allow_adoption="true")
    await world.run()
    assert world.programmed("www") == PROGRAMMED


async def test_the_zones_own_namespace_sees_the_value_and_adopts() -> None:
    world = await with_their_record()
    own: JsonObject = {"recordSetNamespace": UNIT.namespace}
    await publish(world, a("www") | own)
    assert THEIRS in world.message("www", UNIT.namespace)
    await publish(world, a("www", THEIRS, generation=2, adoption=ADOPTS) | own)
    assert world.all_programmed() == {"www": PROGRAMMED}


async def test_without_the_permission_adopted_records_stay_ours_and_missing_ones_are_created() -> None:
    world = await with_their_record()
    await world.annotate(allow_adoption="true")
    await publish(world, a("www", THEIRS, adoption=ADOPTS))
    await world.annotate(allow_adoption=None)
    await publish(world, a("www", generation=2, adoption=ADOPTS), a("new", adoption=ADOPTS | {"whenMissing": "Create"}))

    assert (world.all_programmed(), world.values(WWW)) == ({"www": PROGRAMMED, "new": PROGRAMMED}, ("192.0.2.1",))


async def test_an_upgrade_removes_a_value_from_the_message_of_an_old_conflict() -> None:
    world = await with_their_record()
    await publish(world, a("www"))
    entry = world.item_status("www").to_json()
    for condition in entry["conditions"]:
        condition["message"] = f"Route 53 already has A (TTL 300, {THEIRS})."
    stored = world.unit.to_json()
    stored["status"]["recordSets"] = [entry]
    world.put(ZONE_UNITS, stored)
    world.start()
    assert THEIRS in world.message("www")
    await world.run()
    assert THEIRS not in world.message("www")
