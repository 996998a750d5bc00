"""A queue of requests in which zones take turns."""

import asyncio
from collections import OrderedDict, deque
from collections.abc import Iterable
from dataclasses import dataclass

MEMORY = 30.0
"""Seconds for which a zone's last turn counts."""


@dataclass(frozen=True, slots=True, eq=False)
class Waiter:
    """A request that waits for a token."""

    zone: str
    since: float
    granted: asyncio.Future[None]


class FairQueue:
    """The queue for one priority. Zones take turns."""

    def __init__(self) -> None:
        """Start empty."""
        self._zones: dict[str, deque[Waiter]] = {}
        self._served: OrderedDict[str, float] = OrderedDict()
        """The time of each zone's last turn, the earliest first."""

    def add(self, waiter: Waiter) -> None:
        """Put a request behind the others of its zone."""
        self._zones.setdefault(waiter.zone, deque()).append(waiter)

    def oldest(self) -> float | None:
        """Return when the oldest waiting request arrived. Cancelled ones do not count."""
        self._drop_gone()
        return min((waiters[0].since for waiters in self._zones.values()), default=None)

    def take(self, now: float) -> Waiter:
        """Take the first request of the zone whose turn it is. That zone is then last."""
        zone = min(self._zones, key=self._last_turn)
        waiters = self._zones[zone]
        waiter = waiters.popleft()
        if not waiters:
            del self._zones[zone]
        self._served[zone] = now
        self._served.move_to_end(zone)
        while next(iter(self._served.values())) < now - MEMORY:
            self._served.popitem(last=False)
        return waiter

    def turns(self) -> int:
        """Return the number of waiting zones."""
        return len(self._zones)

    def turns_before(self, zone: str) -> int:
        """Return the number of zones with an earlier turn than this one, which also waits."""
        return sorted(self._zones, key=self._last_turn).index(zone)

    def _last_turn(self, zone: str) -> float:
        return self._served.get(zone, float("-inf"))

    def leave(self, zone: str) -> Iterable[Waiter]:
        """Remove all requests of a zone from the queue and return them in order."""
        return self._zones.pop(zone, ())

    def _drop_gone(self) -> None:
        for zone, waiters in list(self._zones.items()):
            while waiters and waiters[0].granted.done():
                waiters.popleft()
            if not waiters:
                del self._zones[zone]
