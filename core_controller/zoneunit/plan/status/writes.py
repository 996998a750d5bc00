"""Plans the status writes of a pass, and says which of them are urgent."""

from core_controller.zoneunit.plan.acceptance.child_zones import is_ds
from core_controller.zoneunit.plan.actions import Action, WriteRecordSetStatus, WriteZoneStatus
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, Decided
from core_controller.zoneunit.plan.ownership.quotas import waits_as_preview
from core_controller.zoneunit.plan.status.dnssec import signing_events
from core_controller.zoneunit.plan.status.events import arrival_events, news, record_set_events, zone_events
from core_controller.zoneunit.plan.status.followers import following_events
from core_controller.zoneunit.plan.status.last_edit import find_last_edit
from core_controller.zoneunit.plan.status.notices import warning_events, with_notices, zone_with_notices
from core_controller.zoneunit.plan.status.projection import (
    UNDER_WAY,
    ItemResult,
    followed_values,
    item_result,
    record_set_status,
    resolved_zone,
    shown_values,
    zone_result,
    zone_status,
)
from core_controller.zoneunit.plan.status.same_values import find_shared_record, reword_conflict
from core_controller.zoneunit.plan.unit import waiting_verdict
from core_controller.zoneunit.snapshot import NameGroup, UnitSnapshot
from libdnsapi.api.conditions import Condition, ConditionType, Verdict, changed_conditions, find_condition
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet, RecordSetStatus
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import RecordSetItemStatus
from libdnsapi.api.meta import reference_to
from libdnsapi.api.reasons import PREVIEW_REASONS, Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.api.verdicts import unprogrammed

NO_RESULT = UNDER_WAY | {Reason.PROVIDER_CHANGE_DEFERRED}
"""The reasons that mean that a claim is still in progress."""


def status_writes(snapshot: UnitSnapshot, core: Verdict | None, decided: Decided) -> tuple[Action, ...]:
    """Return the writes of the statuses that change: the Zone's, then the urgent ones."""
    zone_write = _zone_status_write(snapshot, core)
    writes = []
    for group, decision in decided:
        if (write := _plan_record_set_write(snapshot, group, decision)) is not None:
            writes.append(write)
    urgent_first = sorted(writes, key=lambda write: not write.urgent)
    return (*urgent_first,) if zone_write is None else (zone_write, *urgent_first)


def _zone_status_write(snapshot: UnitSnapshot, core: Verdict | None) -> WriteZoneStatus | None:
    zone = snapshot.zone
    if zone is None or core is None:
        return None
    projected = zone_status(zone, core, zone_result(snapshot, zone), waiting_verdict(snapshot), snapshot.now)
    status = zone_with_notices(snapshot, zone, projected)
    if status == zone.status:
        return None
    warnings = warning_events(reference_to(ZONES, zone), zone.status.warnings, status.warnings)
    events = (*zone_events(snapshot, zone, status.conditions), *signing_events(zone, status), *warnings)
    states = following_events(reference_to(ZONES, zone), zone.status.following, status.following)
    return WriteZoneStatus(zone.key, zone.metadata.uid, status, (*events, *states))


def _plan_record_set_write(
    snapshot: UnitSnapshot, group: NameGroup, decision: ClaimDecision
) -> WriteRecordSetStatus | None:
    """Return the write of a RecordSet's status, with its Events and its urgency. None if nothing changes."""
    claim = decision.facts.claim
    status = _build_record_set_status(snapshot, group, decision)
    if status is None or status == claim.status:
        return None

    owner_facts = group.find_claim(decision.owner)
    owner = owner_facts.claim if owner_facts is not None else None
    warnings = warning_events(reference_to(RECORD_SETS, claim), claim.status.warnings, status.warnings)
    events = (
        *record_set_events(snapshot, claim, status, owner),
        *warnings,
        *arrival_events(snapshot, decision.facts, status),
    )

    is_last_chance = claim.metadata.deleting and bool(warnings)  # the warning is of no use once the record is gone
    values = status.ds if is_ds(claim) else status.name_servers
    has_other_values = shown_values(claim) not in (None, values)  # no edit shows that the stored status is old
    may_wait = not (is_last_chance or has_other_values)
    return WriteRecordSetStatus(
        claim.key,
        claim.metadata.uid,
        status,
        urgent=is_last_chance or bool(news(claim.status.conditions, status.conditions)),
        passing=may_wait and _is_passing(claim.status, status),
        events=events,
        zone=reference_to(ZONES, snapshot.zone) if snapshot.zone is not None else None,
        under_way=may_wait and _is_under_way(claim.status, status) and not _waits_for_a_person(claim, status),
    )


