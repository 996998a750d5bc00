"""A provider's code awaits `acquire`, and knows nothing of deferred reads."""

import asyncio
from contextlib import suppress

import pytest

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.callers import Caller, DeferredError
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.runtime._time_slices import TimeSlices
from libdnsapi.runtime.turns import CURRENT, Turn
from libdnsapi.testing.clock import settle
from tests.libdnsapi.engine.budget.callers import Clients


async def exhausted() -> tuple[Clients, Caller]:
    clients = Clients(rate=1, burst=1)
    await clients.ask("first")
    return clients, Caller("unit", lambda: None)


async def test_a_deferred_read_is_no_failure_if_the_provider_translates_every_error() -> None:
    clients, caller = await exhausted()

    async def read() -> None:
        with suppress(Exception):
            await clients.budget.acquire(Priority.VERIFY, "Z1")
        raise ServiceError(Failure.UNAVAILABLE, "the call failed")

    with pytest.raises(DeferredError), caller.round(), caller.step(Priority.VERIFY):
        await read()
    await clients.after(1)
    with pytest.raises(ServiceError), caller.round(), caller.step(Priority.VERIFY):
        await read()


async def test_a_task_of_the_provider_waits_for_its_turn_because_other_zones_may_share_it() -> None:
    clients, caller = await exhausted()
    with caller.round(), caller.step(Priority.VERIFY):
        await clients.ask("shared")
    assert await clients.after(1) == ["shared"]


async def test_a_task_that_outlives_its_reconcile_keeps_no_worker() -> None:
    clients, caller = await exhausted()
    turn = Turn(asyncio.Semaphore(), lambda: None, TimeSlices(clients.clock))

    async def reconcile() -> None:
        CURRENT.set(turn)
        await turn.take()
        with caller.round():
            await clients.ask("background", priority=Priority.DRIFT)
        turn.give_up()

    await asyncio.create_task(reconcile())
    assert await clients.after(1) == ["background"]
    await settle()
    assert not turn.turns.locked()
