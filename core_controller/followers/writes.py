"""Builds the writes that create, change and delete a copy. Pure."""

from collections.abc import Mapping
from typing import NamedTuple

from core_controller.followers.snapshot import owner_of
from core_controller.zoneunit.plan.acceptance.deletion_policy import RETAIN
from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.history_pages import history_label
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import ACME_CHALLENGE_LABEL, DELETION_POLICY_ANNOTATION, WILDCARD_COPY_LABEL
from libdnsapi.api.source_metadata.names import YIELDS_TO_ANNOTATION
from libdnsapi.api.status.followers import ALIAS_TYPE_ANNOTATION, COPY_LABEL, ORIGINAL_ANNOTATION, copy_name

Values = Mapping[str, str | None]
"""Labels or annotations. None removes one."""


class Create(NamedTuple):
    """Create a copy."""

    key: ObjectKey
    body: JsonObject


class Patch(NamedTuple):
    """Change a copy, if it is still as the cache shows it."""

    key: ObjectKey
    patch: JsonObject


class Delete(NamedTuple):
    """Delete a copy, after a patch that says what becomes of its record."""

    key: ObjectKey
    patch: JsonObject


Write = Create | Patch | Delete


def copy_key(follower: ObjectKey, item: RecordSetItem | RecordSetSpec) -> ObjectKey:
    """Return the key of an item's copy."""
    return ObjectKey(follower.namespace, copy_name(follower.name, item.name, item.type, item.set_identifier))


def put(
    follower: ObjectKey, item: RecordSetItem, spec: RecordSetSpec, stored: RecordSet | None, *, retains: bool
) -> Write | None:
    """Return the write that gives an item's copy this spec, or None if it is up to date."""
    labels = {
        COPY_LABEL: history_label(follower.name),
        ACME_CHALLENGE_LABEL: "true" if item.acme_tokens else None,
        WILDCARD_COPY_LABEL: None,  # Older format: 0.5.0 copied this label too.
    }
    annotations = {ORIGINAL_ANNOTATION: str(owner_of(item)), DELETION_POLICY_ANNOTATION: RETAIN if retains else None}
    annotations[ALIAS_TYPE_ANNOTATION] = None if item.type is spec.type else item.type.value
    if stored is None:
        key = copy_key(follower, spec)
        metadata = {**key._asdict(), "labels": _changed({}, labels), "annotations": _changed({}, annotations)}
        return Create(key, {"metadata": metadata, "spec": spec.to_json()})
    new_labels, content = _changed(stored.metadata.labels, labels), _merge_patch(_content(stored.spec), _content(spec))
    if not (content or new_labels or _changed(stored.metadata.annotations, annotations)):
        return None
    return Patch(stored.key, {"metadata": _metadata(stored, annotations) | {"labels": new_labels}, "spec": content})


def delete(copy: RecordSet, *, policy: str | None = None, successor_in: str | None = None) -> Write:
    """Return the deletion of a copy. Without a policy or a successor, its record gets the Zone's delay."""
    annotations = {DELETION_POLICY_ANNOTATION: policy, YIELDS_TO_ANNOTATION: successor_in}
    return Delete(copy.key, {"metadata": _metadata(copy, annotations)})


def unannotate(copy: RecordSet, *annotations: str) -> Write:
    """Return the write that removes annotations from a copy."""
    return Patch(copy.key, {"metadata": _metadata(copy, dict.fromkeys(annotations))})


def make_ordinary(copy: RecordSet) -> Write:
    """Return the write that turns a copy into an ordinary RecordSet."""
    return unannotate(copy, ORIGINAL_ANNOTATION, ALIAS_TYPE_ANNOTATION, YIELDS_TO_ANNOTATION)


def _metadata(stored: RecordSet, annotations: Values) -> JsonObject:
    meta = stored.metadata
    return {"resourceVersion": meta.resource_version, "annotations": _changed(meta.annotations, annotations)}


def _changed(stored: Values, wanted: Values) -> JsonObject:
    return {name: value for name, value in wanted.items() if stored.get(name) != value}


def _content(spec: RecordSetSpec) -> JsonObject:
    return {field: value for field, value in spec.to_json().items() if field in CONTENT_FIELDS}


def _merge_patch(old: JsonObject, new: JsonObject) -> JsonObject:
    """Return the patch (RFC 7386) that turns one object into another."""
    pairs = ((name, old.get(name), new.get(name)) for name in old | new)
    return {
        name: _merge_patch(before, after) if isinstance(before, dict) and isinstance(after, dict) else after
        for name, before, after in pairs
        if before != after
    }
