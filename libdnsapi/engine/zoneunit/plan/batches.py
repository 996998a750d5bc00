"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.model.record_sets import fits
from libdnsapi.engine._zone.plan.sending.batches import (
    MOST_CALLS,
    Groups,
    first,
    in_order,
    least_waiting,
    pack,
    targets_first,
    targets_of,
)

__all__ = ["MOST_CALLS", "Groups", "first", "fits", "in_order", "least_waiting", "pack", "targets_first", "targets_of"]
