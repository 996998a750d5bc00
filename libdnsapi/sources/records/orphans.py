"""Passes the RecordSets of a deleted pipeline to one that would have made them itself. Pure.

Only their labels and annotations change, so nothing happens at the provider. The tenant stays the same: the cluster, or
one namespace.
"""

from collections.abc import Iterator

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns.dnsprovider import short_hash
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.source_metadata.names import (
    FIRST_OWNER_ANNOTATION,
    ORPHANED_LABEL,
    OWNER_ANNOTATION,
    OWNER_LABEL,
    PIPELINE_ANNOTATION,
    PIPELINE_LABEL,
    POLICY_ANNOTATION,
)
from libdnsapi.sources.objects.endpoints import interchangeable
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi.sources.pipelines.routing import route
from libdnsapi.sources.records.object_names import RecordIdentity, first_owner, identity_of, is_as_made
from libdnsapi.sources.records.plan import Action, Delete, HostSnapshot, Mark
from libdnsapi.sources.records.published import has_record, is_live, pipeline_key, set_key, sources_of
from libdnsapi.sources.records.recordsets import Desired


def plan_inheritances(snapshot: HostSnapshot, wanted: Desired, all_pipelines: PipelineTable) -> Iterator[Action]:
    """Yield the actions that give a deleted pipeline's RecordSets to another pipeline, and delete duplicates.

    These actions come before all others. `all_pipelines` also has the previews, which inherit nothing.
    """
    standing = [record_set for record_set in snapshot.existing if not record_set.metadata.deleting]
    inherited = {identity_of(old) for old in standing if _is_inherited_record(old)}
    wanted_keys = {new.key for new in wanted.record_sets}
    for old in standing:
        key = pipeline_key(old)
        if key is None:
            continue
        pipeline = all_pipelines.get(key)
        if pipeline is None:
            successor = _find_successor(old, key, snapshot)
            if successor is not None and is_as_made(old):
                yield Mark(old.key, _passed_to(successor, old), old.metadata.resource_version)
        elif old.key not in wanted_keys and _is_spare(old, pipeline, inherited):
            yield Delete(old.key, old.metadata.uid, old.metadata.resource_version, (), pipeline, old.spec.type)
        elif _is_taken_back(old, pipeline, snapshot):
            yield Mark(old.key, {"labels": {ORPHANED_LABEL: None}}, old.metadata.resource_version)


def _is_taken_back(old: RecordSet, pipeline: Pipeline, snapshot: HostSnapshot) -> bool:
    """Return True for an orphan whose pipeline is back, and would inherit it if it had another name.

    No update may come to remove the label, as under create-only. A clean-up of the orphans would then lose the record.
    """
    if ORPHANED_LABEL not in old.metadata.labels or pipeline.preview:
        return False
    return is_as_made(old) and _would_make(pipeline, old, snapshot)


def _find_successor(old: RecordSet, deleted_pipeline: ObjectKey, snapshot: HostSnapshot) -> Pipeline | None:
    """Return the first pipeline that may inherit a RecordSet."""
    for pipeline in snapshot.table.candidates(old.metadata.namespace):
        if pipeline.key.namespace != deleted_pipeline.namespace:
            continue  # A team's pipeline must not inherit from the cluster's, nor the reverse.
        if _would_make(pipeline, old, snapshot):
            return pipeline
    return None


def _would_make(successor: Pipeline, old: RecordSet, snapshot: HostSnapshot) -> bool:
    """Return True if an object asks a pipeline for this record set or its replacement, even without an address now.

    A pipeline that inherited any other RecordSet could delete it as unwanted.
    """
    old_key = set_key(old)
    if old_key.type not in successor.selection.types:
        return False
    if old.zone_key not in {zone.key for zone in successor.zones}:
        return False

    if not snapshot.endpoints:
        # Nobody asks for the name, but a pipeline that never deletes would have kept it too.
        was_kept = POLICY_ANNOTATION in old.metadata.annotations and snapshot.complete
        return was_kept and successor.policy != "sync" and successor.covers(snapshot.host.hostname)

    sources = sources_of(old)
    for endpoint in snapshot.endpoints:
        if old_key.type not in interchangeable(endpoint.type):
            continue
        if endpoint.options.routing.identifier != old_key.identifier and endpoint.source not in sources:
            continue  # It asks for another member of the group.
        if any(placement.pipeline is successor for placement in route(endpoint, snapshot.table).placements):
            return True
    return False


def _is_spare(old: RecordSet, pipeline: Pipeline, inherited: set[RecordIdentity]) -> bool:
    """Return True for a duplicate RecordSet that a pipeline created before it inherited the published one.

    A duplicate is deleted under every policy, so it must not be what answers, nor a user's copy.
    """
    if old.zone_key in pipeline.duplicates:
        return not is_live(old) and is_as_made(old)
    if has_record(old):
        return False
    return identity_of(old) in inherited and is_as_made(old)


def _is_inherited_record(record_set: RecordSet) -> bool:
    is_inherited = FIRST_OWNER_ANNOTATION in record_set.metadata.annotations
    return is_inherited and has_record(record_set) and is_as_made(record_set)


def _passed_to(successor: Pipeline, old: RecordSet) -> JsonObject:
    return {
        "labels": {OWNER_LABEL: short_hash(successor.owner_id), PIPELINE_LABEL: successor.label, ORPHANED_LABEL: None},
        "annotations": {
            OWNER_ANNOTATION: successor.owner_id,
            PIPELINE_ANNOTATION: successor.full_name,
            FIRST_OWNER_ANNOTATION: first_owner(old),
        },
    }
