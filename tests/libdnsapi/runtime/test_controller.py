"""The loop applies its one retry policy and never loses a key."""

import asyncio
import weakref
from collections.abc import Callable
from datetime import timedelta
from itertools import pairwise

import pytest
from structlog.testing import capture_logs

from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.errors import (
    ConflictError,
    NamespaceTerminatingError,
    TerminalError,
    ThrottledError,
    UnavailableError,
)
from libdnsapi.runtime.leader import LeadershipLostError
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.turns import interrupt_computation
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.clock import FakeClock, settle


class Script:
    """A reconciler that does what the test says."""

    def __init__(self, outcome: Callable[[str], Result]) -> None:
        self.outcome = outcome
        self.keys: list[str] = []
        self.gate = asyncio.Event()
        self.gate.set()

    async def reconcile(self, key: str) -> Result:
        self.keys.append(key)
        await self.gate.wait()
        return self.outcome(key)


def raising(error: Exception) -> Callable[[str], Result]:
    def outcome(_: str) -> Result:
        raise error

    return outcome


CONFLICT = ConflictError(409, "Conflict", "newer")
FOREIGN_TEXT = "arn:aws:iam::123456789012:role/secret"


@pytest.mark.parametrize(
    ("outcome", "failures", "delays", "result", "level"),
    [
        (lambda _: Result(), 0, [], "success", None),
        (lambda _: Result(timedelta(minutes=3)), 0, [180.0], "requeue_after", None),
        (raising(TerminalError("never")), 0, [], "error", "error"),
        (raising(CONFLICT), 1, [0.005], "requeue", "debug"),
        (raising(ThrottledError(429, "X", "y", timedelta(seconds=9))), 1, [9.0], "requeue", "warning"),
        (raising(NamespaceTerminatingError(403, "Forbidden", "y")), 1, [0.005], "requeue", "info"),
        (raising(LeadershipLostError("the lease was not renewed in time")), 1, [0.005], "requeue", "warning"),
        (raising(UnavailableError(503, "X", "y")), 1, [0.005], "error", "error"),
        (raising(ValueError(FOREIGN_TEXT)), 1, [0.005], "error", "error"),
    ],
)
async def test_the_retry_policy(
    outcome: Callable[[str], Result], failures: int, delays: list[float], result: str, level: str | None
) -> None:
    clock, metrics = FakeClock(), Metrics()
    queue = WorkQueue[str]("c", clock, random=lambda: 0.0)
    controller = Controller("c", Script(outcome), queue, clock, metrics=metrics)
    with capture_logs() as logs:
        await controller.reconcile("ns/a")
        await settle()
    assert queue.failures("ns/a") == failures
    assert [pause.total_seconds() for pause in clock.slept] == delays
    labels = {"controller": "c", "result": result}
    assert metrics.registry.get_sample_value("controller_runtime_reconcile_total", labels) == 1
    *problems, done = logs
    assert [entry["log_level"] for entry in problems] == ([level] if level else [])
    assert done == {"log_level": "debug", "event": "reconciled", "result": result, "seconds": 0}
    assert FOREIGN_TEXT not in str(logs)


async def test_an_object_counts_as_failing_until_its_reconcile_succeeds() -> None:
    clock, metrics, script = FakeClock(), Metrics(), Script(lambda _: Result())
    controller = Controller("c", script, WorkQueue[str]("c", clock), clock, metrics=metrics)

    for outcome, retried, terminal in (
        (raising(ValueError()), 1, 0),
        (raising(ValueError()), 1, 0),
        (raising(CONFLICT), 1, 0),
        (raising(TerminalError("never")), 0, 1),
        (raising(ValueError()), 1, 0),
        (lambda _: Result(), 0, 0),
    ):
        script.outcome = outcome
        await controller.reconcile("ns/a")
        for error, count in (("retried", retried), ("terminal", terminal)):
            labels = {"controller": "c", "error": error}
            assert metrics.registry.get_sample_value("dnsapi_controller_failing_objects", labels) == count


async def test_one_worker_a_key_and_several_keys_at_once() -> None:
    clock, metrics = FakeClock(), Metrics()
    queue = WorkQueue[str]("c", clock)
    script = Script(lambda _: Result())
    script.gate.clear()
    controller = Controller("c", script, queue, clock, workers=3, metrics=metrics)
    run = asyncio.create_task(controller.run())
    queue.add("a")
    await settle()
    queue.add("a")
    queue.add("b")
    await settle()
    assert script.keys == ["a", "b"]
    active = metrics.registry.get_sample_value("controller_runtime_active_workers", {"controller": "c"})
    assert active == 2
    script.gate.set()
    await settle()
    assert script.keys == ["a", "b", "a"]
    controller.stop()
    await run


async def test_stop_lets_running_reconciles_finish_and_takes_no_more() -> None:
    clock = FakeClock()
    queue = WorkQueue[str]("c", clock)
    script = Script(lambda _: Result())
    script.gate.clear()
    controller = Controller("c", script, queue, clock)
    run = asyncio.create_task(controller.run())
    queue.add("a")
    queue.add("b")
    await settle()
    controller.stop()
    await settle()
    assert not run.done()
    script.gate.set()
    await run
    assert script.keys == ["a"]


