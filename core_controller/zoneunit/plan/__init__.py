"""Decides what a pass does: `plan(snapshot)` is a pure function of the frozen input."""

from core_controller.zoneunit.plan.actions import UnitPlan
from core_controller.zoneunit.plan.passes import plan as plan_pass
from core_controller.zoneunit.plan.status.kstatus import with_kstatus
from core_controller.zoneunit.snapshot import UnitSnapshot

__all__ = ["UnitPlan", "plan"]


def plan(snapshot: UnitSnapshot) -> UnitPlan:
    """Return the actions of one pass."""
    return with_kstatus(snapshot, plan_pass(snapshot))
