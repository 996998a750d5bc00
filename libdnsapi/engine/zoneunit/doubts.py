"""Released names."""

from libdnsapi.engine._zone.observe.stale_reads import Owned, doubtful_claims

__all__ = ["Owned", "doubtful_claims"]
