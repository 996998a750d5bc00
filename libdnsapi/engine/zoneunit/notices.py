"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.apply.notices import ClaimEvents, outside_bulks

__all__ = ["ClaimEvents", "outside_bulks"]
