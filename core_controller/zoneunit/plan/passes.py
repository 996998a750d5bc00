"""One pass over a unit: the Zone, the owner names, the ledger, and the statuses that follow from them."""

from datetime import timedelta

from core_controller.zoneunit.plan.actions import (
    Action,
    DeleteLedger,
    SetFinalizers,
    UnitPlan,
    WriteRecordSetStatus,
    WriteZoneStatus,
)
from core_controller.zoneunit.plan.decisions import ClaimDecision, finalizer_refused
from core_controller.zoneunit.plan.events import arrival_events, news, record_set_events, zone_events
from core_controller.zoneunit.plan.final_items import final_items
from core_controller.zoneunit.plan.kept_items import assumed_namespaces
from core_controller.zoneunit.plan.names import decide_name
from core_controller.zoneunit.plan.notices import warning_events, with_notices, zone_with_notices
from core_controller.zoneunit.plan.placement import ItemPlacement
from core_controller.zoneunit.plan.projection import (
    UNDER_WAY,
    ItemResult,
    composed_zone,
    followed_servers,
    item_result,
    record_set_status,
    resolved_zone,
    zone_result,
    zone_status,
)
from core_controller.zoneunit.plan.record_acceptance import ZoneVerdicts
from core_controller.zoneunit.plan.removed_kinds import releases, without_removed
from core_controller.zoneunit.plan.restores import is_restoring, marking_edits, trusts_ledger
from core_controller.zoneunit.plan.unit import create_unit, deletion_actions, object_edits, unit_edits, waiting_verdict
from core_controller.zoneunit.plan.zone_acceptance import accept_zone, keeps
from core_controller.zoneunit.snapshot import NameGroup, UnitSnapshot
from libdnsapi.api.conditions import ConditionType, Verdict, changed_conditions, find_condition
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet, RecordSetStatus
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneunit import RecordSetItemStatus
from libdnsapi.api.meta import ObjectKey, reference_to
from libdnsapi.api.names import RECORDSET_FINALIZER, ZONE_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import undecided
from libdnsapi.ledger.edits import EditLedger, LedgerRef

CONVERSION_RETRY = timedelta(seconds=30)
NO_RESULT = UNDER_WAY | {Reason.PROVIDER_CHANGE_DEFERRED}
"""The reasons that mean that a claim is still in progress."""

Decided = list[tuple[NameGroup, ClaimDecision]]


def plan(snapshot: UnitSnapshot) -> UnitPlan:
    """Plan one pass over a ZoneUnit. The plan is deterministic, and empty if nothing needs to change."""
    released, snapshot = tuple(releases(snapshot)), without_removed(snapshot)
    core = _core_verdict(snapshot)
    verdicts = _zone_verdicts(snapshot, core)
    placement = ItemPlacement(snapshot.key, snapshot.limits, {room.ref: room for room in snapshot.rooms})
    decided = [
        (group, decision) for group in snapshot.groups for decision in decide_name(snapshot, verdicts, group, placement)
    ]
    edits = _merged((*unit_edits(snapshot, core), *placement.actions()))
    actions: tuple[Action, ...] = (
        *released,
        *_zone_actions(snapshot, core),
        *(d.finalizers for _, d in decided if d.finalizers is not None),
        *edits,
        *(() if edits else deletion_actions(snapshot)),
        *_statuses(snapshot, core, decided),
    )
    if is_restoring(snapshot):
        return _restore_first(snapshot, core, actions)
    deletes = any(isinstance(action, DeleteLedger) and not action.ref.is_slice for action in actions)
    children = tuple(child for _, decision in decided if (child := _followed_child(decision)) is not None)
    awaiting = _awaiting(snapshot, decided)
    return UnitPlan(
        actions,
        _requeue(core, decided),
        awaiting,
        children,
        snapshot.zone if deletes else None,
        namespaces=assumed_namespaces(snapshot.groups),
        left_waiting=_left_waiting(decided),
        final=frozenset(final_items(decided, placement)),
    )


def _left_waiting(decided: Decided) -> dict[LedgerRef, set[ObjectKey]]:
    found: dict[LedgerRef, set[ObjectKey]] = {}
    for _, decision in decided:
        if decision.finalizers is not None and RECORDSET_FINALIZER not in decision.finalizers.finalizers:
            for place in decision.facts.delayed_places:
                found.setdefault(place.ref, set()).add(decision.facts.claim.key)
    return found


