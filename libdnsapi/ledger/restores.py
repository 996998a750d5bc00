"""Recognises ledger objects that come from a backup, and marks their items as restored. Pure.

A restored object shows signs that our controllers never leave, whichever release made the backup. Any write can remove
these signs. So provider controllers leave the ledger alone, and core's first write marks the items.
"""

from datetime import datetime

from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.zoneunit import RestoredItem, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import JsonObject, ObjectMeta
from libdnsapi.api.names import RESTORE_ANNOTATION, RESTORED_ANNOTATION, ZONE_UNIT_LABEL, ZONEUNIT_FINALIZER
from libdnsapi.ledger import transitions

REVIEW = "review"
"""The value of the annotation `restore` until the operator finishes a restore."""
ADOPT_MATCHING = "adopt-matching"
"""Its value afterwards, if the items that have no mark may adopt an equal record."""


def is_from_backup(ledger: ZoneUnit | ZoneUnitSlice) -> bool:
    """Return True if an object was restored, and core has not marked its items yet."""
    metadata = ledger.metadata
    if RESTORED_ANNOTATION in metadata.annotations:
        return is_noted_as_restored(metadata)
    is_unedited = metadata.generation == 1 + metadata.deleting  # a deletion raises the generation
    return _has_foreign_status(ledger) or (is_unedited and _was_created_by_others(ledger))


def is_noted_as_restored(metadata: ObjectMeta) -> bool:
    """Return True if the annotation `restored` asks core to mark the items. Core answers with the object's uid."""
    return metadata.annotations.get(RESTORED_ANNOTATION, metadata.uid) != metadata.uid


def is_in_review(unit: ZoneUnit) -> bool:
    """Return True if nothing may be written at the provider until the operator finishes a restore."""
    return unit.metadata.annotations.get(RESTORE_ANNOTATION) == REVIEW


def _has_foreign_status(ledger: ZoneUnit | ZoneUnitSlice) -> bool:
    """Return True if the status is not about any generation of this object."""
    observed = ledger.status.observed_generation
    if observed is None:
        return any(entry.observed_generation is None and entry.conditions for entry in ledger.status.record_sets)
    return observed > ledger.metadata.generation


def _was_created_by_others(ledger: ZoneUnit | ZoneUnitSlice) -> bool:
    """Return True if a ledger object cannot have been created by core.

    Core creates a slice with its owner, and a ZoneUnit without items and without the provider's finalizer.
    """
    if not ledger.spec.record_sets:
        return False
    if isinstance(ledger, ZoneUnitSlice):
        return ZONE_UNIT_LABEL in ledger.metadata.labels and not ledger.owner_uid
    # Older format: releases up to 0.3.0 served a restored ledger without marking it.
    is_served = bool(ledger.status.record_sets and ledger.status.observed_generation)
    return not is_served and any(name != ZONEUNIT_FINALIZER for name in ledger.metadata.finalizers)


def content_of(item: JsonObject) -> JsonObject:
    """Return the fields of an item that say what to publish."""
    return {field: item[field] for field in CONTENT_FIELDS if item.get(field) is not None}


def as_restored(item: JsonObject, now: datetime) -> JsonObject:
    """Return an item marked as restored. After a second restore, it still proves only the first content."""
    earlier = item.get("restored")
    content = RestoredItem.model_validate(earlier).content if earlier else content_of(item)
    return transitions.restore(item, RestoredItem(at=now, content=content, confirmed=False))
