"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.plan.render import Outcomes, item_statuses, slice_status, unit_status

__all__ = ["Outcomes", "item_statuses", "slice_status", "unit_status"]