def _restore_first(snapshot: UnitSnapshot, core: Verdict | None, actions: tuple[Action, ...]) -> UnitPlan:
    """Return a plan that only marks ledger items as restored from a backup. Their DNS names are decided afterwards."""
    marks = marking_edits(snapshot)
    edits = _merged((*object_edits(snapshot, core), *marks)) if marks else ()
    others = (action for action in actions if not trusts_ledger(action))
    return UnitPlan((*edits, *others), awaiting=tuple(group.name for group in snapshot.groups) if marks else ())


def _followed_child(decision: ClaimDecision) -> Zone | None:
    """Return a RecordSet's child Zone if this pass changes or withdraws the delegation to it."""
    facts, item = decision.facts, decision.place.item if decision.place is not None else None
    if facts.child is None or item is None:
        return None
    stored = [(place.item.ns, place.item.is_leaving) for place in facts.placed if place.item is not None]
    return None if (item.ns, item.is_leaving) in stored else facts.child.zone


def _core_verdict(snapshot: UnitSnapshot) -> Verdict | None:
    """Return core's verdict on the Zone; a Zone whose ledger or finalizer cannot be written is not accepted."""
    if snapshot.zone is None:
        return None
    verdict = accept_zone(snapshot, snapshot.zone)
    if verdict.is_true and snapshot.unit is None and snapshot.refusals.unit:
        return undecided(Reason.RECONCILE_ERROR, snapshot.refusals.unit)
    if verdict.is_true and snapshot.unit is None and snapshot.zone_unwritable:
        return finalizer_refused(snapshot.zone_unwritable)
    return verdict


def _zone_verdicts(snapshot: UnitSnapshot, core: Verdict | None) -> ZoneVerdicts:
    if core is None or snapshot.zone is None:
        missing = undecided(Reason.ZONE_NOT_RESOLVED, f"Zone {snapshot.key} does not exist.")
        return ZoneVerdicts(missing, missing)
    return ZoneVerdicts(core, composed_zone(snapshot.zone, core, snapshot.unit))


def _zone_actions(snapshot: UnitSnapshot, core: Verdict | None) -> tuple[Action, ...]:
    """Return the action that adds the Zone's finalizer or, once the Zone has it, creates the ZoneUnit.

    A Zone with a ledger gets the finalizer even if it is refused, as after a restore.
    """
    zone, accepts = snapshot.zone, core is not None and core.is_true
    if zone is None or zone.metadata.deleting:
        return ()
    if snapshot.zone_unwritable:
        accepts = accept_zone(snapshot, zone).is_true  # the finalizer is tried again
    if not accepts and (snapshot.unit is None or not keeps(snapshot.unit, zone)):
        return ()
    if ZONE_FINALIZER not in zone.metadata.finalizers:
        return (_add_zone_finalizer(zone),)
    created = create_unit(snapshot, zone) if accepts and snapshot.unit is None else None
    return (created,) if created is not None else ()


def _add_zone_finalizer(zone: Zone) -> SetFinalizers:
    meta = zone.metadata
    return SetFinalizers(ZONES, zone.key, (*meta.finalizers, ZONE_FINALIZER), meta.resource_version, meta.uid)


def _merged(edits: tuple[EditLedger, ...]) -> tuple[EditLedger, ...]:
    """Return one edit for each ledger object, so that each is written once."""
    merged: dict[LedgerRef, EditLedger] = {}
    for edit in edits:
        old = merged.get(edit.ref)
        merged[edit.ref] = edit if old is None else _both(old, edit)
    return tuple(merged.values())


def _both(one: EditLedger, other: EditLedger) -> EditLedger:
    """Merge two edits of the same object. Removing the finalizer wins over adding it."""
    removes = one.remove_finalizer or other.remove_finalizer
    return EditLedger(
        one.ref,
        (*one.upserts, *other.upserts),
        (*one.removals, *other.removals),
        add_finalizer=(one.add_finalizer or other.add_finalizer) and not removes,
        remove_finalizer=removes,
        adopt=one.adopt or other.adopt,
        head=one.head or other.head,
        remaining=(*one.remaining, *other.remaining),
        restored_at=one.restored_at or other.restored_at,
    )


def _statuses(snapshot: UnitSnapshot, core: Verdict | None, decided: Decided) -> tuple[Action, ...]:
    zone_write = _zone_status_write(snapshot, core)
    writes = [write for group, d in decided if (write := _record_set_write(snapshot, group, d)) is not None]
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
    events = (*zone_events(snapshot, zone, status.conditions), *warnings)
    return WriteZoneStatus(zone.key, zone.metadata.uid, status, events)


