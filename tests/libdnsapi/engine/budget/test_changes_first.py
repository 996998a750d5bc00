"""A waiting change, and the read that it needs, goes before all other reads of the account."""

import pytest

from libdnsapi.engine.adapter import RecordKey, RecordSet
from tests.libdnsapi.engine.budget.account import CHANGE, Account
from tests.libdnsapi.engine.budget.callers import NEW, publish, records
from tests.libdnsapi.engine.zone.world import a


@pytest.mark.sample(1)
@pytest.mark.slow
@pytest.mark.parametrize(("zones", "rest"), [(60, False), (30, True)])
async def test_a_failover_in_many_zones_needs_little_more_than_a_call_for_each(zones: int, *, rest: bool) -> None:
    account = Account(zones)
    async with account.running():
        start = await publish(account, 3, rest=rest)
        for number in range(3 * zones):  # the worst order: no zone has its third edit before all have two
            await account.want(number % zones, *records(3, 1 + number // zones))
            await account.after(0.01)
        await account.after(zones * 0.7)
    last = account.changes()[-1]
    assert account.serving(NEW) == 3 * zones
    assert account.calls.index(last) < zones * 1.15 + 10  # 240 for 200 zones
    assert last.at - start <= 1.2 * (zones if rest else zones - 15) / 5
    assert all(n < (10 if rest else 40) + 5 * (call.at - start) for n, call in enumerate(account.calls))
    assert not any(map(account.has_pending, range(zones)))


@pytest.mark.slow
async def test_a_second_failover_during_the_polls_of_the_first_needs_few_reads() -> None:
    account, zones = Account(30), range(30)
    async with account.running():
        await publish(account, 1, rest=True)
        for zone in zones:
            await account.want(zone, *records(1, 1))
        await account.after(9)
        assert sum(map(account.has_pending, zones)) > 10
        account.calls.clear()
        for zone in zones:
            await account.want(zone, a("r0", "198.51.100.2", generation=3))
        await account.after(12)
    assert account.serving("198.51.100.2") == len(zones)
    assert account.calls.index(account.changes()[-1]) < 1.2 * len(zones)


@pytest.mark.slow
async def test_a_large_change_goes_as_soon_as_the_budget_of_changes_allows() -> None:
    account = Account(1)
    async with account.running():
        start = await publish(account, 1000)
        await account.want(0, *records(1000, 1000))
        await account.after(10)
    assert account.serving(NEW) == 1000
    assert account.changes()[-1].at - start < (2000 - 0.9 * 1350) / 90 + 0.2


@pytest.mark.slow
@pytest.mark.parametrize("rest", [False, True])
async def test_an_edit_goes_before_the_polls_of_its_own_zone_and_of_others(*, rest: bool) -> None:
    account = Account(30)
    async with account.running():
        await publish(account, 2, rest=rest)
        for zone in range(30):
            await account.want(zone, *records(2, 1))
        await account.after(6.5)
        assert account.has_pending(29)
        account.calls.clear()
        await account.want(29, *records(2, 2))
        await account.after(0.25)
    assert account.calls[0][1:] == (CHANGE, "z29.test")


@pytest.mark.slow
async def test_an_edit_its_read_and_its_verification_go_before_comparisons_which_still_end() -> None:
    account = Account(20)
    async with account.running():
        await publish(account, 1)
        for zone_id, zone in account.route53.zones.items():
            account.route53.put(zone_id, RecordSet(RecordKey(f"r0.{zone.zone.name}", "A"), 300, ("203.0.113.1",)))
            account.route53.put(zone_id, RecordSet(RecordKey(f"old.{zone.zone.name}", "A"), 300, (NEW,)))
        while len(account.calls) < 10:
            await account.after(1)
        await account.want(19, *records(1), a("old", NEW, adoption={"enabled": True}), a("new", NEW))
        await account.after(0.6)
        assert [call.action for call in account.calls if call.zone == "z19.test"] == ["list_record_sets", CHANGE]
        await account.after(4)
        assert not account.has_pending(19)
        await account.after(40)
    assert account.serving("203.0.113.1") == 0


@pytest.mark.slow
async def test_after_a_start_an_edit_goes_before_the_first_reads_of_settled_zones() -> None:
    account = Account(20)
    async with account.running():
        await publish(account, 1)
    account.quiet()
    async with account.running():
        await account.after(2)
        assert not account.kubernetes.writes()
        await account.want(19, *records(1, 1))
        await account.after(1.3)  # three reads and the change
        assert account.serving(NEW) == 1
        await account.after(9)
    assert len({call.zone for call in account.calls if call.action == "list_record_sets"}) == 20
