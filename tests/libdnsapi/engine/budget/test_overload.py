"""With more work than budget, changes are still sent and verified."""

import pytest

from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.model.ledger import unit_state
from tests.libdnsapi.engine.budget.account import Account
from tests.libdnsapi.engine.budget.callers import NEW, publish, records


@pytest.mark.slow
@pytest.mark.parametrize("zones", [1, 4])
async def test_a_stream_that_needs_more_calls_than_the_rate_is_verified_while_it_lasts(zones: int) -> None:
    account = Account(zones)
    async with account.running():
        await publish(account, 1)
        for number in range(80):
            await account.want(number % zones, *records(2 + number // zones))
            await account.after(0.25)
    units = [unit for key in account.keys if (unit := account.stores.units.get(key))]
    conditions = [each for unit in units for item in unit.status.record_sets for each in item.conditions]
    assert sum((each.type, each.status) == ("Programmed", "True") for each in conditions) >= 40
    assert sum(len(unit_state(unit).pending_record_set_changes) for unit in units) <= 16


@pytest.mark.slow
@pytest.mark.parametrize("restart", [False, True])
async def test_after_an_outage_retries_wait_outside_of_reconciles_and_behind_an_edit(*, restart: bool) -> None:
    account = Account(20)
    failed = set[str]()

    async def fail(zone_id: str, **_: object) -> None:
        failed.add(zone_id)
        raise ServiceError(Failure.UNAVAILABLE, "the provider is down")

    async with account.running():
        await publish(account, 1)
    async with account.running():
        if not restart:
            await account.after(20)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(account.route53, "get_hosted_zone", fail)
            while len(failed) < 20:
                await account.after(1)
        account.calls.clear()
        while len(account.calls) < 20:
            await account.after(0.5)
        assert len(account.reconciler._asking) <= 2
        await account.want(19, *records(1, 1))
        await account.after(1.3)
        assert account.serving(NEW) == 1
        await account.after(40)
    assert len({call.zone for call in account.calls if call.action == "list_record_sets"}) == 20
