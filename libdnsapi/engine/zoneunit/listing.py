"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.memory.listing import RecordListing
from libdnsapi.engine.records import Records, by_name

__all__ = ["RecordListing", "Records", "by_name"]
