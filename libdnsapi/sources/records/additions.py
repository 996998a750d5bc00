"""Adds values to a RecordSet while one of its objects is held. Pure.

A RecordSet does not say which object gave which value. So nothing is removed from it while one of its objects is held,
and the values of the other objects are added. A CNAME or alias has one value, the oldest object's: it changes only if
that object is not held.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime

from pydantic import JsonValue

from libdnsapi.api.dns.bodies import RecordContent, RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns.dnsprovider import short_hash
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.source_metadata.names import (
    CONTRIBUTORS_ANNOTATION,
    ENTRIES_ANNOTATION,
    SETTINGS_ANNOTATION,
    SOURCE_LABEL,
)
from libdnsapi.dns.records import content_problems
from libdnsapi.dns.validations import RecordSetValidation
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.records.published import settings_annotation, settings_of
from libdnsapi.sources.records.recordsets import DesiredRecordSet

_UNKNOWN = datetime.min.replace(tzinfo=UTC)
"""The age of an object whose creation time is unknown: it may be the oldest."""


def with_additions(
    existing: RecordSet, wanted: DesiredRecordSet, contributors: tuple[SourceKey, ...], ages: Mapping[str, datetime]
) -> DesiredRecordSet | None:
    """Return a RecordSet with its current and the wanted values; None if it cannot have both.

    `contributors` are all its objects; `ages` are their creation times if known.
    """
    spec = _added_spec(existing, wanted)
    if _has_one_value(existing.spec.to_json()) and _has_one_value(wanted.spec):
        oldest = min(contributors, key=lambda source: (ages.get(str(source), _UNKNOWN), str(source)))
        spec = wanted.spec if oldest in wanted.contributors else None
    if spec is None:
        return None
    untrue = (SETTINGS_ANNOTATION, ENTRIES_ANNOTATION)
    annotations = {key: text for key, text in wanted.annotations.items() if key not in untrue}
    annotations |= settings_annotation(settings_of(existing))  # the kept name may come from these
    return replace(
        wanted,
        contributors=contributors,
        labels={**wanted.labels, SOURCE_LABEL: short_hash(str(contributors[0]))},
        annotations={**annotations, CONTRIBUTORS_ANNOTATION: ",".join(map(str, contributors))},
        spec=spec,
    )


def _has_one_value(spec: JsonObject) -> bool:
    """Whether a spec is that of a CNAME or of an alias."""
    return spec["type"] == RecordType.CNAME or RecordType(str(spec["type"])).body not in spec


def _added_spec(existing: RecordSet, wanted: DesiredRecordSet) -> JsonObject | None:
    """Return a RecordSet's spec with its existing and wanted values, or None if the API would refuse it."""
    now = existing.spec.to_json()
    body = _united(existing.spec.type, now, wanted.spec)
    if body is None:
        return None
    spec: JsonObject = {**now, existing.spec.type.body: body}
    try:
        content = RecordContent.model_validate({key: spec[key] for key in RecordContent.model_fields if key in spec})
    except ValueError:  # more values than a record set can have
        return None
    disabled = frozenset({RecordSetValidation.REQUIRE_TTL}) if "ttl" not in now else frozenset[str]()
    return None if content_problems(existing.spec.name, existing.spec.type, content, disabled) else spec


def _united(type_: RecordType, now: JsonObject, wanted: JsonObject) -> JsonObject | None:
    """Return record data with the existing values, then the wanted ones. None if the type allows only one value."""
    bodies = now.get(type_.body), wanted.get(type_.body)
    if type_ is RecordType.CNAME or not all(isinstance(body, dict) for body in bodies):
        return None
    united: JsonObject = {}
    for body in bodies:
        for member, values in body.items() if isinstance(body, dict) else ():
            united[member] = _with(united.get(member), values)
    return united


def _with(values: JsonValue, more: JsonValue) -> list[JsonValue]:
    """Return the values of two lists, each once."""
    first = values if isinstance(values, list) else []
    return [*first, *(value for value in (more if isinstance(more, list) else ()) if value not in first)]
