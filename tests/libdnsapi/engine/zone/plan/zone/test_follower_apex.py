"""The name servers of a second provider in the apex NS."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from libdnsapi.api.dns.fields.followers import ApexServers
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.errors import Failure
from libdnsapi.testing.conformance.failures import KilledError
from route53_controller.service import Route53Service
from tests.libdnsapi.engine.zone.plan.zone.apex import CHANGE, COMPARISON, ONE, TWO, Apex
from tests.libdnsapi.engine.zone.world import UNIT, a


@pytest.fixture
async def world() -> Apex:
    made = Apex()
    await made.run()
    return made


async def test_a_server_that_was_there_before_stays(world: Apex) -> None:
    world.by_hand(ONE.upper())
    await world.want(ONE, TWO)
    assert world.report.added == (ONE, TWO)
    await world.want()
    assert (world.others, world.report.added) == ([ONE.upper()], ())
    assert world.report.cached_until > world.clock.now() + timedelta(seconds=world.records.ttl)


async def test_a_server_of_both_zones_is_neither_added_nor_removed(world: Apex) -> None:
    own = world.unit.status.zone.name_servers
    await world.want(*own)
    assert world.report.added == own
    await world.want()
    assert (world.report, world.route53.calls[CHANGE]) == (ApexServers(), 0)


async def test_the_status_follows_only_when_a_change_has_reached_all_servers(world: Apex) -> None:
    world.route53.auto_insync = False
    for before, after in (((), (ONE,)), ((ONE,), ())):
        await world.ask(*after)
        await world.tick(10)
        assert (world.others, world.report) == ([*after], ApexServers(added=before))
        world.route53.make_insync()
        await world.run()
        assert world.report.added == after


async def test_drift_is_repaired_and_a_settled_zone_writes_nothing(world: Apex) -> None:
    await world.want(ONE)
    world.by_hand()
    await world.pass_time(COMPARISON)
    assert world.others == [ONE]
    world.quiet()
    world.start()
    await world.pass_time(COMPARISON)
    assert (world.kubernetes.writes(), world.route53.calls[CHANGE]) == ({}, 0)
    world.quiet()
    await world.set_items(a("www"))
    await world.run()
    assert world.route53.calls["GetDNSSEC"] == 0


async def test_the_last_server_is_never_removed(world: Apex) -> None:
    await world.want(ONE)
    world.by_hand(ONE, keeps_own=False)
    await world.want()
    assert (world.others, world.report.added) == ([ONE], (ONE,))
    assert "empty" in world.report.problem


@pytest.mark.parametrize("crashes", [False, True])
async def test_an_addition_that_arrives_late_is_still_removed(
    world: Apex, crashes: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    await world.ask(ONE)
    with monkeypatch.context() as patch, suppress(KilledError):
        if crashes:
            patch.setattr(Route53Service, "submit", AsyncMock(side_effect=KilledError))
        else:
            world.route53.fail(CHANGE, Failure.UNKNOWN_OUTCOME)
        await world.step()
    if crashes:
        world.start()
    await world.ask()
    await world.tick(10)
    assert (world.others, world.report.added) == ([], (ONE,))
    world.by_hand(ONE)
    await world.pass_time(timedelta(minutes=3))
    assert (world.others, world.report.added, world.report.problem) == ([], (), None)


async def test_a_change_whose_answer_is_lost_is_sent_once(world: Apex) -> None:
    for wanted in ((ONE,), ()):
        world.quiet()
        world.route53.fail(CHANGE, Failure.UNKNOWN_OUTCOME, applied=True)
        await world.ask(*wanted)
        await world.pass_time(timedelta(minutes=3))
        assert (world.others, world.report.added, world.route53.calls[CHANGE]) == ([*wanted], wanted, 1)
    assert world.report.cached_until is not None


@pytest.mark.parametrize("call", [CHANGE, "GetDNSSEC"])
async def test_a_denied_call_stops_no_record_and_makes_no_server_ours(world: Apex, call: str) -> None:
    world.route53.fail(call, Failure.ACCESS_DENIED, "not allowed")
    await world.ask(ONE)
    await world.step()
    await world.set_items(a("www"))
    await world.tick(10)
    assert (world.programmed("www"), world.zone_condition()) == ("True Programmed",) * 2
    assert world.report.problem.startswith("Not allowed")
    world.by_hand(ONE)
    await world.pass_time(COMPARISON)
    assert world.report == ApexServers(added=(ONE,))
    await world.want()
    assert world.others == [ONE]


async def test_a_change_without_effect_is_repeated_slowly(world: Apex, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Route53Service, "submit", submit := AsyncMock(return_value=""))
    await world.ask(ONE)
    await world.tick(60)
    assert (submit.call_count, world.report.added) == (5, ())
    assert "does not show" in world.report.problem


@pytest.mark.parametrize(
    ("hold", "word"),
    [
        (lambda world: world.annotate(paused="true"), "paused"),
        (lambda world: world.annotate(preview="true"), "paused"),
        (lambda world: world.annotate(restore="review"), "restore"),
        (lambda world: world.route53.change_tags(world.zone_id, {SHARED_TAG: "true"}, ()), "share"),
    ],
)
async def test_a_zone_that_must_not_be_written_says_so(
    world: Apex, hold: Callable[[Apex], Awaitable[None]], word: str
) -> None:
    await world.want(ONE)
    await hold(world)
    await world.want(TWO)
    assert (world.others, world.report.added, world.state()["addedServers"]) == ([ONE], (ONE,), [ONE])
    assert word in world.report.problem


async def test_a_signed_zone_only_loses_servers(world: Apex, monkeypatch: pytest.MonkeyPatch) -> None:
    await world.want(ONE)
    monkeypatch.setattr(Route53Service, "is_signed", AsyncMock(return_value=True))
    await world.pass_time(COMPARISON)
    assert (world.others, "signed" in world.report.problem) == ([ONE], True)
    await world.want(TWO)
    assert world.others == []


async def test_an_old_cache_removes_nothing(world: Apex) -> None:
    await world.want(ONE)
    await world.ask()
    await world.kubernetes.merge_patch(ZONE_UNITS, UNIT, {"spec": {"zone": {"additionalNameServers": [ONE]}}})
    world.quiet()
    await world.reconciler.reconcile(UNIT)
    assert world.route53.calls[CHANGE] == 0


async def test_added_servers_go_before_a_retained_zone_is_let_go(world: Apex) -> None:
    await world.want(ONE)
    await world.delete_unit()
    await world.run()
    assert (world.others, world.is_released) == ([], True)
