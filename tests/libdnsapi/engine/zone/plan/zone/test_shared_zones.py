"""Two clusters write to one hosted zone that has the tag appthrust.io/shared."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.errors import Failure
from tests.libdnsapi.engine.zone.items import ADOPTS, CONFLICT, PROGRAMMED, WWW, edit_by_hand, publish
from tests.libdnsapi.engine.zone.world import UNIT, World, a, leaving, unit_document

COMPARISON = timedelta(minutes=13)
SHARED: JsonObject = {"tags": {SHARED_TAG: "true"}}


async def two_clusters() -> tuple[World, World]:
    """Only the first one's class has the tag."""
    blue, green = World(parameters=SHARED), World()
    await blue.run()
    green.route53 = green.accounts.default = blue.route53
    green.put(ZONE_UNITS, unit_document({"hostedZoneId": blue.zone_id}, UNIT))
    await green.run()
    return blue, green


async def compare(*worlds: World) -> None:
    for world in worlds * 2:
        await world.pass_time(COMPARISON)


def mark(world: World) -> JsonObject:
    return world.item_status("www").provider.state


async def test_different_names_work_and_the_first_creation_wins_a_name() -> None:
    blue, green = await two_clusters()
    await publish(blue, a("www"), a("blue"))
    await publish(green, a("www", "192.0.2.2"), a("green"))
    assert green.all_programmed() == {"www": CONFLICT, "green": PROGRAMMED}
    assert "may be another cluster's" in green.message("www")
    await publish(blue, leaving(a("www")), a("blue"))
    await compare(green)
    assert (green.programmed("www"), green.values(WWW)) == (PROGRAMMED, ("192.0.2.2",))


@pytest.mark.parametrize(
    "adoption", [ADOPTS, {**ADOPTS, "whenMissing": "Create"}, {**ADOPTS, "whenDifferent": "Overwrite"}]
)
async def test_equal_content_with_adoption_still_has_one_owner(adoption: JsonObject) -> None:
    blue, green = await two_clusters()
    await publish(blue, a("www"))
    await publish(green, a("www", adoption=adoption))
    assert green.programmed("www") == CONFLICT
    assert "dns.appthrust.io/allow-adoption" in green.message("www")
    await publish(green, leaving(a("www", adoption=adoption)))
    assert green.item_status("www").deletion_completed
    assert blue.values(WWW) == ("192.0.2.1",)


async def test_an_adoption_still_creates_a_missing_record() -> None:
    _, green = await two_clusters()
    await publish(green, a("www", adoption={**ADOPTS, "whenMissing": "Create"}))
    assert green.programmed("www") == PROGRAMMED


async def test_a_restore_needs_no_permission() -> None:
    _, green = await two_clusters()
    edit_by_hand(green, "192.0.2.1")
    await green.annotate(restore="adopt-matching")
    await publish(green, a("www"))
    assert green.programmed("www") == PROGRAMMED


async def test_a_preview_follows_the_permission_at_once() -> None:
    blue, green = await two_clusters()
    await publish(blue, a("www"))
    await publish(green, a("www", adoption={**ADOPTS, "preview": True}))
    assert green.programmed("www") == CONFLICT
    await green.annotate(allow_adoption="true")
    await green.run()
    assert green.programmed("www") == "False WouldAdopt"


@pytest.mark.parametrize("adoption", [None, {**ADOPTS, "whenMissing": "Create", "whenDifferent": "Overwrite"}])
async def test_a_returning_cluster_leaves_its_successors_record_alone(adoption: JsonObject | None) -> None:
    blue, green = await two_clusters()
    blue.claim("www")
    await blue.annotate(allow_adoption="true")
    await publish(blue, a("www", adoption=adoption))
    await green.annotate(allow_adoption="true")
    await publish(green, a("www", adoption=ADOPTS))
    await publish(green, a("www", "192.0.2.2", generation=2, adoption=ADOPTS))
    blue.start()
    await compare(blue, green)
    assert (blue.programmed("www"), green.programmed("www")) == (CONFLICT, PROGRAMMED)
    await publish(blue, a("www", "192.0.2.3", generation=2, adoption=adoption))
    await publish(blue, leaving(a("www", "192.0.2.3", generation=2, adoption=adoption)))
    assert blue.item_status("www").deletion_completed
    assert "ExternalResourceRetained" in blue.reasons()
    assert blue.values(WWW) == ("192.0.2.2",)


