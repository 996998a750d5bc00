"""Reading that verifies, or looks for drift, holds up a change of its own zone for no more than the call under way."""

from datetime import timedelta

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Priority, RecordKey, RecordSet
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.zone.memory.content import ZoneContent
from libdnsapi.engine.zone.memory.lookup import ZoneLookup
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from route53_controller.aws.api import RecordPage
from tests.libdnsapi.engine.zone.interruptions import Journal
from tests.libdnsapi.engine.zone.plan.sending.holds import protect
from tests.libdnsapi.engine.zone.world import UNIT, World, a

MANY = 610
"""Record sets of three pages."""


def many(ttl: int = 300) -> list[JsonObject]:
    """Return items that spread over three pages."""
    return [a(f"n{number:03d}", ttl=ttl, generation=ttl) for number in range(MANY)]


async def settled() -> World:
    world = World()
    await world.set_items(*many())
    await world.run()
    world.clock.jump(timedelta(minutes=1))
    return world


@pytest.mark.slow
@pytest.mark.spec("R53-BU-002")
async def test_a_change_does_not_wait_for_the_end_of_a_drift_check() -> None:
    world = await settled()
    journal = Journal(world, "list", lambda: world.set_items(*many(), a("new")))
    await world.pass_time(world.settings.drift_interval)
    assert journal.calls[:2] == ["list", "change"]
    assert set(journal.priorities[:3]) == {Priority.DRIFT}
    assert world.programmed("new") == "True Programmed"
    assert journal.calls.count("change") == 1


@pytest.mark.slow
async def test_a_change_does_not_wait_for_the_verification_of_others() -> None:
    world = await settled()
    await world.set_items(*many(ttl=600))
    await world.step()
    world.clock.jump(timedelta(seconds=15))
    journal = Journal(world, "list", lambda: world.set_items(*many(ttl=600), a("new")))
    await world.run()
    assert journal.calls.index("change") == journal.calls.index("list") + 1
    assert journal.calls.count("list") > 2
    assert set(world.all_programmed().values()) == {"True Programmed"}


@pytest.mark.slow
async def test_a_change_does_not_wait_until_all_changes_in_flight_were_asked_about() -> None:
    world = await settled()
    world.route53.auto_insync = False
    for number in range(5):
        await world.set_items(*many(), *(a(f"new{other}") for other in range(number + 1)))
        world.clock.jump(timedelta(seconds=1))
        await world.step()
    world.clock.jump(timedelta(seconds=15))
    world.route53.auto_insync = True
    every = [*many(), *(a(f"new{other}") for other in range(6))]
    journal = Journal(world, "state", lambda: world.set_items(*every))
    await world.run()
    assert journal.calls[:2] == ["state", "change"]
    assert journal.calls.count("state") == 6
    assert set(world.all_programmed().values()) == {"True Programmed"}


@pytest.mark.slow
async def test_a_poll_that_no_edit_needs_keeps_its_priority_beside_an_edit() -> None:
    world = await settled()
    world.route53.auto_insync = False
    await world.set_items(*many(), a("new"))
    await world.step()
    journal = Journal(world, "", world.set_items)

    world.clock.jump(timedelta(seconds=15))
    await world.step()
    assert journal.priorities == [Priority.VERIFY]
    await world.set_items(*many(), a("new"), a("newer"))
    world.clock.jump(timedelta(minutes=1))
    await world.step()

    assert journal.priorities[1] is Priority.VERIFY


@pytest.mark.slow
@pytest.mark.parametrize("number", [0, MANY - 1])
@pytest.mark.parametrize("settles_meanwhile", [False, True])
async def test_what_we_change_while_a_list_is_read_is_not_taken_for_drift(
    number: int, *, settles_meanwhile: bool
) -> None:
    world = await settled()
    items = many()
    items[number] = a(f"n{number:03d}", "198.51.100.9", generation=301)
    journal = Journal(world, "list", lambda: world.set_items(*items))
    if settles_meanwhile:
        journal.pause = timedelta(seconds=5)
    await world.pass_time(world.settings.drift_interval)
    await world.run()
    assert journal.calls.count("change") == 1
    assert world.values(f"n{number:03d}.example.com") == ("198.51.100.9",)
    assert set(world.all_programmed().values()) == {"True Programmed"}


