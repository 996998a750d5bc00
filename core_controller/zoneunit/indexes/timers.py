"""When owner names with waiting deletions are decided again. A pass pays only for the names whose time has come."""

from datetime import datetime
from heapq import heapify, heappop, heappush


class NameTimers:
    """Keeps at most one timer for each DNS name of a ZoneUnit. After a restart, the first pass sets them again."""

    def __init__(self) -> None:
        """Start without timers."""
        self._times: dict[str, datetime] = {}
        self._heap: list[tuple[datetime, str]] = []

    def put(self, name: str, at: datetime | None) -> None:
        """Replace a name's timer. None removes it."""
        if at is None:
            self._times.pop(name, None)
        elif self._times.get(name) != at:
            self._times[name] = at
            heappush(self._heap, (at, name))
        if len(self._heap) > 2 * len(self._times):
            self._heap = [(time, waiting_name) for waiting_name, time in self._times.items()]
            heapify(self._heap)

    def first(self) -> datetime | None:
        """Return when the earliest timer expires, or None."""
        while self._heap and self._times.get(self._heap[0][1]) != self._heap[0][0]:
            heappop(self._heap)
        return self._heap[0][0] if self._heap else None

    def take(self, now: datetime) -> list[str]:
        """Return the names whose time has come, and remove their timers."""
        names = []
        while (at := self.first()) is not None and at <= now:
            names.append(heappop(self._heap)[1])
            del self._times[names[-1]]
        return names
