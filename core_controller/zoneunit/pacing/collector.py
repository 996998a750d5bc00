"""Collects new RecordSets while a namespace creates many, so that they enter the ledger in few writes.

A write of a ledger object costs the API server as much as several RecordSets, however little it changes. Edits,
deletions and the RecordSets of other namespaces do not wait for them. A second collector does the same for a long
series of deletions, or of RecordSets that have got or lost their finalizer.
"""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from math import inf

from core_controller.zoneunit.indexes.neighbours import Mark
from core_controller.zoneunit.pacing.limits import (
    A_NAME,
    AT_ONCE,
    COLLECTING_END,
    COLLECTING_WINDOW,
    FULL_TURN,
    LONG_SERIES,
    LONG_TURN,
    LONGEST_COLLECTING,
    ONE_OBJECT,
    SHARED_TURN,
    TURN,
)
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.reconciler import Result


@dataclass(slots=True)
class _Series:
    """The RecordSets of one namespace. Times are monotonic seconds."""

    latest: deque[float] = field(default_factory=lambda: deque(maxlen=AT_ONCE))
    waiting: dict[ObjectKey, tuple[float, dict[str, None]]] = field(default_factory=dict)
    """For each waiting ZoneUnit, oldest first: when its wait began, and the collected DNS names in their order."""
    shared_at: float = -inf
    """When one ZoneUnit's names were last passed on while other ZoneUnits kept waiting."""
    count: int = 0


class Collector:
    """Queues the DNS names of RecordSets: a few at once, many in batches for one ZoneUnit at a time.

    It is a reconciler, keyed by Namespace. Its state is lost at a restart, which is safe: every unit starts with a full
    pass.
    """

    def __init__(self, mark: Mark, look: Callable[[ObjectKey], None], clock: Clock) -> None:
        """Start with no collected DNS names. `look` schedules a call of `reconcile`."""
        self._mark = mark
        self._look = look
        self._clock = clock
        self._series: dict[str, _Series] = {}

    def add(self, namespace: str, unit: ObjectKey, name: str, *, after: int = 0) -> None:
        """Add the owner name of a RecordSet. The first `after` names of a series never wait."""
        if namespace not in self._series:
            self._series[namespace] = _Series()
            self._look(ObjectKey("", namespace))
        series, now = self._series[namespace], self._clock.monotonic()
        if series.count < after or not self.has_many(namespace):
            self._mark(unit, (name,))
        else:
            _, names = series.waiting.setdefault(unit, (now, {}))
            names[name] = None
        series.latest.append(now)
        series.count += 1

    def has_many(self, namespace: str) -> bool:
        """Return True if a namespace has just added so many names that the next one is part of a bulk."""
        latest = self._series[namespace].latest if namespace in self._series else ()
        return len(latest) == AT_ONCE and not self._is_over(min(latest), COLLECTING_WINDOW)

    async def reconcile(self, key: ObjectKey) -> Result:
        """Queue the collected DNS names of the ZoneUnit that has waited longest, or of all if no more names arrive."""
        series = self._series.get(key.name)
        if series is None:
            return Result()
        ended = self._is_over(series.latest[-1], COLLECTING_END)
        is_due = self._is_over(series.shared_at, SHARED_TURN) and not self._fills_a_pass(series)
        for place, (unit, (since, names)) in enumerate(list(series.waiting.items())):
            if (place == 0 and is_due) or ended or self._is_over(since, LONGEST_COLLECTING):
                del series.waiting[unit]
                self._mark(unit, list(names))
                series.shared_at = self._clock.monotonic() if series.waiting else -inf
        if ended and self._is_over(series.latest[-1], COLLECTING_WINDOW):
            del self._series[key.name]
            return Result()
        return Result(requeue_after=TURN)

    def _fills_a_pass(self, series: _Series) -> bool:
        """Return True if a long series for one unit still grows, and the next pass has room."""
        if series.count <= ONE_OBJECT or len(series.waiting) != 1:
            return False
        ((since, names),) = series.waiting.values()
        if series.count > LONG_SERIES and not self._is_over(series.latest[0], COLLECTING_END):
            return len(names) < FULL_TURN
        is_slow = self._is_over(since, min(len(names) * A_NAME, LONG_TURN)) or self._is_over(series.latest[-1], TURN)
        return len(names) < ONE_OBJECT and not is_slow

    def _is_over(self, since: float, time: timedelta) -> bool:
        return self._clock.monotonic() - since >= time.total_seconds()
