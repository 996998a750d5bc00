"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.plan.zone.aggregate import ALL_MESSAGE, aggregate

__all__ = ["ALL_MESSAGE", "aggregate"]
