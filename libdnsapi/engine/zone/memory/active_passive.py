"""Remembers the record that names the active ledger, and when to read or write it again."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta

from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import consequence_of
from libdnsapi.engine.zone.memory.retries import RetryState
from libdnsapi.engine.zone.model.observation import ObservedActiveRecord
from libdnsapi.engine.zone.settings import ZoneUnitSettings

READ_INTERVAL = timedelta(minutes=1)
READ_BACK_INTERVAL = timedelta(seconds=2)


@dataclass(slots=True)
class ActiveRecordMemory:
    """It is apart from the zone's other records, because a slow list must never replace a newer read."""

    name: str = ""
    """Empty if the zone has no group."""
    found: tuple[RecordSet, ...] | None = None
    """None until it is read."""
    read_at: datetime | None = None
    """When the next regular read is due."""
    occasion: object = None
    replaced: tuple[RecordSet, ...] | None = None
    """What our last write was to replace."""
    written_at: datetime | None = None
    awaited_until: datetime | None = None
    """Until when our last write may still appear. No other is sent before."""
    writing: RetryState = field(default_factory=RetryState)

    def follow(self, name: str, occasion: object) -> None:
        """Forget the last read and the failures if there is a new reason to look."""
        if (name, occasion) != (self.name, self.occasion):
            self.name, self.occasion, self.found, self.read_at = name, occasion, None, None
            self.writing.clear()

    def doubt(self) -> None:
        """Stop all writes until the record is read for a new plan."""
        self.found = None

    def note_read(self, found: tuple[RecordSet, ...], now: datetime) -> None:
        """Store a read, and schedule the next."""
        if found != self.replaced:
            self.awaited_until = None
            self.writing.clear()
        elif self.awaited_until is not None and now >= self.awaited_until:
            self.awaited_until = None
        # Even after a read has shown our write, the next may lag.
        lags = found == self.replaced and self.written_at is not None and now < self.written_at + READ_INTERVAL
        self.found, self.read_at = found, now + (READ_BACK_INTERVAL if self.awaited_until or lags else READ_INTERVAL)

    def note_write(self, error: ServiceError | None, now: datetime, settings: ZoneUnitSettings) -> None:
        """Schedule the read that shows what became of a write."""
        self.replaced, self.found = self.found, None
        if error is None or consequence_of(error).maybe_applied:
            self.written_at, self.awaited_until = now, now + settings.unconfirmed_wait
        if error is not None:
            self.writing.note(error, now, settings)

    def sight(self, now: datetime) -> ObservedActiveRecord:
        """Return what a plan may know."""
        failure = self.writing.hold if self.writing.rests(now) else None
        return ObservedActiveRecord(self.found, failure, is_awaited=self.awaited_until is not None)
