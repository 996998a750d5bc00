"""Keeps ZoneClasses and identities, with our finalizer, until no cleanup needs them.

The first write to the provider adds the finalizer. It is removed when no unit needs the class or identity any more.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from itertools import islice
from typing import Any

from libdnsapi.api.dns.identity import Identity, IdentityKind
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES, ZoneClass
from libdnsapi.api.meta import ObjectKey, ResourceType, reference_to
from libdnsapi.engine.cluster.scope import Unserved
from libdnsapi.engine.cluster.status import Recorder
from libdnsapi.engine.names import ControllerNames
from libdnsapi.engine.zone.gather.stores import BY_CLASS, BY_IDENTITY, Stores
from libdnsapi.engine.zone.model.ledger import unit_state
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.ledger.objects import StoredObjects
from libdnsapi.runtime.events import Event
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result

NAMED = 5
"""The number of Zones that an Event names."""


class Used(StrEnum):
    """The kinds of object that a cleanup needs."""

    ZONE_CLASS = "ZoneClass"
    IDENTITY = "Identity"


@dataclass(frozen=True, slots=True, order=True)
class UseKey:
    """The queue key of a ZoneClass or an identity."""

    kind: Used
    key: ObjectKey

    def __str__(self) -> str:
        """Return kind and key."""
        return f"{self.kind} {self.key}"


class UseKeeper:
    """Adds and removes the finalizer, and finds the units that still need an object."""

    def __init__(
        self,
        kubernetes: Kubernetes,
        stores: Stores,
        names: ControllerNames,
        identities: IdentityKind[Any],
        controller_name: str,
    ) -> None:
        """Manage the in-use finalizer on ZoneClasses and identities. `controller_name` identifies our classes."""
        self.identities = identities
        self.finalizer = names.in_use_finalizer
        self._unit_finalizer = names.unit_finalizer
        self._kubernetes = kubernetes
        self._stores = stores
        self._controller_name = controller_name

    async def hold(self, snapshot: ZoneSnapshot) -> None:
        """Add our finalizer to the unit's class and identity. An object that is being deleted cannot get one."""
        for kind, found in ((Used.ZONE_CLASS, snapshot.zone_class), (Used.IDENTITY, snapshot.identity)):
            if found is not None and self.finalizer not in found.metadata.finalizers and not found.metadata.deleting:
                await self._edit(UseKey(kind, found.key), held=True)

    async def release(self, use: UseKey) -> None:
        """Remove our finalizer if it is there."""
        await self._edit(use, held=False)

    def needed_by(self, use: UseKey) -> Iterator[ObjectKey]:
        """Yield the units whose cleanup needs this class or identity."""
        if use.kind is Used.ZONE_CLASS:
            yield from self._units_of(use.key)
        else:
            for key in self._stores.classes.by_index(BY_IDENTITY, str(use.key)):
                yield from self._units_of(key)

    def _units_of(self, key: ObjectKey) -> Iterator[ObjectKey]:
        """Yield the units that need a class.

        If another controller owns the class now, only units that still have our finalizer count.
        """
        zone_class = self._stores.classes.get(key)
        foreign = zone_class is not None and zone_class.spec.controller_name != self._controller_name
        for unit in map(self._stores.units.get, self._stores.units.by_index(BY_CLASS, str(key))):
            if unit is None or not unit_state(unit).has_external:
                continue
            if not foreign or self._unit_finalizer in unit.metadata.finalizers:
                yield unit.key

    async def _edit(self, use: UseKey, *, held: bool) -> None:
        def edit(finalizers: tuple[str, ...]) -> tuple[str, ...]:
            if held:
                return finalizers if self.finalizer in finalizers else (*finalizers, self.finalizer)
            return tuple(finalizer for finalizer in finalizers if finalizer != self.finalizer)

        if use.kind is Used.ZONE_CLASS:
            await StoredObjects(self._kubernetes, ZONE_CLASSES, self._stores.classes).edit_finalizers(use.key, edit)
        else:
            identities = StoredObjects(self._kubernetes, self.identities.resource, self._stores.identities)
            await identities.edit_finalizers(use.key, edit)


class InUseReconciler:
    """Removes our finalizer from classes and identities that no unit needs. Its keys are UseKeys.

    If a class or identity cannot be deleted yet, an Event names the Zones that still need it.
    """

    def __init__(
        self, keeper: UseKeeper, stores: Stores, recorder: Recorder, event: str, *, unserved: Unserved
    ) -> None:
        """Create the reconciler for the in-use finalizer. `event` is the prefix for the reasons of our Events."""
        self._unserved = unserved
        self._event = event
        self._keeper = keeper
        self._stores = stores
        self._recorder = recorder

    async def reconcile(self, key: UseKey) -> Result:
        """Remove our finalizer from the class or identity, unless a unit needs it."""
        stores = self._stores
        found = stores.classes.get(key.key) if key.kind is Used.ZONE_CLASS else stores.identities.get(key.key)
        if found is None or self._keeper.finalizer not in found.metadata.finalizers:
            return Result()
        if self._unserved(stores.identities.get(found.identity_key) if isinstance(found, ZoneClass) else found):
            return Result()  # the process that serves it uses the same finalizer
        zones = list(islice(self._keeper.needed_by(key), NAMED + 1))
        if not zones:
            await self._keeper.release(key)
        elif found.metadata.deleting:
            resource = ZONE_CLASSES if key.kind is Used.ZONE_CLASS else self._keeper.identities.resource
            self._recorder.emit(_still_in_use(f"{self._event}StillInUse", resource, found, zones))
        return Result()


def _still_in_use(
    reason: str, resource: ResourceType, found: ZoneClass | Identity, zones: Sequence[ObjectKey]
) -> Event:
    """Return the Event that names the Zones whose cleanup still needs this object."""
    names = ", ".join(map(str, sorted(zones)[:NAMED])) + (" and others" if len(zones) > NAMED else "")
    return Event(
        reference_to(resource, found),
        "Warning",
        reason,
        note=f"The {resource.kind} is deleted after these Zones, because their cleanup needs it: {names}",
        action="Delete",
    )
