"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.model.descriptions import refused
from libdnsapi.engine._zone.plan.sending.refused_batches import (
    MESSAGE_LIMIT,
    Batch,
    Isolation,
    Slot,
    all_wait,
    denied,
    give_up,
    is_denied,
    isolate,
)
from libdnsapi.engine._zone.plan.sending.refused_batches import (
    RefusedChange as Offence,
)

__all__ = [
    "MESSAGE_LIMIT",
    "Batch",
    "Isolation",
    "Offence",
    "Slot",
    "all_wait",
    "denied",
    "give_up",
    "is_denied",
    "isolate",
    "refused",
]