def _record_set_write(snapshot: UnitSnapshot, group: NameGroup, decision: ClaimDecision) -> WriteRecordSetStatus | None:
    claim = decision.facts.claim
    if decision.verdict is None and decision.place is None:
        return None
    result = _result(snapshot, decision)
    projected = record_set_status(claim, decision.verdict, result, snapshot.now, decision.programmed)
    if decision.facts.child is not None:  # ZoneNotResolved can only be about the child then
        projected = projected.model_copy(update={"zone": resolved_zone(claim)})
    if (servers := followed_servers(claim, decision.place)) is not None:
        projected = projected.model_copy(update={"name_servers": servers})
    status = with_notices(snapshot, group, decision.facts, projected)
    if status == claim.status:
        return None
    owner = next((facts.claim for facts in group.claims if facts.claim.key == decision.owner), None)
    warnings = warning_events(reference_to(RECORD_SETS, claim), claim.status.warnings, status.warnings)
    is_last_chance = claim.metadata.deleting and bool(warnings)  # the warning is of no use once the record is gone
    has_other_servers = claim.status.name_servers not in (None, servers)  # no edit shows that the stored status is old
    may_wait = not (is_last_chance or has_other_servers)
    return WriteRecordSetStatus(
        claim.key,
        claim.metadata.uid,
        status,
        urgent=is_last_chance or bool(news(claim.status.conditions, status.conditions)),
        passing=may_wait and _is_passing(claim.status, status),
        events=(
            *record_set_events(snapshot, claim, status.conditions, owner),
            *warnings,
            *arrival_events(snapshot, decision.facts, status),
        ),
        zone=reference_to(ZONES, snapshot.zone) if snapshot.zone is not None else None,
        under_way=may_wait and _is_under_way(claim.status, status) and not _waits_for_a_person(claim, status),
    )


def _result(snapshot: UnitSnapshot, decision: ClaimDecision) -> RecordSetItemStatus | ItemResult | None:
    """Return the status entry that a claim's result is read from (None: not written yet), or why there is none."""
    if decision.unseen or (decision.place is not None and decision.place.foreign):
        return ItemResult.UNSEEN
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
    old, new = (
        {type_: find_condition(found.conditions, type_) for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED)}
        for found in (before, after)
    )
    accepted, programmed = new[ConditionType.ACCEPTED], new[ConditionType.PROGRAMMED]
    if programmed is None:
        return False
    untrue = [one for one in (*old.values(), accepted) if one is not None and not one.is_true]
    return all(one.reason in NO_RESULT for one in (programmed, *untrue))


def _waits_for_a_person(claim: RecordSet, after: RecordSetStatus) -> bool:
    """Return True if a deferred change may need a person, so that a bulk must not delay its status.

    This applies if the stored status says Programmed=True for the same generation, and to a DS that waits for its NS.
    """
    old, new = (find_condition(found.conditions, ConditionType.PROGRAMMED) for found in (claim.status, after))
    if new is None or new.reason != Reason.PROVIDER_CHANGE_DEFERRED:
        return False
    was_live = old is not None and old.is_true and old.observed_generation == claim.metadata.generation
    return was_live or claim.spec.type is RecordType.DS


def _requeue(core: Verdict | None, decided: Decided) -> timedelta | None:
    """Return when a decision is due, or when to retry a conversion service. No watch event shows either."""
    away = Reason.PROVIDER_CONVERSION_UNAVAILABLE
    reasons = {d.verdict.reason for _, d in decided if d.verdict is not None} | ({core.reason} if core else set())
    waits = (CONVERSION_RETRY if away in reasons else None, *(d.due_in for _, d in decided))
    return min(filter(None, waits), default=None)


def _awaiting(snapshot: UnitSnapshot, decided: Decided) -> tuple[str, ...]:
    """Return the names whose result counts only once the provider has observed their ledger object.

    That changes the object's observedGeneration and no status entry, so the event marks no name.
    """
    return tuple(dict.fromkeys(group.name for group, decision in decided if _awaits_result(snapshot, decision)))


def _awaits_result(snapshot: UnitSnapshot, decision: ClaimDecision) -> bool:
    place = decision.place
    if place is None or place.foreign or decision.verdict is None:
        return False
    if place.item is not None and place.item.returned:
        return False  # there may be thousands, so a watch marks them
    if place.unobserved and place.item is not None and place.item.restored is not None:
        return True
    counts = decision.verdict.is_true or decision.facts.child is not None
    return counts and item_result(snapshot, decision.facts, place) is not place.status
