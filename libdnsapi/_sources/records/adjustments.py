"""Decides which records may be sent to Cloudflare with an adjusted comment, tag or TTL. Pure.

Up to 0.4.0, such a setting kept a record unpublished. An upgrade must not publish it, so that needs a compatibility
level. A record that is published already follows its address at every level.
"""

from collections.abc import Iterable

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.readings import NEEDS_COMPATIBILITY
from libdnsapi._sources.pipelines.model import Pipeline
from libdnsapi._sources.records.published import SetKey, competes, is_ready
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns._compatibility import spell_level
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CLOUDFLARE_PROVIDER

_LEVEL = 2
_UNFIT = "a setting does not fit Cloudflare"


def may_adjust(pipeline: Pipeline, zone: ObjectKey, key: SetKey, existing: Iterable[RecordSet]) -> bool:
    """Return True if the pipeline's level allows adjustments, or the record replaces a published one."""
    return pipeline.level >= _LEVEL or any(competes(old, zone, key) and _is_published(old) for old in existing)


def becomes_adjustable(old: RecordSet, new: RecordSet) -> bool:
    """Return True if Cloudflare has just published a record. An edit may have waited for that."""
    return new.spec.provider.name == CLOUDFLARE_PROVIDER and _is_published(new) and not _is_published(old)


def not_adjusted(shown: str, pipeline: Pipeline, changes: Iterable[str], cause: str = _UNFIT) -> SourceFinding:
    """Return the warning that a record stays unpublished, with both remedies."""
    note = (
        f"{shown} is not published: {cause}. Correct the annotation or the pipeline's default, or ask the pipeline's"
        f" owner for {spell_level(_LEVEL)}. With that level, {'; '.join(changes)}"
    )
    return SourceFinding(NEEDS_COMPATIBILITY, note, pipelines=pipeline.full_name)


def _is_published(record_set: RecordSet) -> bool:
    """Whether Cloudflare has the record, or gets it at an activation. Its ids stay in the status during an edit."""
    provider = record_set.status.provider
    return is_ready(record_set) or bool(provider and provider.data)
