"""Released names."""

from libdnsapi.engine._zone.apply.writes import CONCURRENT_WRITES, LedgerWriter

__all__ = ["CONCURRENT_WRITES", "LedgerWriter"]
