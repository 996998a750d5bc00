"""Finds the ExternalDNS markers of a name without knowing their prefix or suffix. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from libdnsapi.dns._markers import marked_names, owner_of, owners_in
from libdnsapi.engine.adapter import RecordSet


@dataclass(frozen=True, eq=False)
class MarkerIndex:
    """Belongs to one complete list. The zone is scanned only if somebody asks, and only once."""

    records: Mapping[str, tuple[RecordSet, ...]] = field(default_factory=dict, repr=False)

    def places(self, name: str) -> tuple[str, ...]:
        """Return the names of the markers that may be about this name."""
        return tuple(self._by_name.get(name, ()))

    @cached_property
    def _by_name(self) -> Mapping[str, list[str]]:
        ordinary = {name for name, found in self.records.items() if not all(map(_is_marker, found))}
        index: dict[str, list[str]] = {}
        for place in (name for name, found in self.records.items() if any(map(_is_marker, found))):
            for name in marked_names(place, ordinary):
                index.setdefault(name, []).append(place)
        return index


def has_only_markers(record_set: RecordSet) -> bool:
    """Return True for a TXT record set whose values are all ExternalDNS's markers."""
    return _is_marker(record_set) and all(owner_of(value) is not None for value in record_set.values)


def _is_marker(record_set: RecordSet) -> bool:
    return record_set.key.type == "TXT" and bool(owners_in(record_set.values))
