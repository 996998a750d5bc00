"""Adds Reconciling or Stalled to the statuses that a plan writes anyway, so they cause no write and no Event.

Each repeats the first of Accepted and Programmed that is not True. Flux gives up on Stalled, so only a cause that
cannot pass sets it. A warning sets neither: the record that ends it may be applied only after this one is ready.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime
from functools import partial

from core_controller.zoneunit.plan.actions import Action, UnitPlan, WriteRecordSetStatus, WriteZoneStatus
from core_controller.zoneunit.plan.ownership.conflicts import name_conflict, name_owners
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.condition_types import KSTATUS_TYPES, RECONCILING, STALLED
from libdnsapi.api.conditions import Condition, ConditionStatus, ConditionType, changed_conditions, find_condition
from libdnsapi.api.dns.judgements import judge_model
from libdnsapi.api.dns.recordset import RecordSet, RecordSetStatus
from libdnsapi.api.dns.zone import Zone, ZoneStatus
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.reason_table import Verdict, find_reason


def with_kstatus(snapshot: UnitSnapshot, plan: UnitPlan) -> UnitPlan:
    """Return the plan with the conditions `Reconciling` and `Stalled` added to its statuses."""
    claims = {facts.claim.key: (group, facts) for group in snapshot.groups for facts in group.claims}

    def completed(action: Action) -> Action:
        if isinstance(action, WriteZoneStatus) and snapshot.zone is not None:
            return replace(action, status=_status(snapshot.zone, action.status, snapshot.now, _choose_for_zone))
        if isinstance(action, WriteRecordSetStatus):
            group, facts = claims[action.key]
            choose = partial(_choose_for_record_set, snapshot, group, facts, action.status)
            return replace(action, status=_status(facts.claim, action.status, snapshot.now, choose))
        return action

    return replace(plan, actions=tuple(map(completed, plan.actions)))


def _status[S: (ZoneStatus, RecordSetStatus)](
    claim: Zone | RecordSet, status: S, now: datetime, choose_type: Callable[[Condition], str | None]
) -> S:
    if _is_only_reworded(claim.status, status):
        return status
    conditions = tuple(condition for condition in status.conditions if condition.type not in KSTATUS_TYPES)
    cause = _first_untrue(status)
    # kstatus sees a deletion by itself.
    if cause is not None and not claim.metadata.deleting and (type_ := choose_type(cause)):
        conditions += (_repeated(claim, cause, type_, now),)
    return status.model_copy(update={"conditions": conditions})


def _choose_for_zone(cause: Condition) -> str:
    return STALLED if cause.is_false and not find_reason(cause.reason).may_pass else RECONCILING


def _choose_for_record_set(
    snapshot: UnitSnapshot, group: NameGroup, facts: ClaimFacts, status: RecordSetStatus, cause: Condition
) -> str | None:
    """Return None if nobody has to wait: another record gives the values, or the RecordSet only compares."""
    judgement = judge_model(facts.claim, status)
    if judgement.is_shared or judgement.verdict is Verdict.NOT_NEEDED:
        return None
    is_in_conflict = cause.reason == Reason.RECORD_SET_CONFLICT
    may_pass = judgement.may_pass or (is_in_conflict and _may_be_successor(snapshot, group, facts))
    return RECONCILING if may_pass else STALLED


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
