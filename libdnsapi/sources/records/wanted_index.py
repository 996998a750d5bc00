"""Finds the wishes of a name that concern one of its RecordSets. Pure.

Thousands of objects and hundreds of members can share a name. So no decision about a RecordSet reads them all.
"""

from collections.abc import Iterable
from functools import cached_property

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.sources.objects.endpoints import SourceEndpoint, SourceKey
from libdnsapi.sources.records.published import SetKey, pipeline_key, set_key, sources_of
from libdnsapi.sources.records.recordsets import Desired, DesiredRecordSet

Placement = tuple[ObjectKey | None, ObjectKey]
"""The keys of a pipeline and a Zone."""


class WantedIndex:
    """A finished `Desired` with its indexes, each built when it is first needed. All lists keep its order."""

    def __init__(self, desired: Desired) -> None:
        """Store what is wanted. It must not change any more."""
        self.desired = desired

    def list_conflicting(self, key: SetKey) -> list[DesiredRecordSet]:
        """Return the wanted RecordSets of all Zones that have this key, or one that excludes it."""
        places: list[int] = []
        for type_, by_identifier in self._places_by_key.items():
            if type_ == key.type and key.identifier:
                places += by_identifier.get("", ())
                places += by_identifier.get(key.identifier, ())
            elif type_ == key.type or dns_excludes(type_, key.type):
                for of_identifier in by_identifier.values():
                    places += of_identifier
        return self._pick(places)

    def list_competing(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return the conflicting RecordSets in the old one's Zone. A pipeline may let some of them coexist with it."""
        zone = old.zone_key
        return [new for new in self.list_conflicting(set_key(old)) if new.zone == zone]

    def list_given_by(self, sources: Iterable[SourceKey]) -> list[DesiredRecordSet]:
        """Return the wanted RecordSets to which any of these objects contributes."""
        places: set[int] = set()
        for source in sources:
            places.update(self._places_by_source.get(source, ()))
        return self._pick(places)

    def list_withheld(self, old: RecordSet) -> list[tuple[SourceEndpoint, ObjectKey | None]]:
        """Return the part of `Desired.withheld` that comes from the objects of a RecordSet."""
        if not self.desired.withheld:
            return []
        places: list[int] = []
        for source in sources_of(old):
            places += self._withheld_by_source.get(source, ())
        return [self.desired.withheld[place] for place in sorted(places)]

    def group_requests(self, old: RecordSet) -> dict[SourceKey, list[SourceEndpoint]]:
        """Return what each object of a RecordSet now asks for in its pipeline and Zone, if anything."""
        by_source = self._requests_by_source.get((pipeline_key(old), old.zone_key), {})
        return {source: by_source[source] for source in sources_of(old) if source in by_source}

    @cached_property
    def annotated(self) -> dict[Placement, list[DesiredRecordSet]]:
        """By pipeline and Zone: the wanted RecordSets of the objects whose annotation gives a target there."""
        found: dict[Placement, list[DesiredRecordSet]] = {}
        for placement, requests in self.desired.requests.items():
            found[placement] = self.list_given_by({request.source for request in requests if request.written})
        return found

    @cached_property
    def by_pipeline(self) -> dict[ObjectKey | None, list[DesiredRecordSet]]:
        """The wanted RecordSets of each pipeline that has any."""
        found: dict[ObjectKey | None, list[DesiredRecordSet]] = {}
        for new in self.desired.record_sets:
            found.setdefault(new.pipeline.key, []).append(new)
        return found

    def _pick(self, places: Iterable[int]) -> list[DesiredRecordSet]:
        return [self.desired.record_sets[place] for place in sorted(places)]

    @cached_property
    def _places_by_key(self) -> dict[RecordType, dict[str, list[int]]]:
        found: dict[RecordType, dict[str, list[int]]] = {}
        for place, new in enumerate(self.desired.record_sets):
            type_, identifier = new.set_key
            found.setdefault(type_, {}).setdefault(identifier, []).append(place)
        return found

    @cached_property
    def _places_by_source(self) -> dict[SourceKey, list[int]]:
        found: dict[SourceKey, list[int]] = {}
        for place, new in enumerate(self.desired.record_sets):
            for source in new.contributors:
                found.setdefault(source, []).append(place)
        return found

    @cached_property
    def _withheld_by_source(self) -> dict[SourceKey, list[int]]:
        found: dict[SourceKey, list[int]] = {}
        for place, (endpoint, _) in enumerate(self.desired.withheld):
            found.setdefault(endpoint.source, []).append(place)
        return found

    @cached_property
    def _requests_by_source(self) -> dict[Placement, dict[SourceKey, list[SourceEndpoint]]]:
        found: dict[Placement, dict[SourceKey, list[SourceEndpoint]]] = {}
        for placement, requests in self.desired.requests.items():
            by_source = found.setdefault(placement, {})
            for request in requests:
                by_source.setdefault(request.source, []).append(request)
        return found
