"""Changes the spec of ledger objects and returns the JSON to store. Pure.

Core replaces whole objects with the resourceVersion that it read. It does not use server-side apply, and it resets
managedFields, because for a list of a hundred items these are larger than the object.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

import orjson

from libdnsapi.api.dns.zoneunit import ZONE_UNITS, RecordSetItem, ZoneUnitSpec
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import OBJECT_NAME_MAX_LENGTH, JsonObject, ObjectKey, ObjectMeta
from libdnsapi.api.names import RESTORED_ANNOTATION, ZONE_UNIT_LABEL, ZONEUNIT_FINALIZER
from libdnsapi.ledger.documents import claim_key, entries
from libdnsapi.ledger.restores import as_restored

UNTRACKED: list[JsonObject] = [{}]
"""An empty managedFields entry. With it, the API server deletes the stored ones."""
LABEL_MAX_LENGTH = 63


@dataclass(frozen=True, slots=True)
class LedgerRef:
    """One ledger object: a ZoneUnit, or one of its slices."""

    key: ObjectKey
    is_slice: bool = False


@dataclass(frozen=True, slots=True)
class RemainingCopy:
    """The copy of an item that must exist before another copy is removed. It has this generation or a later one."""

    ref: LedgerRef
    key: ObjectKey
    generation: int


@dataclass(frozen=True, slots=True)
class UnitHead:
    """The zone of a ZoneUnit, and the annotations to set. A value of None removes the annotation."""

    spec: ZoneUnitSpec
    annotations: tuple[tuple[str, str | None], ...] = ()


@dataclass(frozen=True, slots=True)
class EditLedger:
    """A change of one ledger object's items, finalizer or zone, written at once. A missing slice is created."""

    ref: LedgerRef
    upserts: tuple[RecordSetItem, ...] = ()
    removals: tuple[ObjectKey, ...] = ()
    add_finalizer: bool = False
    remove_finalizer: bool = False
    adopt: bool = False
    """Make the ZoneUnit the owner of the slice. After a restore, the slice has no owner or an earlier ZoneUnit."""
    head: UnitHead | None = None
    remaining: tuple[RemainingCopy, ...] = ()
    """Copies in other objects that must exist before the items are removed here."""
    restored_at: datetime | None = None
    """If set, all items are marked as restored at this time."""


def slice_name(unit: str, index: int) -> str:
    """Return the name of a new slice. It is always the same, so two writers cannot create two slices."""
    suffix = f"-{index}"
    if len(unit) + len(suffix) <= OBJECT_NAME_MAX_LENGTH:
        return unit + suffix
    digest = hashlib.sha256(unit.encode()).hexdigest()[:10]
    return f"{unit[: OBJECT_NAME_MAX_LENGTH - len(suffix) - len(digest) - 1]}-{digest}{suffix}"


def unit_label(unit: str) -> str:
    """Return the value of a slice's zone-unit label: the unit's name, or its hash if the name is too long."""
    return unit if len(unit) <= LABEL_MAX_LENGTH else hashlib.sha256(unit.encode()).hexdigest()[:40]


def new_unit(metadata: ObjectMeta, spec: ZoneUnitSpec) -> JsonObject:
    """Return the body of a new ZoneUnit."""
    return {
        "apiVersion": ZONE_UNITS.api_version,
        "kind": ZONE_UNITS.kind,
        "metadata": {
            "name": metadata.name,
            "namespace": metadata.namespace,
            "annotations": dict(metadata.annotations),
            "finalizers": list(metadata.finalizers),
        },
        "spec": spec.model_dump(mode="json", by_alias=True, exclude_none=True, exclude_defaults=True),
    }


def new_slice(edit: EditLedger, unit: ObjectKey, unit_uid: str) -> JsonObject:
    """Return the body of a new slice with its first items, owned by its ZoneUnit."""
    return {
        "apiVersion": ZONE_UNIT_SLICES.api_version,
        "kind": ZONE_UNIT_SLICES.kind,
        "metadata": {
            "name": edit.ref.key.name,
            "namespace": edit.ref.key.namespace,
            "labels": {ZONE_UNIT_LABEL: unit_label(unit.name)},
            "finalizers": [ZONEUNIT_FINALIZER],
            "ownerReferences": [_owner(unit, unit_uid)],
        },
        "spec": {"zoneUnitRef": {"name": unit.name}, "recordSets": [_item_json(item) for item in edit.upserts]},
    }


def edited(raw: bytes, edit: EditLedger, unit: ObjectKey, unit_uid: str) -> JsonObject:
    """Return the whole object after a change. Unknown fields and the status stay unchanged."""
    body: JsonObject = orjson.loads(raw)
    body.pop("status", None)
    metadata = _ensured(body, "metadata")
    metadata["managedFields"] = list(UNTRACKED)
    metadata["finalizers"] = list(_finalizers(metadata.get("finalizers"), edit))
    if edit.adopt and unit_uid:
        metadata["ownerReferences"] = [_owner(unit, unit_uid)]
        _ensured(metadata, "labels")[ZONE_UNIT_LABEL] = unit_label(unit.name)
    spec = _ensured(body, "spec")
    if edit.head is not None:
        spec["zone"] = edit.head.spec.zone.model_dump(mode="json", by_alias=True, exclude_none=True)
        _annotate(metadata, edit.head.annotations)
    if edit.upserts or edit.removals:
        spec["recordSets"] = [*_items(entries(body, "spec"), edit)]
    if edit.restored_at is not None:
        spec["recordSets"] = [as_restored(item, edit.restored_at) for item in entries(body, "spec")]
        _annotate(metadata, [(RESTORED_ANNOTATION, str(metadata["uid"]))])
    return body


def _owner(unit: ObjectKey, uid: str) -> JsonObject:
    return {
        "apiVersion": ZONE_UNITS.api_version,
        "kind": ZONE_UNITS.kind,
        "name": unit.name,
        "uid": uid,
        "controller": True,
        "blockOwnerDeletion": True,
    }


def _item_json(item: RecordSetItem) -> JsonObject:
    return item.model_dump(mode="json", by_alias=True, exclude_none=True)


def _ensured(parent: JsonObject, name: str) -> JsonObject:
    """Return the object in a field. If there is none, add an empty one."""
    found = parent.get(name)
    if not isinstance(found, dict):
        found = {}
        parent[name] = found
    return found


def _annotate(metadata: JsonObject, changes: Iterable[tuple[str, str | None]]) -> None:
    annotations = _ensured(metadata, "annotations")
    for name, value in changes:
        if value is None:
            annotations.pop(name, None)
        else:
            annotations[name] = value


def _finalizers(found: object, edit: EditLedger) -> list[str]:
    names = [str(name) for name in found] if isinstance(found, list) else []
    if edit.remove_finalizer:
        return [name for name in names if name != ZONEUNIT_FINALIZER]
    if edit.add_finalizer and ZONEUNIT_FINALIZER not in names:
        names.append(ZONEUNIT_FINALIZER)
    return names


def _items(stored: Iterable[JsonObject], edit: EditLedger) -> list[JsonObject]:
    """Return the items after a change. They keep their order, and new items are added at the end."""
    changed = {item.key: _item_json(item) for item in edit.upserts}
    gone = set(edit.removals)
    kept: list[JsonObject] = []
    for entry in stored:
        key = claim_key(entry)
        if key not in gone:
            kept.append(changed.pop(key, entry))
    return [*kept, *(body for key, body in changed.items() if key not in gone)]
