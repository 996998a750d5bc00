"""Collects the writes of a wave of renewals. Pure.

cert-manager starts and ends Challenges a few at a time, so nearly every token would cost two calls at the provider.
"""

from datetime import timedelta

WAVE = 10
"""With more open Challenges or token RecordSets than this, writes are collected. Otherwise they go out at once."""
WRITE_INTERVAL = timedelta(seconds=10)
REMOVAL_INTERVAL = timedelta(minutes=3)


def write_delay(now: float, names: int, *, can_wait: bool) -> timedelta:
    """Return the time until all waiting names are written together. `now` is in seconds.

    A name `can_wait` if its Challenges are over while others still run.
    """
    interval = REMOVAL_INTERVAL if can_wait else WRITE_INTERVAL
    return interval - timedelta(seconds=now) % interval if names > WAVE else timedelta()
