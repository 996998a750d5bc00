"""The state about ExternalDNS's markers that one plan passes to the next. Pure.

With it, only a complete list needs a scan of the whole zone. A marker has no item, so stored changes, refusals and the
deletion guard identify it by a key without a namespace.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from libdnsapi.api.dns.fields.marker_report import KeptMarker, MarkerReport
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordKey


def marker_key(name: str) -> ObjectKey:
    """Return the key for the markers at this name, whatever their set identifiers. No RecordSet can have it."""
    return ObjectKey("", name)


def is_marker(key: ObjectKey) -> bool:
    """Return True if a key stands for a marker and not for an item."""
    return not key.namespace


@dataclass(frozen=True, slots=True)
class Marker:
    """A TXT record set that may be an ExternalDNS marker, and the owners that it names. Without owners, it is none."""

    key: RecordKey
    owners: frozenset[str]
    namespaces: frozenset[str] = frozenset()
    """Those of the objects that it was written for."""


@dataclass(frozen=True)
class MarkerSurvey:
    """One owner's markers at the last complete list, without those that were removed since."""

    report: MarkerReport
    """The report for the Zone's status."""
    open_keys: Mapping[str, tuple[RecordKey, ...]] = field(default_factory=dict)
    """By name: the TXT record sets whose markers are to be removed, now or when nothing is in the way."""
    due: frozenset[str] = frozenset()
    """The names whose markers no RecordSet needs. A hold or a confirmation covers them until they are gone."""
    lasting: tuple[KeptMarker, ...] = ()
    """The first of the markers that stay, at least until the next complete list."""
    lasting_count: int = 0
    fallbacks: Mapping[RecordKey, Sequence[RecordKey]] = field(default_factory=dict)
    """For the marker of a record set: where ExternalDNS looks once that marker is gone."""

    @cached_property
    def open_names(self) -> frozenset[str]:
        """The DNS names whose ExternalDNS markers are still to be removed."""
        return frozenset(self.open_keys)
