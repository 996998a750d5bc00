"""Counts the failures of one kind of call, and decides when to try again."""

from dataclasses import dataclass
from datetime import UTC, datetime

from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of
from libdnsapi.engine.zone.model.observation import RetryAfter
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import doubled

AT_ONCE = datetime.min.replace(tzinfo=UTC)
"""A time that is always in the past."""


@dataclass(slots=True)
class RetryState:
    """Failures of one kind of call: how many in a row, and when to try again."""

    hold: RetryAfter | None = None
    failures: int = 0

    def note(self, error: ServiceError, now: datetime, settings: ZoneUnitSettings) -> None:
        """Count a failure and double the wait. It starts at a few seconds for temporary failures, else at a minute."""
        self.failures += 1
        soon = consequence_of(error).mends is Recovery.SOON
        first, limit = (
            (settings.retry_first, settings.retry_limit) if soon else (settings.later_first, settings.drift_interval)
        )
        self.hold = RetryAfter(error, now + doubled(first, self.failures, limit), failures=self.failures)

    def clear(self) -> None:
        """Reset after a success."""
        self.hold, self.failures = None, 0

    def rests(self, now: datetime) -> bool:
        """Return True if it is too early for another try."""
        return self.hold is not None and now < self.hold.until
