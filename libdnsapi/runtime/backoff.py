"""Calculates waits: exponential back-off with jitter, and a token bucket. Pure, except for the given random numbers."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

Random = Callable[[], float]
"""Returns a number in [0, 1), as random.random does."""
MOST_DOUBLINGS = 30
"""The maximum number of doublings. More would exceed every limit, and finally the range of a timedelta."""


def doubled(first: timedelta, failures: int, limit: timedelta) -> timedelta:
    """Return the wait after this number of failures in a row. It begins with `first` and doubles up to `limit`."""
    return min(first * (1 << min(failures - 1, MOST_DOUBLINGS)), limit)


@dataclass(frozen=True, slots=True)
class Backoff:
    """Delays that double from `first` to `limit`.

    `jitter` is the largest random part that is added to a delay (0.5: up to half of it). Keys that failed together are
    therefore not all retried at the same time.
    """

    first: timedelta = timedelta(milliseconds=5)
    limit: timedelta = timedelta(seconds=1000)
    jitter: float = 0.1

    def delay(self, failures: int, random: Random) -> timedelta:
        """Return the wait after this number of failures in a row. It begins with 0."""
        doubled = self.first.total_seconds() * 2.0 ** min(failures, 60)
        capped = min(doubled, self.limit.total_seconds())
        return timedelta(seconds=capped * (1.0 + self.jitter * random()))


class TokenBucket:
    """A bucket of `burst` tokens that refills with `rate` tokens per second. Times are monotonic seconds."""

    def __init__(self, rate: float, burst: float) -> None:
        """Start with a full bucket."""
        self._rate = rate
        self._burst = burst
        self._tokens = float(burst)
        self._filled_at: float | None = None

    def reserve(self, now: float) -> timedelta:
        """Take a token and return how long to wait before using it. The bucket may go into debt."""
        self._fill(now)
        self._tokens -= 1
        return timedelta(seconds=max(0.0, -self._tokens / self._rate))

    def try_take(self, now: float) -> bool:
        """Take a token if there is a whole one. Return False if there is none."""
        self._fill(now)
        if self._tokens < 1:
            return False
        self._tokens -= 1
        return True

    def _fill(self, now: float) -> None:
        if self._filled_at is not None:
            self._tokens = min(self._burst, self._tokens + max(0.0, now - self._filled_at) * self._rate)
        self._filled_at = now
