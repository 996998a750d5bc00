"""Predicts what the Zones answer once a plan is applied, from the records that the user can see."""

from dataclasses import replace
from functools import cache, cached_property

from kubectl_dns.commands.plan.unmanaged import ProviderRecords, may_have_records
from kubectl_dns.objects import availability, claims
from kubectl_dns.objects.availability import KnownPlaces, Place
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.lookup import Prediction, PublishedZone
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, record
from kubectl_dns.shared.plans.context import Absent
from kubectl_dns.shared.plans.evaluation import Planned
from libdnsapi.api.meta import ObjectKey


class FutureAnswers:
    """The answers after a plan. It reads the cluster only when it is asked."""

    def __init__(self, planned: Planned, provider_records: ProviderRecords) -> None:
        """Take a plan whose changes have their verdicts. Those of source objects must still be RecordSets."""
        self._changes = planned.changes
        self._domains = planned.domains
        self._provider_records = provider_records
        self._context = provider_records.context
        self._namespaces = {change.key.namespace for change in self._changes if change.place}
        self._first_namespace = min(self._namespaces, default="")
        self._place_reader = availability.PlaceReader(provider_records.cluster)
        self._read_places = cache(self._list_places)
        self._read_record_sets = cache(self._group_record_sets)
        self._zones: dict[tuple[ObjectKey, str, bool], PublishedZone] = {}

    def find_places(self, name: str, namespace: str) -> list[Place]:
        """Return the closest public and private Zones of a name, of those that a namespace knows."""
        return self._read_places(namespace).find_closest(name)

    def is_private(self, zone: ObjectKey, namespace: str) -> bool:
        """Return True if a Zone is known to be private."""
        place = self._read_places(namespace).find(zone)
        return place is not None and place.private

    def predict(self, place: Place, namespace: str, name: str, type_: str = "") -> Prediction:
        """Return a Zone's answer for a name. Without a type, any address or CNAME counts."""
        return self._read_zone(place, namespace, is_applied=True).predict(name, type_)

    def predict_today(self, place: Place, namespace: str, name: str) -> Prediction:
        """Return the addresses or the CNAME that a Zone answers for a name before the plan is applied."""
        return self._read_zone(place, namespace, is_applied=False).predict(name)

    def knows_all_of(self, place: Place) -> bool:
        """Return True if the user can see every record of a Zone. Ask `predict` first."""
        if not self._context.sees_all:
            return False
        if self._context.stored_zone(place.zone) is Absent.MISSING:
            new_zone = self._context.zone(place.zone)
            return new_zone is None or not may_have_records(new_zone)
        inventory = self._provider_records.read_inventory(place.zone)
        return inventory is not None and not inventory.doubt

    def _list_places(self, namespace: str) -> KnownPlaces:
        return KnownPlaces([*self._place_reader.read(namespace), *self._new_places])

    @cached_property
    def _new_places(self) -> list[Place]:
        new_keys = [change.key.object_key for change in self._changes if _creates_zone(change)]
        new_zones = [zone for key in new_keys if (zone := self._context.zone(key))]
        return availability.places(new_zones, ())

    def _read_zone(self, place: Place, namespace: str, *, is_applied: bool) -> PublishedZone:
        # The plan's namespaces all see the same records, so they share one index of a Zone.
        viewer = self._first_namespace if namespace in self._namespaces else namespace
        key = place.zone, viewer, is_applied
        if key not in self._zones:
            self._zones[key] = self._index_zone(place, viewer, is_applied=is_applied)
        return self._zones[key]

    def _group_record_sets(self, viewer: str) -> dict[ObjectKey, list[RecordSet]]:
        by_zone: dict[ObjectKey, list[RecordSet]] = {}
        for claim in self._context.all_record_sets(self._namespaces | {viewer}):
            by_zone.setdefault(claim.zone_key, []).append(claim)
        return by_zone

    def _index_zone(self, place: Place, viewer: str, *, is_applied: bool) -> PublishedZone:
        zone = place.zone
        domains = {**self._domains, zone: place.domain}
        records = {}
        for claim in self._read_record_sets(viewer).get(zone, ()):
            if not claim.metadata.deleting:
                records[claim.key] = claims.describe_record(claim, domains)

        for change in self._changes if is_applied else ():
            if change.place is None or change.place.zone != zone or not _changes_answer(change):
                continue
            _, after = record(change, domains)
            records.pop(change.key.object_key, None)
            if after is not None:
                records[change.key.object_key] = replace(after, is_published=True)

        inventory = self._provider_records.read_inventory(zone)
        return PublishedZone(place, [*records.values(), *(inventory.records if inventory else ())])


def _creates_zone(change: PlannedChange) -> bool:
    return change.key.kind == "Zone" and change.action is PlannedAction.CREATE and not change.is_refused


def _changes_answer(change: PlannedChange) -> bool:
    if change.action is PlannedAction.NONE or change.is_refused or change.is_answered:
        return False
    return change.new_record_set is None or not claims.is_preview(change.new_record_set)
