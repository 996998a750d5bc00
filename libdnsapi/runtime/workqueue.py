"""A queue of keys with the guarantees of client-go's work queue.

- A key is in the queue at most once, however often it is added.
- Only one worker handles a key. If the key is added during that time, it is handled again afterwards.
- `add_after` never delays a key that is already waiting. With several times, the earliest counts.
- Urgent keys come first. Every eighth key is one that is not urgent, so that none waits forever.
- With a `FairLine`, no key waits behind the flood of another namespace.
- With `changes_first`, keys that were added before the workers started come last, unless they are added again. Among
  them the newest comes first, because the previous leader has probably handled the others.
- After `shutdown` the queue returns no more keys.
"""

import asyncio
import heapq
import random as system_random
from collections import deque
from collections.abc import Hashable, Mapping
from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.runtime.backoff import Backoff, Random, TokenBucket
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.lines import Line
from libdnsapi.runtime.metrics import Metrics


class QueueShutDownError(Exception):
    """The queue was shut down and returns no more keys."""


@dataclass(frozen=True, slots=True)
class QueueView:
    """The state of a queue: the number of keys in each state, and the first of them with seconds or counts."""

    depth: int
    in_work: int
    delayed: int
    retried: int
    waiting_seconds: dict[str, float]
    """How long each queued key has waited, longest first.

    Includes keys that were added again while a worker has them.
    """
    working_seconds: dict[str, float]
    """For each key in progress, the time since a worker took it, longest first."""
    due_in_seconds: dict[str, float]
    """The time until each delayed key is queued, shortest first."""
    failures: dict[str, int]
    """The number of retries since the last success, highest first."""


