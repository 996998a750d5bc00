"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._pacing_limits import NEWS
from libdnsapi.engine._zone.observe.polling import JITTER, pause_after, see_changes, verifying

__all__ = ["JITTER", "NEWS", "pause_after", "see_changes", "verifying"]
