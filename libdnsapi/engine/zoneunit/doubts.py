"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.observe.stale_reads import Owned, doubtful_claims

__all__ = ["Owned", "doubtful_claims"]