async def test_a_manual_edit_is_reported_until_it_is_undone_and_a_missing_record_is_created_again() -> None:
    blue, _ = await two_clusters()
    await publish(blue, a("www"))
    edit_by_hand(blue, "198.51.100.9")
    await compare(blue)
    assert (blue.programmed("www"), blue.values(WWW)) == (CONFLICT, ("198.51.100.9",))
    edit_by_hand(blue, "192.0.2.1")
    await compare(blue)
    assert blue.programmed("www") == PROGRAMMED
    blue.route53.remove(blue.zone_id, RecordKey(WWW, "A"))
    await compare(blue)
    assert (blue.programmed("www"), blue.values(WWW)) == (PROGRAMMED, ("192.0.2.1",))


async def test_an_accepted_change_proves_only_its_own_content() -> None:
    blue, _ = await two_clusters()
    await publish(blue, a("www"))
    await blue.set_items(a("www", "192.0.2.2", generation=2))
    blue.clock.jump(timedelta(seconds=5))
    await blue.step()
    edit_by_hand(blue, "198.51.100.9")
    await compare(blue)
    assert (blue.programmed("www"), blue.values(WWW)) == (CONFLICT, ("198.51.100.9",))
    edit_by_hand(blue, "192.0.2.2")
    await compare(blue)
    assert blue.programmed("www") == PROGRAMMED


@pytest.mark.parametrize("applied", [False, True])
async def test_an_edit_whose_answer_is_lost_keeps_the_record(*, applied: bool) -> None:
    blue, _ = await two_clusters()
    await publish(blue, a("www"))
    blue.route53.fail("ChangeResourceRecordSets", Failure.UNKNOWN_OUTCOME, applied=applied)
    await blue.set_items(a("www", "192.0.2.2", generation=2))
    blue.clock.jump(timedelta(seconds=5))
    await blue.step()
    await publish(blue, a("www", "192.0.2.3", generation=3))
    assert (blue.programmed("www"), blue.values(WWW)) == (PROGRAMMED, ("192.0.2.3",))


async def with_old_mark() -> World:
    """Return a world whose record set www has a mark without a digest, as earlier releases wrote it."""
    world = World()
    await publish(world, a("www"))
    unit = world.unit.to_json()
    del unit["status"]["recordSets"][0]["provider"]["state"]["digest"]
    world.put(ZONE_UNITS, unit)
    world.start()
    await world.run()
    return world


async def test_an_old_mark_gets_its_digest_once_and_only_in_a_shared_zone() -> None:
    world = await with_old_mark()
    assert "digest" not in mark(world)
    world.route53.zones[world.zone_id].tags[SHARED_TAG] = "true"
    world.start()
    await world.run()
    assert len(mark(world)["digest"]) == 16
    world.quiet()
    await compare(world)
    assert not world.kubernetes.requests
    assert not world.route53.calls["ChangeResourceRecordSets"]


async def test_an_edit_that_comes_together_with_the_tag_is_sent() -> None:
    world = await with_old_mark()
    world.route53.zones[world.zone_id].tags[SHARED_TAG] = "true"
    await world.annotate(reconcile_request="1")
    await publish(world, a("www", "192.0.2.2", generation=2))
    assert (world.programmed("www"), world.values(WWW)) == (PROGRAMMED, ("192.0.2.2",))


async def test_a_cluster_that_was_down_when_the_zone_became_shared_overwrites_nothing() -> None:
    world = World()
    await publish(world, a("www"))
    world.route53.zones[world.zone_id].tags[SHARED_TAG] = "true"
    edit_by_hand(world, "192.0.2.2")
    world.start()
    await compare(world)
    assert (world.programmed("www"), world.values(WWW)) == (CONFLICT, ("192.0.2.2",))


async def test_a_manual_edit_that_was_not_repaired_before_the_tag_is_left_alone() -> None:
    world = World()
    await publish(world, a("www"))
    await world.annotate(paused="true")
    edit_by_hand(world, "192.0.2.2")
    await compare(world)
    world.route53.zones[world.zone_id].tags[SHARED_TAG] = "true"
    await compare(world)
    await world.annotate(paused=None)
    await world.run()
    assert (world.programmed("www"), world.values(WWW)) == (CONFLICT, ("192.0.2.2",))


async def test_an_adoption_that_waited_for_the_permission_reads_its_record_again() -> None:
    blue, green = await two_clusters()
    await publish(blue, a("www"))
    await publish(green, a("www", adoption=ADOPTS))
    await publish(blue, a("www", "192.0.2.2", generation=2))
    await green.annotate(allow_adoption="true")
    await green.run()
    assert green.programmed("www") == "False ExternalResourceMismatch"
