"""Finds the source objects that want to take over an abandoned record, but cannot publish its name yet. Pure.

The record stays for one grace time, however many objects come and go. Only objects of its namespace count.
"""

from collections.abc import Sequence
from functools import cached_property

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.objects.endpoints import LEFT_OUT_BY_FILTER, SourceEndpoint, SourceKey, interchangeable
from libdnsapi.sources.objects.waits import Wait
from libdnsapi.sources.pipelines.model import PipelineTable
from libdnsapi.sources.pipelines.routing import route
from libdnsapi.sources.records.published import pipeline_key, sources_of
from libdnsapi.sources.records.recordsets import DesiredRecordSet
from libdnsapi.sources.records.wanted_index import WantedIndex


def wait_for_successors(old: ObjectKey) -> Wait:
    """Return the wait during which a RecordSet stays for new objects that cannot publish its name yet."""
    return Wait("heirs", old)


class WaitingObjects:
    """The objects that ask for a name. All members of a group have the same successors, which are found once."""

    def __init__(self, endpoints: Sequence[SourceEndpoint], wanted: WantedIndex, table: PipelineTable) -> None:
        """Store what the objects ask for, and what they get."""
        self._endpoints = endpoints
        self._wanted = wanted
        self._table = table
        self._unserved: dict[tuple[RecordType, ObjectKey | None], list[SourceKey]] = {}

    def find_successors(self, old: RecordSet) -> list[SourceKey]:
        """Return the source objects that want to take over an abandoned RecordSet's name, but cannot publish it yet.

        The RecordSet stays for them. Otherwise it would be deleted without a replacement.
        """
        types = interchangeable(old.spec.type)
        if any(new.type in types for new in self._list_replacing(old)):
            return []  # The old record must not keep out an object that can publish now.

        for source in sources_of(old):
            if any((source, type_) in self._asked for type_ in types):
                return []  # It is not abandoned, so the rules for its own object decide (`keepers`).

        key = old.spec.type, pipeline_key(old)
        if key not in self._unserved:
            self._unserved[key] = self._find_unserved(old)
        return self._unserved[key]

    @cached_property
    def _asked(self) -> set[tuple[SourceKey, RecordType]]:
        return {(endpoint.source, endpoint.type) for endpoint in self._endpoints}

    def _list_replacing(self, old: RecordSet) -> list[DesiredRecordSet]:
        """Return what takes an old RecordSet's place if its type is alike. Another member of its group does not."""
        if old.spec.set_identifier:
            return self._wanted.list_competing(old)
        return [new for new in self._wanted.desired.record_sets if new.zone == old.zone_key]

    def _find_unserved(self, old: RecordSet) -> list[SourceKey]:
        types = interchangeable(old.spec.type)
        served: set[SourceKey] = set()
        for new in self._wanted.desired.record_sets:
            if new.type in types:
                served.update(new.contributors)
        successors = set()
        for endpoint in self._endpoints:
            is_unserved = endpoint.type in types and endpoint.source not in served
            if is_unserved and _may_follow(endpoint, old, self._table):
                successors.add(endpoint.source)
        return sorted(successors, key=str)


def _may_follow(endpoint: SourceEndpoint, old: RecordSet, table: PipelineTable) -> bool:
    """Return False if an endpoint is filtered out, or belongs to another pipeline than the old RecordSet."""
    if endpoint.withheld is not None and endpoint.withheld.reason == LEFT_OUT_BY_FILTER:
        return False
    found = route(endpoint, table)
    is_unclear = found.held or found.kept or bool(found.frozen)
    return is_unclear or any(placement.pipeline.key == pipeline_key(old) for placement in found.placements)
