"""The record sets that no item owns. Pure."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from heapq import nsmallest

from libdnsapi.api.dns.fields.followers import UnmanagedRecords
from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH
from libdnsapi.api.dns.zoneunit import MAX_TEAM_NAMES
from libdnsapi.api.domains import relative_name
from libdnsapi.api.printable import printable
from libdnsapi.api.status.followers import MAX_EXAMPLES
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.rules.access.team_names import read_team_pattern
from libdnsapi.rules.ownership.unmanaged_filter import build_filter

_LONGEST_NAME = 253
"""What the status can hold. A provider may list a longer text, because it escapes odd characters."""


@dataclass(frozen=True)
class Unowned:
    """These record sets by name. Plans pass the same object on until something changes or all names are decided."""

    domain: str
    by_name: Mapping[str, tuple[RecordSet, ...]]
    ledger_uid: str = field(default="", kw_only=True)
    markers: Mapping[RecordKey, str] = field(default_factory=dict, kw_only=True)
    """For those that ExternalDNS has marked: the name of a marker."""

    def __iter__(self) -> Iterator[RecordSet]:
        """Yield all record sets."""
        for at_name in self.by_name.values():
            yield from at_name

    @cached_property
    def stored_filter(self) -> str:
        """The form from which core learns whether a name may have one."""
        keys = (record_set.key for record_set in self)
        relative = ((relative_name(key.name, self.domain), str(key.type), key.set_identifier) for key in keys)
        return build_filter(self.ledger_uid, relative)

    @cached_property
    def report(self) -> UnmanagedRecords:
        """The form for the status."""
        keys = [record_set.key for record_set in self]
        titles = (f"{relative_name(key.name, self.domain)} {key.type} {key.set_identifier}".rstrip() for key in keys)
        examples = tuple(printable(title)[:WARNING_MAX_LENGTH] for title in nsmallest(MAX_EXAMPLES, titles))
        return UnmanagedRecords(count=len(keys), examples=examples or None)

    def list_team_names(self, patterns: tuple[str, ...]) -> tuple[str, ...]:
        """Return the first relative names that patterns with placeholders cover. Wildcards in their place go first."""
        if patterns not in self._team_names:
            self._team_names[patterns] = self._find_team_names(patterns)
        return self._team_names[patterns]

    @cached_property
    def _team_names(self) -> dict[tuple[str, ...], tuple[str, ...]]:
        """The results so far, so that a change of another record does not cost a look at all of these."""
        return {}

    def _find_team_names(self, texts: tuple[str, ...]) -> tuple[str, ...]:
        patterns = [read_team_pattern(text) for text in texts]
        wildcards = []
        others = []
        for full_name in self.by_name:
            name = printable(relative_name(full_name, self.domain))[:_LONGEST_NAME]
            if any(pattern.list_keys_beside(name) for pattern in patterns):
                wildcards.append(name)
            elif any(pattern.read_team(name) for pattern in patterns):
                others.append(name)
        return (*sorted(wildcards), *nsmallest(MAX_TEAM_NAMES, others))[:MAX_TEAM_NAMES]
