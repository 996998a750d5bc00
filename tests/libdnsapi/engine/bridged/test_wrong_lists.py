"""Lists that are empty or short without an error, and the witness that tells them apart."""

import json
from datetime import timedelta

import pytest

from e2e.emulators.bridge.world import WITNESS
from libdnsapi.testing.items import DOMAIN, a, cname, leaving, txt
from tests.libdnsapi.engine.bridged.world import COMPARISON, PROGRAMMED, BridgedZone, bridged

OURS, THEIRS = ["192.0.2.1"], ["192.0.2.9"]
WITNESS_KEY = (f"{WITNESS}.{DOMAIN}", "TXT")
MARKER = "heritage=external-dns,external-dns/owner=blue"
POSITIONS = pytest.mark.parametrize("position", range(5))
RESTARTS = pytest.mark.parametrize("restarts", [False, True])


def cut_one_list(world: BridgedZone, position: int) -> None:
    """Have one of the next lists show only the witness."""
    number = world.fake.lists + 1 + position
    world.fake.short_lists = position + 1
    world.fake.omits = lambda key: world.fake.lists == number and key != WITNESS_KEY


@pytest.mark.slow
@RESTARTS
async def test_nothing_is_reported_or_written_while_lists_are_empty(restarts: bool) -> None:
    world = await bridged(a("www"))
    world.fake.empty_lists, writes = 1000, world.writes
    if restarts:
        world.start()
    await world.set_items(leaving(a("www")), a("api"))
    await world.run_for(3 * COMPARISON)
    assert (world.is_deleted("www"), world.programmed("api")) == (False, "False ProviderUnavailable")
    assert "lists no records of example.com" in world.message("api")
    assert world.writes == writes
    assert world.fake.lists < 80

    world.fake.empty_lists = 0
    await world.run_for(timedelta(minutes=3))
    assert (world.is_deleted("www"), world.programmed("api")) == (True, PROGRAMMED)
    assert world.records == {"api": OURS}


@pytest.mark.slow
@POSITIONS
@RESTARTS
@pytest.mark.parametrize("ignores_writes", [False, True])
async def test_one_short_list_completes_no_deletion(position: int, restarts: bool, ignores_writes: bool) -> None:
    world = await bridged(a("www"))
    world.fake.ignores_writes = ignores_writes
    if restarts:
        world.start()
    cut_one_list(world, position)
    await world.set_items(leaving(a("www")))
    await world.run_for(timedelta(minutes=2))
    assert (world.is_deleted("www"), world.records) == ((False, {"www": OURS}) if ignores_writes else (True, {}))


@POSITIONS
@RESTARTS
async def test_one_short_list_creates_nothing_over_a_record(position: int, restarts: bool) -> None:
    world = await bridged()
    world.stranger_puts("www", *THEIRS)
    world.clock.jump(timedelta(seconds=6))
    if restarts:
        world.start()
    cut_one_list(world, position)
    await world.publish(a("www"))
    assert (world.programmed("www"), world.records) == ("False ProviderConflict", {"www": THEIRS})


@pytest.mark.parametrize("position", range(2))
@RESTARTS
async def test_one_short_list_is_no_drift(position: int, restarts: bool) -> None:
    world = await bridged(a("www"))
    if restarts:
        world.start()
    cut_one_list(world, position)
    world.kubernetes.requests.clear()
    await world.run_for(2 * COMPARISON)
    assert (world.writes, world.programmed("www")) == (1, PROGRAMMED)
    assert not world.kubernetes.requests


async def test_a_record_that_two_lists_lack_is_restored() -> None:
    world = await bridged(a("www"))
    del world.fake.records[f"www.{DOMAIN}", "A"]
    await world.pass_time(COMPARISON)
    assert (world.programmed("www"), world.records) == (PROGRAMMED, {"www": OURS})


