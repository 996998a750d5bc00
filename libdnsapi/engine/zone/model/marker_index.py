"""Finds the ExternalDNS markers of a name without knowing their prefix or suffix. Pure."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from libdnsapi.engine.adapter import RecordSet
from libdnsapi.rules.ownership.marked_records import MarkerReading, read_markers
from libdnsapi.rules.ownership.markers import owner_of, owners_in


@dataclass(frozen=True, eq=False)
class MarkerIndex:
    """Belongs to one complete list. The zone is scanned only if somebody asks, and only once."""

    records: Mapping[str, tuple[RecordSet, ...]] = field(default_factory=dict, repr=False)

    def places(self, name: str) -> tuple[str, ...]:
        """Return the names of the markers that may be about this name."""
        return tuple(reading.marker for reading in self.list_readings(name))

    def list_readings(self, name: str) -> Sequence[MarkerReading]:
        """Return those markers, each with the types that it is about."""
        return self._by_name.get(name, ())

    def list_marked_names(self, marker: str) -> Collection[str]:
        """Return the names that the marker at this name may be about."""
        return self._by_marker.get(marker, ())

    @cached_property
    def _readings(self) -> Sequence[MarkerReading]:
        markers = [name for name, found in self.records.items() if any(map(_is_marker, found))]
        if not markers:
            return ()
        ordinary = {name for name, found in self.records.items() if not all(map(_is_marker, found))}
        return read_markers(markers, ordinary)

    @cached_property
    def _by_name(self) -> Mapping[str, list[MarkerReading]]:
        index: dict[str, list[MarkerReading]] = {}
        for reading in self._readings:
            index.setdefault(reading.name, []).append(reading)
        return index

    @cached_property
    def _by_marker(self) -> Mapping[str, list[str]]:
        index: dict[str, list[str]] = {}
        for reading in self._readings:
            index.setdefault(reading.marker, []).append(reading.name)
        return index


def has_only_markers(record_set: RecordSet) -> bool:
    """Return True for a TXT record set whose values are all ExternalDNS's markers."""
    return _is_marker(record_set) and all(owner_of(value) is not None for value in record_set.values)


def _is_marker(record_set: RecordSet) -> bool:
    return record_set.key.type == "TXT" and bool(owners_in(record_set.values))
