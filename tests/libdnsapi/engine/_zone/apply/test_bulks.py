"""The slices of a bulk are written once, with their results."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine._pacing_limits import COLLECTING_EDITS_END, OVERDUE, SMALL
from libdnsapi.engine._zone.observe.polling import pause_after
from libdnsapi.engine.errors import Failure
from tests.libdnsapi.engine._zone.apply.test_sending import SLICE, with_slice
from tests.libdnsapi.engine._zone.world import SETTINGS, World, a, item, leaving

ITEMS = [a(f"n{number}") for number in range(SMALL + 1)]
EDITED = [a(f"n{number}", "192.0.2.2", generation=2) for number in range(SMALL + 1)]
SLICE_WRITES = ("replace", "zoneunitslices/status")
PENDING = "False ProviderChangePending"


async def pending(*items: JsonObject) -> World:
    return await while_pending(await with_slice(*items))


async def edited(*others: JsonObject) -> World:
    world = await with_slice(*ITEMS, *others)
    await world.run()
    await world.set_items(*EDITED, *others, resource=ZONE_UNIT_SLICES, key=SLICE)
    world.quiet()
    return await while_pending(world)


async def while_pending(world: World) -> World:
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


@pytest.mark.parametrize("restarts", [False, True])
async def test_only_the_unit_says_that_many_edits_are_pending(*, restarts: bool) -> None:
    world = await edited()
    assert (world.aggregate(), world.kubernetes.writes()[SLICE_WRITES]) == (PENDING, 0)
    [metric] = world.metrics.record_sets.collect()
    assert {each.labels["state"]: each.value for each in metric.samples if each.value} == {"pending": len(ITEMS)}
    if restarts:
        world.start()
    world.route53.auto_insync = True
    await world.run()
    assert {status.observed_generation for status in world.item_statuses()} == {2}
    assert (world.aggregate(), world.kubernetes.writes()[SLICE_WRITES]) == ("True Programmed", 1)


async def test_edits_that_are_overdue_get_their_statuses() -> None:
    world = await edited()
    world.clock.jump(OVERDUE)
    await world.step()
    assert list(world.all_programmed().values()) == [PENDING] * len(ITEMS)


async def test_a_delegation_beside_a_bulk_does_not_wait_for_the_generation_of_its_slice() -> None:
    world = await edited(item("child", "NS", ttl=300, ns={"nameServers": ["ns.example.net"]}))
    stored = world.stores.slices.get(SLICE)
    assert stored is not None
    assert stored.status.observed_generation == stored.metadata.generation


async def test_the_last_edits_of_a_bulk_are_sent_a_moment_after_they_arrive() -> None:
    world = await with_slice(*ITEMS)
    await world.run()
    for items in ((EDITED[0], *ITEMS[1:]), EDITED):
        await world.set_items(*items, resource=ZONE_UNIT_SLICES, key=SLICE)
        await world.step()
    assert world.values("n1.example.com") == ("192.0.2.1",)
    world.clock.jump(COLLECTING_EDITS_END)
    await world.step()
    assert world.values("n1.example.com") == ("192.0.2.2",)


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


@pytest.mark.parametrize(("seconds", "sizes"), [(1, [21, 1, 40]), (5, [21, 41])])
async def test_a_small_change_goes_without_a_bulk_that_is_still_collected(seconds: int, sizes: list[int]) -> None:
    world = await with_slice(*ITEMS)
    world.route53.auto_insync = False
    await world.step()
    world.clock.jump(timedelta(seconds=seconds))
    more = [*(a(f"m{number}") for number in range(40)), a("quiet") | {"recordSetNamespace": "quiet"}]
    await world.set_items(*ITEMS, *more, resource=ZONE_UNIT_SLICES, key=SLICE)
    await while_pending(world)

    assert [len(changes) for _, changes in world.route53.batches] == sizes
