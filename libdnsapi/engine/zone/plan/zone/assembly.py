"""Builds a plan from the zone's result, the unit's own condition and the changed items."""

from dataclasses import replace
from datetime import datetime

from libdnsapi.api.conditions import ConditionStatus, ConditionType, Verdict
from libdnsapi.api.dns.fields.active_passive import OtherActive
from libdnsapi.api.dns.fields.notices import HeldDeletions
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.waits import UNREAD_CAUSES, WAITS, WaitCause
from libdnsapi.engine.adapter import ProviderZone, ZonePolicy
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.engine.unlisted import UnlistedZoneError
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.actions import Plan, StatusPlan, ZoneOutcome
from libdnsapi.engine.zone.model.active_passive_roles import SECOND_COMPARISON
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import LASTING, Observation, RetryAfter
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.work import ZoneWork, is_shared, is_used_by_others, zone_condition
from libdnsapi.engine.zone.plan.zone.active_passive_status import report_role
from libdnsapi.engine.zone.plan.zone.aggregate import aggregate, summarise_results
from libdnsapi.engine.zone.plan.zone.follower_apex import apex_report
from libdnsapi.engine.zone.plan.zone.unmanaged import keeps_programmed


def zone_fact(snapshot: ZoneSnapshot, verdict: Verdict) -> ConditionValue:
    """Return a verdict about the zone as a condition at the Zone's generation."""
    return ConditionValue(verdict.status, verdict.reason, verdict.message, snapshot.zone_generation)


def zone_unprogrammed(snapshot: ZoneSnapshot, reason: Reason | str, message: str) -> ConditionValue:
    """Return Programmed=False for the zone."""
    return ConditionValue(ConditionStatus.FALSE, reason, message, snapshot.zone_generation)


def zone_failed(snapshot: ZoneSnapshot, hold: RetryAfter) -> ConditionValue | None:
    """Return the zone's Programmed condition after a failed call. None: it does not change."""
    condition = zone_condition(snapshot, ConditionType.PROGRAMMED)
    message = failure_message(hold.error)
    if condition is None or not keeps_programmed(condition, hold, snapshot.zone_generation):
        return zone_unprogrammed(snapshot, consequence_of(hold.error).reason, message)
    cause = WaitCause.UNLISTED_ZONE if isinstance(hold.error, UnlistedZoneError) else WaitCause.COMPARISON
    unread = replace(condition, message=WAITS[cause].message.format(message), cause=cause)
    return unread if hold.failures >= LASTING else None


def is_unread_news(snapshot: ZoneSnapshot, new: ConditionValue | None) -> bool:
    """Return True if the zone's message must be written because it has news about failing reads or a full zone."""
    old = zone_condition(snapshot, ConditionType.PROGRAMMED)
    if old is None or new is None or old.message.startswith(new.message):
        return False
    return not {*UNREAD_CAUSES, WaitCause.ZONE_FULL}.isdisjoint((old.cause, new.cause))


def zone_programmed(snapshot: ZoneSnapshot, zone: ProviderZone) -> ConditionValue:
    """Return Programmed=True for the zone."""
    message = f"{snapshot.dialect.words.zone.capitalize()} {zone.id} serves {snapshot.unit.spec.zone.domain_name}."
    return ConditionValue(ConditionStatus.TRUE, Reason.PROGRAMMED, message, snapshot.zone_generation)


def with_held(
    said: ConditionValue,
    held: HeldDeletions | None,
    *,
    protected: bool,
    other_active: OtherActive | None,
) -> ConditionValue:
    """Return the zone's Programmed condition with a message about held deletions, if there are any."""
    if held is None:
        return said
    message = outcomes.held_message(held, protected=protected, other_active=other_active)
    return replace(said, message=f"{said.message} {message}".lstrip())


def assemble(
    snapshot: ZoneSnapshot, observation: Observation, zone: ZoneOutcome, work: ZoneWork, *, again: bool = False
) -> Plan:
    """Return the plan: the changed outcomes, the unit's own condition, and when to plan again."""
    news = {
        key: result
        for key, result in work.items.items()
        if key in snapshot.items and not outcomes.says_nothing_new(snapshot.items[key], result)
    }
    receipts = work.receipts or observation.receipts.survey
    zone = replace(
        zone,
        private=_is_private(snapshot, work),
        shared=_is_shared(snapshot, observation, work),
        apex=apex_report(snapshot, work),
        role=report_role(snapshot, observation, news, receipts),
    )
    programmed = zone.programmed or zone_condition(snapshot, ConditionType.PROGRAMMED)
    changed, unchanged = snapshot.split_unsettled(news, work.in_bulk, summarise_results)
    generation = snapshot.unit.metadata.generation
    total = aggregate(zone, programmed, changed, news, generation, work.in_bulk, unchanged=unchanged)
    if snapshot.is_passive and total.status == ConditionStatus.TRUE:
        message = "This cluster is passive, and has nothing left to write."
        total = ConditionValue(total.status, total.reason, message, total.generation)
    return Plan(
        status=StatusPlan(
            state=work.state,
            zone=zone,
            items=news,
            aggregate=total,
            held=work.held,
            request=observation.request,
            in_bulk=work.in_bulk,
            markers=work.markers,
            unowned=work.unowned,
        ),
        actions=tuple(work.actions),
        notices=tuple(work.notices),
        wake_at=earliest(
            work.wake_at,
            _parameters_at(snapshot),
            _comparison_at(snapshot),
            *_holds(observation),
            observation.next_read,
        ),
        again=again,
        waiting=work.waiting,
        open_names=work.open_names,
        resting=work.resting,
        left_markers=work.left_markers,
        read_again=work.read_again,
        receipts=receipts if snapshot.role is not None and snapshot.role.effective is Role.ACTIVE else None,
    )


def _is_private(snapshot: ZoneSnapshot, work: ZoneWork) -> bool | None:
    """Return True if the unit's zone is private. Until the zone exists, use the class. None if unknown."""
    if work.state.zone_id:
        return work.state.private
    return snapshot.wants_private if isinstance(snapshot.parameters, ZonePolicy) else None


def _is_shared(snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork) -> bool | None:
    """Return True if other clusters use the unit's zone. None until its tags are read."""
    observed = observation.zone
    if observed.missing:
        return False
    if snapshot.group and work.state.zone_id:
        # Core withdraws a deleted Zone's delegation on this answer, so it needs the newest role.
        if observation.active_record.found is None:
            return None if snapshot.unit.metadata.deleting else True
        return is_used_by_others(replace(snapshot, state=work.state), observed)
    if snapshot.state.other_active is not None or work.state.other_active is not None:
        return is_used_by_others(replace(snapshot, state=work.state), observed)
    return is_shared(snapshot, observed) or (None if observed.tags is None else False)


def _parameters_at(snapshot: ZoneSnapshot) -> datetime | None:
    return snapshot.now + snapshot.settings.later_first if snapshot.parameters_retry else None


def _comparison_at(snapshot: ZoneSnapshot) -> datetime | None:
    due_at = snapshot.role.since + SECOND_COMPARISON if snapshot.role else snapshot.now
    return due_at if due_at > snapshot.now else None


def _holds(observation: Observation) -> list[datetime]:
    holds = (observation.reading, observation.writing, observation.tagging, observation.active_record.failure)
    return [hold.until for hold in holds if hold is not None]
