"""Builds the status of ledger objects from their present status and a plan.

Each write starts from the latest object, so a conflict is solved by writing again. Equal input gives an equal status,
so nothing is written if nothing changed.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from pydantic import JsonValue

from libdnsapi.api.conditions import Condition, ConditionStatus, ConditionType, Verdict, find_condition, with_verdict
from libdnsapi.api.dns.fields.marker_report import marker_request
from libdnsapi.api.dns.fields.notices import REQUEST_MAX_LENGTH
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.dns.zoneunit import REJECTED_KEY, RecordSetItem, RecordSetItemStatus, ZoneTargetStatus, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.zone.model.actions import StatusPlan, ZoneOutcome
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.ledger import fact, mark_state
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.model.state import PendingChange, item_hash

Outcomes = Mapping[ObjectKey, RecordOutcome]


def unit_status(unit: ZoneUnit, plan: StatusPlan, generation: int, now: datetime) -> JsonObject:
    """Return the ZoneUnit's status. `generation` is the generation that this pass has read."""
    old = unit.status
    conditions = _with_fact(old.conditions, ConditionType.PROGRAMMED, plan.aggregate, now)
    status: JsonObject = {"observedGeneration": generation, "conditions": _documents(conditions)}
    state = plan.state.to_state()
    if state:
        status["provider"] = {"state": state}
    status["zone"] = {
        **_render_zone(old.zone or ZoneTargetStatus(), plan, now),
        **_markers(unit, plan),
        **_shared(unit, plan),
        **_about_others(unit, plan),
        **_render_team_names(unit, plan),
        **_render_unmanaged_filter(unit, plan),
    }
    status["recordSets"] = item_statuses(
        unit.spec.record_sets, old.record_sets, plan.items, now, plan.state.pending_record_set_changes
    )
    return status


def slice_status(
    held: ZoneUnitSlice, items: Outcomes, generation: int, now: datetime, changes: Sequence[PendingChange]
) -> JsonObject:
    """Return the status of a slice."""
    return {
        "observedGeneration": generation,
        "recordSets": item_statuses(held.spec.record_sets, held.status.record_sets, items, now, changes),
    }


def item_statuses(
    specs: tuple[RecordSetItem, ...],
    old: tuple[RecordSetItemStatus, ...],
    items: Outcomes,
    now: datetime,
    changes: Sequence[PendingChange],
) -> list[JsonValue]:
    """Return the status entries of an object's items, in the same order.

    After a conflict, the object may have newer items than the plan. `deletionCompleted` is therefore set only for the
    same item that the plan decided about, not for a new one with the same key.

    A removed item keeps an empty entry while one of the stored `changes` names it. Core admits no RecordSet of
    that name until the entry is gone, so a new one never inherits what the change proves.
    """
    known = {status.key: status for status in old}
    entries: list[JsonValue] = []
    for item in specs:
        result, before = items.get(item.key), known.pop(item.key, None)
        if result is not None and (_was_meant(item, result) or not result.deletion_completed):
            entries.append(_item_status(item, before, result, now))
        elif before is not None:
            entries.append(before.to_json())
    removed = (key for key in known if any(item_hash(key) in change.contents for change in changes))
    entries.extend({"recordSetNamespace": key.namespace, "recordSetName": key.name} for key in removed)
    return entries


def _was_meant(item: RecordSetItem, result: RecordOutcome) -> bool:
    return (item.is_leaving or item.is_revoked) and (item.observed_generation or 0) == result.accepted.generation


def _item_status(
    item: RecordSetItem, before: RecordSetItemStatus | None, result: RecordOutcome, now: datetime
) -> JsonObject:
    conditions = before.conditions if before else ()
    conditions = _with_fact(conditions, ConditionType.ACCEPTED, result.accepted, now)
    conditions = _with_fact(conditions, ConditionType.PROGRAMMED, result.programmed, now)
    entry: JsonObject = {
        "recordSetNamespace": item.record_set_namespace,
        "recordSetName": item.record_set_name,
        "observedGeneration": result.accepted.generation,
        "conditions": _documents(conditions),
        **_waits_for(before, conditions, result.programmed),
    }
    output: JsonObject = {}
    known = before.provider.data if before is not None and before.provider is not None else None
    data = known if result.data is None and result.mark is not None else result.data
    if data is not None:
        output["data"] = data
    if state := _item_state(result):
        output["state"] = state
    if output:
        entry["provider"] = output
    stored_warnings = before.warnings if before is not None else None
    warnings = stored_warnings if result.warnings is None else result.warnings
    if warnings:
        entry["warnings"] = [warning.to_json() for warning in warnings]
    if result.adoptable is not None:
        entry["adoptable"] = result.adoptable.to_json()
    if result.deletion_completed:
        entry["deletionCompleted"] = True
    return entry


def _waits_for(
    before: RecordSetItemStatus | ZoneTargetStatus | None, conditions: tuple[Condition, ...], new: ConditionValue | None
) -> JsonObject:
    """Return the field `waitsFor`. It changes only together with the Programmed condition."""
    type_ = ConditionType.PROGRAMMED
    if before is not None and find_condition(before.conditions, type_) == find_condition(conditions, type_):
        found = before.waits_for
    else:
        found = WaitsFor.of(new.cause) if new and new.cause else None
    return {"waitsFor": found.to_json()} if found else {}


def _item_state(result: RecordOutcome) -> JsonObject:
    state = {} if result.mark is None else mark_state(result.mark)
    return {**state, REJECTED_KEY: result.rejected} if result.rejected else state


