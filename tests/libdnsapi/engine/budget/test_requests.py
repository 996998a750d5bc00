import pytest

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.callers import Caller, DeferredError
from libdnsapi.engine.budget.requests import RequestBudget
from libdnsapi.testing.clock import settle
from tests.libdnsapi.engine.budget.callers import Clients


@pytest.mark.spec("R53-BU-001")
async def test_a_burst_goes_at_once_and_the_rest_at_the_rate() -> None:
    clients = Clients(rate=5, burst=10)
    await clients.ask("a", 30)
    assert len(clients.served) == 10
    assert len(await clients.after(1)) == 5
    assert len(await clients.after(2.01)) == 10
    assert len(await clients.after(10)) == 5


async def test_unused_budget_is_saved_up_to_the_burst_only() -> None:
    clients = Clients(rate=5, burst=10)
    await clients.after(60)
    await clients.ask("a", 30)
    assert len(clients.served) == 10


@pytest.mark.spec("R53-BU-002")
async def test_user_changes_go_before_drift_checks_that_came_first() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("first")
    await clients.ask("drift", 3, priority=Priority.DRIFT)
    await clients.ask("verify", priority=Priority.VERIFY)
    await clients.ask("user")
    assert (await clients.after(2))[:2] == ["user", "verify"]


@pytest.mark.spec("R53-BU-002")
async def test_drift_checks_take_no_more_than_half() -> None:
    clients = Clients(rate=4, burst=4)
    await clients.ask("drift", 100, priority=Priority.DRIFT)
    assert len(clients.served) == 2
    assert len(await clients.after(10)) == 20


async def test_a_user_change_need_not_wait_for_the_next_drift_check() -> None:
    clients = Clients(rate=1, burst=2)
    await clients.ask("drift", 2, priority=Priority.DRIFT)
    assert clients.served == ["drift"]
    await clients.ask("user", 2)
    assert clients.served == ["drift", "user"]
    assert await clients.after(1) == ["user"]


@pytest.mark.spec("R53-BU-002")
async def test_a_drift_check_is_not_starved_for_ever() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("user", 5)
    await clients.ask("drift", priority=Priority.DRIFT)
    for _ in range(80):
        await clients.ask("user")
        await clients.after(1)
    assert 60 < clients.served.index("drift") < 75


@pytest.mark.spec("R53-BU-002", "R53-BU-005")
async def test_what_waited_while_calls_were_refused_does_not_go_before_user_changes() -> None:
    """Nobody was served meanwhile, so nobody was overtaken: after a minute of throttling users' changes drain first."""
    clients = Clients(rate=1, burst=1)
    for _ in range(6):
        clients.budget.slow_down()
        await clients.after(1)
    await clients.ask("drift", priority=Priority.DRIFT)
    for _ in range(3):
        await clients.ask("refused", zone="Z2")
        await clients.after(33)
        clients.budget.slow_down()
    await clients.ask("user", 2)
    await clients.after(66)
    assert clients.served == ["refused"] * 3 + ["user"] * 2
    await clients.after(33)
    assert clients.served[-1] == "drift"


@pytest.mark.spec("R53-BU-003")
async def test_zones_take_turns_however_much_each_has_waiting() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("big", 20, zone="Z1")
    await clients.ask("small", 2, zone="Z2")
    assert (await clients.after(4)).count("small") == 2


@pytest.mark.spec("R53-BU-004")
async def test_throttling_halves_the_rate_once_a_second_and_success_wins_it_back() -> None:
    clients = Clients(rate=8, burst=8)
    clients.budget.slow_down()
    clients.budget.slow_down()
    assert clients.budget.share == 0.5
    await clients.ask("a", 100)
    assert len(clients.served) == 0
    assert len(await clients.after(2)) == 8
    for _ in range(5):
        clients.budget.speed_up()
    assert clients.budget.share == 1.0
    assert len(await clients.after(2)) == pytest.approx(16, abs=1)


@pytest.mark.spec("R53-BU-004")
async def test_lasting_throttling_slows_down_to_a_trickle_that_never_stops() -> None:
    clients = Clients(rate=5, burst=10)
    for _ in range(60):
        clients.budget.slow_down()
        await clients.after(1)
    await clients.ask("a", 10)
    assert 1 <= len(await clients.after(30)) <= 6


