"""A provider that deletes all old entries of a call first, and stops at the first new one that it refuses."""

from datetime import timedelta

import pytest

from kubectl_dns.commands.migrate.progress.results import Result, result_of
from libdnsapi.api.status.states import CONDITIONS, summarise
from libdnsapi.testing.items import DOMAIN, a, cname, leaving
from tests.libdnsapi.engine.bridged.watched_zone import BAD, NAMES, NEW, OLD, SECOND, TAKE_OVER, WatchedZone
from tests.libdnsapi.engine.bridged.world import COMPARISON, PROGRAMMED


@pytest.mark.parametrize("is_new", [True, False], ids=["creation", "edit"])
async def test_a_refused_record_empties_no_other_name(*, is_new: bool) -> None:
    world, old = WatchedZone(), {} if is_new else {"n2a": [OLD]}
    await world.publish(*map(a, (*NAMES, *old)))
    await world.change(*(a(name, NEW, generation=2) for name in NAMES), a("n2a", BAD, generation=2))
    assert (world.emptied, world.records) == ([*old], {name: [NEW] for name in NAMES} | old)
    assert world.all_programmed() == dict.fromkeys(NAMES, PROGRAMMED) | {"n2a": "False ProviderInvalidRequest"}


@pytest.mark.parametrize("values", [[BAD], [OLD, BAD], [NEW, BAD]])
async def test_a_refused_edit_keeps_its_old_values_which_stay_ours(values: list[str]) -> None:
    world, edited = WatchedZone(), a("www", *values, generation=2)
    await world.publish(a("www", OLD, SECOND))
    await world.change(edited)
    assert (world.records, world.writes) == ({"www": [OLD, SECOND]}, 3)
    assert "the old record was put back" in world.message("www")
    await world.change(leaving(edited))
    assert (world.records, world.is_deleted("www")) == ({}, True)


@pytest.mark.parametrize("method", ["GET", "POST"])
async def test_the_old_record_comes_back_although_the_next_calls_fail_too(method: str) -> None:
    world = WatchedZone()
    await world.publish(a("www"))
    world.faults[method] = [500, 503]
    await world.change(a("www", BAD, generation=2))
    assert (world.records, world.emptied) == ({"www": [OLD]}, ["www"])


async def test_a_change_of_type_is_undone_although_the_next_list_fails() -> None:
    world = WatchedZone()
    await world.publish(cname("www"))
    world.faults["GET"] = [500]
    await world.change(leaving(cname("www")), a("www", BAD, claim="new"))
    assert (world.records, world.is_deleted("www")) == ({"www": ["lb.example.net"]}, False)


async def test_a_refused_take_over_leaves_the_record_as_it_was() -> None:
    world, ours = WatchedZone(), a("www", BAD, adoption=TAKE_OVER)
    await world.annotate(allow_adoption="true")
    world.stranger_puts("www", OLD)
    await world.change(ours)
    await world.change(leaving(ours))
    assert (world.records, world.is_deleted("www")) == ({"www": [OLD]}, True)


@pytest.mark.parametrize(("statuses", "result"), [([], Result.BLOCKED), ([503] * 20, Result.PENDING)])
async def test_migrate_status_waits_for_an_outage_but_not_for_a_refusal(statuses: list[int], result: Result) -> None:
    world = WatchedZone()
    world.emptied, world.faults = ["any"], {"POST": statuses}
    await world.set_items(a("www", BAD))
    for _ in range(4):
        await world.run_for(timedelta(seconds=10))
        claim = {"metadata": {"generation": 1}, "status": world.item_status("www").to_json()}
        assert result_of(summarise(claim, CONDITIONS["RecordSet"]), lacks_permission=False) is result


@pytest.mark.parametrize("ttl", [0, 86400])
async def test_a_take_over_that_keeps_the_ttl_writes_nothing_until_an_edit(ttl: int) -> None:
    world = WatchedZone()
    await world.annotate(allow_adoption="true")
    world.stranger_puts("www", OLD, ttl=ttl)
    await world.publish(a("www", adoption=TAKE_OVER | {"preview": True}))
    assert world.programmed("www") == "False WouldAdopt"
    await world.publish(a("www", adoption=TAKE_OVER, generation=2))
    await world.publish(a("www", generation=3))
    world.start()
    await world.run_for(2 * COMPARISON)
    assert (world.programmed("www"), world.writes) == (PROGRAMMED, 0)
    await world.publish(a("www", ttl=60, generation=4))
    assert world.fake.records[f"www.{DOMAIN}", "A"]["recordTTL"] == 60
