"""In shared and protected zones, allow-marker-adoption permits the adoption by its marker settings, and no other."""

import json

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance._markers import THEIRS
from tests.libdnsapi.engine.zone.items import protect, publish
from tests.libdnsapi.engine.zone.plan.names.marked_members import (
    CONFLICT,
    NOT_MARKED,
    PROGRAMMED,
    TAKES_OVER,
    marker,
    record,
    written,
)
from tests.libdnsapi.engine.zone.world import World, a

PROD = json.dumps({"txtOwnerId": "prod"})
guards = pytest.mark.parametrize("guard", ["shared", "protected"])


async def make_zone(guard: str, *, is_marked: bool = True) -> World:
    world = await written(record(""), *([marker("")] if is_marked else []), shared=guard == "shared")
    if guard == "protected":
        await protect(world)
    return world


async def permit(world: World, value: str) -> None:
    await world.annotate(allow_marker_adoption=value)
    await world.run()


@guards
async def test_a_waiting_takeover_follows_the_permission_at_once(guard: str) -> None:
    world = await make_zone(guard)
    await publish(world, a("shop", adoption=TAKES_OVER))
    await permit(world, json.dumps({"txtOwnerId": "other"}))
    assert world.programmed("shop") == CONFLICT

    await permit(world, json.dumps([{"txtOwnerId": "other"}, {"txtOwnerId": "prod", "txtPrefix": ""}]))
    assert world.programmed("shop") == PROGRAMMED


@guards
async def test_the_marker_is_read_again_when_the_permission_comes(guard: str) -> None:
    world = await make_zone(guard)
    await publish(world, a("shop", "192.0.2.66", adoption=TAKES_OVER))
    world.route53.put(world.zone_id, marker("", THEIRS))

    await permit(world, PROD)

    assert (world.programmed("shop"), world.route53.batches) == (NOT_MARKED, [])


@guards
@pytest.mark.parametrize(
    "adoption",
    [
        {"enabled": True},
        {"enabled": True, "whenDifferent": "Overwrite"},
        {"enabled": True, "marker": {"txtOwnerId": "prod", "txtWildcardReplacement": "any"}},
    ],
)
async def test_no_other_adoption_is_permitted(guard: str, adoption: JsonObject) -> None:
    world = await make_zone(guard)
    await permit(world, PROD)

    await publish(world, a("shop", adoption=adoption))

    assert world.programmed("shop") == CONFLICT
    assert (world.item_status("shop").adoptable is None) == (guard == "shared")


@guards
async def test_a_record_without_a_marker_needs_a_confirmation_and_no_wider_permission(guard: str) -> None:
    world = await make_zone(guard, is_marked=False)
    await permit(world, PROD)
    await publish(world, a("shop", adoption=TAKES_OVER))
    assert world.programmed("shop") == NOT_MARKED

    await world.annotate(confirm_adoptions=world.item_status("shop").adoptable.token)
    await world.run()

    assert world.programmed("shop") == PROGRAMMED


async def test_a_shared_zone_names_the_value_that_permits_the_takeover() -> None:
    world = await make_zone("shared")
    await publish(world, a("shop", adoption=TAKES_OVER))

    _, _, step = world.message("shop").partition("dns.appthrust.io/allow-marker-adoption with ")
    await permit(world, step.partition(", in one cluster")[0])

    assert world.programmed("shop") == PROGRAMMED
