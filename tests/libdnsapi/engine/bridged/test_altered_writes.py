"""Writes that the provider ignores, stores with another TTL, or answers with an error after it has applied them."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest

from bridge_controller.settings import BridgeSettings
from e2e.interop.bridge_adapter import zone
from libdnsapi.testing.items import a, leaving
from tests.libdnsapi.engine.bridged.world import COMPARISON, PROGRAMMED, BridgedZone, bridged

OLD, NEW = "192.0.2.1", "192.0.2.2"
RAISED = ["TTLAdjusted: The webhook provider has stored the TTL 600 for this record set, not {}."]
CHANGES = pytest.mark.parametrize(
    ("before", "after", "result"),
    [
        ((), a("www"), {"www": [OLD]}),
        ((a("www"),), a("www", NEW, generation=2), {"www": [NEW]}),
        ((a("www", OLD, NEW),), a("www", NEW, generation=2), {"www": [NEW]}),
        ((a("www"),), leaving(a("www")), {}),
    ],
    ids=["creation", "edit", "fewer values", "deletion"],
)


def is_done(world: BridgedZone) -> bool:
    return world.is_deleted("www") or world.programmed("www") == PROGRAMMED


@pytest.mark.slow
@CHANGES
async def test_an_ignored_write_is_reported_and_repeated_rarely(before: tuple, after: dict, result: dict) -> None:
    world = await bridged(*before)
    world.fake.ignores_writes = True
    await world.set_items(after)
    for minutes in (0.1, 1, 10, 30):
        await world.run_for(timedelta(minutes=minutes))
        assert not is_done(world)
    lists, writes = world.fake.lists, world.writes
    await world.run_for(timedelta(hours=1))
    assert world.programmed("www") == "False ProviderConflict"
    assert "It may ignore this name or type" in world.message("www")
    assert world.writes - writes <= 6
    assert world.fake.lists - lists <= 40
    assert len(world.state().get("pendingRecordSetChanges", ())) <= 1
    assert not {"ExternalResourceDeleted", "BridgeRecordSetChangeInSync"} & set(world.reasons())

    world.start()
    await world.run_for(timedelta(minutes=1))
    assert not is_done(world)
    world.fake.ignores_writes = False
    await world.run_for(COMPARISON)
    assert (is_done(world), world.records) == (True, result)


async def test_an_ignored_write_holds_up_the_next_edit_for_half_a_minute_at_most() -> None:
    world = await bridged(ignores_writes=True)
    await world.set_items(a("www"))
    await world.run_for(timedelta(seconds=1))
    world.fake.ignores_writes = False
    await world.set_items(a("www", NEW, generation=2))
    await world.run_for(timedelta(seconds=45))
    assert (world.programmed("www"), world.records) == (PROGRAMMED, {"www": [NEW]})


@CHANGES
@pytest.mark.parametrize("min_ttl", [0, 600])
async def test_a_500_after_an_applied_write_is_found_out(
    before: tuple, after: dict, result: dict, min_ttl: int
) -> None:
    world = await bridged(*before, min_ttl=min_ttl)
    world.fake.fails_after_writes, writes = 1, world.writes
    await world.publish(after)
    assert (is_done(world), world.records, world.writes) == (True, result, writes + 1)
    await world.publish(leaving(after))
    assert (world.is_deleted("www"), world.records) == (True, {})


@pytest.mark.parametrize("is_deletion", [False, True])
async def test_a_record_set_that_was_written_in_part_is_still_ours(is_deletion: bool) -> None:
    item = a("www", OLD, NEW)
    world = await bridged(*[item] * is_deletion)
    world.fake.fails_after = 0
    await world.set_items(leaving(item) if is_deletion else item)
    await world.step()
    world.stranger_puts("www", NEW)  # what a provider with one call for each value leaves behind
    world.start()
    await world.publish(leaving(item))
    assert (world.is_deleted("www"), world.records) == (True, {})


async def test_a_raised_ttl_is_a_warning_and_the_zone_is_silent() -> None:
    world = await bridged(a("www"), min_ttl=600)
    assert (world.programmed("www"), world.warnings("www")) == (PROGRAMMED, [RAISED[0].format(300)])
    world.kubernetes.requests.clear()
    await world.run_for(2 * COMPARISON)
    world.start()
    await world.run_for(COMPARISON)
    assert (world.writes, world.kubernetes.requests) == (1, [])
    await world.publish(leaving(a("www")))
    assert (world.is_deleted("www"), world.records) == (True, {})


@pytest.mark.parametrize(("ttl", "stored", "warnings"), [(60, 600, [RAISED[0].format(60)]), (900, 900, [])])
@pytest.mark.parametrize("fails_first", [False, True])
async def test_an_edit_of_only_the_ttl_is_sent(ttl: int, stored: int, warnings: list[str], fails_first: bool) -> None:
    world = await bridged(a("www"), min_ttl=600)
    world.fake.fails_after = 0 if fails_first else None
    await world.publish(a("www", ttl=ttl, generation=2))
    assert (world.programmed("www"), world.warnings("www"), world.writes) == (PROGRAMMED, warnings, 2 + fails_first)
    assert world.fake.records["www.example.com", "A"]["recordTTL"] == stored


async def test_a_ttl_that_somebody_else_changes_is_restored() -> None:
    world = await bridged(a("www"), min_ttl=600)
    world.stranger_puts("www", OLD, ttl=86400)
    await world.pass_time(COMPARISON)
    assert (world.warnings("www"), world.writes) == ([RAISED[0].format(300)], 2)


async def test_a_creation_with_a_raised_ttl_is_ours_after_a_crash() -> None:
    world = await bridged(min_ttl=600)
    world.fake.omits, world.fake.short_lists = lambda _: world.writes == 1, 100
    await world.set_items(a("www"))
    await world.step()
    world.fake.short_lists = 0
    world.start()
    await world.publish(leaving(a("www")))
    assert (world.is_deleted("www"), world.records) == (True, {})


@pytest.mark.parametrize(("adoption", "ttl"), [({}, 0), ({"whenDifferent": "Overwrite"}, 300)])
async def test_a_record_without_a_ttl_can_be_adopted(adoption: dict, ttl: int) -> None:
    world = BridgedZone()
    await world.annotate(allow_adoption="true")
    world.stranger_puts("www", OLD, ttl=0)
    await world.publish(a("www", adoption={"enabled": True, **adoption}))
    assert (world.programmed("www"), world.fake.records["www.example.com", "A"]["recordTTL"]) == (PROGRAMMED, ttl)
    assert ["has stored no TTL" in each for each in world.warnings("www")] == [True] * (not ttl)


async def test_after_a_crash_a_call_gets_its_whole_timeout() -> None:
    world = await bridged()
    ours = BridgeSettings(instance="home", api_timeout=timedelta(minutes=2), _cli_parse_args=False).zone_units
    world.settings, world.crashes_in_write = replace(world.settings, longest_call=ours.longest_call), True
    await world.set_items(a("www"))
    with pytest.raises(asyncio.CancelledError):
        await world.step()
    world.crashes_in_write = False
    world.start()
    await world.set_items(leaving(a("www")))
    await world.run_for(timedelta(seconds=115))
    world.stranger_puts("www", OLD)  # the call of the crashed process ends
    await world.run_for(timedelta(minutes=1))
    assert (world.is_deleted("www"), world.records) == (True, {})


async def test_a_record_that_becomes_the_witness_says_so_at_once_and_stays() -> None:
    world = await bridged(a("www"))
    world.put_identity(generation=2, judged=2, zones=[zone(name="www", type_="A")])
    await world.run_for(timedelta(seconds=1))
    assert (world.programmed("www"), "the witness" in world.message("www")) == ("False ProviderConflict", True)
    await world.set_items(leaving(a("www")))
    await world.run_for(timedelta(seconds=1))
    assert (world.is_deleted("www"), world.records) == (True, {"www": [OLD]})
    assert ["the witness" in each.note for each in world.events if each.reason == "ExternalResourceRetained"] == [True]


async def test_a_type_that_is_never_listed_points_to_the_identity() -> None:
    world = await bridged(unlisted_types={"A"})
    await world.set_items(a("www"))
    await world.run_for(timedelta(seconds=70))
    assert "remove the type from spec.types" in world.message("www")
