"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.model.ledger import (
    NOTHING_SEEN,
    LedgerReader,
    Seen,
    fact,
    item_facts,
    mark_state,
    merge,
    read_object,
    share,
    unit_state,
)

__all__ = [
    "NOTHING_SEEN",
    "LedgerReader",
    "Seen",
    "fact",
    "item_facts",
    "mark_state",
    "merge",
    "read_object",
    "share",
    "unit_state",
]
