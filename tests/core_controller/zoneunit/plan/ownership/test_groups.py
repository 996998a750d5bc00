"""Members of a group: who may join, and the handover between a simple RecordSet and members."""

import pytest
from pydantic import JsonValue

from core_controller.zoneunit.snapshot import LedgerLimits
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from tests.core_controller.zoneunit.contracts import NOTE, contract, platform_with
from tests.core_controller.zoneunit.edits import forced, step
from tests.core_controller.zoneunit.objects import ZONE, Body, allow, namespace, record_set, renamed, zone
from tests.core_controller.zoneunit.reading import PROGRAMMED, WWW, items, message, words
from tests.core_controller.zoneunit.world import World

BLUE, GREEN, RED = (ObjectKey("platform", name) for name in ("blue", "green", "red"))
CONFLICT = ("False", "RecordSetConflict")
WRONG = {"addresses": ["no address"]}
LAYOUTS = pytest.mark.parametrize("limits", [None, LedgerLimits(inline=1, per_slice=1)], ids=["one object", "slices"])


def member(identifier: str, team: str = "platform", **spec: JsonValue) -> Body:
    return renamed(record_set("www", team, setIdentifier=identifier, **spec), identifier)


async def with_groups(*bodies: Body, limits: LedgerLimits | None = None) -> World:
    world = World(limits)
    provider = contract(setIdentifiers=True, schemas={"options": {"openAPIV3Schema": NOTE}})
    world.put(*platform_with(provider)[:-1], namespace("team", dns="yes"))
    world.put(zone(allowedRecordSets=[allow()]), *bodies)
    await world.settle()
    return world


def ledger(world: World) -> dict[str, RecordSetItem]:
    return {
        item.record_set_name: item for each in (world.unit(ZONE), *world.slices()) for item in each.spec.record_sets
    }


async def test_members_of_one_namespace_are_independent() -> None:
    world = await with_groups(member("blue"), member("green"))
    assert {name: item.set_identifier for name, item in ledger(world).items()} == {"blue": "blue", "green": "green"}
    assert words(world, BLUE) == words(world, GREEN) == PROGRAMMED
    assert "name=www setIdentifier=blue" in message(world, BLUE)

    await world.delete(RECORD_SETS, BLUE)
    await world.settle()
    assert items(world) == {"green": "live"}


@LAYOUTS
@pytest.mark.parametrize("red", [member("red", a=WRONG), renamed(member("green"), "red")], ids=["invalid", "repeated"])
async def test_a_member_stays_while_a_new_one_is_refused(limits: LedgerLimits | None, red: Body) -> None:
    world = await with_groups(member("blue"), member("green"), limits=limits)
    world.put(red)
    await world.delete(RECORD_SETS, BLUE)
    await world.settle()
    assert items(world) == {"blue": "waiting", "green": "live"}
    assert any("until RecordSet platform/red can replace it" in one.note for one in world.recorder.events)

    await world.delete(RECORD_SETS, RED)
    await world.settle()
    assert items(world) == {"green": "live"}


async def test_no_member_stays_for_a_refused_one_of_another_namespace() -> None:
    world = await with_groups(member("blue"), member("green"))
    world.put(member("red", "team", a=WRONG))
    await world.delete(RECORD_SETS, BLUE)
    await world.settle()
    assert items(world) == {"green": "live"}


async def test_a_deleted_member_names_a_new_one_in_another_slice_although_others_remain() -> None:
    world = await with_groups(member("blue"), member("green"), limits=LedgerLimits(inline=1, per_slice=1))
    world.put(member("red"))
    await world.delete(RECORD_SETS, BLUE)
    for _ in range(8):
        await step(world, provide=False)
    assert ledger(world)["blue"].replaced_by == "red"


async def test_new_options_and_deletions_wait_for_a_member_whose_edit_is_refused() -> None:
    world = await with_groups(member("blue"), member("green"), member("red"))
    await world.api.merge_patch(RECORD_SETS, GREEN, {"spec": {"a": WRONG}})
    await world.api.merge_patch(RECORD_SETS, BLUE, {"spec": {"options": {"note": "new"}}})
    await world.delete(RECORD_SETS, RED)
    await world.settle()
    assert (ledger(world)["blue"].options, items(world).get("red")) == (None, "live")
    assert "RecordSet platform/green " in message(world, BLUE)

    await world.api.merge_patch(RECORD_SETS, GREEN, {"spec": {"a": {"addresses": ["192.0.2.9"]}}})
    await world.settle()
    assert (ledger(world)["blue"].options, items(world).get("red")) == ({"note": "new"}, None)


