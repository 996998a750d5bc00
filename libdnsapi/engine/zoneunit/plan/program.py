"""Released names."""

from libdnsapi.engine._zone.plan.planner import make_plan

__all__ = ["make_plan"]
