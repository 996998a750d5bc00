"""Route 53 lists pending changes, so the next change of a record does not wait for their propagation."""

from datetime import timedelta

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.testing.items import ns
from tests.libdnsapi.engine.zone.interruptions import KilledError, killed_at
from tests.libdnsapi.engine.zone.world import World, a, cname, leaving

WWW = "www.example.com"
PENDING, PROGRAMMED = "False ProviderChangePending", "True Programmed"


def version(number: int, address: int = 0) -> JsonObject:
    return a("www", f"192.0.2.{address or number}", generation=number)


async def propagating(*before: JsonObject) -> World:
    """Return a world in which these items are programmed, and no later change ends by itself."""
    world = World()
    await world.set_items(*before)
    await world.run()
    world.route53.auto_insync = False
    return world


async def change(world: World, *items: JsonObject, after: float = 5) -> None:
    world.clock.jump(timedelta(seconds=after))
    await world.step()
    world.quiet()
    await world.set_items(*items)
    await world.step()


async def wait(world: World, seconds: int) -> None:
    for _ in range(0, seconds, 5):
        world.clock.jump(timedelta(seconds=5))
        await world.step()


async def finish(world: World) -> None:
    world.route53.auto_insync = True
    await world.run()


def stored(world: World) -> list[str]:
    return [each.id for each in UnitState.parse(world.state()).pending_record_set_changes]


async def test_a_second_edit_is_sent_at_once_and_costs_one_call() -> None:
    world = await propagating(version(1))
    await change(world, version(2))
    await change(world, version(3))
    assert world.values(WWW) == ("192.0.2.3",)
    assert world.route53.calls == {"ChangeResourceRecordSets": 1}
    await finish(world)
    assert (world.programmed("www"), stored(world)) == (PROGRAMMED, [])


@pytest.mark.parametrize("adoption", [None, {"enabled": True, "whenMissing": "Create"}])
async def test_a_record_that_was_just_created_is_edited_without_a_read(adoption: JsonObject | None) -> None:
    world = await propagating()
    await change(world, {**version(1), "adoption": adoption})
    await change(world, {**version(2), "adoption": adoption})
    assert world.values(WWW) == ("192.0.2.2",)
    assert world.route53.calls == {"ChangeResourceRecordSets": 1}


async def test_an_item_is_sent_at_most_every_two_seconds() -> None:
    world = await propagating(version(1))
    sent = len(world.route53.batches)
    for number in range(2, 22):
        await change(world, version(number), after=0.5)
    assert len(world.route53.batches) - sent == 5
    world.clock.jump(await world.step())
    await world.step()
    assert world.values(WWW) == ("192.0.2.21",)
    assert len(stored(world)) == 1


async def test_the_way_back_to_the_old_content_is_not_programmed_before_the_newest_change_ends() -> None:
    world = await propagating(version(1))
    await change(world, version(2))
    (older,) = stored(world)
    await change(world, version(3, address=1))
    world.route53.make_insync(older)
    await wait(world, 60)
    assert (world.values(WWW), world.programmed("www")) == (("192.0.2.1",), PENDING)
    await finish(world)
    assert world.programmed("www") == PROGRAMMED


async def test_the_newest_change_alone_decides_and_the_older_one_is_never_asked_about() -> None:
    world = await propagating(version(1))
    await change(world, version(2))
    await change(world, version(3))
    (newer,) = stored(world)
    world.route53.make_insync(newer)
    await world.run()
    assert (world.programmed("www"), world.route53.calls["GetChange"]) == (PROGRAMMED, 1)


async def test_an_older_change_stays_for_its_other_records() -> None:
    world = await propagating()
    await change(world, version(1), a("mail"))
    await change(world, version(2), a("mail"))
    older, _ = stored(world)
    world.route53.make_insync(older)
    await wait(world, 20)
    assert world.all_programmed() == {"mail": PROGRAMMED, "www": PENDING}


async def test_a_record_that_is_created_and_deleted_leaves_nothing() -> None:
    world = await propagating()
    await change(world, version(1))
    await change(world, leaving(version(1)))
    await wait(world, 20)
    assert not world.route53.records(world.zone_id)
    assert not world.item_status("www").deletion_completed
    await finish(world)
    assert world.item_status("www").deletion_completed


