"""Runs a reconciler and decides about retries. No other module does that.

The result of a reconcile decides what happens to its key:

- `Result()`: done.
- `Result(requeue_after=d)`: done, and the key is added again after d.
- `TerminalError`: no retry until the next event; counted and logged.
- `ConflictError`: retry with back-off; logged for debugging only.
- `NamespaceTerminatingError`: retry with back-off until the namespace is gone; logged as information.
- `LeadershipLostError`: retry with back-off, usually by another process; logged as a warning.
- `ThrottledError`: retry with back-off, but not before the time that the server gave; logged as a warning.
- Any other error: retry with back-off; logged as an error and counted.
- `CancelledError` is passed on.
"""

import asyncio
import contextvars
import itertools
from collections.abc import Callable, Hashable
from datetime import timedelta

import structlog

from libdnsapi.runtime._time_slices import TimeSlices
from libdnsapi.runtime.barrier import Deferred
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import (
    ConflictError,
    DnsapiError,
    NamespaceTerminatingError,
    TerminalError,
    ThrottledError,
    describe,
    frames,
)
from libdnsapi.runtime.leader import LeadershipLostError
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.reconciler import Reconciler, Result
from libdnsapi.runtime.turns import CURRENT, Turn
from libdnsapi.runtime.workqueue import QueueShutDownError, QueueView, WorkQueue

log = structlog.get_logger(__name__)


class Controller[K: Hashable]:
    """Workers that take keys from one queue and reconcile them."""

    def __init__(
        self,
        name: str,
        reconciler: Reconciler[K],
        queue: WorkQueue[K],
        clock: Clock,
        *,
        workers: int = 1,
        metrics: Metrics | None = None,
    ) -> None:
        """Connect a reconciler to its queue. Nothing runs before `run`."""
        self.name = name
        self.queue = queue
        self._reconciler = reconciler
        self._clock = clock
        self._workers = workers
        self._turns = asyncio.Semaphore(workers)
        self._slices = TimeSlices(clock)
        self._metrics = metrics or Metrics()
        self._serials = itertools.count(1)
        self._metrics.max_workers.labels(name).set(workers)
        for counter in (self._metrics.reconcile_errors, self._metrics.terminal_errors):
            counter.labels(name)  # start at 0: otherwise Prometheus does not see the first error as an increase
        self._retried: set[K] = set()
        self._given_up: set[K] = set()
        self._metrics.failing_objects.labels(name, "retried").set_function(self._retried.__len__)
        self._metrics.failing_objects.labels(name, "terminal").set_function(self._given_up.__len__)
        queue.rest()

    async def run(self) -> None:
        """Work until `stop`, then wait for the running reconciles. A cancellation ends them at once."""
        self.queue.start()
        numbers, context = itertools.count(), contextvars.copy_context()

        def add_worker() -> None:
            workers.create_task(self._work(add_worker), name=f"{self.name}-{next(numbers)}", context=context.copy())

        async with asyncio.TaskGroup() as workers:
            for _ in range(self._workers):
                add_worker()

    def stop(self) -> None:
        """Take no more keys. Running reconciles continue."""
        self.queue.shutdown()

    def queue_view(self, limit: int) -> QueueView:
        """Return the state of the queue. Each list has at most `limit` keys."""
        return self.queue.view(limit)

    async def _work(self, add_worker: Callable[[], None]) -> None:
        turn = Turn(self._turns, add_worker, self._slices)
        CURRENT.set(turn)
        while not turn.replaced:
            try:
                await self.queue.await_key()
                await turn.take()
                await self._slices.enter()
                # The key is chosen last. Otherwise an urgent one would wait for a key of each other worker.
                if len(self.queue):
                    await self._reconcile_next()
            except QueueShutDownError:
                return
            finally:
                turn.give_up()

    async def _reconcile_next(self) -> None:
        key = await self.queue.get()
        try:
            await self.reconcile(key)
        finally:
            self.queue.done(key)

    async def reconcile(self, key: K) -> None:
        """Reconcile a key once and handle the result according to the retry policy."""
        bound = {"controller": self.name, "key": str(key), "reconcile_id": next(self._serials)}
        with structlog.contextvars.bound_contextvars(**bound):
            started = self._clock.monotonic()
            outcome = await self._attempt(key)
            result = self._settle(key, outcome)
            if isinstance(outcome, Exception):
                _drop_tracebacks(outcome)
            self._metrics.reconciles.labels(self.name, result).inc()
            log.debug("reconciled", result=result, seconds=round(self._clock.monotonic() - started, 6))

    async def _attempt(self, key: K) -> Result | Exception:
        active = self._metrics.active_workers.labels(self.name)
        started = self._clock.monotonic()
        active.inc()
        try:
            return await self._reconciler.reconcile(key)
        except Exception as error:
            return error
        finally:
            active.dec()
            self._metrics.reconcile_seconds.labels(self.name).observe(self._clock.monotonic() - started)

    def _settle(self, key: K, outcome: Result | Exception) -> str:
        """Apply the retry policy. Return the label of the result for the metrics."""
        self._given_up.discard(key)
        match outcome:
            case Result(requeue_after=delay):
                if not isinstance(outcome, Deferred):
                    self.queue.forget(key)
                    self._retried.discard(key)
                if delay is not None:
                    self.queue.add_after(key, delay)
                return "success" if delay is None else "requeue_after"
            case TerminalError():
                self.queue.forget(key)
                self._retried.discard(key)
                self._given_up.add(key)
                self._metrics.terminal_errors.labels(self.name).inc()
                log.error("reconcile failed permanently", error=describe(outcome))
                return "error"
            case ConflictError() | NamespaceTerminatingError() | LeadershipLostError() | ThrottledError():
                self.queue.add_rate_limited(key, at_least=_least_wait(outcome))
                _tell_of_wait(outcome)
                return "requeue"
            case Exception():
                self.queue.add_rate_limited(key)
                self._retried.add(key)
                self._metrics.reconcile_errors.labels(self.name).inc()
                log.error("reconcile failed", error=describe(outcome), frames=frames(outcome))
                return "error"


def _drop_tracebacks(error: Exception) -> None:
    """Free a failed reconcile's snapshot and plan now. Errors and frames form cycles, and collections are rare."""
    error.with_traceback(None)
    if error.__cause__ is not None:
        error.__cause__.with_traceback(None)


def _least_wait(error: DnsapiError) -> timedelta:
    return error.retry_after if isinstance(error, ThrottledError) else timedelta()


def _tell_of_wait(error: DnsapiError) -> None:
    """Log why a key waits. The log level depends on whether somebody must act."""
    match error:
        case ConflictError():
            log.debug("reconcile found a newer version of the object", error=describe(error))
        case NamespaceTerminatingError():
            log.info("reconcile waits for a terminating namespace", error=describe(error))
        case LeadershipLostError():
            log.warning("reconcile cancelled: the lease is lost", error=describe(error))
        case _:
            log.warning("reconcile was throttled", error=describe(error))
