"""The request budget of one account: a token bucket with priorities that adapts to throttling.

All zones of the account share one budget in this process. Guarantees:

- At most `burst` requests at once, and `rate` per second on average. Drift checks get at most half of both.
- Higher priorities go first, but only up to a point: one step of priority counts as much as `PATIENCE` of waiting.
  While the provider refuses calls, waiting does not count, so users' changes go first.
- Within a priority, the zone whose last request is the longest ago goes first. A zone with few edits
  therefore does not wait for one with many.
- `hurry` gives the waiting calls of a zone the priority of user changes, because such a change waits for them.
- With `due` and `take`, a caller can keep its place without waiting inside a call. An unused place expires.
- If the provider asks for fewer requests, the rate is halved (at most once a second) and the bucket is emptied. Each
  success then increases the rate again.
"""

import asyncio
from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.bucket import Bucket, Limits
from libdnsapi.engine.budget.metrics import BudgetGauges
from libdnsapi.engine.budget.queue import FairQueue, Waiter
from libdnsapi.runtime.clock import Clock

PATIENCE = timedelta(seconds=30)
_PATIENCE = PATIENCE.total_seconds()
DRIFT_SHARE = 0.5
GRACE = 10.0
"""Seconds for which a request is kept for a zone that was told to take it."""
_SHORTEST_PAUSE = 0.001


@dataclass(slots=True)
class _Place:
    """The place of a zone in a queue. It expires if the zone does not return for its request."""

    line: Priority
    waiter: Waiter
    until: float = 0.0


