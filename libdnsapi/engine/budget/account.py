"""The two budgets of an account, for requests and for changes. All identities of the account share them.

A throttled call does not say which limit it met, so the kind of call decides which budget becomes slower:

- A refused read: requests.
- A refused batch with many changes: changes, unless a read was refused in the last seconds.
- A refused batch with few changes: the same as at the last refusal, or requests without one.

Too many changes therefore do not slow down reads, and too many reads do not slow down changes.
"""

from dataclasses import dataclass, replace
from datetime import timedelta

from libdnsapi.engine.adapter import Allowance, Priority
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.budget.changes import ChangeBudget
from libdnsapi.engine.budget.metrics import AccountMetrics
from libdnsapi.engine.budget.requests import RequestBudget
from libdnsapi.engine.calls import SUCCESS
from libdnsapi.engine.errors import Failure
from libdnsapi.runtime.clock import Clock

MANY = 10
"""With more changes than this, a batch uses more of the change limit than of the request limit.

Route 53, for example, allows about 100 changes and ten requests a second.
"""
MEMORY = 5.0
"""For this many seconds after a refusal, the next refusal is attributed to the same limit."""
UNUSED = 60.0
"""Seconds until a reservation expires. By then, the budget has refilled anyway."""


@dataclass(frozen=True, slots=True)
class AccountLimits:
    """The limits of one account."""

    requests: RateLimit
    changes: RateLimit


@dataclass(frozen=True, slots=True)
class _Reservation:
    changes: int
    until: float


class Budgets:
    """The budgets of one account. Use them from one event loop."""

    def __init__(self, limits: AccountLimits, clock: Clock, metrics: AccountMetrics, name: str) -> None:
        """Start with full budgets. `name` is their name in the metrics."""
        request_gauges = metrics.requests.of(name)
        change_gauges = metrics.changes.of(name)
        self.requests = RequestBudget(limits.requests, clock, request_gauges)
        self.changes = ChangeBudget(limits.changes, clock, change_gauges)
        self.series = (request_gauges.series, change_gauges.series)
        self._clock = clock
        self._reserved: dict[str, _Reservation] = {}
        self._waiting: dict[str, int] = {}
        """The most changes that each zone had waiting since its last batch."""
        self._requests_short = float("-inf")
        self._changes_short = float("-inf")

    def allowance(self, zone: str, waiting: int) -> Allowance:
        """Return how many of the waiting changes a zone may send now. This uses no budget."""
        if waiting > self._waiting.get(zone, 0):
            self._waiting[zone] = waiting
            self.requests.more_changes()
        allowed = self.changes.allowance(zone, waiting)
        if allowed.changes == 0:
            return allowed
        wait = self.requests.due(zone)
        return allowed if wait == 0 else replace(allowed, changes=0, wait=timedelta(seconds=wait))

    def reserve(self, zone: str, changes: int) -> bool:
        """Reserve one request and this number of changes for the next batch of a zone.

        Return False if not possible.
        """
        self.give_back(zone)
        if self.requests.due(zone) > 0 or not self.changes.take(zone, changes):
            return False
        self.requests.take(zone)
        self._waiting.pop(zone, None)
        self._reserved[zone] = _Reservation(changes, self._clock.monotonic() + UNUSED)
        return True

    def give_back(self, zone: str) -> None:
        """Give an unused reservation back."""
        if (reservation := self._redeemed(zone)) is not None:
            self.changes.settle(-reservation.changes)
            self.requests.give_back()

    def redeem(self, zone: str, changes: int) -> bool:
        """Use a reservation for a batch with this number of changes. Return False if there is none."""
        reservation = self._redeemed(zone)
        if reservation is not None:
            self.changes.settle(changes - reservation.changes)
        return reservation is not None

    async def acquire(self, priority: Priority, zone: str, changes: int = 0) -> None:
        """Wait until a request with this number of changes may be sent for a zone."""
        if changes:
            await self.changes.acquire(zone, changes)
        try:
            await self.requests.acquire(priority, zone)
        except BaseException:
            self.changes.settle(-changes)
            raise

    def hurry(self, zone: str) -> None:
        """Give the waiting requests of a zone the same priority as changes by users."""
        self.requests.hurry(zone)

    def answered(self, changes: int, outcome: str) -> None:
        """Adjust the budgets after the answer to a request with this number of changes."""
        if outcome == SUCCESS:
            self.requests.speed_up()
            if changes:
                self.changes.speed_up()
        elif outcome == Failure.THROTTLED:
            (self.changes if self._was_for_changes(changes) else self.requests).slow_down()

    def _was_for_changes(self, changes: int) -> bool:
        now = self._clock.monotonic()
        if changes == 0:
            self._requests_short = now
        elif changes > MANY and now - self._requests_short > MEMORY:
            self._changes_short = now
        return changes > 0 and self._changes_short > self._requests_short and now - self._changes_short <= MEMORY

    def _redeemed(self, zone: str) -> _Reservation | None:
        found = self._reserved.pop(zone, None)
        return found if found is not None and found.until >= self._clock.monotonic() else None