@pytest.mark.slow
async def test_a_list_that_changes_cut_short_again_and_again_comes_to_its_end() -> None:
    world = await settled()
    lists = world.route53.list_record_sets
    edits: list[JsonObject] = []

    async def edited(zone_id: str, **options: object) -> RecordPage:
        page = await lists(zone_id, **options)  # type: ignore[arg-type]
        if len(edits) < 8:
            edits.append(a(f"new{len(edits):02d}"))
            await world.set_items(*many(), *edits)
        return page

    world.route53.list_record_sets = edited  # type: ignore[method-assign]
    await world.pass_time(world.settings.drift_interval)
    await world.run()
    assert len(edits) == 8
    assert set(world.all_programmed().values()) == {"True Programmed"}
    assert len(world.all_programmed()) == MANY + 8


async def test_in_a_protected_zone_new_names_on_the_first_page_do_not_keep_the_last_page_unread() -> None:
    world = World()
    await protect(world)
    await world.annotate(allow_adoption="true")
    await world.run()
    for number in range(MANY):
        world.route53.put(world.zone_id, RecordSet(RecordKey(f"n{number:03d}.example.com", "A"), 300, ("192.0.2.1",)))
    await world.pass_time(world.settings.drift_interval)
    items = [a(f"n{number:03d}", adoption={"enabled": True}) for number in (MANY - 1, *range(10))]
    lists, starts = world.route53.list_record_sets, list[object]()

    async def interrupted(zone_id: str, **options: object) -> RecordPage:
        starts.append(options["start"])
        await world.set_items(*items[: 2 + len(starts)])
        return await lists(zone_id, **options)  # type: ignore[arg-type]

    world.route53.list_record_sets = interrupted  # type: ignore[method-assign]
    await world.set_items(*items[:2])
    await world.run()
    assert starts.index(RecordKey(f"n{MANY - 1}.example.com", "")) == 1
    assert list(world.all_programmed().values()) == ["True Programmed"] * len(items)


@pytest.mark.slow
async def test_what_is_asked_while_a_change_arrives_is_hurried() -> None:
    world = await settled()

    async def edit() -> None:
        await world.set_items(*many(), a("new"))
        world.reconciler.hurry(UNIT)

    Journal(world, "list", edit)
    world.reconciler.hurry(UNIT)
    assert world.route53.hurried == []
    await world.pass_time(world.settings.drift_interval)
    assert world.route53.hurried == [world.zone_id]
    world.reconciler.hurry(UNIT)
    assert world.route53.hurried == [world.zone_id]


@pytest.mark.slow
async def test_a_list_that_fails_in_the_middle_begins_anew() -> None:
    world = await settled()
    world.route53.fail("ListResourceRecordSets", Failure.UNAVAILABLE, skip=1)
    world.route53.remove(world.zone_id, RecordKey("n000.example.com", "A"))
    await world.pass_time(world.settings.drift_interval)
    await world.pass_time(timedelta(minutes=2))
    assert world.values("n000.example.com") == ("192.0.2.1",)


def test_a_change_is_over_when_its_own_names_were_read() -> None:
    memory = ZoneMemory("uid", lookup=ZoneLookup(), content=ZoneContent())
    memory.polling.settled = {"C1": frozenset({"a.example.com"}), "C2": frozenset({"b.example.com"})}
    memory.content.stale_names = {"b.example.com"}
    world = World()
    assert memory.observation(world.clock.now()).settled == {"C1"}


async def test_a_change_that_came_before_the_first_poll_goes_first() -> None:
    world = World()
    await world.run()
    world.route53.auto_insync = False
    for count in range(1, 6):
        await world.set_items(*many()[:count])
        world.clock.jump(timedelta(seconds=1))
        await world.step()
    world.clock.jump(timedelta(seconds=15))
    world.route53.auto_insync = True
    await world.set_items(*many()[:6])
    journal = Journal(world, "", world.set_items)
    await world.run()
    assert journal.calls[:2] == ["change", "state"]
    assert set(world.all_programmed().values()) == {"True Programmed"}


async def test_nothing_is_written_or_asked_while_an_edit_waits_a_moment_for_the_budget() -> None:
    world = World()
    await world.run()
    await world.set_items(a("old"))
    await world.step()
    world.clock.jump(world.settings.change_poll_first - timedelta(seconds=0.1))
    world.route53.budget, world.route53.budget_wait = 0, timedelta(seconds=0.2)
    await world.set_items(a("old"), a("new"))
    world.quiet()
    journal = Journal(world, "", world.set_items)
    assert await world.step() == world.route53.budget_wait
    assert not world.kubernetes.writes()
    world.clock.jump(world.route53.budget_wait)
    world.route53.budget = 10
    await world.run()
    assert journal.calls[:2] == ["change", "state"]
    assert world.all_programmed() == {"old": "True Programmed", "new": "True Programmed"}