async def test_cancelling_cuts_running_reconciles_short() -> None:
    clock = FakeClock()
    queue = WorkQueue[str]("c", clock)
    script = Script(lambda _: Result())
    script.gate.clear()
    run = asyncio.create_task(Controller("c", script, queue, clock).run())
    queue.add("a")
    await settle()
    run.cancel()
    with pytest.raises(asyncio.CancelledError):
        await run


async def test_before_a_controller_runs_nothing_counts_as_waiting() -> None:
    clock, metrics = FakeClock(), Metrics()
    queue: WorkQueue[str] = WorkQueue("c", clock, metrics=metrics)
    done = asyncio.Event()

    class Last:
        async def reconcile(self, key: str) -> Result:
            done.set()
            return Result()

    controller = Controller("c", Last(), queue, clock, metrics=metrics)
    queue.add("a")
    clock.jump(timedelta(hours=1))
    running = asyncio.create_task(controller.run())
    await done.wait()
    controller.stop()
    await running

    labels = {"name": "c", "controller": "c"}
    assert metrics.registry.get_sample_value("workqueue_queue_duration_seconds_sum", labels) == 0


async def test_errors_are_counted_from_nought_so_that_alerts_see_the_first() -> None:
    clock, metrics = FakeClock(), Metrics()
    queue: WorkQueue[str] = WorkQueue("c", clock, metrics=metrics)

    Controller("c", Script(lambda _: Result()), queue, clock, metrics=metrics)

    for name in ("controller_runtime_reconcile_errors_total", "controller_runtime_terminal_reconcile_errors_total"):
        assert metrics.registry.get_sample_value(name, {"controller": "c"}) == 0


async def test_the_data_of_a_failed_reconcile_is_freed_without_a_garbage_collection() -> None:
    plans: list[weakref.ref[set[str]]] = []

    def outcome(key: str) -> Result:
        plan, conflict = {key}, ConflictError(409, "Conflict", "newer")
        plans.append(weakref.ref(plan))
        try:
            return raising(ValueError(conflict))(key)
        except ValueError as failed:
            raise conflict from failed

    clock = FakeClock()
    await Controller("c", Script(outcome), WorkQueue[str]("c", clock), clock, metrics=Metrics()).reconcile("ns/a")

    assert [plan() for plan in plans] == [None]


@pytest.mark.slow
@pytest.mark.parametrize("workers", [1, 16])
@pytest.mark.parametrize("seconds", [0.001, 0.03, 0.5])
async def test_a_long_queue_of_keys_that_only_compute_leaves_time_to_renew_a_lease(
    workers: int, seconds: float
) -> None:
    clock, keys = FakeClock(), [f"zone-{number}" for number in range(500)]
    turns = [clock.monotonic()]

    def compute(_: str) -> Result:
        clock.jump(timedelta(seconds=seconds))
        return Result()

    async def note_turns() -> None:
        while True:
            await asyncio.sleep(0)
            turns.append(clock.monotonic())

    script, queue = Script(compute), WorkQueue[str]("c", clock)
    for key in keys:
        queue.add(key)
    controller = Controller("c", script, queue, clock, workers=workers)
    other, running = asyncio.create_task(note_turns()), asyncio.create_task(controller.run())
    while queue.pending:
        await clock.advance(timedelta(milliseconds=20))
    controller.stop()
    await clock.advance(timedelta(milliseconds=20))  # a worker may be in the pause after the last key
    await running
    other.cancel()

    assert script.keys == keys
    assert max(later - earlier for earlier, later in pairwise(turns)) < seconds + 0.2


@pytest.mark.parametrize("is_stopped", [False, True], ids=["a change", "a stop"])
async def test_nothing_waits_for_a_key_of_each_worker_during_the_first_pass(is_stopped: bool) -> None:
    clock = FakeClock()

    def compute(_: str) -> Result:
        clock.jump(timedelta(seconds=0.5))
        return Result()

    script, queue = Script(compute), WorkQueue[str]("c", clock, changes_first=True)
    controller = Controller("c", script, queue, clock, workers=16)
    for number in range(50):
        queue.add(f"zone-{number}")
    running = asyncio.create_task(controller.run())
    await settle()
    assert script.keys == ["zone-49"]

    queue.add("zone-7")
    if is_stopped:
        controller.stop()
    await clock.advance(timedelta(milliseconds=20))

    assert script.keys[1:] == ([] if is_stopped else ["zone-7"])
    running.cancel()


@pytest.mark.parametrize(("steps", "expected"), [(3, "aaabbb"), (6, "aaaaababbbbb")], ids=["short", "long"])
async def test_a_reconcile_lets_the_computation_of_another_end_unless_that_is_long(steps: int, expected: str) -> None:
    clock, computed = FakeClock(), list[str]()

    class Computing:
        async def reconcile(self, key: str) -> Result:
            for _ in range(steps):
                computed.append(key)
                clock.jump(timedelta(milliseconds=30))
                await interrupt_computation()
            return Result()

    queue = WorkQueue[str]("c", clock)
    queue.add("a")
    queue.add("b")
    running = asyncio.create_task(Controller("c", Computing(), queue, clock, workers=2).run())
    await settle()

    assert "".join(computed) == expected
    running.cancel()
