"""Adds Reconciling or Stalled to the statuses that a plan writes anyway, so they cause no write and no Event.

Each repeats the first of Accepted and Programmed that is not True.
"""

from dataclasses import replace
from datetime import datetime

from core_controller.zoneunit.plan.actions import Action, UnitPlan, WriteRecordSetStatus, WriteZoneStatus
from core_controller.zoneunit.plan.ownership.conflicts import name_conflict, name_owners
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.condition_types import KSTATUS_TYPES, RECONCILING, STALLED
from libdnsapi.api.conditions import Condition, ConditionStatus, ConditionType, changed_conditions, find_condition
from libdnsapi.api.dns.recordset import RecordSet, RecordSetStatus
from libdnsapi.api.dns.zone import Zone, ZoneStatus
from libdnsapi.api.reasons import COMPARED_REASONS, Reason
from libdnsapi.api.status.states import WAITING_REASONS


def with_kstatus(snapshot: UnitSnapshot, plan: UnitPlan) -> UnitPlan:
    """Return the plan with the conditions `Reconciling` and `Stalled` added to its statuses."""
    claims = {facts.claim.key: (group, facts) for group in snapshot.groups for facts in group.claims}

    def completed(action: Action) -> Action:
        if isinstance(action, WriteZoneStatus) and snapshot.zone is not None:
            return replace(action, status=_status(snapshot.zone, action.status, snapshot.now, may_pass=False))
        if isinstance(action, WriteRecordSetStatus):
            group, facts = claims[action.key]
            may_pass = _is_in_conflict(action.status) and _may_be_successor(snapshot, group, facts)
            return replace(action, status=_status(facts.claim, action.status, snapshot.now, may_pass=may_pass))
        return action

    return replace(plan, actions=tuple(map(completed, plan.actions)))


def _status[S: (ZoneStatus, RecordSetStatus)](
    claim: Zone | RecordSet, status: S, now: datetime, *, may_pass: bool
) -> S:
    if _is_only_reworded(claim.status, status):
        return status
    conditions = tuple(condition for condition in status.conditions if condition.type not in KSTATUS_TYPES)
    cause = _first_untrue(status)
    # kstatus sees a deletion by itself, and a preview or a passive RecordSet has done its work.
    if cause is not None and not claim.metadata.deleting and cause.reason not in COMPARED_REASONS:
        has_failed = cause.is_false and cause.reason not in WAITING_REASONS and not may_pass
        conditions += (_repeated(claim, cause, STALLED if has_failed else RECONCILING, now),)
    return status.model_copy(update={"conditions": conditions})


def _is_only_reworded(old: ZoneStatus | RecordSetStatus, new: ZoneStatus | RecordSetStatus) -> bool:
    """Return True if a status had neither `Reconciling` nor `Stalled`, and its update brings no new result.

    Such a status gets neither condition, because an upgrade alone must not fail a deployment.
    """
    return (
        old.observed_generation == new.observed_generation
        and not any(condition.type in KSTATUS_TYPES for condition in old.conditions)
        and not changed_conditions(old.conditions, new.conditions)
    )


def _first_untrue(status: ZoneStatus | RecordSetStatus) -> Condition | None:
    found = (find_condition(status.conditions, type_) for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED))
    return next((condition for condition in found if condition is not None and not condition.is_true), None)


def _repeated(claim: Zone | RecordSet, cause: Condition, type_: str, now: datetime) -> Condition:
    before = find_condition(claim.status.conditions, type_)
    since = now.replace(microsecond=0) if before is None else before.last_transition_time
    return cause.model_copy(update={"type": type_, "status": ConditionStatus.TRUE.value, "last_transition_time": since})


def _is_in_conflict(status: RecordSetStatus) -> bool:
    cause = _first_untrue(status)
    return cause is not None and cause.reason == Reason.RECORD_SET_CONFLICT


def _may_be_successor(snapshot: UnitSnapshot, group: NameGroup, facts: ClaimFacts) -> bool:
    """Return True if the name's owner is leaving, or is in the claim's namespace.

    Helm and Flux create a renamed object before they delete the old one. They give up as soon as they see Stalled.
    """
    key = facts.claim.key
    owners = name_owners(snapshot, group, frozenset())
    passing = (
        owner for owner in owners if owner.key != key and (owner.leaving or owner.key.namespace == key.namespace)
    )
    return name_conflict(snapshot, desired_item(facts), passing) is not None
