"""The new slices of a bulk are written once, with their results."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine._pacing_limits import OVERDUE, SMALL
from libdnsapi.engine._zone.observe.polling import pause_after
from libdnsapi.engine.errors import Failure
from tests.libdnsapi.engine.zoneunit.test_sending import SLICE, with_slice
from tests.libdnsapi.engine.zoneunit.world import SETTINGS, World, a, leaving

ITEMS = [a(f"n{number}") for number in range(SMALL + 1)]
SLICE_WRITES = ("replace", "zoneunitslices/status")
PENDING = "False ProviderChangePending"


async def pending(*items: JsonObject) -> World:
    world = await with_slice(*items)
    world.route53.auto_insync = False
    for _ in range(3):
        await world.step()
        world.clock.jump(timedelta(seconds=10))
    return world


@pytest.mark.parametrize("restarts", [False, True])
async def test_only_the_unit_says_that_a_bulk_is_pending(*, restarts: bool) -> None:
    world = await pending(*ITEMS)
    assert (world.aggregate(), world.kubernetes.writes()[SLICE_WRITES]) == (PENDING, 0)
    if restarts:
        world.start()
    world.route53.auto_insync = True
    await world.run()
    assert list(world.all_programmed().values()) == ["True Programmed"] * len(ITEMS)
    assert (len(world.route53.batches), world.kubernetes.writes()[SLICE_WRITES]) == (1, 1)


async def test_fewer_record_sets_are_no_bulk() -> None:
    world = await pending(*ITEMS[:SMALL])
    assert world.programmed("n0") == PENDING


async def test_another_namespace_in_the_same_batch_gets_its_status() -> None:
    world = await pending(*ITEMS, a("www") | {"recordSetNamespace": "other"})
    assert (world.programmed("www", "other"), world.programmed("n0")) == (PENDING, "")


async def test_a_bulk_that_is_overdue_gets_its_statuses() -> None:
    world = await pending(*ITEMS)
    world.clock.jump(OVERDUE)
    await world.step()
    assert list(world.all_programmed().values()) == [PENDING] * len(ITEMS)


async def test_a_record_set_that_is_deleted_before_its_first_status_leaves_the_provider() -> None:
    world = await pending(*ITEMS)
    await world.set_items(leaving(ITEMS[0]), *ITEMS[1:], resource=ZONE_UNIT_SLICES, key=SLICE)
    world.route53.auto_insync = True
    await world.run()
    assert len(world.route53.records(world.zone_id)) == SMALL
    assert world.item_status("n0").deletion_completed


@pytest.mark.parametrize(
    ("oldest", "newest", "took", "wait"),
    [(3, 0, None, 9), (40, 40, None, 15), (44, 40, 47, 7), (44, 5, 47, 15), (48, 48, 47, 2), (30, 0, 2, 15)],
)
def test_the_next_question_comes_when_the_newest_change_should_be_complete(
    oldest: int, newest: int, took: int | None, wait: int
) -> None:
    second = timedelta(seconds=1)
    assert pause_after(oldest * second, newest * second, took and took * second, SETTINGS) == wait * second


async def test_a_deletion_without_a_status_is_not_complete_while_the_provider_cannot_be_read() -> None:
    world = await pending(*ITEMS)
    await world.set_items(leaving(ITEMS[0]), *ITEMS[1:], resource=ZONE_UNIT_SLICES, key=SLICE)
    world.route53.fail("", Failure.UNAVAILABLE, times=1000)
    world.start()
    await world.step()
    assert not any(status.deletion_completed for status in world.item_statuses())
    world.route53.faults.clear()
    world.route53.auto_insync = True
    await world.run()
    assert len(world.route53.records(world.zone_id)) == SMALL
    assert world.item_status("n0").deletion_completed
