"""The request budget: pace, what Cloudflare says is left, and the full stop after a 429."""

import asyncio
from datetime import timedelta

import pytest

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.rest.budget import TokenBudget
from libdnsapi.testing.clock import FakeClock, settle
from tests.cloudflare_controller.builders import token_budget


async def sent_after(budget: TokenBudget, clock: FakeClock, seconds: float, requests: int) -> int:
    """Return how many of so many requests are sent in that time."""
    tasks = [asyncio.create_task(budget.acquire(Priority.USER, "Z1")) for _ in range(requests)]
    await clock.advance(timedelta(seconds=seconds))
    sent = sum(task.done() for task in tasks)
    for task in tasks:
        task.cancel()
    await settle()
    return sent


async def test_three_requests_a_second_go_after_the_first_ten() -> None:
    clock = FakeClock()
    budget = token_budget(clock)
    assert await sent_after(budget, clock, 0, 50) == 10
    assert await sent_after(budget, clock, 10, 50) == 30


async def test_users_changes_go_before_checks() -> None:
    clock = FakeClock()
    budget = token_budget(clock, 1, 1)
    await budget.acquire(Priority.USER, "Z1")
    check = asyncio.create_task(budget.acquire(Priority.DRIFT, "Z1"))
    await settle()
    change = asyncio.create_task(budget.acquire(Priority.USER, "Z1"))
    await clock.advance(timedelta(seconds=1.01))
    assert (change.done(), check.done()) == (True, False)
    await clock.advance(timedelta(seconds=1.01))
    assert check.done()


async def test_a_part_of_what_is_left_stays_for_the_dashboard() -> None:
    clock = FakeClock()
    budget = token_budget(clock, 3, 10)
    budget.heed({"Ratelimit": '"default";r=30;t=60'}, refused=False)
    assert await sent_after(budget, clock, 59, 100) <= 24 + 10
    assert await sent_after(budget, clock, 20, 100) > 50


async def test_where_nothing_is_left_the_next_request_waits_for_the_window() -> None:
    clock = FakeClock()
    budget = token_budget(clock)
    budget.heed({"Ratelimit": '"default";r=0;t=100'}, refused=False)
    assert await sent_after(budget, clock, 90, 5) == 0
    assert await sent_after(budget, clock, 15, 5) > 0


@pytest.mark.parametrize(
    ("headers", "seconds"),
    [
        ({"Retry-After": "120"}, 120),
        ({"Ratelimit": '"default";r=0;t=77'}, 77),
        ({}, 300),
        ({"Retry-After": "soon"}, 300),
    ],
)
async def test_a_429_stops_all_calls_until_the_time_that_it_names(headers: dict[str, str], seconds: int) -> None:
    clock = FakeClock()
    budget = token_budget(clock)
    budget.heed(headers, refused=True)
    with pytest.raises(ServiceError, match="Cloudflare refuses all requests of this user until") as raised:
        await budget.acquire(Priority.USER, "Z1")
    assert raised.value.failure is Failure.THROTTLED
    assert budget.due("Z1") == seconds
    assert not budget.take("Z1")
    clock.jump(timedelta(seconds=seconds))
    await budget.acquire(Priority.USER, "Z1")


async def test_a_short_stop_is_waited_for() -> None:
    clock = FakeClock()
    budget = token_budget(clock)
    budget.heed({"Retry-After": "5"}, refused=True)
    assert await sent_after(budget, clock, 4.9, 1) == 0
    assert await sent_after(budget, clock, 0.2, 1) == 1


async def test_a_call_that_already_waits_is_not_sent_after_a_429() -> None:
    clock = FakeClock()
    budget = token_budget(clock)
    budget.heed({"Ratelimit": '"default";r=0;t=100'}, refused=False)
    waiting = asyncio.create_task(budget.acquire(Priority.USER, "Z1"))
    await settle()
    budget.heed({}, refused=True)
    await clock.advance(timedelta(seconds=1))
    assert isinstance(waiting.exception(), ServiceError)


async def test_a_zone_with_one_call_does_not_wait_behind_one_with_many() -> None:
    clock = FakeClock()
    budget = token_budget(clock, 1, 1)
    calls = [asyncio.create_task(budget.acquire(Priority.USER, zone)) for zone in (*["busy"] * 5, "quiet")]
    await clock.advance(timedelta(seconds=1.01))
    assert [call.done() for call in calls] == [True, False, False, False, False, True]
    await clock.advance(timedelta(seconds=5))


async def test_calls_that_waited_through_a_stop_keep_to_the_burst() -> None:
    clock = FakeClock()
    budget = token_budget(clock, 3, 2)
    calls = [asyncio.create_task(budget.acquire(Priority.USER, "Z1")) for _ in range(20)]
    await settle()
    budget.heed({"Retry-After": "9"}, refused=True)
    await clock.advance(timedelta(seconds=9.01))
    assert sum(call.done() for call in calls[2:]) <= 2
    await clock.advance(timedelta(seconds=30))
    assert [call.result() for call in calls] == [None] * 20


async def test_a_429_halves_the_rate_and_other_answers_restore_it() -> None:
    budget = token_budget(FakeClock())
    budget.heed({"Retry-After": "1"}, refused=True)
    assert budget.share == 0.5
    for _ in range(5):
        budget.heed({}, refused=False)
    assert budget.share == 1


async def test_of_several_limits_the_one_with_the_least_left_counts() -> None:
    clock = FakeClock()
    budget = token_budget(clock)
    budget.heed({"Ratelimit": '"default";r=0;t=100, "burst";r=50;t=1'}, refused=False)
    assert await sent_after(budget, clock, 90, 5) == 0
