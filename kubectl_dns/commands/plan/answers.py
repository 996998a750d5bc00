"""Predicts what the Zones answer once a plan is applied, from the records that the user can see."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache, partial

from kubectl_dns.commands.plan.unmanaged import ProviderRecords
from kubectl_dns.objects import availability, claims
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.diagnosis.lookup import Prediction, PublishedZone
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, record
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.surroundings import Absent


class FutureAnswers:
    """The answers after a plan. It reads the cluster only when it is asked."""

    def __init__(self, planned: Planned, provider_records: ProviderRecords) -> None:
        """Take a plan whose changes have their verdicts. Those of source objects must still be RecordSets."""
        self._changes, _, self._domains = planned
        self._provider_records = provider_records
        self._around = provider_records.around
        self._namespaces = {change.key[1] for change in self._changes if change.place}
        self._read_places = cache(self._list_places)
        self._read_zone = cache(self._index_zone)
        self._read_present_zone = cache(partial(self._index_zone, is_applied=False))

    def find_places(self, name: str, namespace: str) -> list[Place]:
        """Return the closest public and private Zones of a name, of those that a namespace knows."""
        return availability.places_of(name, self._read_places(namespace))

    def is_private(self, zone: ZoneKey, namespace: str) -> bool:
        """Return True if a Zone is known to be private."""
        return any(place.private for place in self._read_places(namespace) if place.zone == zone)

    def predict(self, place: Place, namespace: str, name: str, type_: str = "") -> Prediction:
        """Return a Zone's answer for a name. Without a type, any address or CNAME counts."""
        return self._read_zone(place.zone, namespace).predict(name, type_)

    def predict_today(self, place: Place, namespace: str, name: str) -> Prediction:
        """Return the addresses or the CNAME that a Zone answers for a name before the plan is applied."""
        return self._read_present_zone(place.zone, namespace).predict(name)

    def knows_all_of(self, place: Place) -> bool:
        """Return True if the user can see every record of a Zone. Ask `predict` first."""
        if not self._around.sees_all:
            return False
        if self._around.stored(("Zone", *place.zone)) is Absent.MISSING:
            return "adoption" not in (self._around.zone(place.zone) or {}).get("spec", {})
        inventory = self._provider_records.read_inventory(place.zone)
        return inventory is not None and not inventory.doubt

    def _list_places(self, namespace: str) -> Sequence[Place]:
        stored = availability.read_places(self._provider_records.cluster, [], namespace)
        new_keys = [change.key[1:] for change in self._changes if _creates_zone(change)]
        new_zones = [zone for key in new_keys if (zone := self._around.zone(key))]
        return [*stored, *availability.places(new_zones, ())]

    def _index_zone(self, zone: ZoneKey, namespace: str, *, is_applied: bool = True) -> PublishedZone:
        place = next(place for place in self._read_places(namespace) if place.zone == zone)
        domains = {**self._domains, zone: place.domain}
        records = {}
        for claim in self._around.all_record_sets(self._namespaces | {namespace}):
            if _stays_in(claim, zone):
                records[claims.key_of(claim)] = claims.record(claim, domains)
        for change in self._changes if is_applied else ():
            if change.place is None or change.place[0] != zone or not _changes_answer(change):
                continue
            _, after = record(change, domains)
            records.pop(change.key[1:], None)
            if after is not None:
                records[change.key[1:]] = replace(after, is_published=True)
        inventory = self._provider_records.read_inventory(zone)
        return PublishedZone(place, [*records.values(), *(inventory.records if inventory else ())])


def _creates_zone(change: PlannedChange) -> bool:
    return change.key[0] == "Zone" and change.action is PlannedAction.CREATE and not change.is_refused


def _stays_in(claim: Document, zone: ZoneKey) -> bool:
    return claims.zone_of(claim) == zone and "deletionTimestamp" not in claim["metadata"]


def _changes_answer(change: PlannedChange) -> bool:
    is_preview = change.after is not None and claims.is_preview({"spec": change.after})
    return change.action is not PlannedAction.NONE and not (change.is_refused or change.is_answered or is_preview)
