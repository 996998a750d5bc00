"""The models of `libdnsapi.api`, each with the JSON that it was read from.

Read fields from the model. Use `document` only to print an object or to write it back, because a model drops the
fields of later releases. To change an object, read a changed document: after `model_copy` the two would disagree.
"""

from typing import ClassVar, Self

from pydantic import Field, SkipValidation, ValidationError

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.fitting import fit_model
from libdnsapi.api.dns import recordset, zone, zoneclass, zonegrant, zoneunit, zoneunitslice
from libdnsapi.api.meta import NAMESPACES, KubernetesObject, ResourceType

_ADDED_FIELDS = {"document", "unfit", "item", "unclaimed", "due_at", "dueAt", "is_unguarded", "isUnguarded"}


class Stored(KubernetesObject):
    """An object of any kind, with its JSON."""

    resource: ClassVar[ResourceType]

    document: SkipValidation[Document] = Field(exclude=True, repr=False)
    unfit: tuple[str, ...] = Field(exclude=True)
    """The paths of the values that this release does not understand, such as `spec.type`."""

    @classmethod
    def read(cls, document: Document) -> Self:
        """Return the model of a document. This never fails: see `fitting.py`."""
        # A manifest may have any key, and must not set the fields that the classes here add.
        fields = {name: value for name, value in document.items() if name not in _ADDED_FIELDS}
        try:
            return cls.model_validate(fields | {"document": document, "unfit": ()})
        except ValidationError:
            unfit: set[str] = set()
            fitted = fit_model(cls, fields, unfit)
        return fitted.model_copy(update={"document": document, "unfit": tuple(sorted(unfit))})


class RecordSet(recordset.RecordSet, Stored):
    """A RecordSet, or a record that has none in the form of one."""

    resource = recordset.RECORD_SETS

    item: SkipValidation[zoneunit.RecordSetItem | None] = Field(default=None, exclude=True)
    """The ledger item that it was made from."""
    unclaimed: str = Field(default="", exclude=True)
    """Why the record has no RecordSet: KEPT, ORPHANED or WAITING. It is "" for a real RecordSet."""
    due_at: str = Field(default="", exclude=True)
    """When the delay of a waiting record ends."""
    is_unguarded: bool = Field(default=False, exclude=True)
    """True for a waiting record that no hold stops, because it is disposable or the Zone's owner has chosen it."""


class Zone(zone.Zone, Stored):
    """A Zone, or what a ZoneGrant tells of one."""

    resource = zone.ZONES


class ZoneClass(zoneclass.ZoneClass, Stored):
    """A ZoneClass."""

    resource = zoneclass.ZONE_CLASSES


class ZoneGrant(zonegrant.ZoneGrant, Stored):
    """A ZoneGrant."""

    resource = zonegrant.ZONE_GRANTS


class ZoneUnit(zoneunit.ZoneUnit, Stored):
    """A ZoneUnit."""

    resource = zoneunit.ZONE_UNITS


class ZoneUnitSlice(zoneunitslice.ZoneUnitSlice, Stored):
    """A ZoneUnitSlice."""

    resource = zoneunitslice.ZONE_UNIT_SLICES


class Namespace(Stored):
    """A namespace."""

    resource = NAMESPACES
