"""Members of one name and type at Route 53: independent while they fit together, and one batch when they must be."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.errors import Failure
from tests.libdnsapi.engine.zone.plan.names.groups import (
    CONFLICT,
    DEFERRED,
    PROGRAMMED,
    member,
    publish,
    published,
    refuse,
    standing,
    stranger_puts,
)
from tests.libdnsapi.engine.zone.world import DOMAIN, UNIT, World, a, cname, leaving, slice_document

SIMPLE = a("www", claim="simple")


async def test_members_are_created_edited_and_deleted_one_by_one() -> None:
    world = await published(member("blue"), member("green"))
    heavier = member("blue", {"weight": 9}, generation=2)
    assert await publish(world, heavier, member("green")) == [["-blue", "+blue"]]
    assert await publish(world, heavier, leaving(member("green"))) == [["-green"]]
    assert world.programmed("blue") == PROGRAMMED


async def test_two_ttl_edits_become_one_batch_and_the_first_waits_without_a_call() -> None:
    world = await published(member("blue"), member("green"))
    world.quiet()
    await publish(world, member("blue", ttl=60, generation=2), member("green"))
    assert world.all_programmed() == {"blue": CONFLICT, "green": PROGRAMMED}
    assert not world.route53.calls
    sent = await publish(world, member("blue", ttl=60, generation=2), member("green", ttl=60, generation=2))
    assert sent == [["-blue", "-green", "+blue", "+green"]]


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (
            ({"failover": "Primary", "healthCheckID": "main"}, {"failover": "Secondary"}),
            ({"failover": "Secondary"}, {"failover": "Primary", "healthCheckID": "main"}),
        ),
        (({"weight": 1}, {"weight": 2}), ({"latencyRegion": "eu-west-1"}, {"latencyRegion": "us-east-1"})),
    ],
    ids=["roles", "policy"],
)
async def test_a_group_changes_in_one_batch(before: tuple[JsonObject, ...], after: tuple[JsonObject, ...]) -> None:
    world = await published(member("blue", before[0]), member("green", before[1]))
    assert not await publish(world, member("blue", after[0], generation=2), member("green", before[1]))
    sent = await publish(world, member("blue", after[0], generation=2), member("green", after[1], generation=2))
    assert sent == [["-blue", "-green", "+blue", "+green"]]


@pytest.mark.parametrize("order", [1, -1])
async def test_a_member_that_does_not_fit_delays_no_new_value_of_another(order: int) -> None:
    world = await published(member("blue"), member("green"))
    green = {**member("green", generation=2), "a": {"addresses": ["192.0.2.99"]}}
    items = (member("blue", ttl=60, generation=2), green, member("red", ttl=9))
    assert await publish(world, *items[::order]) == [["-green", "+green"]]
    assert world.all_programmed() == {"blue": CONFLICT, "green": PROGRAMMED, "red": CONFLICT}


async def test_of_two_new_members_that_clash_one_is_created() -> None:
    world = await published(member("blue"), member("green", ttl=60))
    assert sorted(world.all_programmed().values()) == [CONFLICT, PROGRAMMED]


@pytest.mark.parametrize(
    "text",
    [
        "Something is wrong.",
        "RRSet with DNS name www.example.com., type A is not permitted",
        "Tried to create resource record set [name='www.example.com.', type='A', set-identifier='green'] but no",
    ],
)
async def test_a_refused_member_delays_no_other(text: str) -> None:
    world = await published()
    refuse(world, "green", text)
    await publish(world, member("blue"), member("green"), member("red"))
    assert standing(world) == {"blue", "red"}
    assert [name for name, said in world.all_programmed().items() if said != PROGRAMMED] == ["green"]


async def test_simple_becomes_weighted_and_simple_again_in_one_batch_each() -> None:
    world = await published(SIMPLE)
    sent = await publish(world, leaving(SIMPLE), member("blue"), member("green"))
    assert sent == [["-simple", "+blue", "+green"]]
    assert world.item_status("simple").deletion_completed
    sent = await publish(world, a("www", claim="back"), leaving(member("blue")), leaving(member("green")))
    assert sent == [["-blue", "-green", "+simple"]]
    assert "ExternalResourceRetained" not in world.reasons()


async def test_members_become_a_cname_in_one_batch_across_slices() -> None:
    world = await published(member("blue"), member("green"))
    world.put(ZONE_UNIT_SLICES, slice_document("second"))
    await world.set_items(cname("www"), resource=ZONE_UNIT_SLICES, key=ObjectKey(UNIT.namespace, "second"))
    assert await publish(world, leaving(member("blue")), leaving(member("green"))) == [["-blue", "-green", "+simple"]]


async def test_the_simple_record_stays_until_all_members_can_be_created() -> None:
    """Otherwise a member with weight 0 could get all traffic."""
    world = await published(SIMPLE)
    refuse(world, "blue", "RRSet with DNS name www.example.com., type A is not permitted")
    await publish(world, leaving(SIMPLE), member("blue"), member("green", {"weight": 0}))
    assert standing(world) == {"simple"}
    refuse(world, "", "")
    await publish(world, leaving(SIMPLE), member("blue", {"weight": 2}, generation=2), member("green", {"weight": 0}))
    assert standing(world) == {"blue", "green"}


async def test_the_last_member_stays_until_a_new_one_can_be_created() -> None:
    world = await published(member("blue"))
    refuse(world, "green", "Something is wrong.")
    await publish(world, member("blue"), member("green"))
    await publish(world, leaving(member("blue")), member("green"))
    assert (standing(world), world.programmed("blue")) == ({"blue"}, DEFERRED)


@pytest.mark.parametrize("applied", [False, True])
async def test_a_handover_whose_answer_is_lost_ends_well_after_a_restart(*, applied: bool) -> None:
    world = await published(SIMPLE)
    world.route53.fail("ChangeResourceRecordSets", Failure.UNKNOWN_OUTCOME, applied=applied)
    await world.set_items(leaving(SIMPLE), member("blue"), member("green"))
    world.clock.jump(timedelta(seconds=5))
    await world.step()
    world.start()
    await world.run()
    assert (standing(world), len(world.route53.batches)) == ({"blue", "green"}, 2)
    assert (world.programmed("blue"), world.item_status("simple").deletion_completed) == (PROGRAMMED, True)


async def test_a_first_member_does_not_join_a_group_that_a_stranger_has_just_created() -> None:
    world = await published()
    stranger_puts(world, member("theirs"))
    assert not await publish(world, member("blue"))
    assert world.programmed("blue") == CONFLICT
    assert "mark the zone as shared" in world.message("blue")


async def test_a_first_member_joins_strangers_in_a_shared_zone_and_leaves_alone() -> None:
    world = World(parameters={"tags": {SHARED_TAG: "true"}})
    await world.run()
    stranger_puts(world, member("theirs"))
    assert await publish(world, member("blue")) == [["+blue"]]
    assert not await publish(world, member("blue", ttl=60, generation=2))
    assert await publish(world, leaving(member("blue", ttl=60, generation=2))) == [["-blue"]]
    assert standing(world) == {"theirs"}


async def test_members_are_adopted_one_by_one_if_content_and_policy_are_equal() -> None:
    world = await published()
    await world.annotate(allow_adoption="true")
    for name in ("blue", "green", "theirs"):
        stranger_puts(world, member(name))
    adopts = {"enabled": True}
    items = member("blue", adoption=adopts), member("green", {"weight": 2}, adoption=adopts), member("red")
    assert await publish(world, *items) == [["+red"]]
    assert world.all_programmed() == {"blue": PROGRAMMED, "green": "False ExternalResourceMismatch", "red": PROGRAMMED}


@pytest.mark.parametrize(("theirs", "ours"), [(SIMPLE, member("blue")), (member("theirs"), SIMPLE)])
async def test_simple_and_member_do_not_replace_a_strangers_other_kind(theirs: JsonObject, ours: JsonObject) -> None:
    world = await published()
    stranger_puts(world, theirs)
    assert not await publish(world, {**ours, "adoption": {"enabled": True, "whenDifferent": "Overwrite"}})
    assert set(world.all_programmed().values()) == {CONFLICT}


async def test_a_member_that_does_not_fit_learns_whether_the_other_one_can_follow() -> None:
    world = World(parameters={"tags": {SHARED_TAG: "true"}})
    await publish(world, member("blue"), member("green"))
    await publish(world, member("blue", ttl=60, generation=2), member("green"))
    assert "Edit that member too" in world.message("blue")
    stranger_puts(world, member("theirs"))
    await world.annotate(reconcile_request="1")
    await publish(world, member("blue", ttl=60, generation=2), leaving(member("green")))
    assert "Edit this RecordSet to match" in world.message("blue")


@pytest.mark.parametrize(("blue", "sent"), [(member("blue"), [["+blue", "+green"]]), (leaving(member("blue")), [])])
async def test_a_member_that_somebody_deleted_lets_others_join_only_if_it_is_restored(
    blue: JsonObject, sent: list[list[str]]
) -> None:
    world = await published(member("blue"))
    world.route53.remove(world.zone_id, RecordKey(f"www.{DOMAIN}", "A", "blue"))
    stranger_puts(world, member("theirs"))
    await world.annotate(reconcile_request="1")
    assert await publish(world, blue, member("green")) == sent


@pytest.mark.slow
async def test_new_groups_in_a_large_zone_read_only_their_own_names() -> None:
    world = await published()
    for number in range(3000):
        stranger_puts(world, a(f"n{number:04}"))
    await world.annotate(reconcile_request="1")
    await world.run()
    world.quiet()
    await world.set_items(*({**member(name), "name": name} for name in ("n0000a", "n1000a", "n2000a")))
    await world.step()
    assert world.route53.calls == {"ListResourceRecordSets": 3, "ChangeResourceRecordSets": 1}
