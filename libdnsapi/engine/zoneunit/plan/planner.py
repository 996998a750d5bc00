"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.plan.planner import make_plan

__all__ = ["make_plan"]