def _render_zone(old: ZoneTargetStatus, plan: StatusPlan, now: datetime) -> JsonObject:
    """Return the main fields of `status.zone`. Most keep their `old` value if the plan says nothing about them."""
    result = plan.zone
    conditions = _with_fact(old.conditions, ConditionType.ACCEPTED, result.accepted, now)
    conditions = _with_fact(conditions, ConditionType.PROGRAMMED, result.programmed, now, always=result.has_news)
    status: JsonObject = {"conditions": _documents(conditions), **_waits_for(old, conditions, result.programmed)}

    expires = old.expires if result.expires is None else result.expires
    if expires:
        status["expires"] = expires
    children = old.child_zones if result.children is None else result.children
    if children:
        status["childZones"] = [child.to_json() for child in children]
    if result.signing:
        status["dnssec"] = result.signing.to_json()
    if result.role:
        status["activePassive"] = result.role.to_json()
    if plan.state.other_active:
        status["otherActive"] = plan.state.other_active.to_json()
    if result.adoptable:
        status["adoptable"] = result.adoptable.to_json()
    status.update(_render_name_servers(old, result))

    deletions = plan.held or old.held_deletions
    if deletions is not None and plan.state.deletion_guard.held_since is not None:
        status["heldDeletions"] = deletions.to_json()
    request = old.handled_reconcile_request if plan.request is None else plan.request
    if request:
        status["handledReconcileRequest"] = request[:REQUEST_MAX_LENGTH]
    if result.data is not None:
        status["provider"] = {"data": result.data}
    elif old.provider is not None:
        status["provider"] = old.provider.to_json()
    return status


def _render_name_servers(old: ZoneTargetStatus, result: ZoneOutcome) -> JsonObject:
    """Return the name servers of a public zone. A private zone shows its visibility instead."""
    was_private = old.visibility is not None
    is_private = was_private if result.private is None else result.private
    if is_private:
        return {"visibility": "Private"}
    name_servers = result.name_servers or old.name_servers
    return {"nameServers": list[JsonValue](sorted(name_servers))} if name_servers else {}


def _shared(unit: ZoneUnit, plan: StatusPlan) -> JsonObject:
    was_shared = unit.status.zone is not None and unit.status.zone.shared
    stays = was_shared and (plan.zone.shared is None or unit.metadata.deleting)
    return {"shared": True} if stays or plan.zone.shared else {}


def _about_others(unit: ZoneUnit, plan: StatusPlan) -> JsonObject:
    old = unit.status.zone or ZoneTargetStatus()
    unmanaged = (plan.zone.unmanaged or old.unmanaged) if unit.spec.zone.is_compared else None
    answers = (plan.zone.answers or old.answers) if unit.spec.zone.is_compared else None
    reports = {"unmanaged": unmanaged, "answers": answers, "apexServers": plan.zone.apex}
    found: JsonObject = {name: report.to_json() for name, report in reports.items() if report}
    count = old.unmanaged_record_sets if plan.zone.unmanaged is None else plan.zone.unmanaged.count
    return found if count is None else found | {"unmanagedRecordSets": count}


def _render_unmanaged_filter(unit: ZoneUnit, plan: StatusPlan) -> JsonObject:
    """Return the filter while core asks for it. A plan that could not count the unmanaged records keeps the old one."""
    if not unit.spec.zone.wants_unmanaged_filter:
        return {}
    if plan.zone.unmanaged is not None and plan.unowned is not None:
        return {"unmanagedFilter": plan.unowned.stored_filter}
    old = unit.status.zone.unmanaged_filter if unit.status.zone is not None else None
    return {"unmanagedFilter": old} if old else {}


def _render_team_names(unit: ZoneUnit, plan: StatusPlan) -> JsonObject:
    """Return the unmanaged names that core asks for. A plan that could not count those records keeps the old ones."""
    patterns = unit.spec.zone.team_patterns
    if not patterns:
        return {}
    names = unit.status.zone.unmanaged_team_names if unit.status.zone is not None else None
    if plan.zone.unmanaged is not None and plan.unowned is not None:
        names = plan.unowned.list_team_names(patterns)
    return {"unmanagedTeamNames": list[JsonValue](names)} if names else {}


def _markers(unit: ZoneUnit, plan: StatusPlan) -> JsonObject:
    """Return the report about markers. It is kept as long as its annotation exists."""
    request, old = marker_request(unit.metadata.annotations), unit.status.zone
    report = plan.markers.report if plan.markers is not None else old and old.markers
    return {"markers": report.to_json()} if request and report and request.is_answered_by(report) else {}


def _with_fact(
    conditions: tuple[Condition, ...],
    type_: ConditionType,
    value: ConditionValue | None,
    now: datetime,
    *,
    always: bool = False,
) -> tuple[Condition, ...]:
    """Return the conditions, with the condition of this type set to `value`. None changes nothing.

    A condition that stays True keeps its message, unless `always` is set.
    """
    known = fact(conditions, type_)
    if value is None or (known is not None and known.says(value) and not (always and known != value)):
        return conditions
    verdict = Verdict(type=type_, status=ConditionStatus(value.status), reason=value.reason, message=value.message)
    return with_verdict(conditions, verdict, value.generation, now)


def _documents(conditions: tuple[Condition, ...]) -> list[JsonValue]:
    return [condition.to_json() for condition in conditions]
