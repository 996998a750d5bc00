"""Probes: RecordSets that take over a record if the provider has one, and never create it. Pure.

`private_names` decides when a name gets one. A status is always a little old, so a probe that is no longer wanted is
first stopped from adopting, and deleted only if the provider then refuses it.
"""

from dataclasses import replace

from libdnsapi.api.conditions import ConditionType, find_condition, is_current
from libdnsapi.api.dns.fields.adoption import LAST_LOOK, OWN_RECORD_ONLY
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.private_names import PRIVATE_NAME_ANNOTATION, PrivateNameRole, is_adopt_only
from libdnsapi.api.status.previews import is_preview
from libdnsapi.sources.patches import replacing
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.records.plan import Update
from libdnsapi.sources.records.published import has_record, is_live, sources_of
from libdnsapi.sources.records.recordsets import DesiredRecordSet

_NOT_TAKEN = frozenset(
    {
        Reason.EXTERNAL_RESOURCE_NOT_FOUND,
        Reason.EXTERNAL_RESOURCE_NOT_MARKED,
        Reason.EXTERNAL_RESOURCE_MISMATCH,
        Reason.PROVIDER_CONFLICT,
    }
)


def as_probe(new: DesiredRecordSet) -> DesiredRecordSet:
    """Return a wanted RecordSet as a probe. Without `whenMissing`, no provider creates the record of an adoption."""
    adoption = _read_adoption(new.spec)
    adoption.pop("whenMissing", None)
    annotations = {**new.annotations, PRIVATE_NAME_ANNOTATION: PrivateNameRole.ADOPT_ONLY.value}
    return replace(new, spec={**new.spec, "adoption": adoption}, annotations=annotations)


def _read_adoption(spec: JsonObject) -> JsonObject:
    """Return a copy of a spec's adoption. A pipeline that adopts nothing must not get an equal hand-made record."""
    adoption = spec.get("adoption")
    return dict(adoption if isinstance(adoption, dict) else OWN_RECORD_ONLY)


def is_probe(record_set: RecordSet) -> bool:
    """Return True for a probe. A live one stays so only until the next plan."""
    return is_adopt_only(record_set.metadata.annotations)


def is_searching(record_set: RecordSet) -> bool:
    """Return True for a probe whose status shows no record."""
    return is_probe(record_set) and not is_live(record_set)


def is_empty_probe(record_set: RecordSet) -> bool:
    """Return True for a probe that has not asked the provider, or was refused. It may get a record at any moment."""
    if not is_probe(record_set):
        return False
    if is_preview(record_set.spec.adoption) or record_set.metadata.deleting:
        return True
    return not has_record(record_set) or _read_refusal(record_set) in _NOT_TAKEN


def may_own_record(record_set: RecordSet) -> bool:
    """Return True for a probe that may own a record before its status says so. Deleting it would delete that record."""
    if not is_searching(record_set) or not has_record(record_set):
        return False
    return record_set.spec.adoption != LAST_LOOK or _read_refusal(record_set) not in _NOT_TAKEN


def plan_last_look(probe: RecordSet, pipeline: Pipeline) -> Update | None:
    """Stop a probe from adopting, unless that is done. The provider's answer to this edit is then final."""
    if probe.spec.adoption == LAST_LOOK:
        return None
    meta = probe.metadata
    stopped = DesiredRecordSet(
        key=probe.key,
        pipeline=pipeline,
        zone=probe.zone_key,
        contributors=tuple(sorted(sources_of(probe), key=str)),
        labels=meta.labels,
        annotations=meta.annotations,
        spec={**probe.spec.to_json(), "adoption": LAST_LOOK},
    )
    patch: JsonObject = {"spec": {"adoption": replacing(probe.spec.adoption, LAST_LOOK)}}
    return Update(probe.key, patch, meta.resource_version, stopped)


def has_found_nothing(record_set: RecordSet) -> bool:
    """Return True if the provider has no record for a probe. During a preview, ExternalDNS may still create one."""
    is_missing = _read_refusal(record_set) == Reason.EXTERNAL_RESOURCE_NOT_FOUND
    return is_missing and not is_preview(record_set.spec.adoption)


def _read_refusal(record_set: RecordSet) -> str:
    """Return why the provider does not serve the present generation of a RecordSet, or ""."""
    programmed = find_condition(record_set.status.conditions, ConditionType.PROGRAMMED)
    if programmed is None or programmed.is_true or not is_current(programmed, record_set.metadata.generation):
        return ""
    return programmed.reason
