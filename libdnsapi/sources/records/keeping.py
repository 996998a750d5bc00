"""Plans what the policies upsert-only and create-only need besides not deleting. Pure.

Their RecordSets name the policy, so that core keeps the records when the namespace ends. Under upsert-only, a RecordSet
whose objects are gone yields to one that needs its place. Across namespaces, that needs `namespaceHandover` and the
grace time: an object may be missing only while it is installed again.
"""

from collections.abc import Sequence

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import (
    GRACE_SPENT_ANNOTATION,
    POLICY_ANNOTATION,
    TAKES_KEPT_ANNOTATION,
    YIELDS_TO_ANNOTATION,
)
from libdnsapi.dns.exclusions import allows_beside_cname
from libdnsapi.rules.ownership.addresses import ADDRESS_TYPES
from libdnsapi.sources.objects.waits import Wait
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.records.deletions import still_serves
from libdnsapi.sources.records.object_names import is_as_made
from libdnsapi.sources.records.plan import Create, Delete, HostPlan, HostSnapshot, Mark
from libdnsapi.sources.records.published import competes, contributors_of, has_record, is_passive, pipeline_key, set_key
from libdnsapi.sources.records.recordsets import Desired
from libdnsapi.sources.records.succession import needs_place_of


def plan_keeping(plan: HostPlan, snapshot: HostSnapshot, wanted: Desired) -> None:
    """Add the actions for upsert-only and create-only to a plan.

    A RecordSet that the plan already writes is left for the next plan.
    """
    written = {action.key for action in plan.actions if not isinstance(action, Create)}
    wanted_keys = {new.key for new in wanted.record_sets}
    present = {*snapshot.unseen, *(str(endpoint.source) for endpoint in snapshot.endpoints)}
    kept_out = [new for new in snapshot.existing if new.key in wanted_keys and _may_be_kept_out(new)]
    for old in snapshot.existing:
        key = pipeline_key(old)
        pipeline = snapshot.table.get(key) if key is not None else None
        if pipeline is None or old.metadata.deleting or old.key in written:
            continue

        annotations = _annotations(pipeline)
        if old.key in wanted_keys:
            if _takes_kept(plan, old, pipeline, snapshot):
                annotations[TAKES_KEPT_ANNOTATION] = "true"
        elif _may_yield(old, pipeline, snapshot, present):
            successor = _find_successor(plan, old, pipeline, snapshot, kept_out)
            if successor is not None:
                plan.actions.append(_build_handover(old, pipeline, snapshot.host.hostname, successor))
                continue

        is_outdated = any(old.metadata.annotations.get(name) != value for name, value in annotations.items())
        if is_outdated and is_as_made(old):
            plan.actions.append(Mark(old.key, {"annotations": annotations}, old.metadata.resource_version))


def _annotations(pipeline: Pipeline) -> JsonObject:
    """Return the annotations of a RecordSet that stays: set the policy, and clear leftovers of a failed deletion."""
    policy = None if pipeline.policy == "sync" else pipeline.policy
    return {POLICY_ANNOTATION: policy, YIELDS_TO_ANNOTATION: None, GRACE_SPENT_ANNOTATION: None}


def _may_yield(old: RecordSet, pipeline: Pipeline, snapshot: HostSnapshot, present: set[str]) -> bool:
    """Return True for an upsert-only RecordSet that has lost all its objects. `present` are those of its name."""
    if pipeline.policy != "upsert-only":
        return False  # Under create-only no record is replaced, and sync has its own rules (`deletions`).
    if not snapshot.complete:
        return False  # Its object may not have been read yet.
    if present.intersection(contributors_of(old)):
        return False  # An object that is held, or still asks for the name, must not lose it to another.
    if not still_serves(pipeline, old, snapshot.host.hostname):
        return False  # A narrowed domain filter must not delete what it leaves out.
    return is_as_made(old)  # A user's copy is not ours to delete.


def _find_successor(
    plan: HostPlan, old: RecordSet, pipeline: Pipeline, snapshot: HostSnapshot, kept_out: Sequence[RecordSet]
) -> RecordSet | None:
    """Return the first RecordSet of the same pipeline that may now take the place of one without source objects."""
    # Another namespace gets the name only if nobody here has asked for it during the grace time.
    is_given_up = not snapshot.endpoints and _has_waited(plan, old, pipeline, snapshot)
    candidates = snapshot.rivals if is_given_up else kept_out
    for candidate in candidates:
        if pipeline_key(candidate) == pipeline.key and _needs_place(candidate, old, pipeline):
            return candidate
    return None


def _may_be_kept_out(new: RecordSet) -> bool:
    """Return True if a RecordSet has one of the states in which `_needs_place` can be True."""
    return _says(new, Reason.RECORD_SET_CONFLICT) or _says(new, Reason.PROVIDER_CONFLICT) or is_passive(new)


def _needs_place(new: RecordSet, old: RecordSet, pipeline: Pipeline) -> bool:
    """Return True if only a conflict with the old RecordSet blocks the new one. Core checks for conflicts last."""
    if new.metadata.deleting:
        return False  # The old record would go, and nothing would follow it.
    # A team can write any host name into the annotations. Core's verdict is about the name in the spec.
    if (new.zone_key, new.spec.name) != (old.zone_key, old.spec.name):
        return False
    if allows_beside_cname(old.spec.provider.name, new.spec.type, old.spec.type):
        return False  # Both can be published, so the old one is not in the way.

    # Without core's verdict, a RecordSet that the Zone refuses anyway could end the old record.
    if competes(old, new.zone_key, set_key(new)):
        return _says(new, Reason.RECORD_SET_CONFLICT)
    if new.key.namespace != old.key.namespace and _must_share_namespace(new, old):
        return _says(new, Reason.RECORD_SET_CONFLICT)

    # Core accepts two members of one group, but the provider may not, such as two primaries.
    if new.spec.type is not old.spec.type:
        return False
    is_kept_out = _says(new, Reason.PROVIDER_CONFLICT) or is_passive(new)
    return is_kept_out and needs_place_of(new.spec.to_json(), old)


def _must_share_namespace(new: RecordSet, old: RecordSet) -> bool:
    """Return True for members of one group, and for the addresses of one name: they belong to one namespace."""
    if new.spec.type is old.spec.type:
        return True
    return new.spec.type in ADDRESS_TYPES and old.spec.type in ADDRESS_TYPES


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
    return any(condition.reason == reason for condition in record_set.status.conditions)


def _build_handover(old: RecordSet, pipeline: Pipeline, hostname: str, successor: RecordSet) -> Delete:
    """Return the deletion after which core keeps the record until the successor's namespace replaces it."""
    return Delete(
        old.key,
        old.metadata.uid,
        old.metadata.resource_version,
        contributors_of(old),
        pipeline,
        old.spec.type,
        hostname,
        why=f"RecordSet {successor.key} takes its place",
        successors=(successor.key,),
        identifier=set_key(old).identifier,
        yields_to=successor.key.namespace,
    )
