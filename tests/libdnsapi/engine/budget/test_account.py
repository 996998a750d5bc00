"""Both budgets of an account on a fake clock: who may send how much, and what a refusal means."""

from datetime import timedelta

import pytest
from prometheus_client import CollectorRegistry

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.account import AccountLimits, Budgets
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.budget.metrics import AccountMetrics
from libdnsapi.engine.errors import Failure
from libdnsapi.testing.clock import FakeClock

LIMITS = AccountLimits(RateLimit(5, 10), RateLimit(90, 1350))


def budgets(clock: FakeClock) -> Budgets:
    return Budgets(LIMITS, clock, AccountMetrics(CollectorRegistry(), "test"), "platform/main")


async def test_looking_takes_nothing_and_a_reservation_is_given_back() -> None:
    found = budgets(FakeClock())
    assert found.allowance("Z1", 1000).changes == 1000
    assert (found.changes.tokens(), found.requests.tokens()) == (1350, 10)
    assert found.reserve("Z1", 1000)
    assert (found.changes.tokens(), found.requests.tokens()) == (350, 9)
    found.give_back("Z1")
    found.give_back("Z1")
    assert (found.changes.tokens(), found.requests.tokens()) == (1350, 10)


async def test_a_reservation_lets_one_batch_go_without_waiting() -> None:
    found = budgets(FakeClock())
    assert found.reserve("Z1", 500)
    assert found.redeem("Z1", 400)
    assert found.changes.tokens() == 950
    assert not found.redeem("Z1", 400)


@pytest.mark.parametrize(
    ("changes", "slower"),
    [(0, "requests"), (1, "requests"), (500, "changes")],
    ids=["a read", "a small batch", "a large batch"],
)
async def test_a_refusal_slows_one_budget_only(changes: int, slower: str) -> None:
    found = budgets(FakeClock())
    found.answered(changes, Failure.THROTTLED)
    shares = {"requests": found.requests.share, "changes": found.changes.share}
    assert {name for name, share in shares.items() if share < 1} == {slower}


async def test_a_hosted_zone_that_is_busy_slows_nobody_else() -> None:
    found = budgets(FakeClock())
    found.answered(500, Failure.PRIOR_REQUEST_NOT_COMPLETE)
    assert (found.requests.share, found.changes.share) == (1, 1)


async def test_a_small_batch_that_is_refused_after_a_large_one_was_one_change_too_many() -> None:
    found = budgets(FakeClock())
    found.answered(500, Failure.THROTTLED)
    found.answered(2, Failure.THROTTLED)
    assert found.requests.share == 1


async def test_a_large_batch_that_is_refused_after_a_read_was_one_request_too_many() -> None:
    found = budgets(FakeClock())
    found.answered(0, Failure.THROTTLED)
    found.answered(500, Failure.THROTTLED)
    assert found.changes.share == 1


async def test_a_batch_larger_than_the_budget_goes_once_it_is_full() -> None:
    found = Budgets(
        AccountLimits(LIMITS.requests, RateLimit(1, 100)),
        FakeClock(),
        AccountMetrics(CollectorRegistry(), "test"),
        "platform/main",
    )
    await found.acquire(Priority.USER, "Z1", 1000)
    assert found.changes.tokens() == -900


async def test_no_reservation_lasts_for_ever() -> None:
    clock = FakeClock()
    found = budgets(clock)
    assert found.reserve("Z1", 500)
    clock.jump(timedelta(minutes=2))
    assert not found.redeem("Z1", 500)


async def test_the_budget_of_changes_is_visible() -> None:
    registry = CollectorRegistry()
    found = Budgets(LIMITS, FakeClock(), AccountMetrics(registry, "route53"), "platform/main")
    assert found.reserve("Z1", 350)
    found.answered(350, Failure.THROTTLED)
    labels = {"budget": "platform/main"}
    assert registry.get_sample_value("route53_change_budget_tokens", labels) == 0
    assert registry.get_sample_value("route53_change_budget_rate_share", labels) == 0.5
    assert registry.get_sample_value("route53_change_budget_wait_seconds_count", labels | {"size": "many"}) == 1


async def test_what_a_zone_was_told_is_not_taken_twice() -> None:
    found = budgets(FakeClock())
    assert found.allowance("Z1", 1000).changes == 1000
    for number in range(9):
        assert found.reserve(f"small-{number}", 50)
    assert not found.reserve("Z1", 1000)
    assert found.changes.tokens() == 900
