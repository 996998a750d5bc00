"""Finds the records whose names a placeholder in the Zone's rules gives to another team. A restart finds them again."""

from bisect import bisect_left, insort
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from core_controller.zoneunit.snapshot import NameInUse, NameUse
from libdnsapi.api.dns.zone import NamePattern, Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem, ZoneTargetStatus
from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.api.meta import Namespace, ObjectKey
from libdnsapi.api.status.active_passive import Role
from libdnsapi.rules.access.exceptions import is_excepted
from libdnsapi.rules.access.team_names import NAME_LABEL, TeamPattern, list_team_patterns, read_team_pattern
from libdnsapi.runtime.store import Store

SHOWN = 3
"""How many names the warning has. It has no count, so that a bulk of such records does not rewrite the status."""


class _Entry(NamedTuple):
    """An entry with a placeholder, and the selector of its rule."""

    names: NamePattern
    selector: LabelSelector


class NamesInUse:
    """Valid for one generation of a Zone. After the first look, only the names of each pass are judged again."""

    def __init__(self, zone: Zone, namespaces: Store[Namespace]) -> None:
        """Start with no names."""
        self._zone = zone
        self._namespaces = namespaces
        self._entries: dict[str, list[_Entry]] = {pattern: [] for pattern in list_team_patterns(zone.spec)}
        for rule in zone.spec.allowed_record_sets or ():
            for entry in rule.records:
                if entry.name.pattern in self._entries:
                    self._entries[entry.name.pattern].append(_Entry(entry.name, rule.namespaces.selector))
        self._by_name: dict[str, NameInUse] = {}
        self._ordered: list[NameInUse] = []
        self._reported: tuple[str, ...] = ()
        self._unmanaged: list[NameInUse] = []

    @property
    def has_patterns(self) -> bool:
        """False for a Zone without placeholders, in which there is nothing to find."""
        return bool(self._entries)

    def is_for(self, zone: Zone) -> bool:
        """Return True while the Zone has the same rules."""
        before = self._zone.metadata
        return before.uid == zone.metadata.uid and before.generation == zone.metadata.generation

    def note_items(self, name: str, items: Iterable[RecordSetItem]) -> None:
        """Judge a name by all its ledger items."""
        if old := self._by_name.pop(name, None):
            del self._ordered[bisect_left(self._ordered, old)]
        # What serves a certificate goes within minutes, and a deleted record has nothing to lose.
        lasting = (item for item in items if not (item.acme_tokens or item.is_leaving or item.is_delayed))
        for namespace in {item.record_set_namespace for item in lasting}:
            if new := self._judge(name, self._read_labels(namespace), NameUse.MANAGED):
                self._by_name[name] = new
                insort(self._ordered, new)
                return

    def list_first(self, target: ZoneTargetStatus | None) -> tuple[NameInUse, ...]:
        """Return the first names, wildcards before others, with the unmanaged ones that the provider reports."""
        reported = _list_unmanaged(self._zone, target) if target is not None else ()
        if reported != self._reported:
            self._reported = reported
            judged = (self._judge(name, {}, NameUse.UNMANAGED) for name in reported)
            self._unmanaged = [found for found in judged if found is not None]
        unmanaged = (found for found in self._unmanaged if found.name not in self._by_name)
        return tuple(sorted([*self._ordered[:SHOWN], *unmanaged])[:SHOWN])

    def _judge(self, name: str, holder: Mapping[str, str] | None, use: NameUse) -> NameInUse | None:
        """Return a finding if the rules give this name to a team other than its holder, who has these labels."""
        for text, entries in self._entries.items():
            pattern = read_team_pattern(text)
            if _exposes_wildcard(pattern, entries, name):
                return NameInUse(NameUse.WILDCARD, name)
            if holder is not None and self._gives_away(name, pattern.read_team(name), entries, holder):
                return NameInUse(use, name)
        return None

    def _gives_away(self, name: str, team: Mapping[str, str], entries: list[_Entry], holder: Mapping[str, str]) -> bool:
        is_holders_own = team.items() <= holder.items()
        is_owners_own = team.get(NAME_LABEL) == self._zone.key.namespace
        if is_holders_own or is_owners_own:
            return False
        return any(_may_select(entry.selector, team) and not is_excepted(entry.names, name) for entry in entries)

    def _read_labels(self, namespace: str) -> Mapping[str, str] | None:
        """Return a namespace's labels, or None if it is gone: nobody knows then which team it belonged to."""
        if namespace == self._zone.key.namespace:
            return {}  # it needs no rule, so its labels mean nothing
        found = self._namespaces.fitting(ObjectKey("", namespace))
        return None if found is None else {**found.metadata.labels, NAME_LABEL: namespace}


def _list_unmanaged(zone: Zone, target: ZoneTargetStatus) -> tuple[str, ...]:
    """Return the unmanaged names to judge. Where other clusters publish, only a wildcard is surely no team's own."""
    names = target.unmanaged_team_names or ()
    if zone.spec.active_passive is not None:
        others_publish = target.active_passive is None or target.active_passive.role != Role.ACTIVE
    else:
        others_publish = bool(target.shared)
    if not others_publish:
        return names
    patterns = [read_team_pattern(text) for text in list_team_patterns(zone.spec)]
    return tuple(name for name in names if any(pattern.list_keys_beside(name) for pattern in patterns))


def _exposes_wildcard(pattern: TeamPattern, entries: list[_Entry], name: str) -> bool:
    """Return True if a team could be named like any host of a wildcard. An owner who lists the teams prevents that."""
    for key in pattern.list_keys_beside(name):
        if not all(_lists_values(entry.selector, key) for entry in entries):
            return True
    return False


def _lists_values(selector: LabelSelector, key: str) -> bool:
    has_list = any(term.key == key and term.operator == "In" for term in selector.match_expressions)
    return has_list or key in selector.match_labels


def _may_select(selector: LabelSelector, labels: Mapping[str, str]) -> bool:
    """Return True if a namespace with these labels could get any others that the selector asks for."""
    for key, value in selector.match_labels.items():
        if labels.get(key, value) != value:
            return False
    return all(term.matches(labels) for term in selector.match_expressions if term.key in labels)
