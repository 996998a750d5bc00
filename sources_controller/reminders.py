"""Keeps a Warning on each object whose fault lasts. The API server deletes an Event after an hour."""

from collections.abc import Callable, Iterable, Sequence
from datetime import timedelta
from itertools import islice
from typing import NamedTuple
from zlib import crc32

import structlog

from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.backoff import TokenBucket
from libdnsapi.runtime.clock import Clock
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import SourceKey

REPEAT_AFTER = timedelta(minutes=35)
"""More than half an hour, so that no hour has three Events of one fault."""
SPREAD = timedelta(minutes=10)
"""Each object waits up to this much longer, so that faults which began together are not repeated together."""
LONGEST_DELAY = timedelta(minutes=5)
"""How long a Warning that is due gives way to other work. A backlog can last, and Events would expire behind it."""
FIRST_LOOK = timedelta(seconds=15)
LOOK_EVERY = timedelta(minutes=1)
PAUSE_PER_EVENT = timedelta(seconds=0.1)
"""Leaves half of the recorder's rate to the Events of new changes."""
PAUSE_PER_OBJECT = timedelta(milliseconds=1)
MOST_FAULTS = 25
"""Of one object. Nobody reads more, and one large object must not use up the time of all others."""
NEW_AT_ONCE = 200
NEW_A_SECOND = 5.0
"""More new Warnings wait for the next look. They would fill the recorder's queue, which all teams share."""

log = structlog.get_logger(__name__)


class Fault(NamedTuple):
    """A finding that needs a person. Unless it has had its Warning, it gets one when it has lasted for `patience`."""

    finding: SourceFinding
    patience: timedelta = timedelta()
    record_set: ObjectKey | None = None
    """The RecordSet whose status has it."""


FindFaults = Callable[[SourceKey], Iterable[Fault]]
Warn = Callable[[SourceKey, Sequence[Fault]], None]
_FaultKey = tuple[str, str, str]


class Reminders:
    """When each fault gets its next Warning. Used from one event loop."""

    def __init__(self, clock: Clock, is_busy: Callable[[], bool]) -> None:
        """Start without memory, so that the first look reports each fault that has had no Warning since the start."""
        self._clock = clock
        self._is_busy = is_busy
        self._due: dict[SourceKey, dict[_FaultKey, float]] = {}
        self._new = TokenBucket(NEW_A_SECOND, NEW_AT_ONCE)

    def admit(self, source: SourceKey, finding: SourceFinding) -> bool:
        """Return True if a new Warning may be emitted now, and note that it is."""
        if not self._new.try_take(self._clock.monotonic()):
            self._due.get(source, {}).pop(_identify(finding), None)
            return False
        self._note_warning(source, finding)
        return True

    def forget(self, source: SourceKey) -> None:
        """Forget an object that is gone. Another one of its name has none of its Events."""
        self._due.pop(source, None)

    async def run(self, list_suspects: Callable[[], Iterable[SourceKey]], find_faults: FindFaults, warn: Warn) -> None:
        """Look at the objects that may have faults, and emit the Warnings that are due, until cancelled."""
        # At the first look, the statuses of RecordSets are from before the start, so they have waited since then.
        waited = FIRST_LOOK
        await self._clock.sleep(FIRST_LOOK)
        while True:
            for source in sorted({*self._due, *list_suspects()}, key=str):
                count = self._look_at(source, find_faults, warn, waited)
                await self._clock.sleep(PAUSE_PER_OBJECT + count * PAUSE_PER_EVENT)
            waited = timedelta()
            await self._clock.sleep(LOOK_EVERY)

    def _look_at(self, source: SourceKey, find_faults: FindFaults, warn: Warn, waited: timedelta) -> int:
        """Emit an object's due Warnings, and count them. A look can take minutes, so its faults are found only now."""
        try:
            due = self._select_due(source, islice(find_faults(source), MOST_FAULTS), waited)
            for fault in due:
                self._note_warning(source, fault.finding)
            if due:
                warn(source, due)
        except Exception as error:  # one object must not end the process for all teams
            log.warning("warnings not repeated", source=str(source), error=type(error).__name__)
            return 0
        return len(due)

    def _select_due(self, source: SourceKey, faults: Iterable[Fault], waited: timedelta) -> list[Fault]:
        """Return the faults that get a Warning now. Start the wait of new faults, and forget those that have ended."""
        now = self._clock.monotonic()
        delay = LONGEST_DELAY.total_seconds() if self._is_busy() else 0
        known = self._due.pop(source, {})
        times: dict[_FaultKey, float] = {}
        due = []
        for fault in faults:
            key = _identify(fault.finding)
            if key in times:
                continue
            patience = fault.patience - waited if fault.record_set else fault.patience
            times[key] = known.get(key, now + patience.total_seconds())
            if times[key] + delay <= now:
                due.append(fault)
        if times:
            self._due[source] = times
        return due

    def _note_warning(self, source: SourceKey, finding: SourceFinding) -> None:
        share = crc32(str(source).encode()) / 2**32
        wait = REPEAT_AFTER + share * SPREAD
        self._due.setdefault(source, {})[_identify(finding)] = self._clock.monotonic() + wait.total_seconds()


def _identify(finding: SourceFinding) -> _FaultKey:
    return finding.subject.name, finding.reason, finding.note
