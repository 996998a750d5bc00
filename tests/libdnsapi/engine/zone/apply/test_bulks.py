"""The slices of a bulk are written once, with their results."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.engine.budget.pacing_limits import BETWEEN_EDITS, COLLECTED_END, OVERDUE, SMALL
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.zone.memory.ledger_cache import LedgerCache
from libdnsapi.engine.zone.observe.polling import pause_after
from tests.libdnsapi.engine.zone.slices import SLICE, with_slice
from tests.libdnsapi.engine.zone.world import SETTINGS, World, a, item, leaving, slice_document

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
    world.clock.jump(COLLECTED_END)
    await world.step()
    assert world.values("n1.example.com") == ("192.0.2.2",)


@pytest.mark.parametrize(("count", "sizes"), [(SMALL + 1, [1, SMALL + 1]), (SMALL, [1])])
async def test_only_a_bulk_of_new_records_is_sent_a_moment_after_it_arrives(count: int, sizes: list[int]) -> None:
    world = await with_slice(a("www"))
    world.route53.auto_insync = False
    await world.step()
    await world.set_items(a("www"), *ITEMS[:count], resource=ZONE_UNIT_SLICES, key=SLICE)
    await world.step()
    assert len(world.route53.batches) == 1

    world.clock.jump(COLLECTED_END)
    await world.step()
    assert [len(changes) for _, changes in world.route53.batches] == sizes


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


def quiet_item(generation: int) -> JsonObject:
    return a("quiet", f"192.0.2.{generation}", generation=generation) | {"recordSetNamespace": "quiet"}


async def beside_a_pending_bulk() -> World:
    """Return a world with a quiet team's record, in which the first batch of a bulk has just been sent."""
    world = await with_slice()
    await world.set_items(quiet_item(1))
    await world.run()
    world.clock.jump(timedelta(minutes=1))
    world.route53.auto_insync = False
    world.route53.batches.clear()
    await world.set_items(*ITEMS, resource=ZONE_UNIT_SLICES, key=SLICE)
    await world.step()
    return world


async def grow_bulk(world: World, size: int) -> None:
    more = (a(f"m{number}") for number in range(size))
    await world.set_items(*ITEMS, *more, resource=ZONE_UNIT_SLICES, key=SLICE)


def list_batch_sizes(world: World) -> list[int]:
    """Return the number of names in each batch."""
    return [len({change.record_set.key.name for change in changes}) for _, changes in world.route53.batches]


async def test_an_edit_goes_before_a_bulk_that_is_due() -> None:
    world = await beside_a_pending_bulk()
    world.clock.jump(timedelta(seconds=5))
    await grow_bulk(world, 40)
    await world.set_items(quiet_item(2))
    await world.step()
    assert list_batch_sizes(world) == [21, 1, 40]


async def test_edits_do_not_begin_the_collection_of_a_bulk_again() -> None:
    world = await beside_a_pending_bulk()
    world.clock.jump(timedelta(seconds=3))
    await grow_bulk(world, 59)
    await world.set_items(quiet_item(2))
    await world.step()
    assert list_batch_sizes(world) == [21, 1]

    world.clock.jump(timedelta(seconds=2))
    await grow_bulk(world, 60)
    await world.step()
    assert list_batch_sizes(world) == [21, 1, 60]


async def test_a_bulk_that_was_overtaken_leaves_with_the_next_edit() -> None:
    world = await beside_a_pending_bulk()
    world.clock.jump(timedelta(seconds=5))
    await world.set_items(quiet_item(2))
    await world.step()
    world.clock.jump(BETWEEN_EDITS)
    await grow_bulk(world, 40)
    await world.set_items(quiet_item(3))
    await world.step()
    assert list_batch_sizes(world) == [21, 1, 41]


@pytest.mark.parametrize("request_name", ["get", "merge_patch"], ids=["its live check", "its finalizer"])
async def test_an_edit_that_arrives_before_the_intent_of_a_bulk_goes_first(
    request_name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    world = await beside_a_pending_bulk()
    world.clock.jump(timedelta(seconds=5))
    second = slice_document("second")
    second["spec"]["recordSets"] = [a(f"m{number}") for number in range(40)]  # type: ignore[index,call-overload]
    world.put(ZONE_UNIT_SLICES, second)
    request = getattr(world.kubernetes, request_name)

    async def edit_meanwhile(resource: ResourceType, key: ObjectKey, *more: JsonObject) -> bytes:
        if key.name == "second":
            monkeypatch.undo()
            await world.set_items(quiet_item(2))
        return await request(resource, key, *more)

    monkeypatch.setattr(world.kubernetes, request_name, edit_meanwhile)
    await world.step()
    assert list_batch_sizes(world) == [21, 1, 40]


def test_a_batch_gives_way_to_edits_only_once() -> None:
    cache = LedgerCache(has_new_edit=True)
    assert [cache.give_way(), cache.give_way()] == [True, False]
    cache.bulk_sent()
    assert cache.give_way()


async def test_a_stream_of_deletions_is_collected_and_an_edit_leaves_without_it() -> None:
    items = [a(f"n{number}") for number in range(30)]
    world = await with_slice(*items)
    await world.set_items(quiet_item(1))
    await world.run()
    world.clock.jump(timedelta(minutes=1))
    world.route53.auto_insync = False
    world.route53.batches.clear()

    for deleted in (21, 24, 27, 30):
        await world.set_items(*map(leaving, items[:deleted]), *items[deleted:], resource=ZONE_UNIT_SLICES, key=SLICE)
        if deleted == 27:
            await world.set_items(quiet_item(2))
        await world.step()
        world.clock.jump(timedelta(seconds=0.5))
    assert list_batch_sizes(world) == [21, 1]

    world.clock.jump(timedelta(seconds=0.5))
    await world.step()
    assert list_batch_sizes(world) == [21, 1, 9]
