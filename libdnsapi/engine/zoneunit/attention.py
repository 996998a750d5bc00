"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.memory.dirty_names import Attention
from libdnsapi.engine._zone.model.ledger import Objects, at_names

__all__ = ["Attention", "Objects", "at_names"]
