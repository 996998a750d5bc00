"""Reads what a provider's controller has reported, in forms that tests can compare."""

from collections.abc import Iterable

from libdnsapi.api.conditions import Condition
from libdnsapi.api.dns.fields.marker_report import MarkerReport
from libdnsapi.api.dns.fields.notices import HeldDeletions
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, RecordSetItemStatus, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES, ZoneUnitSlice
from libdnsapi.api.meta import (
    JsonObject,
    ObjectKey,
)
from libdnsapi.engine.names import ControllerNames
from libdnsapi.runtime.events import Event
from libdnsapi.testing.items import UNIT
from libdnsapi.testing.kubernetes import FakeKubernetes


class ZoneResults:
    """The statuses and Events of one ledger."""

    kubernetes: FakeKubernetes
    names: ControllerNames
    events: list[Event]

    @property
    def is_released(self) -> bool:
        """True if the provider's controller has removed its finalizer from the ledger, or the ledger is gone."""
        found = self.kubernetes.read(ZONE_UNITS, UNIT)
        return found is None or self.names.unit_finalizer not in ZoneUnit.model_validate(found).metadata.finalizers

    @property
    def unit(self) -> ZoneUnit:
        """The ZoneUnit as the API server has it."""
        return ZoneUnit.model_validate(self.kubernetes.read(ZONE_UNITS, UNIT))

    def slice(self, name: str) -> ZoneUnitSlice:
        """Return a slice as the API server has it."""
        return ZoneUnitSlice.model_validate(self.kubernetes.read(ZONE_UNIT_SLICES, ObjectKey(UNIT.namespace, name)))

    @property
    def zone_id(self) -> str:
        """The provider's zone that the unit's status names."""
        return str(self.state().get("hostedZoneID") or "")

    def item_statuses(self) -> list[RecordSetItemStatus]:
        """Return the statuses of all items, from all ledger objects."""
        statuses = list(self.unit.status.record_sets)
        for key in self.kubernetes.keys(ZONE_UNIT_SLICES):
            statuses.extend(self.slice(key.name).status.record_sets)
        return statuses

    def item_status(self, name: str, namespace: str = "app") -> RecordSetItemStatus | None:
        """Return the status of an item, from whichever ledger object has it."""
        return next((status for status in self.item_statuses() if status.key == ObjectKey(namespace, name)), None)

    def programmed(self, name: str, namespace: str = "app") -> str:
        """Return an item's Programmed as `Status Reason`, "" without one."""
        status = self.item_status(name, namespace)
        return _shown(status.conditions, "Programmed") if status else ""

    def all_programmed(self) -> dict[str, str]:
        """Return the Programmed of all items by claim name, as `Status Reason`."""
        return {status.key.name: _shown(status.conditions, "Programmed") for status in self.item_statuses()}

    def accepted(self, name: str, namespace: str = "app") -> str:
        """Return an item's Accepted as `Status Reason`, "" without one."""
        status = self.item_status(name, namespace)
        return _shown(status.conditions, "Accepted") if status else ""

    def message(self, name: str, namespace: str = "app") -> str:
        """Return an item's Programmed message."""
        status = self.item_status(name, namespace)
        return _message(status.conditions, "Programmed") if status else ""

    def zone_condition(self, type_: str = "Programmed") -> str:
        """Return the zone's condition as `Status Reason`."""
        zone = self.unit.status.zone
        return _shown(zone.conditions, type_) if zone else ""

    def zone_message(self, type_: str = "Programmed") -> str:
        """Return the message of a zone's condition."""
        zone = self.unit.status.zone
        return _message(zone.conditions, type_) if zone else ""

    def held_deletions(self) -> HeldDeletions | None:
        """Return the held deletions in the zone's status."""
        zone = self.unit.status.zone
        return zone.held_deletions if zone else None

    def markers(self) -> MarkerReport | None:
        """Return the report about ExternalDNS's markers in the zone's status."""
        zone = self.unit.status.zone
        return zone.markers if zone else None

    def handled_request(self) -> str | None:
        """Return the last reconcile request that the zone's status reports as handled."""
        zone = self.unit.status.zone
        return zone.handled_reconcile_request if zone else None

    def aggregate(self) -> str:
        """Return the unit's Programmed as `Status Reason`."""
        return _shown(self.unit.status.conditions, "Programmed")

    def state(self) -> JsonObject:
        """Return the unit's provider state."""
        return (self.unit.status.provider.state if self.unit.status.provider else None) or {}

    def reasons(self) -> list[str]:
        """Return the reasons of all Events so far."""
        return [event.reason for event in self.events]


def _found(conditions: Iterable[Condition], type_: str) -> Condition | None:
    return next((condition for condition in conditions if condition.type == type_), None)


def _shown(conditions: Iterable[Condition], type_: str) -> str:
    found = _found(conditions, type_)
    return f"{found.status} {found.reason}" if found else ""


def _message(conditions: Iterable[Condition], type_: str) -> str:
    found = _found(conditions, type_)
    return found.message if found else ""
