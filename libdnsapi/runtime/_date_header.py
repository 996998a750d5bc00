"""Reads the API server's date from the Date header of its answers."""

from contextlib import suppress
from datetime import UTC, timedelta
from email.utils import parsedate_to_datetime

from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.kubernetes import DateRange

_PRECISION = timedelta(seconds=1)


class DateHeader:
    """The Date header of the latest answer."""

    def __init__(self, clock: Clock) -> None:
        """Start without an answer."""
        self._clock = clock
        self._text = ""
        self._sent_at = self._answered_at = 0.0

    def note(self, text: str, sent_at: float) -> None:
        """Remember the header of an answer that has just arrived. `sent_at` is the monotonic time of its request."""
        self._text, self._sent_at, self._answered_at = text, sent_at, self._clock.monotonic()

    def read(self) -> DateRange | None:
        """Return the server's present date, or None if no answer has told it."""
        with suppress(ValueError):
            date, now = parsedate_to_datetime(self._text).replace(tzinfo=UTC), self._clock.monotonic()
            # The server read its clock at some time between the request and the answer, and rounded down.
            earliest = date + timedelta(seconds=now - self._answered_at)
            latest = date + timedelta(seconds=now - self._sent_at) + _PRECISION
            return DateRange(earliest, latest)
        return None