@pytest.mark.parametrize(
    ("first", "second", "advice"),
    [
        (member("blue"), renamed(member("green", "team"), "second"), "must be in one namespace"),
        (member("blue"), renamed(member("blue"), "second"), "needs its own setIdentifier"),
        (member("blue"), renamed(record_set("www"), "second"), "delete all RecordSets with a setIdentifier"),
        (record_set("www"), renamed(member("blue"), "second"), "To switch without a gap, delete that RecordSet"),
    ],
)
async def test_a_record_set_that_cannot_join_is_told_why(first: Body, second: Body, advice: str) -> None:
    world = await with_groups(first)
    world.put(second)
    await world.settle()

    (key,) = (key for key in world.api.keys(RECORD_SETS) if key.name == "second")
    assert words(world, key)["Accepted"] == CONFLICT
    assert advice in message(world, key)
    assert "second" not in items(world)


async def test_a_provider_must_opt_in(served: World) -> None:
    served.put(member("blue"))
    await served.settle()

    assert words(served, BLUE)["Accepted"] == ("False", "InvalidProvider")
    assert message(served, BLUE).startswith("spec.setIdentifier: ")
    assert items(served) == {}


@pytest.mark.slow
@LAYOUTS
@pytest.mark.parametrize("restarts", [False, True], ids=["running", "restarting"])
async def test_all_members_are_in_the_ledger_before_the_simple_record_goes_and_the_reverse(
    limits: LedgerLimits | None, restarts: bool
) -> None:
    world = await with_groups(record_set("www"), limits=limits)
    group = (member("blue"), member("green"), member("red"))
    for old, bodies, new in (([WWW], group, [BLUE, GREEN, RED]), ([BLUE, GREEN, RED], [record_set("www")], [WWW])):
        world.put(*bodies)
        await world.settle()
        for key in old:
            assert items(world) == {each.name: "waiting" if each in old[: old.index(key)] else "live" for each in old}
            await world.delete(RECORD_SETS, key)
            for _ in range(8):
                if restarts:
                    world.restart()
                await step(world, provide=True)
                now = ledger(world)
                if going := [item for item in now.values() if item.is_leaving]:
                    assert {each.name for each in new} <= now.keys()
                    assert limits is None or all(item.replaced_by in {each.name for each in new} for item in going)
        await world.settle()
        assert items(world) == {each.name: "live" for each in new}


async def test_members_in_several_slices_are_seen_by_the_provider_before_the_simple_record_goes() -> None:
    world = await with_groups(record_set("www"), limits=LedgerLimits(inline=1, per_slice=1))
    world.put(member("blue"), member("green"))
    await world.delete(RECORD_SETS, WWW)
    for _ in range(8):
        await step(world, provide=False)
    assert items(world) == {"www": "live", "blue": "live", "green": "live"}

    await world.settle()
    assert items(world) == {"blue": "live", "green": "live"}


async def test_the_simple_record_stays_while_one_member_is_wrong() -> None:
    """Otherwise a member with weight 0 would get all traffic."""
    world = await with_groups(record_set("www"))
    world.put(member("blue", a={"addresses": ["no address"]}), member("green"), renamed(member("green"), "twin"))
    await world.delete(RECORD_SETS, WWW)
    await world.settle()
    assert items(world)["www"] == "waiting"
    assert any("until RecordSet platform/blue can replace it" in one.note for one in world.recorder.events)

    await world.delete(RECORD_SETS, BLUE)
    await world.settle()
    assert items(world) == {"green": "live"}


async def test_the_last_member_stays_until_a_new_one_is_in_the_ledger() -> None:
    world = await with_groups(member("blue"), limits=LedgerLimits(inline=1, per_slice=1))
    world.put(member("green", a={"addresses": ["no address"]}))
    await world.delete(RECORD_SETS, BLUE)
    await world.settle()
    assert items(world) == {"blue": "waiting"}

    world.put(member("red"))
    await world.delete(RECORD_SETS, GREEN)
    for _ in range(8):
        await step(world, provide=False)
    assert ledger(world)["blue"].replaced_by == "red"


async def test_a_claim_that_comes_back_with_another_identifier_gets_a_new_item() -> None:
    world = await with_groups(member("blue"))
    await forced(world, RECORD_SETS, BLUE)
    world.put(renamed(member("navy"), "blue"))
    await step(world, provide=False)
    assert (ledger(world)["blue"].set_identifier, items(world)) == ("blue", {"blue": "leaving"})

    await world.settle()
    assert (ledger(world)["blue"].set_identifier, words(world, BLUE)) == ("navy", PROGRAMMED)
