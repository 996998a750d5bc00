"""A queue of requests in which zones take turns."""

import asyncio
from bisect import bisect_left, insort
from collections import OrderedDict, deque
from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import count

MEMORY = 30.0
"""Seconds for which a zone's last turn counts."""

_Turn = tuple[int, float, int, str]


@dataclass(frozen=True, slots=True, eq=False)
class Waiter:
    """A request that waits for a token. A lower `rank` goes first, whoever's turn it is."""

    zone: str
    since: float
    granted: asyncio.Future[None]
    rank: int = field(kw_only=True)


class FairQueue:
    """The request queue of one priority. It serves the least recently served zone first."""

    def __init__(self) -> None:
        """Create an empty queue."""
        self._zones: dict[str, tuple[_Turn, deque[Waiter]]] = {}
        self._order: list[_Turn] = []
        self._arrivals: OrderedDict[Waiter, None] = OrderedDict()
        self._serials = count()
        self._served: OrderedDict[str, float] = OrderedDict()
        """The time of each zone's last turn, the earliest first."""

    def add(self, waiter: Waiter) -> None:
        """Put a request behind the others of its zone."""
        self._arrivals[waiter] = None
        if waiter.zone in self._zones:
            self._zones[waiter.zone][1].append(waiter)
        else:
            self._enter(deque([waiter]))

    def oldest(self) -> float | None:
        """Return when the first waiting request arrived. Cancelled ones do not count."""
        while self._order and self._zones[self._order[0][-1]][1][0].granted.done():
            self._pop()
        return next((arrival.since for arrival in self._arrivals if not arrival.granted.done()), None)

    def take(self, now: float) -> Waiter:
        """Take the first request of the zone whose turn it is. That zone is then last."""
        zone = self._order[0][-1]
        self._served[zone] = now
        self._served.move_to_end(zone)
        while next(iter(self._served.values())) < now - MEMORY:
            self._served.popitem(last=False)
        return self._pop()

    def turns(self) -> int:
        """Return the number of waiting zones."""
        return len(self._zones)

    def turns_before(self, zone: str) -> int:
        """Return the number of zones ahead of this one in the queue. If it is not queued, all are ahead of it."""
        return bisect_left(self._order, self._zones[zone][0]) if zone in self._zones else self.turns()

    def leave(self, zone: str) -> Iterable[Waiter]:
        """Remove all requests of a zone from the queue and return them in order."""
        if zone not in self._zones:
            return ()
        del self._order[self.turns_before(zone)]
        _, waiters = self._zones.pop(zone)
        for waiter in waiters:
            del self._arrivals[waiter]
        return waiters

    def _enter(self, waiters: deque[Waiter]) -> None:
        first = waiters[0]
        last_turn = max(self._served.get(first.zone, float("-inf")), first.since - MEMORY)
        turn = first.rank, last_turn, next(self._serials), first.zone
        self._zones[first.zone] = turn, waiters
        insort(self._order, turn)

    def _pop(self) -> Waiter:
        _, waiters = self._zones.pop(self._order.pop(0)[-1])
        waiter = waiters.popleft()
        del self._arrivals[waiter]
        if waiters:
            self._enter(waiters)
        return waiter
