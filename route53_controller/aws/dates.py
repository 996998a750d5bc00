"""Gives the SDK another date than the node's. AWS refuses a signature whose date is wrong by some minutes."""

from collections.abc import Callable
from datetime import datetime

from botocore import auth, credentials, utils


def use_date(read_date: Callable[[], datetime]) -> None:
    """Have the SDK sign with this date, and renew temporary credentials by it. It has no option for that."""

    def read_naive_date() -> datetime:
        return read_date().replace(tzinfo=None)

    def count_seconds_left(temporary: credentials.RefreshableCredentials) -> float:
        expires_at: datetime = temporary._expiry_time  # noqa: SLF001 — this function becomes a method of that class
        return (expires_at - read_date()).total_seconds()

    auth.get_current_datetime = utils.get_current_datetime = read_naive_date
    credentials._local_now = read_date  # noqa: SLF001 — the SDK's clock for cached credentials
    credentials.RefreshableCredentials._seconds_remaining = count_seconds_left  # noqa: SLF001 — and for those in use