class RequestBudget:
    """The request budget of one account. Use it from one event loop."""

    def __init__(self, limits: Limits, clock: Clock, gauges: BudgetGauges) -> None:
        """Start with a full budget at the full rate."""
        now = clock.monotonic()
        self._clock = clock
        self._gauges = gauges
        self._all = Bucket(limits, now)
        self._drift = Bucket(Limits(limits.rate * DRIFT_SHARE, max(1.0, limits.burst * DRIFT_SHARE)), now)
        self._lines = {priority: FairQueue() for priority in Priority}
        self._refused_at = float("-inf")
        self._places: dict[str, _Place] = {}
        self._pump: asyncio.Task[None] | None = None
        self._pump_due = float("inf")
        gauges.watch(self.tokens)

    @property
    def share(self) -> float:
        """The part of the configured rate that is in use, from 1/32 to 1."""
        return self._all.share

    def tokens(self) -> float:
        """Return how many requests could be sent at once now."""
        self._all.fill(self._clock.monotonic())
        return self._all.tokens

    async def acquire(self, priority: Priority, zone: str, *, line: Priority | None = None) -> None:
        """Wait until a request for this zone may be sent.

        `line` selects another queue than that of its priority.
        """
        waiter = self._queue(priority if line is None else line, zone)
        await waiter.granted
        self._gauges.waited(priority.name.lower(), self._clock.monotonic() - waiter.since)

    def hurry(self, zone: str, line: Priority = Priority.USER) -> None:
        """Move the waiting requests of this zone to the queue for user changes, or to another queue."""
        for later in Priority:
            if later > line:
                for waiter in self._lines[later].leave(zone):
                    self._lines[line].add(waiter)
        self._schedule(self._grant())

    def due(self, zone: str, line: Priority = Priority.USER) -> float:
        """Return in about how many seconds `take` will succeed for this zone, and keep its place until then.

        0 means now. If the zone has a place in a queue with a lower priority, it gives that up.
        """
        self._schedule(self._grant())
        place = self._places.get(zone)
        if place is None and self._all.wait() == 0:
            return 0.0
        if place is None or (place.line > line and not place.waiter.granted.done()):
            if place is not None:
                place.waiter.granted.cancel()
            place = self._places[zone] = _Place(line, self._queue(line, zone))
        wait = 0.0 if place.waiter.granted.done() else self._wait_in(line, zone)
        place.until = self._clock.monotonic() + wait + GRACE
        return wait

    def take(self, zone: str, line: Priority = Priority.USER) -> bool:
        """Take one request for this zone. Return False if it is not its turn yet."""
        if self.due(zone, line) > 0:
            return False
        since = now = self._clock.monotonic()
        if (place := self._places.pop(zone, None)) is None:
            self._all.tokens -= 1
        else:
            since = place.waiter.since
        self._gauges.waited(Priority.USER.name.lower(), now - since)
        return True

    def give_back(self) -> None:
        """Give back a request that was taken but not sent."""
        self._all.settle(-1)
        self._schedule(self._grant())

    def set_quota(self, requests: float, seconds: float) -> None:
        """Send at most this many requests in the next seconds, because an answer said what is left."""
        self._all.set_quota(requests, seconds, self._clock.monotonic())
        self._schedule(self._grant())

    def slow_down(self) -> None:
        """Reduce the rate, because an answer asked for fewer requests."""
        self._refused_at = now = self._clock.monotonic()
        self._all.slow_down(now)
        self._follow(now)

    def speed_up(self) -> None:
        """Increase the rate after a request that was not throttled."""
        now = self._clock.monotonic()
        self._all.speed_up(now)
        self._follow(now)

    def _follow(self, now: float) -> None:
        """Set the same rate for drift checks."""
        self._drift.fill(now)
        self._drift.share = self._all.share
        self._gauges.share(self._all.share)

    def _fill(self, now: float) -> None:
        self._all.fill(now)
        self._drift.fill(now)

    def _wait_in(self, line: Priority, zone: str) -> float:
        """Return about how long a zone waits for its turn in a queue."""
        earlier = sum(self._lines[other].turns() for other in Priority if other < line)
        return self._all.wait(1 + earlier + self._lines[line].turns_before(zone))

    def _queue(self, line: Priority, zone: str) -> Waiter:
        waiter = Waiter(zone, self._clock.monotonic(), asyncio.get_running_loop().create_future())
        self._lines[line].add(waiter)
        self._schedule(self._grant())
        return waiter

    def _expire(self, now: float) -> None:
        """Remove the places of zones that did not return in time."""
        for zone in [zone for zone, place in self._places.items() if 0 < place.until < now]:
            waiter = self._places.pop(zone).waiter
            if not waiter.granted.cancel():
                self._all.settle(-1)

    def _grant(self) -> float | None:
        """Give the available tokens to waiting requests.

        Return the seconds until the next token, or None if nobody waits.
        """
        self._fill(now := self._clock.monotonic())
        self._expire(now)
        while (priority := self._next()) is not None:
            wait = self._wait_for(priority)
            if wait > 0:
                return wait
            self._all.tokens -= 1
            if priority is Priority.DRIFT:
                self._drift.tokens -= 1
            self._lines[priority].take(now).granted.set_result(None)
        return None

    def _next(self) -> Priority | None:
        """Return the queue whose turn it is. The order depends on the priority and the time waited."""
        oldest = {priority: line.oldest() for priority, line in self._lines.items()}
        since = {priority: max(one, self._refused_at) for priority, one in oldest.items() if one is not None}
        return min(since, key=lambda line: (self._wait_for(line), since[line] + line * _PATIENCE, line), default=None)

    def _wait_for(self, priority: Priority) -> float:
        wait = self._all.wait()
        return max(wait, self._drift.wait()) if priority is Priority.DRIFT else wait

    def _schedule(self, wait: float | None) -> None:
        """Schedule a wake-up for when the next token is available. Replace an existing one if it is later."""
        if wait is None:
            return
        due = self._clock.monotonic() + wait
        if self._pump is not None and not self._pump.done():
            if self._pump_due <= due:
                return
            self._pump.cancel()
        self._pump_due = due
        self._pump = asyncio.create_task(self._run_pump(wait), name="request-budget")

    async def _run_pump(self, first: float) -> None:
        """Give tokens to waiting requests until nobody waits."""
        wait: float | None = first
        while wait is not None:
            pause = max(_SHORTEST_PAUSE, wait)
            self._pump_due = self._clock.monotonic() + pause
            await self._clock.sleep(timedelta(seconds=pause))
            wait = self._grant()
