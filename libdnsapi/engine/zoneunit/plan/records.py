"""Released names."""

from libdnsapi.engine._zone.plan.names.records import RecordPlan, decide_name, decide_records

__all__ = ["RecordPlan", "decide_name", "decide_records"]
