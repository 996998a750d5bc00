"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.plan.zone.unmanaged import (
    deferred,
    external_keys,
    keeps_programmed,
    not_accepted,
    unread,
    without_service,
    without_zone,
)

__all__ = ["deferred", "external_keys", "keeps_programmed", "not_accepted", "unread", "without_service", "without_zone"]
