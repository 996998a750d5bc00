"""When to repeat a call in the middle of a change. The name may be empty, so it cannot wait for the engine. Pure."""

from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import consequence

NOT_NOW = frozenset({Failure.THROTTLED, Failure.PRIOR_REQUEST_NOT_COMPLETE})
TRIES, PUT_BACK_TRIES = 20, 150
"""How often a call is made while Azure is busy: for half a minute, or for five minutes if nothing else can help."""
UNCLEAR_TRIES = 4
"""How often it is made if the answer does not say that a later try can succeed."""
FIRST_PAUSE, LONGEST_PAUSE = 0.25, 2.0
LONGEST_WAIT = 300.0
"""Seconds that one call waits in total, with each Retry-After. The zone's other changes wait as long."""


def pause_after(error: ServiceError, tries: int, *, most: int, creates: bool) -> float | None:
    """Return the seconds until the next try, or None for no further one.

    Without an answer only a creation is repeated: its condition refuses a second record set.
    """
    if error.failure not in NOT_NOW:
        is_unclear = error.code == "Conflict" or (creates and consequence(error).maybe_applied)
        most = UNCLEAR_TRIES if is_unclear else 1
    return min(FIRST_PAUSE * 2.0 ** (tries - 1), LONGEST_PAUSE) if tries < most else None
