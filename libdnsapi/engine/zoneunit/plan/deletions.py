"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._pacing_limits import HOLD_NOTICE_DELAY as LULL
from libdnsapi.engine._zone.plan.sending.deletions import (
    REMINDER,
    TOKEN_LENGTH,
    GuardCase,
    GuardVerdict,
    counted,
    due_at,
    judge,
    unconfirmed,
)

__all__ = ["LULL", "REMINDER", "TOKEN_LENGTH", "GuardCase", "GuardVerdict", "counted", "due_at", "judge", "unconfirmed"]
