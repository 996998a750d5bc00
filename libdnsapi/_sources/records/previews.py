"""Plans the RecordSets of previews beside those that are published. Pure.

A preview must change nothing. So the other pipelines are planned as if it did not exist, and it never touches a
RecordSet that is not a preview. Its own RecordSets have no record, so no policy and no grace time keeps them.

A preview blocks only other previews. So at the switch, the accepted previews of a name end first. If a refused one
ended with them, it would take the name from the owner that the preview has shown.
"""

from dataclasses import replace

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.endpoints import SourceKey
from libdnsapi._sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi._sources.records.address_marks import plan_address_marks
from libdnsapi._sources.records.keeping import plan_keeping
from libdnsapi._sources.records.object_names import has_own_name
from libdnsapi._sources.records.orphans import plan_inheritances
from libdnsapi._sources.records.plan import Action, Create, Delete, HostPlan, HostSnapshot, Update, in_order
from libdnsapi._sources.records.planner import build_patch, plan_desired
from libdnsapi._sources.records.published import pipeline_key
from libdnsapi._sources.records.recordsets import DesiredRecordSet, desired
from libdnsapi._sources.records.tls_wildcards import mark_published
from libdnsapi.api.conditions import ConditionType, find_condition, is_current
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey


def plan_host(snapshot: HostSnapshot) -> HostPlan:
    """Plan the changes to the RecordSets of one host name, both published ones and previews."""
    marked = tuple(mark_published(endpoint, snapshot.existing) for endpoint in snapshot.endpoints)
    snapshot = replace(snapshot, endpoints=marked)
    table, existing = snapshot.table, {one.key: one for one in snapshot.existing}
    previews = {key: one for key, one in existing.items() if is_preview(one.spec.adoption)}
    publishing = replace(table, pipelines={key: one for key, one in table.pipelines.items() if not one.preview})
    readings = publishing.readings(snapshot.host.namespace, snapshot.host.hostname)
    endpoints = tuple(one for one in snapshot.endpoints if any(map(one.is_for, readings)))
    wanted = desired(
        snapshot.host,
        endpoints,
        publishing,
        snapshot.existing,
        snapshot.naming,
        snapshot.waited,
        complete=snapshot.complete,
        deleted=snapshot.deleted,
    )
    compared: list[DesiredRecordSet] = []
    if len(publishing.pipelines) < len(table.pipelines):
        switched = desired(snapshot.host, snapshot.endpoints, table, snapshot.existing, snapshot.naming)
        compared, wanted.findings = [one for one in switched.record_sets if one.pipeline.preview], switched.findings
    published = tuple(one for key, one in existing.items() if key not in previews)
    real = replace(snapshot, endpoints=endpoints, table=publishing, existing=published)
    plan = plan_desired(real, wanted)
    plan.wanted = [*plan.wanted, *compared]
    if first := in_order(plan_inheritances(real, wanted, table)):
        return replace(plan, actions=first)  # these writes queue the name again
    plan_keeping(plan, real, wanted)
    plan_address_marks(plan, real)
    plan.findings += [finding for one in compared if one.key in existing.keys() - previews for finding in _stuck(one)]
    asked = [*plan.actions, *(Create(one) for one in compared if one.key in previews or one.key not in existing)]
    actions = [
        _onto(action, previews.pop(action.desired.key, None)) if isinstance(action, Create) else action
        for action in asked
    ]
    waiting = _waiting_for_owner(snapshot)
    plan.awaits_switch = bool(waiting)
    actions = [action for action in actions if not (isinstance(action, Update) and action.key in waiting)]
    actions += [_deletion(one, snapshot) for one in previews.values() if snapshot.complete]
    plan.actions = in_order(action for action in actions if action is not None)
    return plan


def is_preview_owner(record_set: RecordSet) -> bool:
    """Return True for an accepted preview. After an edit, which may have ended one, it is True until core answers."""
    accepted, metadata = find_condition(record_set.status.conditions, ConditionType.ACCEPTED), record_set.metadata
    if accepted is None or not accepted.is_true or metadata.deleting:
        return False
    return is_preview(record_set.spec.adoption) or not is_current(accepted, metadata.generation)


def _waiting_for_owner(snapshot: HostSnapshot) -> set[ObjectKey]:
    """Return the previews that must not end yet, because their name's owner in another namespace is being switched."""
    others = (one for one in snapshot.preview_owners if one.key.namespace != snapshot.host.namespace)
    # Nobody ever ends a preview that a team has only marked as ours, and its annotations can name any host.
    owners = (one for one in others if has_own_name(one) and _is_switched(one, snapshot.table))
    places = {(owner.zone_key, owner.spec.name) for owner in owners}
    previews = (one for one in snapshot.existing if is_preview(one.spec.adoption) and not is_preview_owner(one))
    return {preview.key for preview in previews if (preview.zone_key, preview.spec.name) in places}


def _is_switched(record_set: RecordSet, table: PipelineTable) -> bool:
    key = pipeline_key(record_set)
    pipeline = table.get(key) if key is not None else None
    return pipeline is not None and not pipeline.preview


def _stuck(wanted: DesiredRecordSet) -> list[tuple[SourceKey, SourceFinding]]:
    """Report to objects that their record was published before the pipeline was recreated as a preview."""
    note = (
        f"{wanted.shown} is published, but is not updated from this object while "
        f"{wanted.pipeline.kind} {wanted.pipeline.key.name} is a preview. Remove preview from it"
    )
    return [(source, SourceFinding("NotUpdatedInPreview", note)) for source in wanted.contributors]


def _onto(creation: Create, preview: RecordSet | None) -> Action | None:
    """Return the actions that give a RecordSet its wanted content, when a preview with this key may already exist."""
    if preview is None:
        return creation
    patch = {} if preview.metadata.deleting else build_patch(preview, creation.desired)
    return Update(preview.key, patch, preview.metadata.resource_version, creation.desired) if patch else None


def _deletion(preview: RecordSet, snapshot: HostSnapshot) -> Action | None:
    meta, key = preview.metadata, pipeline_key(preview)
    if meta.deleting or key is None or not has_own_name(preview):
        return None
    pipeline = snapshot.table.get(key) or Pipeline(key, owner_id="")
    return Delete(meta.key, meta.uid, meta.resource_version, (), pipeline, preview.spec.type)
