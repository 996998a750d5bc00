"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.apply.writes import CONCURRENT_WRITES, LedgerWriter

__all__ = ["CONCURRENT_WRITES", "LedgerWriter"]
