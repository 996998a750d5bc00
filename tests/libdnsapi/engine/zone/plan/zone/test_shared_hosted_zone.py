"""A hosted zone with the shared tag keeps its tags and VPCs, and is never deleted."""

from datetime import timedelta

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.errors import Failure
from route53_controller.dialect import ROUTE53
from route53_controller.tags import tags_refusal
from tests.libdnsapi.engine.zone.private import ONE, THEIRS, THREE, TWO, PrivateWorld
from tests.libdnsapi.engine.zone.world import World, a

SHARED = {SHARED_TAG: "true"}
DELETES: JsonObject = {"zoneDeletionPolicy": "Delete"}


async def test_a_class_sets_the_tag_and_never_takes_it_back() -> None:
    parameters: JsonObject = {"tags": {**SHARED, "team": "a"}}
    assert tags_refusal(ROUTE53.policy(parameters)) is None
    world = World(parameters=parameters)
    await world.run()
    tags = dict(world.route53.zones[world.zone_id].tags)
    assert tags.items() >= {**SHARED, "team": "a"}.items()
    for later in ({}, {SHARED_TAG: "false", "team": "b"}):
        world.put_class({"tags": {**later}})
        world.start()
        await world.run()
        assert world.route53.zones[world.zone_id].tags == tags


@pytest.mark.parametrize(("applied", "calls"), [(True, 1), (False, 2)])
async def test_after_a_lost_answer_the_tag_is_only_written_again_if_it_is_missing(applied: bool, calls: int) -> None:
    world = World()
    await world.run()
    await world.pass_time(timedelta(minutes=2))
    world.route53.calls.clear()
    world.route53.fail("ChangeTagsForResource", Failure.UNKNOWN_OUTCOME, applied=applied)
    world.put_class({"tags": {**SHARED}})
    await world.run()
    await world.pass_time(timedelta(minutes=1))
    assert world.route53.calls["ChangeTagsForResource"] == calls
    assert world.route53.zones[world.zone_id].tags.items() >= SHARED.items()


async def test_a_second_cluster_writes_no_tag() -> None:
    world = PrivateWorld(ONE, tags={"team": "green"})
    zone = await world.adopt([ONE])
    zone.tags = {**SHARED, "appthrust.io/managed-by": "dns-api", "appthrust.io/zone-name": "blue"}
    await world.run()
    assert (world.writes(), world.condition().is_true) == (set(), True)
    assert "Route53OwnershipTagsReplaced" not in world.reasons()


@pytest.mark.parametrize("noticed", [True, False])
async def test_vpcs_are_added_to_a_shared_zone_but_not_removed(noticed: bool) -> None:
    world = PrivateWorld(ONE, TWO, THEIRS)
    await world.run()
    world.hosted.tags |= SHARED
    if noticed:
        await world.pass_time(timedelta(hours=1))
    world.list_vpcs(ONE, THREE)
    await world.run()
    assert (world.hosted.vpcs, world.hosted.authorized) == ([ONE, TWO, THREE], [THEIRS])
    assert world.condition().is_true
    assert [event.note for event in world.events if "shared" in event.note] == [
        f"Keeping VPCs vpc-2 (eu-central-1), vpc-theirs (eu-west-1), because hosted zone {world.zone_id} is shared."
    ]


@pytest.mark.parametrize("when", ["before the last comparison", "after it", "before a restart"])
async def test_a_shared_zone_outlives_its_zone_and_an_event_says_why(when: str) -> None:
    world = World(parameters=DELETES)
    await world.set_items(a("www"))
    await world.run()
    zone_id = world.zone_id
    world.route53.zones[zone_id].tags |= SHARED
    if when == "before the last comparison":
        await world.pass_time(timedelta(hours=1))
    await world.delete_zone()
    if when == "before a restart":
        world.start()
    await world.run()
    assert (world.route53.records(zone_id), world.is_released) == ({}, True)
    assert world.route53.calls["DeleteHostedZone"] == 0
    assert f"was retained, because the tag {SHARED_TAG} says" in world.events[-1].note


async def test_a_class_that_could_not_set_the_tag_does_not_delete_the_zone() -> None:
    world = World(parameters={**DELETES, "tags": {**SHARED}})
    world.route53.fail("ChangeTagsForResource", Failure.ACCESS_DENIED, times=99)
    await world.run()
    await world.delete_zone()
    await world.run()
    assert (len(world.route53.zones), world.is_released) == (1, True)


async def test_no_zone_is_deleted_while_its_tags_cannot_be_read() -> None:
    world = PrivateWorld(ONE, **DELETES)
    await world.run()
    world.route53.fail("ListTagsForResource", Failure.ACCESS_DENIED, "AWS denied it", times=99)
    await world.delete_zone()
    await world.run()
    assert world.route53.calls["DeleteHostedZone"] == 0
    assert world.said().startswith("False ProviderAccessDenied: Nothing is removed until the tags show that the hosted")
    world.route53.faults.clear()
    await world.pass_time(timedelta(hours=1))
    assert world.route53.zones == {}
