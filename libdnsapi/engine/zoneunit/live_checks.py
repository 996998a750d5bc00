"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.apply.live_checks import CONCURRENT_LOOKS, LiveChecks

__all__ = ["CONCURRENT_LOOKS", "LiveChecks"]
