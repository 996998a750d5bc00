"""Released names."""

from libdnsapi.engine._zone.apply.live_checks import CONCURRENT_LOOKS, LiveChecks

__all__ = ["CONCURRENT_LOOKS", "LiveChecks"]
