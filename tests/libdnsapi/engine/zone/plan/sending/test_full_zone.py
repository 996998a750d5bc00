"""How the engine fills the room of a zone."""

from collections.abc import Sequence
from datetime import timedelta
from unittest.mock import patch

import pytest

from libdnsapi.engine.zone import reconciler
from libdnsapi.engine.zone.plan import planner
from libdnsapi.engine.zone.plan.names import records
from route53_controller.aws.api import ChangeAction, ChangeInfo, RecordSetChange
from tests.libdnsapi.engine.zone.items import alias
from tests.libdnsapi.engine.zone.world import DOMAIN, World, a
from tests.simulation.world.quota import FULL_ZONE


async def open_zone(room: int) -> tuple[World, list[float]]:
    """Return a zone with the record www and this much room, and the times of its refusals."""
    world, refused_at = World(), list[float]()
    await world.set_items(a("www"))
    await world.run()
    answer, limit = world.route53.change_record_sets, len(world.route53.zones[world.zone_id].records) + room

    async def change_record_sets(zone_id: str, changes: Sequence[RecordSetChange]) -> ChangeInfo:
        growth = sum(1 if each.action is ChangeAction.CREATE else -1 for each in changes)
        if len(world.route53.zones[zone_id].records) + growth > limit:
            refused_at.append(world.clock.monotonic())
            error = FULL_ZONE["route53"]()
            raise error
        return await answer(zone_id, changes)

    world.route53.change_record_sets = change_record_sets  # type: ignore[method-assign]
    return world, refused_at


@pytest.mark.slow
async def test_a_large_flood_gets_all_the_room_with_fewer_than_ten_refusals_a_minute() -> None:
    world, refused_at = await open_zone(60)
    await world.set_items(a("www"), *(a(f"n{number}") for number in range(180)))
    await world.pass_time(timedelta(minutes=3))
    assert list(world.all_programmed().values()).count("True Programmed") == 61
    assert all(late - early > 60 for early, late in zip(refused_at, refused_at[9:], strict=False))


async def test_an_edit_into_an_alias_waits_with_its_new_target() -> None:
    world, _ = await open_zone(0)
    await world.set_items(alias("www", "A", "lb", world.zone_id, "www") | {"observedGeneration": 2}, a("lb"))
    await world.run()
    assert "the zone is full" in world.message("www")


async def test_an_edit_into_an_alias_waits_with_a_target_that_has_waited_before() -> None:
    world, _ = await open_zone(0)
    await world.set_items(a("www"), a("lb"))
    await world.run()
    await world.set_items(alias("www", "A", "lb", world.zone_id, "www") | {"observedGeneration": 2}, a("lb"))
    await world.run(settled=timedelta(seconds=3))
    assert "the zone is full" in world.message("www")


async def test_an_edit_is_sent_at_once_and_plans_no_name_that_waits_for_room() -> None:
    world, refused_at = await open_zone(0)
    flood = [a(f"n{number}") for number in range(30)]
    await world.set_items(a("www"), *flood)
    await world.run(settled=timedelta(seconds=10))
    with (
        patch.object(reconciler, "make_plan", planner.make_plan),  # the fixture's comparison plans all names
        patch.object(records, "decide_name", wraps=records.decide_name) as decide,
    ):
        await world.set_items(a("www", "192.0.2.77") | {"observedGeneration": 2}, *flood)
        world.clock.jump(timedelta(seconds=0.1))
        await world.step()
    assert world.values(f"www.{DOMAIN}") == ("192.0.2.77",)
    assert len({call.args[1].name for call in decide.call_args_list}) == 1

    trials = len(refused_at)
    world.clock.jump(timedelta(seconds=30))
    await world.step()
    assert len(refused_at) == trials + 1


async def test_a_name_that_waits_for_room_reports_a_pause_at_once() -> None:
    world, _ = await open_zone(0)
    await world.set_items(a("www"), a("lb"))
    await world.run()
    await world.annotate(paused="true")
    await world.step()
    assert "paused" in world.message("lb")
