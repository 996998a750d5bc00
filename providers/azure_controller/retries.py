"""When to repeat a call in the middle of a change. The name may be empty, so it cannot wait for the engine. Pure."""

from libdnsapi.provider import Failure, ServiceError, consequence_of

NOT_NOW = frozenset({Failure.THROTTLED, Failure.PRIOR_REQUEST_NOT_COMPLETE})
UNCLEAR_TRIES = 4
"""How often a call is made if the answer does not say that a later try can succeed."""
FIRST_PAUSE, LONGEST_PAUSE = 0.25, 2.0
LONGEST_WAIT = 15.0
"""Seconds that one call waits in total, with each Retry-After. After that, the engine decides."""


def pause_after(error: ServiceError, tries: int, *, creates: bool) -> float | None:
    """Return the seconds until the next try, or None for no further one.

    Without an answer only a creation is repeated: its condition refuses a second record set.
    """
    is_unclear = error.code == "Conflict" or (creates and consequence_of(error).maybe_applied)
    goes_on = error.failure in NOT_NOW or (is_unclear and tries < UNCLEAR_TRIES)
    return min(FIRST_PAUSE * 2.0 ** (tries - 1), LONGEST_PAUSE) if goes_on else None
