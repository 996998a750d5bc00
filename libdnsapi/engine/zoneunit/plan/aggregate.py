"""Released names."""

from libdnsapi.engine._zone.plan.zone.aggregate import ALL_MESSAGE, aggregate

__all__ = ["ALL_MESSAGE", "aggregate"]