async def test_who_gives_up_waiting_costs_nothing() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("first")
    await clients.ask("gone", 5)
    for task in clients.tasks[1:]:
        task.cancel()
    await settle()
    await clients.ask("next")
    assert await clients.after(1) == ["next"]


@pytest.mark.spec("R53-BU-006")
async def test_tokens_share_and_waits_are_visible() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("a", 2)
    await clients.after(1)
    assert clients.metrics.share.labels("platform/main")._value.get() == 1.0
    waits = clients.metrics.wait_seconds.labels("platform/main", "user")
    assert waits._sum.get() == pytest.approx(1.0)


@pytest.mark.parametrize("priority", [Priority.VERIFY, Priority.DRIFT])
async def test_what_waits_for_a_zone_can_be_hurried(priority: Priority) -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("first")
    await clients.ask("mine", zone="Z1", priority=priority)
    await clients.ask("other", zone="Z2", priority=priority)
    await clients.ask("change", 3, zone="Z3")
    clients.budget.hurry("Z1")
    assert await clients.after(5.01) == ["change", "mine", "change", "change", "other"]


async def test_hurrying_needs_no_free_half_for_drift_checks() -> None:
    clients = Clients(rate=2, burst=2)
    await clients.ask("drift", 4, priority=Priority.DRIFT)
    assert clients.served == ["drift"]
    clients.budget.hurry("Z1")
    await settle()
    assert clients.served == ["drift", "drift"]
    assert await clients.after(1.01) == ["drift", "drift"]


async def test_hurrying_a_zone_for_which_nobody_waits_does_nothing() -> None:
    clients = Clients()
    clients.budget.hurry("Z1")
    await clients.ask("a")
    assert clients.served == ["a"]


async def test_who_comes_back_for_a_request_has_a_turn_among_those_who_wait() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("first", 4, zone="Z1")
    assert 0 < clients.budget.due("Z2") <= 3
    assert not clients.budget.take("Z2")
    await clients.after(2)
    assert clients.served == ["first"] * 2
    assert clients.budget.take("Z2")
    assert not clients.budget.take("Z2")


async def test_a_request_that_nobody_comes_for_is_for_others() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("first")
    clients.budget.due("gone")
    await clients.after(12.1)
    assert clients.budget.tokens() == 1
    await clients.ask("next", 2, zone="Z2")
    assert await clients.after(0.01) == []
    assert clients.served == ["first", "next"]
    assert await clients.after(1) == ["next"]


async def test_a_small_change_goes_before_the_bulk_that_has_a_place_already() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("first")
    await clients.ask("other", 3, zone="Z2", priority=Priority.VERIFY)
    assert clients.budget.due("Z1", Priority.VERIFY) >= 2
    assert clients.budget.due("Z1") == 1
    await clients.after(1)
    assert clients.budget.take("Z1")


async def test_overdue_reads_get_every_tenth_request_however_many_they_are() -> None:
    clients = Clients(rate=1, burst=1)
    await clients.ask("user", 100)
    await clients.ask("poll", 100, priority=Priority.VERIFY)
    assert "poll" not in await clients.after(30.5)
    assert (await clients.after(40)).count("poll") == 4


def is_served(caller: Caller, budget: RequestBudget) -> bool:
    with caller.round(), caller.step(Priority.VERIFY), pytest.raises((StopIteration, DeferredError)) as end:
        budget.acquire(Priority.VERIFY, caller.name).send(None)
    return end.type is StopIteration


async def test_deferred_reads_that_return_late_keep_to_the_burst_and_all_get_a_turn() -> None:
    clients = Clients(rate=5, burst=2)
    callers = [Caller(str(number), lambda: None) for number in range(20)]
    for pause in (5, 15) * 5:
        left = [caller for caller in callers if not is_served(caller, clients.budget)]
        assert len(callers) - len(left) <= 2 + 1  # one token is always left for a change
        callers = left
        await clients.after(pause)
    assert not callers
