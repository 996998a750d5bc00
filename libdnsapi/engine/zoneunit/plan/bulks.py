"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._pacing_limits import OVERDUE
from libdnsapi.engine._pacing_limits import SMALL as BULK
from libdnsapi.engine._zone.plan.sending.pacing import Unreported, unreported

__all__ = ["BULK", "OVERDUE", "Unreported", "unreported"]