def _build_record_set_status(
    snapshot: UnitSnapshot, group: NameGroup, decision: ClaimDecision
) -> RecordSetStatus | None:
    """Return the whole status that a RecordSet should have, or None if this pass has nothing to say about it."""
    claim = decision.facts.claim
    refusal = _find_refused_release(snapshot, decision)
    if decision.verdict is None and decision.place is None and refusal is None:
        return None
    result = _result(snapshot, decision) if refusal is None else None
    shared = find_shared_record(snapshot, group, decision)
    verdict = reword_conflict(decision, shared)
    status = record_set_status(claim, verdict, result, snapshot.now, refusal or decision.programmed)

    if decision.facts.child is not None:  # ZoneNotResolved can only be about the child then
        status = status.model_copy(update={"zone": resolved_zone(claim)})
    if values := followed_values(claim, decision.place):
        field = "ds" if is_ds(claim) else "name_servers"
        status = status.model_copy(update={field: values})
    if last_edit := find_last_edit(snapshot, decision.facts):
        status = status.model_copy(update={"last_edit": last_edit})
    return with_notices(snapshot, group, decision, status, shared)


def _find_refused_release(snapshot: UnitSnapshot, decision: ClaimDecision) -> Verdict | None:
    """Return Programmed for a deleted claim that stays only because the API server refuses core's write."""
    claim = decision.facts.claim
    if not (decision.finalizers and claim.key in snapshot.unwritable and claim.metadata.deleting and claim.shows_item):
        return None
    return unprogrammed(
        Reason.RECONCILE_ERROR,
        f"The API server refuses to remove core's finalizer ({snapshot.unwritable[claim.key]}), so this deleted "
        "RecordSet stays even if its record is gone. Check the admission policies of this namespace; core's log has "
        "the details.",
    )


def _result(snapshot: UnitSnapshot, decision: ClaimDecision) -> RecordSetItemStatus | ItemResult | None:
    """Return the status entry that a claim's result is read from (None: not written yet), or why there is none."""
    if decision.unseen or (decision.place is not None and decision.place.foreign):
        return ItemResult.UNSEEN
    if waits_as_preview(decision):
        return ItemResult.NONE
    return item_result(snapshot, decision.facts, decision.place) if decision.place is not None else ItemResult.NONE


def _is_passing(before: RecordSetStatus, after: RecordSetStatus) -> bool:
    """Return True if the new status only says that the change is in progress.

    Two changes are never delayed: the end of a refusal, and the first Programmed, which shows that the claim has an
    item.
    """
    programmed = find_condition(after.conditions, ConditionType.PROGRAMMED)
    if programmed is None or find_condition(before.conditions, ConditionType.PROGRAMMED) is None:
        return False
    differing = {condition.type for condition in changed_conditions(before.conditions, after.conditions)}
    return programmed.reason in UNDER_WAY and differing <= {ConditionType.PROGRAMMED}


def _is_under_way(before: RecordSetStatus, after: RecordSetStatus) -> bool:
    """Return whether a claim was admitted, was not refused before, and has no result yet."""
    programmed = find_condition(after.conditions, ConditionType.PROGRAMMED)
    if programmed is None or programmed.reason not in NO_RESULT:
        return False
    if _is_refusal(find_condition(after.conditions, ConditionType.ACCEPTED)):
        return False
    for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED):
        earlier = find_condition(before.conditions, type_)
        if earlier is not None and _is_refusal(earlier) and not _is_older_comparison(earlier, programmed):
            return False
    return True


def _is_refusal(condition: Condition | None) -> bool:
    return condition is not None and not condition.is_true and condition.reason not in NO_RESULT


def _is_older_comparison(old: Condition, new: Condition) -> bool:
    """Return True for a passive result, or a preview's from before an edit. They are False, but no refusals."""
    is_edited = old.observed_generation != new.observed_generation
    return old.reason == Reason.PASSIVE or (old.reason in PREVIEW_REASONS and is_edited)


def _waits_for_a_person(claim: RecordSet, after: RecordSetStatus) -> bool:
    """Return True if a deferred change may need a person, so that a bulk must not delay its status.

    This applies if the stored status says Programmed=True for the same generation, to a DS that waits for its NS, and
    to an NS that a DS holds back.
    """
    old, new = (find_condition(found.conditions, ConditionType.PROGRAMMED) for found in (claim.status, after))
    if new is None or new.reason != Reason.PROVIDER_CHANGE_DEFERRED:
        return False
    was_live = old is not None and old.is_true and old.observed_generation == claim.metadata.generation
    return was_live or is_ds(claim) or (after.waits_for is not None and after.waits_for.cause == WaitCause.DS_MISMATCH)
