"""Changes that move traffic between the members of a group are applied together, or not at all."""

from datetime import timedelta

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.adapter import RecordKey
from tests.libdnsapi.engine.zone.plan.names.groups import (
    DEFERRED,
    PROGRAMMED,
    member,
    publish,
    published,
    refuse,
    standing,
    stranger_puts,
)
from tests.libdnsapi.engine.zone.world import DOMAIN, World, leaving

ALL, NONE = {"weight": 100}, {"weight": 0}
PRIMARY, SECONDARY = {"failover": "Primary", "healthCheckID": "main"}, {"failover": "Secondary"}
NAMED = "Tried to create resource record set [name='www.example.com.', type='A', set-identifier='green'] but no"
REFUSALS = pytest.mark.parametrize("text", [NAMED, "Something is wrong."], ids=["named", "unnamed"])
ROLES = {
    "failover": (PRIMARY, SECONDARY),
    "weights": (ALL, NONE),
    "geolocation": ({"geolocation": {"country": "*"}}, {"geolocation": {"country": "DE"}}),
}


def warned(world: World) -> set[str]:
    entries = {name: world.item_status(name).warnings or () for name in world.all_programmed()}
    return {name for name, found in entries.items() if "OnlyStandbys" in [each.reason for each in found]}


@REFUSALS
@pytest.mark.parametrize(("main", "other"), ROLES.values(), ids=ROLES)
async def test_a_member_stays_while_a_new_one_is_refused(text: str, main: JsonObject, other: JsonObject) -> None:
    blue, spare = member("blue", main), member("spare", other)
    world = await published(blue, spare)
    refuse(world, "green", text)
    assert not await publish(world, leaving(blue), member("green", main), spare)
    assert (world.programmed("blue"), world.programmed("spare")) == (DEFERRED, PROGRAMMED)
    assert "/green " in world.message("blue")

    world.start()
    assert not await publish(world, leaving(blue), member("green", main), spare)
    refuse(world, "", "")
    world.clock.jump(timedelta(minutes=5))
    assert await publish(world, leaving(blue), member("green", main), spare) == [["-blue", "+green"]]


@REFUSALS
async def test_a_member_goes_as_soon_as_the_refused_one_is_deleted_too(text: str) -> None:
    world = await published(member("blue"), member("spare"))
    refuse(world, "green", text)
    assert not await publish(world, leaving(member("blue")), member("green"), member("spare"))
    assert await publish(world, leaving(member("blue")), leaving(member("green")), member("spare")) == [["-blue"]]


@REFUSALS
@pytest.mark.parametrize("blue", [member("blue", NONE, generation=2), leaving(member("blue", ALL))], ids=["0", "gone"])
async def test_no_half_of_a_shift_is_applied(text: str, blue: JsonObject) -> None:
    world = await published(member("blue", ALL), member("green", NONE))
    refuse(world, "green", text)
    assert not await publish(world, blue, member("green", ALL, generation=2))
    refuse(world, "", "")
    (batch,) = await publish(world, blue, member("green", {"weight": 99}, generation=3))
    assert {"-blue", "+green"} < set(batch)


async def test_a_shift_waits_for_the_second_object_of_the_same_apply() -> None:
    world = await published(member("blue", ALL), member("green", NONE))
    world.clock.jump(timedelta(seconds=30))
    await world.set_items(member("blue", NONE, generation=2), member("green", NONE))
    await world.step()
    world.clock.jump(timedelta(seconds=1))
    sent = await publish(world, member("blue", NONE, generation=2), member("green", ALL, generation=2))
    assert sent == [["-blue", "-green", "+blue", "+green"]]


async def test_a_refused_member_delays_neither_a_new_address_nor_the_return_of_a_lost_member() -> None:
    world = await published(member("blue"), member("lost"), member("old"))
    refuse(world, "green", NAMED)
    world.route53.remove(world.zone_id, RecordKey(f"www.{DOMAIN}", "A", "lost"))
    await world.annotate(reconcile_request="1")
    moved = {**member("blue", generation=2), "a": {"addresses": ["192.0.2.99"]}}
    sent = await publish(world, moved, member("green"), member("lost"), leaving(member("old")))
    assert sent == [["-blue", "+blue", "+lost"]]


@REFUSALS
@pytest.mark.parametrize("policy", ["failover", "weights"])
async def test_a_group_does_not_begin_with_its_standby_alone(text: str, policy: str) -> None:
    world, (main, other) = await published(), ROLES[policy]
    refuse(world, "green", text)
    await publish(world, member("green", main), member("spare", other))
    assert not standing(world)


@pytest.mark.parametrize("policy", ["failover", "weights"])
async def test_a_group_of_standbys_has_a_warning_until_anybody_adds_an_active_member(policy: str) -> None:
    world, (main, other) = World(parameters={"tags": {SHARED_TAG: "true"}}), ROLES[policy]
    await publish(world, member("blue", main), member("spare", other))
    assert not warned(world)
    await publish(world, leaving(member("blue", main)), member("spare", other))
    assert (warned(world), world.programmed("spare")) == ({"spare"}, PROGRAMMED)

    stranger_puts(world, member("theirs", main))
    await world.annotate(reconcile_request="1")
    await publish(world, member("spare", other))
    assert not warned(world)
