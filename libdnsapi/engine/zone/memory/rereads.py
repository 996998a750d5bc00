"""Schedules a second read of names whose last read a plan did not trust."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta

from libdnsapi.engine.zone.model.actions import ReadAgain


@dataclass(slots=True)
class Rereads:
    """The time of the next read for each name. A later plan does not postpone it."""

    _lagging: dict[str, datetime] = field(default_factory=dict)
    _absent: dict[str, datetime] = field(default_factory=dict)
    _occupied: dict[str, datetime] = field(default_factory=dict)
    checked: frozenset[str] = frozenset()
    """The absent names whose second read was due since the last plan."""

    @property
    def due_at(self) -> datetime | None:
        """The time of the next read."""
        return min((*self._lagging.values(), *self._absent.values(), *self._occupied.values()), default=None)

    def schedule(self, wanted: ReadAgain, now: datetime, absence_wait: timedelta) -> None:
        """Schedule the repeated reads that the latest plan asks for, and drop all others."""
        self._lagging = {name: self._lagging.get(name, now + wanted.pause) for name in wanted.lagging}
        self._occupied = {name: self._occupied.get(name, now + pause) for name, pause in wanted.occupied}
        self._absent = {name: self._absent.get(name, now + absence_wait) for name in wanted.absent}
        self.checked = frozenset()

    def take_due(self, now: datetime) -> set[str]:
        """Return the DNS names that are due for another read, and remove them from the schedule."""
        self.checked |= {name for name, at in self._absent.items() if at <= now}
        due = {name for name, at in self._lagging.items() if at <= now} | (self.checked & self._absent.keys())
        due.update(name for name, at in self._occupied.items() if at <= now)
        for name in due:
            self._occupied.pop(name, None)
            self._lagging.pop(name, None)
        self._absent = {name: at for name, at in self._absent.items() if at > now}
        return due
