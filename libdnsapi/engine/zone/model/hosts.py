"""Finds the hosts that a record without an address may take away from a wildcard. Pure."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from functools import partial

from libdnsapi.api.status.active_passive import ACTIVE_RECORD_PREFIX
from libdnsapi.dns.wildcards import ADDRESS_TYPES, ancestors, find_covering_wildcard, host_of
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.name_tree import NameTree

Records = Mapping[str, tuple[RecordSet, ...]]


class Parents:
    """The names of a zone that have records below them. They exist, even without records of their own."""

    def __init__(self, names: Iterable[str] = ()) -> None:
        """Index the names that have records."""
        self._counts = Counter(above for name in names for above in ancestors(name))

    def __contains__(self, name: object) -> bool:
        """Return True if a name has records below it."""
        return name in self._counts

    def __iter__(self) -> Iterator[str]:
        """Yield all such names."""
        return iter(self._counts)

    def count_below(self, name: str) -> int:
        """Return how many names below this one have records."""
        return self._counts[name]

    def note_name(self, name: str, *, has_records: bool) -> list[str]:
        """Take a name that has got its first record, or lost its last. Return the parents that come or go with it."""
        changed = []
        for above in ancestors(name):
            was_parent = above in self._counts
            self._counts[above] += 1 if has_records else -1
            if self._counts[above] <= 0:
                del self._counts[above]
            if was_parent != (above in self._counts):
                changed.append(above)
        return changed


class UncoveredHosts:
    """The hosts that a wildcard would answer for, but for the records below them. Providers differ about these."""

    def __init__(self, records: Records) -> None:
        """Index the names of a whole zone."""
        self.below = Parents(records)
        self._tree = NameTree(self.below)
        self.hosts = {host for host in self.below if find_covering_wildcard(host, records)}

    def note_changes(self, names: Iterable[str], records: Records) -> None:
        """Take the names that have just got their first record, or lost their last."""
        affected: set[str] = set()
        for name in names:
            for parent in self.below.note_name(name, has_records=name in records):
                if parent in self.below:
                    self._tree.add(parent)
                else:
                    self._tree.discard(parent)
            affected.update((name, *ancestors(name)))
            affected.update(self._tree.find_below(name.removeprefix("*.")))
        self.hosts -= affected
        self.hosts.update(host for host in affected if host in self.below and find_covering_wildcard(host, records))


class HostIndex:
    """The names of a zone that are about a host and give it no address, such as `_verify.shop`."""

    def __init__(self, records: Records | None = None) -> None:
        """Index the record sets of a whole zone."""
        self.names: dict[str, set[str]] = {}
        """These names by their host."""
        self.active_passive_names: set[str] = set()
        """The names like those of a role's record or a page of receipts. Each plan needs them, but not the others."""
        self._tree = NameTree()
        """These hosts."""
        self.uncovered: UncoveredHosts | None = None
        """Kept only for a leader or follower, and with `spec.activePassive`."""
        for name, record_sets in (records or {}).items():
            self._put(name, _types(record_sets))

    def note_read(self, old: Records, found: Records) -> set[str]:
        """Take the new record sets of some names. Return the names whose warning about a wildcard may change."""
        changed = [name for name in found if _types(found[name]) != _types(old.get(name, ()))]
        hosts = {host_of(name) for name in changed}
        indexed_before = {host for host in hosts if host in self.names}
        for name in changed:
            self._put(name, _types(found[name]))
        indexed_now = {host for host in hosts if host in self.names}

        always_shields = partial(_shields_before_and_after, old=old, found=found)
        affected_hosts = indexed_before | indexed_now
        for name in changed:
            # To the hosts below a name it matters only whether it exists. Of a wildcard, the types matter too.
            came_or_went = bool(found[name]) != bool(old.get(name))
            if came_or_went or name.startswith("*."):
                affected_hosts.update(self._tree.find_below(name.removeprefix("*."), stops_at=always_shields))

        affected: set[str] = set()
        for host in affected_hosts:
            affected.update(self.names.get(host, ()))
            affected.update(_find_wildcards_above(host, old, always_shields))
        return affected

    def find_in_reach(self, wildcard: str, records: Records) -> Iterator[str]:
        """Yield the hosts below a wildcard that no name in between shields from it."""
        return self._tree.find_below(wildcard.removeprefix("*."), stops_at=lambda name: _shields(name, records))

    def _put(self, name: str, types: Collection[str]) -> None:
        if types and name.startswith(ACTIVE_RECORD_PREFIX):
            self.active_passive_names.add(name)
        else:
            self.active_passive_names.discard(name)

        host = host_of(name)
        if types and (host != name or ADDRESS_TYPES.isdisjoint(types)):
            self.names.setdefault(host, set()).add(name)
            self._tree.add(host)
        elif host in self.names:
            self.names[host].discard(name)
            if not self.names[host]:
                del self.names[host]
                self._tree.discard(host)


def _shields(name: str, records: Records) -> bool:
    """Return True if no wildcard further up reaches the hosts below a name: it has records, or its own wildcard."""
    return bool(records.get(name) or records.get(f"*.{name}"))


def _shields_before_and_after(name: str, *, old: Records, found: Records) -> bool:
    """Return True if a read does not change that a name shields the hosts below it."""
    if not _shields(name, old):
        return False
    return any(found.get(own, old.get(own)) for own in (name, f"*.{name}"))


def _find_wildcards_above(host: str, records: Records, stops_at: Callable[[str], bool]) -> Iterator[str]:
    for above in ancestors(host):
        if f"*.{above}" in records:
            yield f"*.{above}"
        if stops_at(above):
            return


def _types(record_sets: Iterable[RecordSet]) -> set[str]:
    return {record_set.key.type for record_set in record_sets}
