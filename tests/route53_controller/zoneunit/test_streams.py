"""In a stream of edits, one write stores the id of a change and the intent of the next."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.zoneunit.state import UnitState
from tests.route53_controller.zoneunit.test_reading_gives_way import Journal
from tests.route53_controller.zoneunit.test_sending import SLICE, with_slice
from tests.route53_controller.zoneunit.world import UNIT, World, a, leaving


async def streaming(*items: JsonObject) -> World:
    """Return a zone that is about to send these items, and gets another one during that call."""
    world = await with_slice(a("old"))
    await world.run()
    await world.set_items(*items, resource=ZONE_UNIT_SLICES, key=SLICE)

    async def edit() -> None:
        await world.set_items(*items, a("second"), resource=ZONE_UNIT_SLICES, key=SLICE)
        world.reconciler.hurry(UNIT)

    Journal(world, "change", edit)
    world.quiet()
    return world


def answered(world: World) -> list[bool]:
    return [bool(change.id) for change in UnitState.parse(world.state()).pending_record_set_changes]


async def test_two_batches_cost_three_writes() -> None:
    world = await streaming(a("old"), a("first"))
    world.clock.jump(await world.step())
    await world.step()
    assert answered(world) == [True, True]
    assert world.kubernetes.writes()[("replace", "zoneunits/status")] == 3


@pytest.mark.parametrize("restarts", [False, True])
async def test_a_record_whose_change_id_was_not_stored_is_ours_and_created_once(*, restarts: bool) -> None:
    world = await streaming(a("old"), a("first"))
    await world.step()
    assert answered(world) == [False]
    if restarts:
        world.start()
    await world.run()
    assert list(world.all_programmed().values()) == ["True Programmed"] * 3
    assert world.route53.calls["ChangeResourceRecordSets"] == 2


async def test_the_id_is_stored_soon_also_if_no_batch_can_follow() -> None:
    world = await streaming(a("old"), a("first"))
    await world.step()
    world.route53.budget, world.route53.auto_insync = 0, False
    world.clock.jump(timedelta(seconds=3))
    await world.step()
    assert answered(world) == [True]


async def test_a_deletion_is_stored_at_once_because_the_guard_counts_it() -> None:
    world = await streaming(leaving(a("old")))
    await world.step()
    assert answered(world) == [True]


async def test_the_intent_of_a_refused_batch_leaves_at_once() -> None:
    world = await streaming(a("old"), a("first"))
    world.route53.fail("ChangeResourceRecordSets", Failure.THROTTLED)
    await world.step()
    assert answered(world) == []
