"""The record sets that no item owns. A follower does not get them. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from heapq import nsmallest

from libdnsapi.api._followers import MAX_EXAMPLES
from libdnsapi.api.dns._following import UnmanagedRecords


@dataclass(frozen=True)
class Unowned:
    """Descriptions of these record sets, by name. Plans pass the same object on until something changes."""

    by_name: Mapping[str, frozenset[str]]

    @cached_property
    def report(self) -> UnmanagedRecords:
        """The form for the status."""
        found = [each for at_name in self.by_name.values() for each in at_name]
        return UnmanagedRecords(count=len(found), examples=tuple(nsmallest(MAX_EXAMPLES, found)) or None)
