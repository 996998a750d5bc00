"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.model.work import (
    ZoneWork,
    is_shared,
    managed_count,
    override_live,
    paused,
    previewed,
    zone_condition,
    zone_notice,
)

__all__ = [
    "ZoneWork",
    "is_shared",
    "managed_count",
    "override_live",
    "paused",
    "previewed",
    "zone_condition",
    "zone_notice",
]
