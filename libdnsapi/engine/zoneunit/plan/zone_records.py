"""Released names."""

from libdnsapi.engine._zone.plan.zone_records import FIRST_PAUSE, LONGEST_PAUSE, name_context, work_on_records

__all__ = ["FIRST_PAUSE", "LONGEST_PAUSE", "name_context", "work_on_records"]
