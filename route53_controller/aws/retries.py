"""Decides which failed calls the client repeats itself, and how often. The controllers decide about all others.

A throttled page of a list is requested again, because otherwise the whole list would start over. A call that AWS may
have applied is never repeated here. Pure.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.provider import Backoff, Failure, Random

PAUSES = Backoff(first=timedelta(milliseconds=250), limit=timedelta(seconds=8), jitter=0.5)


def pause(failure: Failure, failures: int, random: Random) -> timedelta:
    """Return the wait before the next try. It is twice as long if the hosted zone is busy.

    Only this call waits longer, because other hosted zones are not affected.
    """
    return PAUSES.delay(failures + (failure is Failure.PRIOR_REQUEST_NOT_COMPLETE), random)


@dataclass(frozen=True, slots=True)
class RetryPolicy:
    """How often a call is repeated after each kind of failure."""

    again: Mapping[Failure, int]

    def allows(self, failure: Failure, failures: int) -> bool:
        """Return True if the call may be repeated. `failures` is the number of earlier failures."""
        return failures < self.again.get(failure, 0)


READ = RetryPolicy({Failure.THROTTLED: 4, Failure.UNAVAILABLE: 2, Failure.UNKNOWN_OUTCOME: 1})
PAGE = RetryPolicy({Failure.THROTTLED: 12, Failure.UNAVAILABLE: 3, Failure.UNKNOWN_OUTCOME: 2})
WRITE = RetryPolicy({Failure.THROTTLED: 4, Failure.PRIOR_REQUEST_NOT_COMPLETE: 4})
