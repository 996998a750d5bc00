"""Remembers the last read of a zone's apex NS. Its failures are its own, so they stop no record."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import consequence_of
from libdnsapi.engine.zone.memory.retries import RetryState
from libdnsapi.engine.zone.model.observation import ApexRead, ObservedApex
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.runtime.backoff import doubled


@dataclass(slots=True)
class ApexMemory:
    """The reads and writes of the apex NS."""

    read: ApexRead | None = None
    """None: it must be read again before a decision."""
    inputs: tuple[object, ...] = ()
    """When these change, earlier failures are forgotten."""
    change_id: str = ""
    """The accepted change, until it has reached all name servers."""
    poll_at: datetime | None = None
    polls: int = 0
    expected: frozenset[str] | None = None
    """The servers that the next read should show."""
    open_until: datetime | None = None
    """Until when a call without a known result may still take effect."""
    was_read: bool = False
    is_signed: bool | None = None
    denied: set[str] = field(default_factory=set)
    reading: RetryState = field(default_factory=RetryState)
    writing: RetryState = field(default_factory=RetryState)

    @property
    def again_at(self) -> datetime | None:
        """The time of the next call that no event causes."""
        if self.reading.hold is not None:
            return self.reading.hold.until
        hold = self.writing.hold
        retry_at = hold.until if hold and self.read and self.read.at < hold.until else None
        return self.poll_at or earliest(self.open_until, retry_at)

    def take_due(self, inputs: tuple[object, ...], compared_at: datetime | None, now: datetime) -> bool:
        """Return True if a call is due. The last read then no longer counts."""
        if inputs != self.inputs:
            self.inputs, self.read, self.reading, self.writing = inputs, None, RetryState(), RetryState()
            self.denied.clear()
        is_time = self.again_at is not None and self.again_at <= now
        if is_time or (self.read and compared_at and self.read.at < compared_at):
            self.read = None
        return is_time or not (self.read or self.poll_at or self.reading.hold)

    @contextmanager
    def skip_if_denied(self, read: str, *, is_required: bool) -> Iterator[None]:
        """Fail an optional read at once if it was denied before. Repeated denials would raise a critical alert."""
        if read in self.denied and not is_required:
            raise ServiceError(Failure.ACCESS_DENIED, "the read was denied before")
        try:
            yield
        except ServiceError as error:
            if error.failure is Failure.ACCESS_DENIED:
                self.denied.add(read)
            raise

    def accepted(self, change_id: str, expected: frozenset[str] | None, snapshot: ZoneSnapshot) -> None:
        """Note a change that the provider has accepted. With an id, it is still on its way."""
        self.read, self.change_id, self.expected = None, change_id, expected
        self.polls = self.polls + 1 if change_id else 0
        pause = doubled(snapshot.settings.change_poll_first, self.polls or 1, snapshot.settings.change_poll_limit)
        self.poll_at = snapshot.now + pause if change_id else None
        self.reading.clear()

    def write_failed(self, error: ServiceError, snapshot: ZoneSnapshot) -> None:
        """Note a change that has failed, or whose result is unknown."""
        self.read = None
        self.writing.note(error, snapshot.now, snapshot.settings)
        if consequence_of(error).maybe_applied:
            self._open(snapshot)

    def take(self, read: ApexRead, snapshot: ZoneSnapshot) -> None:
        """Store a read."""
        listed, report = server_names(read.records.values), snapshot.zone_status.apex_servers
        if self.open_until is not None and self.open_until <= read.at:
            self.open_until = None
        if not self.was_read and set(snapshot.state.added_servers) - listed.intersection(
            report.added if report else ()
        ):
            self._open(snapshot)  # a call of an earlier process
        if self.expected == listed and not (read.records.foreign and read.wanted):
            self.writing.clear()
        elif self.expected is not None:
            self.write_failed(ServiceError(Failure.UNKNOWN_OUTCOME, "an accepted change does not show"), snapshot)
        self.read, self.expected, self.was_read = read, None, True
        self.reading.clear()

    def _open(self, snapshot: ZoneSnapshot) -> None:
        settings = snapshot.settings
        self.open_until = snapshot.now + settings.unconfirmed_wait + settings.longest_call + snapshot.propagation

    def sight(self) -> ObservedApex:
        """Return what the planner needs."""
        failure = self.reading.hold or self.writing.hold
        return ObservedApex(self.read, self.open_until is not None, failure, self.again_at, self.is_signed)
