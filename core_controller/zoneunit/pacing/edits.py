"""Collects edits while a namespace edits many RecordSets, so that those of one Zone share their ledger writes.

DNS is outdated while an edit waits. So unlike new RecordSets, edits wait only while more of their own Zone follow.
"""

from collections.abc import Callable
from dataclasses import dataclass, field

from core_controller.zoneunit.indexes.neighbours import Mark
from core_controller.zoneunit.pacing.limits import AT_ONCE, EDITS_END, LONGEST_EDIT_DELAY, SLOWED_EDITS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.reconciler import Result


@dataclass(slots=True)
class _Edits:
    since: float
    names: dict[str, None] = field(default_factory=dict)
    grows: bool = True
    """True if an edit came since the last look. A clock would mistake a busy event loop for the end of the edits."""


@dataclass(slots=True)
class _Series:
    """The edits of one namespace. Times are monotonic seconds."""

    latest: dict[tuple[ObjectKey, str], float] = field(default_factory=dict)
    """When the most recent names were edited, the oldest first."""
    waiting: dict[ObjectKey, _Edits] = field(default_factory=dict)
    is_bulk: bool = False

    def note(self, unit: ObjectKey, name: str, now: float) -> None:
        """Count an edit, and decide whether it belongs to a bulk."""
        window = SLOWED_EDITS if self.is_bulk else LONGEST_EDIT_DELAY
        self.is_bulk = len(self.latest) == AT_ONCE and now - min(self.latest.values()) < window.total_seconds()
        self.latest.pop((unit, name), None)
        self.latest[unit, name] = now
        if len(self.latest) > AT_ONCE:
            del self.latest[next(iter(self.latest))]


class EditCollector:
    """Collects the edits of each namespace. A restart may lose them, because every ZoneUnit starts with a full pass."""

    def __init__(self, mark: Mark, look: Callable[[ObjectKey], None], clock: Clock) -> None:
        """Start with no collected RecordSet edits. `look` schedules a call of `reconcile`."""
        self._mark = mark
        self._look = look
        self._clock = clock
        self._series: dict[str, _Series] = {}

    def add(self, namespace: str, unit: ObjectKey, name: str) -> None:
        """Add the owner name of an edited RecordSet."""
        if namespace not in self._series:
            self._series[namespace] = _Series()
            self._look(ObjectKey("", namespace))
        series, now = self._series[namespace], self._clock.monotonic()
        edits = series.waiting.setdefault(unit, _Edits(now))
        edits.names[name], edits.grows = None, True
        series.note(unit, name, now)
        if not series.is_bulk:
            self.flush(namespace, unit)

    def flush(self, namespace: str, unit: ObjectKey) -> None:
        """Queue a namespace's collected RecordSet edits for one ZoneUnit now."""
        series = self._series.get(namespace)
        if series is not None and unit in series.waiting:
            self._mark(unit, series.waiting.pop(unit).names)

    async def reconcile(self, key: ObjectKey) -> Result:
        """Queue the collected RecordSet edits of each ZoneUnit that got no new ones, or has waited long enough."""
        series = self._series.get(key.name)
        if series is None:
            return Result()
        for unit, edits in list(series.waiting.items()):
            if not edits.grows or self._is_old(edits.since):
                self.flush(key.name, unit)
            edits.grows = False
        if self._is_old(max(series.latest.values())) and not series.waiting:
            del self._series[key.name]
            return Result()
        return Result(requeue_after=EDITS_END)

    def _is_old(self, time: float) -> bool:
        return self._clock.monotonic() - time >= LONGEST_EDIT_DELAY.total_seconds()