class WorkQueue[K: Hashable]:
    """A queue of keys for workers. Use it from one event loop."""

    def __init__(  # noqa: PLR0913 — independent options by keyword
        self,
        name: str,
        clock: Clock,
        *,
        backoff: Backoff | None = None,
        bucket: TokenBucket | None = None,
        metrics: Metrics | None = None,
        random: Random = system_random.random,
        changes_first: bool = False,
        line: Line[K] | None = None,
    ) -> None:
        """Start empty. `bucket` also limits the rate of retries over all keys. `line` orders the waiting keys."""
        self._clock = clock
        self._backoff = backoff or Backoff()
        self._bucket = bucket
        self._random = random
        self._line = Line[K]() if line is None else line
        self._changes_first = changes_first
        self._initial: dict[K, None] = {}
        """With `changes_first`: the keys from before the start that still wait."""
        self._marked_urgent: set[K] = set()
        self._dirty: dict[K, float] = {}
        self._working: dict[K, float] = {}
        self._failures: dict[K, int] = {}
        self._delayed = _Delays[K]()
        self._alarm: asyncio.Task[None] | None = None
        self._waiters: deque[asyncio.Future[None]] = deque()
        self._shut_down = False
        self._resting = False
        self._measure(name, metrics or Metrics())

    def __len__(self) -> int:
        """Return the number of keys that a worker can take now."""
        return len(self._line)

    @property
    def pending(self) -> int:
        """The number of keys that wait or are being handled. Delayed keys do not count."""
        return len(self._dirty.keys() | self._working.keys())

    def view(self, limit: int) -> QueueView:
        """Return the state of the queue. Each list has at most `limit` keys."""
        now = self._clock.monotonic()
        due = self._delayed.due()
        return QueueView(
            depth=len(self._dirty),
            in_work=len(self._working),
            delayed=len(due),
            retried=len(self._failures),
            waiting_seconds=_first(limit, {key: now - added for key, added in self._dirty.items()}),
            working_seconds=_first(limit, {key: now - taken for key, taken in self._working.items()}),
            due_in_seconds=_first(limit, {key: at - now for key, at in due.items()}, smallest=True),
            failures=_first(limit, self._failures),
        )

    def rest(self) -> None:
        """Do not measure waiting times, because this process is on standby and takes no keys."""
        self._resting = True

    def start(self) -> None:
        """Measure waiting times from now on, because workers start only now."""
        self._resting = False
        now = self._clock.monotonic()
        self._dirty = dict.fromkeys(self._dirty, now)
        for key in self._initial:
            self._line.move_to_front(key)

    def add(self, key: K, *, urgent: bool = False) -> None:
        """Add a key. Urgent keys are handled before all others."""
        if self._shut_down:
            return
        if self._changes_first and self._resting:
            self._initial[key] = self._initial.pop(key, None)
        elif urgent or self._initial:
            self._mark_urgent(key)
        if key in self._dirty:
            return
        self._adds.inc()
        self._dirty[key] = self._clock.monotonic()
        if key not in self._working:
            self._make_ready(key)

    def add_after(self, key: K, delay: timedelta) -> None:
        """Add a key after a delay."""
        if self._shut_down:
            return
        if delay <= timedelta():
            self.add(key)
        elif self._delayed.put(key, self._clock.monotonic() + delay.total_seconds()):
            self._set_alarm()

    def add_rate_limited(self, key: K, *, at_least: timedelta = timedelta()) -> None:
        """Add a key after a delay that grows with each call, until `forget` is called."""
        failures = self._failures.get(key, 0)
        self._failures[key] = failures + 1
        self._retries.inc()
        delay = max(at_least, self._backoff.delay(failures, self._random))
        if self._bucket is not None:
            delay = max(delay, self._bucket.reserve(self._clock.monotonic()))
        self.add_after(key, delay)

    def failures(self, key: K) -> int:
        """Return how often the key was retried since the last `forget`."""
        return self._failures.get(key, 0)

    def forget(self, key: K) -> None:
        """Reset the delay for the key's next retry."""
        self._failures.pop(key, None)

    async def get(self) -> K:
        """Wait for a key and take it. Call `done` for every key taken. Raises QueueShutDownError."""
        await self.await_key()
        return self._take()

    async def await_key(self) -> None:
        """Wait until a key can be taken. Raises QueueShutDownError."""
        while not self._shut_down:
            if len(self):
                return
            waiter: asyncio.Future[None] = asyncio.get_running_loop().create_future()
            self._waiters.append(waiter)
            try:
                await waiter
            except asyncio.CancelledError:
                self._pass_on(waiter)
                raise
        raise QueueShutDownError

    def done(self, key: K) -> None:
        """Mark a key as handled. If it was added in the meantime, it waits again."""
        started = self._working.pop(key, None)
        if started is None:
            return
        self._work_seconds.observe(self._clock.monotonic() - started)
        if key in self._dirty:
            self._make_ready(key)

    def shutdown(self) -> None:
        """Return no more keys, drop all waiting ones and wake all waiting workers."""
        self._shut_down = True
        self._line = Line()
        self._marked_urgent.clear()
        self._dirty.clear()
        if self._alarm is not None:
            self._alarm.cancel()
        while self._waiters:
            self._wake_one()

    def _take(self) -> K:
        key = self._line.take()
        self._initial.pop(key, None)
        self._marked_urgent.discard(key)
        now = self._clock.monotonic()
        self._wait_seconds.observe(now - self._dirty.pop(key))
        self._working[key] = now
        return key

    def _make_ready(self, key: K) -> None:
        self._line.put(key, urgent=key in self._marked_urgent)
        self._wake_one()

    def _mark_urgent(self, key: K) -> None:
        """Mark a key as urgent. If a worker is handling it, this applies to its next turn."""
        self._marked_urgent.add(key)
        if key in self._line:
            self._line.put(key, urgent=True)

    def _wake_one(self) -> None:
        while self._waiters:
            waiter = self._waiters.popleft()
            if not waiter.done():
                waiter.set_result(None)
                return

    def _pass_on(self, waiter: asyncio.Future[None]) -> None:
        """Pass a wake-up on to another worker, because this one was cancelled."""
        if waiter.done() and not waiter.cancelled() and len(self):
            self._wake_one()

    def _set_alarm(self) -> None:
        if self._alarm is not None:
            self._alarm.cancel()
        self._alarm = asyncio.get_running_loop().create_task(self._ring())

    async def _ring(self) -> None:
        while (due := self._delayed.next_due()) is not None:
            await self._clock.sleep(timedelta(seconds=due - self._clock.monotonic()))
            for key in self._delayed.take_due(self._clock.monotonic()):
                self.add(key)

    def _measure(self, name: str, metrics: Metrics) -> None:
        self._adds = metrics.queue_adds.labels(name, name)
        self._retries = metrics.queue_retries.labels(name, name)
        self._wait_seconds = metrics.queue_wait_seconds.labels(name, name)
        self._work_seconds = metrics.queue_work_seconds.labels(name, name)
        metrics.queue_depth.labels(name, name).set_function(lambda: 0.0 if self._resting else float(len(self)))
        metrics.queue_unfinished_seconds.labels(name, name).set_function(lambda: sum(self._ages()))
        metrics.queue_longest_seconds.labels(name, name).set_function(lambda: max(self._ages(), default=0.0))

    def _ages(self) -> list[float]:
        """Return how long each key has been handled so far.

        This is a copy, because another thread reads the metrics.
        """
        now = self._clock.monotonic()
        return [now - started for started in list(self._working.values())]


class _Delays[K: Hashable]:
    """Keys with the monotonic time at which each is due, as a heap. Outdated entries are skipped."""

    def __init__(self) -> None:
        self._due: dict[K, float] = {}
        self._heap: list[tuple[float, int, K]] = []
        self._serial = 0

    def put(self, key: K, due: float) -> bool:
        """Store the key with the earliest of its times. Return True if it is now the first of all."""
        if key in self._due and self._due[key] <= due:
            return False
        first = self.next_due()
        self._due[key] = due
        self._serial += 1
        heapq.heappush(self._heap, (due, self._serial, key))
        return first is None or due < first

    def due(self) -> dict[K, float]:
        """Return all keys with the times at which they are due."""
        return self._due

    def next_due(self) -> float | None:
        """Return when the first key is due, or None."""
        while self._heap:
            due, _, key = self._heap[0]
            if self._due.get(key) == due:
                return due
            heapq.heappop(self._heap)
        return None

    def take_due(self, now: float) -> list[K]:
        """Remove and return the keys that are due, earliest first."""
        keys = []
        while (due := self.next_due()) is not None and due <= now:
            key = heapq.heappop(self._heap)[2]
            del self._due[key]
            keys.append(key)
        return keys


def _first[K: Hashable, N: (int, float)](limit: int, keys: Mapping[K, N], *, smallest: bool = False) -> dict[str, N]:
    """Return the keys with the largest (or smallest) values, in that order, by name."""
    pick = heapq.nsmallest if smallest else heapq.nlargest
    found = pick(limit, keys.items(), key=lambda item: item[1])
    return {str(key): value for key, value in found}
