"""Plans what the policies upsert-only and create-only need besides not deleting. Pure.

Their RecordSets name the policy, so that core keeps the records when the namespace ends. Under upsert-only, a RecordSet
whose objects are gone yields to one that needs its place. Across namespaces, that needs `namespaceHandover` and the
grace time: an object may be missing only while it is installed again.
"""

from dataclasses import replace

from libdnsapi._sources.objects.waits import Wait
from libdnsapi._sources.pipelines.model import Pipeline
from libdnsapi._sources.records.deletions import still_serves
from libdnsapi._sources.records.object_names import is_as_made
from libdnsapi._sources.records.plan import Create, Delete, HostPlan, HostSnapshot, Mark
from libdnsapi._sources.records.published import (
    competes,
    contributors_of,
    has_record,
    is_passive,
    pipeline_key,
    set_key,
)
from libdnsapi._sources.records.recordsets import Desired
from libdnsapi._sources.records.succession import needs_place_of
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns.names import (
    GRACE_SPENT_ANNOTATION,
    POLICY_ANNOTATION,
    TAKES_KEPT_ANNOTATION,
    YIELDS_TO_ANNOTATION,
)
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import Reason
from libdnsapi.dns._addresses import ADDRESS_TYPES


def plan_keeping(plan: HostPlan, snapshot: HostSnapshot, wanted: Desired) -> None:
    """Add the actions for upsert-only and create-only to a plan.

    A RecordSet that the plan already writes is left for the next plan.
    """
    written = {action.key for action in plan.actions if not isinstance(action, Create)}
    keys = {one.key for one in wanted.record_sets}
    for old in snapshot.existing:
        key, meta = pipeline_key(old), old.metadata
        pipeline = snapshot.table.get(key) if key is not None else None
        if pipeline is None or meta.deleting or old.key in written:
            continue
        notes = _annotations(pipeline)
        if old.key in keys and _takes_kept(plan, old, pipeline, snapshot):
            notes[TAKES_KEPT_ANNOTATION] = "true"
        if old.key not in keys and (successors := _find_successors(plan, old, pipeline, snapshot, wanted)):
            plan.actions.append(_yielding(old, pipeline, snapshot.host.hostname, successors[0]))
        elif any(meta.annotations.get(name) != value for name, value in notes.items()) and is_as_made(old):
            plan.actions.append(Mark(old.key, {"annotations": notes}, meta.resource_version))


def _annotations(pipeline: Pipeline) -> JsonObject:
    """Return the annotations of a RecordSet that stays: set the policy, and clear leftovers of a failed deletion."""
    policy = None if pipeline.policy == "sync" else pipeline.policy
    return {POLICY_ANNOTATION: policy, YIELDS_TO_ANNOTATION: None, GRACE_SPENT_ANNOTATION: None}


def _find_successors(
    plan: HostPlan, old: RecordSet, pipeline: Pipeline, snapshot: HostSnapshot, wanted: Desired
) -> list[RecordSet]:
    """Return the RecordSets that may now replace an upsert-only RecordSet that has lost its source objects."""
    present = {*snapshot.unseen, *(str(one.source) for one in snapshot.endpoints)}
    if pipeline.policy != "upsert-only" or not snapshot.complete or present.intersection(contributors_of(old)):
        return []
    if not still_serves(pipeline, old, snapshot.host.hostname) or not is_as_made(old):
        return []
    keys = {one.key for one in wanted.record_sets}
    others = [one for one in snapshot.existing if one.key in keys]
    if not snapshot.endpoints and _has_waited(plan, old, pipeline, snapshot):
        others = list(snapshot.rivals)
    return [one for one in others if pipeline_key(one) == pipeline.key and _needs_place(one, old, pipeline)]


def _needs_place(new: RecordSet, old: RecordSet, pipeline: Pipeline) -> bool:
    """Return True if only a conflict with the old RecordSet blocks the new one. Core checks for conflicts last."""
    # A team can write any host name into the annotations. Core's verdict is about the name in the spec.
    if new.metadata.deleting or (new.zone_key, new.spec.name) != (old.zone_key, old.spec.name):
        return False
    if pipeline.lets_coexist(old.spec.provider, new.spec.type, old.spec.type):
        return False
    has_its_type = new.spec.type is old.spec.type
    # In a protected Zone, all addresses of a name belong to one namespace.
    are_addresses = new.spec.type in ADDRESS_TYPES and old.spec.type in ADDRESS_TYPES
    has_one_owner = has_its_type or (are_addresses and pipeline.protects(old.zone_key))
    if competes(old, new.zone_key, set_key(new)) or (has_one_owner and new.key.namespace != old.key.namespace):
        return _says(new, Reason.RECORD_SET_CONFLICT)
    is_kept_out = _says(new, Reason.PROVIDER_CONFLICT) or is_passive(new)
    return has_its_type and is_kept_out and needs_place_of(new.spec.to_json(), old)


def _takes_kept(plan: HostPlan, new: RecordSet, pipeline: Pipeline, snapshot: HostSnapshot) -> bool:
    """Return True if a RecordSet has waited long enough for a name whose owner does not exist."""
    is_waiting = _says(new, Reason.OWNER_STATE_NOT_RESOLVED) and not has_record(new)
    return is_waiting and _has_waited(plan, new, pipeline, snapshot)


def _has_waited(plan: HostPlan, record_set: RecordSet, pipeline: Pipeline, snapshot: HostSnapshot) -> bool:
    if not pipeline.hands_over:
        return False
    wait = Wait("handover", record_set.key)
    plan.waits.add(wait)
    return wait in snapshot.waited


def _says(record_set: RecordSet, reason: Reason) -> bool:
    return any(one.reason == reason for one in record_set.status.conditions)


def _yielding(old: RecordSet, pipeline: Pipeline, hostname: str, successor: RecordSet) -> Delete:
    meta, why = old.metadata, f"RecordSet {successor.key} takes its place"
    deletion = Delete(
        old.key, meta.uid, meta.resource_version, contributors_of(old), pipeline, old.spec.type, hostname, why
    )
    return replace(
        deletion, successors=(successor.key,), identifier=set_key(old).identifier, yields_to=successor.key.namespace
    )
