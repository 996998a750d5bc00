"""The deletion guard of a protected Zone, at the default limits. The tests play core's part."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, JsonObject
from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.ledger.zone_size import would_hold
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.items import UNIT, a, cname, leaving, ns, txt
from libdnsapi.testing.world import ZoneWorld
from tests.libdnsapi.engine.zone.plan.sending.holds import (
    OVER_A_DAY,
    TERMINATING,
    TWELVE,
    due,
    held,
    play,
    protect,
    waiting,
    zone_with,
)
from tests.libdnsapi.testing.setups import setup_of

PREVIEWS = [a(f"preview{number}") for number in range(20)]


async def confirm(world: ZoneWorld) -> None:
    await world.annotate(confirm_deletions=world.held_deletions().token)
    await world.run()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("size", "deleted", "is_held"), [(4, 4, False), (5, 5, True), (12, 6, False), (12, 7, True), (100, 100, True)]
)
async def test_a_hold_shows_before_anything_is_due_as_a_plan_predicts(size: int, deleted: int, is_held: bool) -> None:
    items = [a(f"n{number}") for number in range(size)]
    world = await zone_with(*items)
    published = world.unit.spec.record_sets
    assert would_hold(world.unit, published, published[:deleted], world.clock.now()) is is_held

    await play(world, *waiting(world, items[:deleted]), *items[deleted:])
    assert held(world) == (deleted if is_held else 0)
    await play(world, *due(world, items[:1]), *waiting(world, items[1:deleted]), *items[deleted:])
    assert await world.has(items[0]) is is_held


async def test_waiting_deletions_count_together_for_the_limits_too() -> None:
    world = await zone_with(*TWELVE, max_delete_count=2, max_delete_percent=10)
    await play(world, *due(world, TWELVE[:1]), *waiting(world, TWELVE[1:3]), *TWELVE[3:])
    await world.check(*TWELVE)
    assert held(world) == 3


async def test_a_terminating_namespace_counts_at_once() -> None:
    world = await zone_with(*TWELVE)
    world.put(NAMESPACES, TERMINATING)
    await play(world, *due(world, TWELVE[:1]), *TWELVE[1:])
    await world.check(*TWELVE)


@pytest.mark.parametrize(("hours", "count"), [(23, 1), (25, 0)])
async def test_deletions_of_the_last_day_count_after_a_restart(hours: int, count: int) -> None:
    world = await zone_with(*TWELVE)
    await play(world, *due(world, TWELVE[:6]), *TWELVE[6:])
    await play(world, *TWELVE[6:], PREVIEWS[0])
    settled = world.unit
    world.start()
    await world.pass_time(timedelta(hours=hours))
    assert world.unit == settled

    await play(world, *waiting(world, TWELVE[6:7]), *TWELVE[7:])
    assert held(world) == count
    await world.pass_time(OVER_A_DAY)
    assert held(world) == count


async def test_a_confirmation_lasts_until_the_records_are_due_and_resets_the_size() -> None:
    world = await zone_with(*TWELVE)
    await play(world, *due(world, TWELVE[:6]), *TWELVE[6:])
    await play(world, *waiting(world, TWELVE[6:8]), *TWELVE[8:])
    await confirm(world)
    await world.check(*TWELVE[6:])
    await play(world, *due(world, TWELVE[6:8]), *waiting(world, TWELVE[8:]))
    await play(world, *due(world, TWELVE[8:]))
    await world.check()


async def test_a_confirmation_does_not_cover_a_record_that_came_back() -> None:
    world = await zone_with(*TWELVE)
    await play(world, *waiting(world, TWELVE))
    await confirm(world)
    await play(world, *TWELVE)
    await world.pass_time(timedelta(seconds=1))
    await play(world, *due(world, TWELVE))
    await world.check(*TWELVE)


async def test_a_hold_ends_record_by_record_and_keeps_the_last_one() -> None:
    world = await zone_with(*TWELVE)
    for back in range(13):
        await play(world, *TWELVE[:back], *due(world, TWELVE[back:]))
        assert held(world) == 12 - back
    await world.check(*TWELVE)


async def test_edits_pass_a_hold_and_removing_the_protection_does_not_end_it() -> None:
    world = await zone_with(*TWELVE)
    await play(world, TWELVE[0], *waiting(world, TWELVE[1:]))
    await protect(world, on=False)
    edited = a("n0", "192.0.2.9", generation=2)
    await play(world, edited, *due(world, TWELVE[1:]))
    await world.check(edited, *TWELVE[1:])
    assert "apply their manifests again" in world.zone_message()


async def test_a_hold_shows_during_a_pause() -> None:
    world = await zone_with(*TWELVE)
    await world.annotate(paused="true")
    await play(world, *waiting(world, TWELVE))
    assert held(world) == 12


@pytest.mark.slow
@pytest.mark.parametrize(("zone_hours", "hours", "count"), [(25, 23, 0), (25, 25, 20), (2, 2, 20), (20, 5, 0)])
async def test_young_record_sets_count_only_in_a_young_zone(zone_hours: int, hours: int, count: int) -> None:
    world = await zone_with(*TWELVE, age=timedelta(hours=zone_hours))
    await play(world, *TWELVE, *PREVIEWS)
    world.start()
    await world.pass_time(timedelta(hours=hours))
    deleted = waiting(world, PREVIEWS)
    await play(world, *TWELVE, *deleted)
    await world.pass_time(OVER_A_DAY)
    await play(world, *TWELVE, *map(leaving, deleted))
    assert held(world) == count


async def test_young_record_sets_do_not_hide_the_loss_of_old_ones() -> None:
    world = await zone_with(*TWELVE)
    await play(world, *TWELVE, *PREVIEWS)
    await play(world, *waiting(world, TWELVE), *PREVIEWS)
    assert held(world) == 12


async def test_record_sets_from_before_the_protection_count() -> None:
    world = await zone_with()
    await protect(world, on=False)
    await play(world, *TWELVE)
    assert "deletionGuard" not in world.state()
    await protect(world)
    await play(world, *waiting(world, TWELVE))
    assert held(world) == 12


async def test_adopted_record_sets_count_even_if_we_have_just_created_them() -> None:
    world = await zone_with()
    await play(world, *TWELVE)
    await play(world)
    await world.annotate(allow_adoption="true")
    await play(world, *({**item, "adoption": {"enabled": True}} for item in TWELVE))
    await play(world, *waiting(world, TWELVE))
    assert held(world) == 12


@pytest.mark.parametrize(("hours", "count"), [(1, 0), (25, 12)])
@pytest.mark.parametrize("new", [a("x"), a("x", "192.0.2.9"), cname("x")])
async def test_a_takeover_is_no_deletion_and_keeps_the_age(new: JsonObject, hours: int, count: int) -> None:
    world = await zone_with()
    await play(world, *TWELVE)
    await world.pass_time(timedelta(hours=hours))
    heirs = [{**new, "name": item["name"], "recordSetName": f"new-{item['name']}"} for item in TWELVE]
    old = [{**item, "yieldsTo": "app", "replacedBy": f"new-{item['name']}"} for item in TWELVE]
    await play(world, *due(world, old), *heirs)
    await world.check(*heirs)
    assert held(world) == 0
    await play(world, *waiting(world, heirs))
    assert held(world) == count


async def test_retained_record_sets_are_no_deletions() -> None:
    world = await zone_with(*TWELVE)
    await play(world, *due(world, TWELVE[:1]), *TWELVE[1:])
    await play(world, *due(world, TWELVE[1:2]), TWELVE[2])
    await world.check(*TWELVE[2:])


async def test_challenges_are_neither_counted_nor_held() -> None:
    challenges = [txt(f"_acme-challenge.n{number}", claim=f"c{number}") for number in range(20)]
    world = await zone_with(*TWELVE, *challenges, max_delete_count=2, max_delete_percent=20)
    await play(world, *TWELVE, *map(leaving, challenges[:5]), *challenges[5:])
    await play(world, *due(world, TWELVE[:1]), *TWELVE[1:], *challenges[5:])
    assert held(world) == 0
    await play(world, *due(world, TWELVE[1:3]), *TWELVE[3:], *map(leaving, challenges[5:]))
    await world.check(*TWELVE[1:])
    assert held(world) == 2


@pytest.mark.parametrize(
    ("why", "limit", "stays"), [("Withdrawal", 100, False), ("Withdrawal", 3, True), ("Immediate", 100, True)]
)
async def test_only_the_limits_stop_a_withdrawn_delegation(why: str, limit: int, stays: bool) -> None:
    world = await zone_with(*TWELVE, ns("child"), max_delete_count=limit)
    await play(world, *waiting(world, TWELVE), ns("child"))
    await play(world, *waiting(world, TWELVE), leaving(ns("child", skipsDelay=why)))
    assert (await world.has(ns("child")), held(world)) == (stays, 12 + stays)


@pytest.mark.slow
@pytest.mark.parametrize("size", [1, 120])
async def test_a_zone_that_is_deleted_with_its_records_waits_for_one_confirmation(size: int) -> None:
    items = [a(f"n{number}") for number in range(size)]
    world = await deleting_class(*items)
    metadata = {**TERMINATING["metadata"], "namespace": UNIT.namespace, "name": UNIT.name}
    world.put(ZONES, {"metadata": metadata, "spec": {}})
    await play(world, *waiting(world, items))
    assert held(world) == size
    await world.delete_unit()
    await world.pass_time(OVER_A_DAY)
    await play(world, *due(world, items))
    await world.check(*items)
    await confirm(world)
    assert world.is_released


@pytest.mark.parametrize("mark", [{"deletionRequested": True}, {"allowed": False, "kept": True}])
async def test_a_deleted_ledger_waits_for_core_and_then_holds_records_without_a_claim(mark: JsonObject) -> None:
    world = await deleting_class(a("www"))
    await world.delete_unit()
    await world.run()
    assert not world.is_released
    await play(world, a("www") | mark)
    await world.check(a("www"))
    await confirm(world)
    assert world.is_released


async def deleting_class(*items: JsonObject) -> TestedZone:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.CONTENT, atomic=True, creates_zones=True)), deletes=True)
    await protect(world)
    await play(world, *items)
    return world
