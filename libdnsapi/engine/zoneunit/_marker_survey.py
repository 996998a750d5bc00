"""What plans hand on about ExternalDNS's markers, so that only a complete list causes a look at the whole zone. Pure.

A marker has no item. In stored changes, refusals and the deletion guard, a key without a namespace stands for it.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from libdnsapi.api.dns._marker_report import KeptMarker, MarkerReport
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordKey


def marker_key(name: str) -> ObjectKey:
    """Return the key for the markers at this name, whatever their set identifiers. No RecordSet can have it."""
    return ObjectKey("", name)


def is_marker(key: ObjectKey) -> bool:
    """Return True if a key stands for a marker and not for an item."""
    return not key.namespace


@dataclass(frozen=True)
class MarkerSurvey:
    """One owner's markers at the last complete list, without those that were removed since."""

    report: MarkerReport
    """The Zone's status."""
    open_keys: Mapping[str, tuple[RecordKey, ...]] = field(default_factory=dict)
    """By name: the TXT record sets whose markers are to be removed, now or when nothing is in the way."""
    due: frozenset[str] = frozenset()
    """The names of those that no RecordSet needs. A hold or a confirmation lasts for them until they are gone."""
    lasting: tuple[KeptMarker, ...] = ()
    """The first of the markers that stay, at least until the next complete list."""
    lasting_count: int = 0

    @cached_property
    def open_names(self) -> frozenset[str]:
        """The names in `open_keys`."""
        return frozenset(self.open_keys)