async def test_the_type_of_a_record_that_was_just_created_changes_in_one_batch() -> None:
    world = await propagating()
    await change(world, version(1))
    await change(world, leaving(version(1)), cname("www", claim="new"))
    assert (world.values(WWW), world.values(WWW, "CNAME")) == (None, ("lb.example.net.",))
    assert world.route53.calls["ChangeResourceRecordSets"] == 1


async def test_a_successor_with_equal_content_waits_for_the_change_that_wrote_it() -> None:
    world = await propagating()
    await change(world, version(1))
    await change(world, leaving(version(1)), a("www", claim="new"))
    await wait(world, 20)
    assert (world.programmed("new"), world.item_status("www").deletion_completed) == (PENDING, None)
    await finish(world)
    assert (world.programmed("new"), world.item_status("www").deletion_completed) == (PROGRAMMED, True)
    assert not world.route53.calls["ChangeResourceRecordSets"]


async def test_a_strangers_edit_fails_the_swap_and_the_name_is_read() -> None:
    world = await propagating()
    await change(world, version(1))
    world.route53.put(world.zone_id, RecordSet(RecordKey(WWW, "A"), 300, ("198.51.100.9",)))
    await change(world, version(2))
    assert world.values(WWW) == ("198.51.100.9",)
    assert world.route53.calls == {"ChangeResourceRecordSets": 1, "ListResourceRecordSets": 1}
    await wait(world, 5)
    assert world.values(WWW) == ("192.0.2.2",)


async def test_a_refused_edit_takes_nothing_from_the_pending_change() -> None:
    world = await propagating()
    await change(world, version(1))
    first = stored(world)
    world.route53.refuse = lambda each: f"Bad value for {WWW}." if "192.0.2.2" in each.record_set.values else ""
    await change(world, version(2))
    assert (stored(world), world.programmed("www")) == (first, "False ProviderInvalidRequest")
    await change(world, leaving(version(2)))
    assert not world.route53.records(world.zone_id)


async def test_an_unanswered_call_holds_up_the_next_edit_for_half_a_minute() -> None:
    world = await propagating()
    await change(world, version(1))
    world.route53.fail("ChangeResourceRecordSets", Failure.UNKNOWN_OUTCOME, applied=True)
    await change(world, version(2))
    await change(world, version(3))
    await wait(world, 20)
    assert world.values(WWW) == ("192.0.2.2",)
    await wait(world, 10)
    assert world.values(WWW) == ("192.0.2.3",)
    assert len(stored(world)) == 1


async def test_after_a_crash_before_the_second_intent_the_first_change_proves_ownership() -> None:
    world = await propagating()
    await change(world, version(1))
    world.start()
    await change(world, version(2))
    assert world.values(WWW) == ("192.0.2.2",)


@pytest.mark.parametrize("arrives", [False, True])
async def test_after_a_crash_before_the_second_answer_either_content_is_ours(*, arrives: bool) -> None:
    world = await propagating()
    await change(world, version(1))
    killed_at(world, 1, arrives=arrives)
    with pytest.raises(KilledError):
        await change(world, version(2))
    world.sync()
    world.start()
    await wait(world, 40)
    assert (world.values(WWW), world.programmed("www")) == (("192.0.2.2",), PENDING)
    await finish(world)
    assert (world.programmed("www"), len(world.route53.batches)) == (PROGRAMMED, 2)


async def test_after_a_later_crash_nothing_is_sent_again() -> None:
    world = await propagating()
    await change(world, version(1))
    await change(world, version(2))
    world.start()
    await wait(world, 20)
    assert world.programmed("www") == PENDING
    await finish(world)
    assert (world.programmed("www"), len(world.route53.batches)) == (PROGRAMMED, 2)


async def test_new_name_servers_of_a_child_are_no_drift_although_the_generation_stays() -> None:
    world = await propagating(ns("team"))
    world.claim("team-ns")
    await change(world, ns("team", "ns2.example.net"))
    assert (world.values("team.example.com", "NS"), world.programmed("team-ns")) == (("ns2.example.net.",), PENDING)
    assert world.reasons() == ["Route53RecordSetChangeSubmitted"]
