"""Passes the RecordSets of a deleted pipeline to one that would have made them itself. Pure.

Only their labels and annotations change, so nothing happens at the provider. The tenant stays the same: the cluster, or
one namespace.
"""

from collections.abc import Iterator

from libdnsapi._sources.objects.endpoints import interchangeable
from libdnsapi._sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi._sources.pipelines.routing import route
from libdnsapi._sources.records.object_names import first_owner, identity_of, is_as_made
from libdnsapi._sources.records.plan import Action, Delete, HostSnapshot, Mark
from libdnsapi._sources.records.published import comes_from, has_record, is_live, pipeline_key, set_key
from libdnsapi._sources.records.recordsets import Desired
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns._labels import hashed
from libdnsapi.api.externaldns.names import (
    FIRST_OWNER_ANNOTATION,
    ORPHANED_LABEL,
    OWNER_ANNOTATION,
    OWNER_LABEL,
    PIPELINE_ANNOTATION,
    PIPELINE_LABEL,
    POLICY_ANNOTATION,
)
from libdnsapi.api.meta import JsonObject


def inheritances(snapshot: HostSnapshot, wanted: Desired, every: PipelineTable) -> Iterator[Action]:
    """Yield the actions that give a deleted pipeline's RecordSets to another pipeline, and delete duplicates.

    These actions come before all others. `every` also has the previews, which inherit nothing.
    """
    standing = [one for one in snapshot.existing if not one.metadata.deleting]
    keys = {one.key for one in wanted.record_sets}
    for old in standing:
        key, meta = pipeline_key(old), old.metadata
        if key is None:
            continue
        if (pipeline := every.get(key)) is None:
            successors = [
                one for one in snapshot.table.candidates(meta.namespace) if one.key.namespace == key.namespace
            ]
            successor = next((one for one in successors if _would_make(one, old, snapshot)), None)
            if successor is not None and is_as_made(old):
                yield Mark(old.key, _passed_to(successor, old), meta.resource_version)
        elif old.key not in keys and _is_spare(old, pipeline, standing):
            yield Delete(old.key, meta.uid, meta.resource_version, (), pipeline, old.spec.type)


def _would_make(successor: Pipeline, old: RecordSet, snapshot: HostSnapshot) -> bool:
    """Return True if an object asks a pipeline for this record set or its replacement, even without an address now."""
    own = set_key(old)
    if own.type not in successor.selection.types or old.zone_key not in {zone.key for zone in successor.zones}:
        return False
    if not snapshot.endpoints:  # a pipeline that never deletes would have kept it
        was_kept = POLICY_ANNOTATION in old.metadata.annotations and snapshot.complete
        return was_kept and successor.policy != "sync" and successor.covers(snapshot.host.hostname)
    asking = (one for one in snapshot.endpoints if own.type in interchangeable(one.type))
    fitting = (one for one in asking if one.options.routing.identifier == own.identifier or comes_from(old, one.source))
    return any(place.pipeline is successor for one in fitting for place in route(one, snapshot.table).placements)


def _is_spare(old: RecordSet, pipeline: Pipeline, standing: list[RecordSet]) -> bool:
    """Return True for a duplicate RecordSet that a pipeline created before it inherited the published one."""
    if old.zone_key in pipeline.duplicates:
        return not is_live(old) and is_as_made(old)
    inherited = (one for one in standing if FIRST_OWNER_ANNOTATION in one.metadata.annotations and has_record(one))
    published_originals = (one for one in inherited if identity_of(one) == identity_of(old))
    return not has_record(old) and any(map(is_as_made, published_originals)) and is_as_made(old)


def _passed_to(successor: Pipeline, old: RecordSet) -> JsonObject:
    return {
        "labels": {OWNER_LABEL: hashed(successor.owner_id), PIPELINE_LABEL: successor.label, ORPHANED_LABEL: None},
        "annotations": {
            OWNER_ANNOTATION: successor.owner_id,
            PIPELINE_ANNOTATION: successor.full_name,
            FIRST_OWNER_ANNOTATION: first_owner(old),
        },
    }
