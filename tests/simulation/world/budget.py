"""The real request budget for the reads that can wait. Changes, and the reads that they need, always pass."""

from collections import Counter
from unittest.mock import Mock

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.budget.callers import DeferredError, current_caller
from libdnsapi.engine.budget.requests import RequestBudget
from tests.simulation.world.clock import VirtualClock


class ReadBudget:
    """Has no limit until a story sets one."""

    def __init__(self, clock: VirtualClock, counts: Counter[str]) -> None:
        self._clock, self._counts = clock, counts
        self._budget: RequestBudget | None = None

    def limit(self, reads: int, seconds: float) -> None:
        """Spread this many reads over the next seconds."""
        self._budget = self._budget or RequestBudget(RateLimit(100, 1), self._clock, Mock())
        self._clock.loop.call_soon(self._budget.set_quota, reads, seconds)

    async def acquire(self) -> None:
        """Raise DeferredError if it is not the read's turn. The caller's step decides the priority."""
        if self._budget and (caller := current_caller()).may_defer:
            try:
                await self._budget.acquire(Priority.USER, caller.name)
            except DeferredError:
                self._counts["deferred reads"] += 1
                raise
