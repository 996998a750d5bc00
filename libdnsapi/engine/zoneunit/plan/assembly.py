"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.model.observation import LASTING
from libdnsapi.engine._zone.plan.zone.assembly import (
    assemble,
    is_unread_news,
    with_held,
    zone_fact,
    zone_failed,
    zone_programmed,
    zone_unprogrammed,
)

__all__ = [
    "LASTING",
    "assemble",
    "is_unread_news",
    "with_held",
    "zone_fact",
    "zone_failed",
    "zone_programmed",
    "zone_unprogrammed",
]