async def test_lists_that_keep_losing_records_are_a_failure() -> None:
    world = BridgedZone(short_lists=1000)
    for number in range(2):
        world.stranger_puts(f"n{number}", *THEIRS)
    world.fake.omits = lambda key: key[0].startswith(f"n{world.fake.lists % 2}")
    await world.set_items(a("n0"))
    await world.run_for(COMPARISON)
    assert (world.zone_condition(), world.writes) == ("False ProviderUnavailable", 0)
    assert "lacked records that the one before it had" in world.zone_message()
    assert world.fake.lists < 80


@pytest.mark.parametrize(
    "item",
    [
        txt(WITNESS, "witness", claim="w"),
        txt(WITNESS, "witness", claim="w", adoption={"enabled": True}),
        txt(WITNESS, "mine", claim="w", adoption={"enabled": True, "whenDifferent": "Overwrite"}),
        txt(WITNESS, "witness", claim="w", adoption={"enabled": True, "marker": {"txtOwnerId": "blue"}}),
        cname(WITNESS, claim="w"),
    ],
    ids=["create", "adopt", "overwrite", "marker", "cname"],
)
async def test_no_record_set_takes_the_witness(item: dict) -> None:
    world = BridgedZone()
    world.fake.put(f"txt-{WITNESS}.{DOMAIN}", "TXT", [MARKER])
    await world.annotate(restore="adopt-matching", allow_adoption="true")
    await world.publish(item)
    assert world.programmed("w") == "False ProviderConflict"
    await world.publish(leaving(item))
    assert (world.is_deleted("w"), world.writes) == (True, 0)


async def test_a_witness_that_is_a_marker_is_not_removed() -> None:
    world = BridgedZone()
    world.fake.put(*WITNESS_KEY, [MARKER])
    for name in (WITNESS, "www"):
        world.stranger_puts(name, *THEIRS)
    world.fake.put(f"a-www.{DOMAIN}", "TXT", [MARKER])
    await world.annotate(remove_markers=json.dumps({"txtOwnerId": "blue"}))
    await world.run()
    assert [key for key in world.fake.records if key[1] == "TXT"] == [WITNESS_KEY]
    assert [(each.name, each.reason) for each in world.markers().kept] == [(WITNESS_KEY[0], "NotRemovable")]


async def test_a_record_of_ours_that_becomes_the_witness_stays() -> None:
    world = await bridged(a("www"))
    world.put_identity(generation=2, judged=2, zones=[{"domain": DOMAIN, "witness": {"name": "www", "type": "A"}}])
    await world.publish(leaving(a("www")))
    assert (world.is_deleted("www"), world.records) == (True, {"www": OURS})
    assert "ExternalResourceRetained" in world.reasons()


async def test_a_zone_that_the_identity_does_not_list_says_what_to_do() -> None:
    world = BridgedZone()
    world.put_identity(zones=[{"domain": "example.org", "witness": {"name": "www", "type": "A"}}])
    await world.run()
    assert world.zone_message().endswith("can access. Add the domain to spec.zones of the BridgeIdentity.")


async def test_a_zone_stays_programmed_and_says_why_it_cannot_be_compared() -> None:
    world = await bridged(a("www"))
    healthy, world.fake.empty_lists = world.zone_message(), 1000
    await world.annotate(reconcile_request="1")
    await world.run_for(timedelta(seconds=3))
    assert world.zone_message() == healthy
    await world.run_for(timedelta(seconds=10))
    assert (world.zone_condition(), world.programmed("www")) == (PROGRAMMED, PROGRAMMED)
    assert "cannot be compared with its provider now. The webhook provider lists no records" in world.zone_message()
    world.kubernetes.requests.clear()
    await world.run_for(COMPARISON)
    assert world.kubernetes.requests == []
    world.fake.empty_lists = 0
    await world.run_for(timedelta(minutes=2))
    assert (world.zone_message(), world.handled_request()) == (healthy, "1")
