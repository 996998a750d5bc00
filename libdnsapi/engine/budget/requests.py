"""The request budget of one account: a token bucket with priorities that adapts to throttling.

All zones of the account share one budget in this process. Guarantees:

- At most `burst` requests at once, and `rate` per second on average. Drift checks get at most half of both.
- Changes may also use the `spare` burst, once no more of them arrive. Before that it would go to incomplete batches.
- Higher priorities go first. A lower one that has waited `PATIENCE` for each step gets every tenth request.
  While the provider refuses calls, waiting does not count.
- Within a priority, the zone whose last request is the longest ago goes first. A zone with few edits
  therefore does not wait for one with many.
- `hurry` gives the waiting calls of a zone the priority of user changes, because such a change waits for them.
- With `due` and `take`, a caller can keep its place without waiting inside a call. An unused place expires.
  The reads of a `Caller` that can wait do the same.
- If the provider asks for fewer requests, the rate is halved (at most once a second) and the bucket is emptied. Each
  success then increases the rate again.
"""

import asyncio
from contextlib import nullcontext
from datetime import timedelta
from math import ceil

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.bucket import Bucket, RateLimit
from libdnsapi.engine.budget.callers import FIRST_READ, Caller, DeferredError, Place, current_caller
from libdnsapi.engine.budget.metrics import BudgetGauges
from libdnsapi.engine.budget.pacing_limits import COLLECTING_END
from libdnsapi.engine.budget.queue import FairQueue, Waiter
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.workers import worker_released

PATIENCE = timedelta(seconds=30)
_PATIENCE = PATIENCE.total_seconds()
DRIFT_SHARE = 0.5
GRACE = 10.0
"""How many seconds a granted request stays reserved for its zone."""
_SHORTEST_PAUSE = 0.001
_IN_A_ROW = 9
"""How many other requests are served before the next request of an overdue priority."""
_BEGUN, _IN_TURN, _RESUMED, _DEFERRED = range(-1, 3)
"""The ranks within a priority. Work that has begun ends before other work begins."""


