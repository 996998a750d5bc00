"""Released names."""

from libdnsapi.engine._zone.apply.notices import ClaimEvents, outside_bulks

__all__ = ["ClaimEvents", "outside_bulks"]