class RequestBudget:
    """The request budget of one account. Use it from one event loop."""

    def __init__(self, limits: RateLimit, clock: Clock, gauges: BudgetGauges) -> None:
        """Start with a full budget at the full rate."""
        now = clock.monotonic()
        self._clock = clock
        self._gauges = gauges
        self._all = Bucket(limits, now)
        self._drift = Bucket(RateLimit(limits.rate * DRIFT_SHARE, max(1.0, limits.burst * DRIFT_SHARE)), now)
        self._burst = limits.burst
        self._lines: dict[float, FairQueue] = {line: FairQueue() for line in sorted((*Priority, FIRST_READ))}
        self._overtaken = dict.fromkeys(self._lines, 0)
        self._refused_at = self._spare_from = float("-inf")
        self._places: dict[str, Place] = {}
        """The queue position that is kept for each zone's next change."""
        self._waiting: dict[Waiter, Place] = {}
        self._kept: set[Place] = set()
        """The queue positions for which a token is reserved."""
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
        caller = current_caller()
        queue = max(priority if line is None else line, caller.line)
        is_own_task = caller.task is asyncio.current_task()
        caller.may_defer &= is_own_task
        if caller.may_defer:
            waiter = self._take_or_defer(caller, queue)
        else:
            frees_worker = queue > Priority.USER and caller.wake is not None and is_own_task
            queue = Priority.USER if caller.urgent else queue
            # The read right before a write belongs to that write's turn: its intent is stored already.
            waiter = self._queue(queue, zone, _BEGUN if caller.served == Priority.USER else _IN_TURN).waiter
            async with worker_released() if frees_worker and not waiter.granted.done() else nullcontext():
                await waiter.granted
        group = Priority(ceil(max(priority, caller.line))).name.lower()
        self._gauges.waited(group, self._clock.monotonic() - waiter.since)

    def _take_or_defer(self, caller: Caller, line: float) -> Waiter:
        """Take the token for a read that can wait. If it is not its turn, keep its place and raise DeferredError."""
        place = caller.places.get((self, line))
        if place is None or (place.waiter.granted.done() and place not in self._kept):
            # A list has an end, so it may keep its turn. The polls of a busy zone have none.
            resumes = place is not None or (caller.served == line and (line > Priority.VERIFY or caller.finishes))
            place = self._queue(line, caller.name, _RESUMED if resumes else _DEFERRED, returns=True)
            caller.places[self, line] = place
        caller.is_deferred = place not in self._kept
        if caller.is_deferred:
            raise DeferredError
        self._release(caller.places.pop((self, line)))
        caller.may_defer, caller.served = False, line
        return place.waiter

    def more_changes(self) -> None:
        """Note that more changes wait than before."""
        self._spare_from = self._clock.monotonic() + COLLECTING_END.total_seconds()

    def hurry(self, zone: str, line: Priority = Priority.USER) -> None:
        """Move the waiting requests of this zone to the queue for user changes, or to another queue."""
        for later in self._lines:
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
                del self._waiting[place.waiter]
            place = self._places[zone] = self._queue(line, zone, _IN_TURN, returns=True)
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
            self._release(place)
        current_caller().served = Priority.USER
        self._gauges.waited(Priority.USER.name.lower(), now - since)
        return True

    def give_back(self) -> None:
        """Give back a request that was taken but not sent."""
        self._all.settle(-1)
        self._schedule(self._grant())

    def set_quota(self, requests: float, seconds: float) -> None:
        """Allow at most `requests` in the next `seconds`, as the provider's response demands."""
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
        """Slow down or speed up drift checks by the same factor as all other requests."""
        self._drift.fill(now)
        self._drift.share = self._all.share
        self._gauges.share(self._all.share)

    def _fill(self, now: float) -> None:
        self._all.fill(now)
        self._drift.fill(now)

    def _wait_in(self, line: Priority, zone: str) -> float:
        """Return about how long a zone waits for its turn in a queue."""
        earlier = sum(self._lines[other].turns() for other in self._lines if other < line)
        return self._all.wait(1 + earlier + self._lines[line].turns_before(zone))

    def _queue(self, line: float, zone: str, rank: int, *, returns: bool = False) -> Place:
        """Queue a request for the rate limit. With `returns`, the caller does not wait, but fetches its token later."""
        waiter = Waiter(zone, self._clock.monotonic(), asyncio.get_running_loop().create_future(), rank=rank)
        place = Place(line, waiter)
        if returns:
            self._waiting[waiter] = place
        self._lines[line].add(waiter)
        self._schedule(self._grant())
        place.wake = current_caller().wake  # only now: who is served at once needs no second reconcile
        return place

    def _keep(self, place: Place, now: float) -> None:
        """Reserve a token for a deferred request that has reached the front of the queue, and wake its caller."""
        self._kept.add(place)
        self._all.kept += place.line > Priority.USER
        if place.wake is not None:
            place.until = now + GRACE
            place.wake()

    def _release(self, place: Place) -> None:
        self._fill(self._clock.monotonic())
        self._kept.remove(place)
        self._all.kept -= place.line > Priority.USER

    def _expire(self, now: float) -> None:
        """Take back the tokens of callers that did not return in time."""
        for place in [place for place in self._kept if place.until < now]:
            self._release(place)
            self._places.pop(place.waiter.zone, None)
            self._all.settle(-1)

    def _grant(self) -> float | None:
        """Give the available tokens to waiting requests.

        Return the seconds until the next token, or None if nobody waits.
        """
        self._fill(now := self._clock.monotonic())
        self._expire(now)
        while since := {line: at for line, queue in self._lines.items() if (at := queue.oldest()) is not None}:
            waits = {line: self._wait_for(line, now) for line in since}
            ready = [line for line, wait in waits.items() if wait == 0]
            if not ready:
                return min(waits.values())
            for line in ready[1:]:
                self._overtaken[line] += now - max(since[line], self._refused_at) > line * _PATIENCE
            self._serve(next((line for line in ready if self._overtaken[line] > _IN_A_ROW), ready[0]), now)
            self._expire(now)
        return None

    def _serve(self, line: float, now: float) -> None:
        if self._all.wait() > 0:
            self._all.spare -= 1
        else:
            self._all.tokens -= 1
        if line == Priority.DRIFT:
            self._drift.tokens -= 1
        self._overtaken[line] = 0
        waiter = self._lines[line].take(now)
        waiter.granted.set_result(None)
        if (place := self._waiting.pop(waiter, None)) is not None:
            self._keep(place, now)

    def _wait_for(self, line: float, now: float) -> float:
        """Return the seconds until there is a token that this priority may use."""
        wait = self._all.wait()
        if line == Priority.USER:
            return min(wait, max(0.0, self._spare_from - now)) if self._places and self._all.spare >= 1 else wait
        if self._all.kept >= self._burst:
            return 1 / self._all.rate
        return max(wait, self._drift.wait()) if line == Priority.DRIFT else wait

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
