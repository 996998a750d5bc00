"""Finds the hosts that a record without an address may take away from a wildcard. Pure."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping

from libdnsapi.dns._wildcards import ADDRESS_TYPES, ancestors, find_covering_wildcard, host_of
from libdnsapi.engine.adapter import RecordSet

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
        self.hosts = {host for host in self.below if find_covering_wildcard(host, records)}

    def note_changes(self, names: Iterable[str], records: Records) -> None:
        """Take the names that have just got their first record, or lost their last."""
        affected, affects_all = set[str](), False
        for name in names:
            affects_all |= name.startswith("*.") or name in self.below
            affected.update(ancestors(name))
            self.below.note_name(name, has_records=name in records)
        affected.update(self.below if affects_all else ())
        self.hosts -= affected
        self.hosts.update(host for host in affected if host in self.below and find_covering_wildcard(host, records))


class HostIndex:
    """The names of a zone that are about a host and give it no address, such as `_verify.shop`."""

    def __init__(self, records: Records | None = None) -> None:
        """Index the record sets of a whole zone."""
        self.names: dict[str, set[str]] = {}
        """These names by their host."""
        self._hosts_below: dict[str, set[str]] = {}
        """These hosts by each name above them."""
        self.uncovered: UncoveredHosts | None = None
        """Kept only for a leader or follower, and with `spec.activePassive`."""
        for name, record_sets in (records or {}).items():
            self._put(name, _types(record_sets))

    def note_read(self, old: Records, found: Records) -> set[str]:
        """Take the new record sets of some names. Return the names whose warning about a wildcard may change."""
        affected: set[str] = set()
        for name, record_sets in found.items():
            if (types := _types(record_sets)) == _types(old.get(name, ())):
                continue
            host = host_of(name)
            was_indexed = host in self.names
            self._put(name, types)
            if was_indexed or host in self.names:
                affected.update(self.names.get(host, ()))
                affected.update(_find_wildcards_above(host, old))

            # A name, and a wildcard directly below it, decide which wildcard would answer for the hosts below it.
            top = name.removeprefix("*.")
            if top in self._hosts_below:
                for host_below in self._hosts_below[top]:
                    affected.update(self.names[host_below])
                affected.update(_find_wildcards_above(name, old))
        return affected

    def _put(self, name: str, types: Collection[str]) -> None:
        host = host_of(name)
        if types and (host != name or ADDRESS_TYPES.isdisjoint(types)):
            if host not in self.names:
                self._add_host(host)
            self.names[host].add(name)
        elif host in self.names:
            self.names[host].discard(name)
            if not self.names[host]:
                self._remove_host(host)

    def _add_host(self, host: str) -> None:
        self.names[host] = set()
        for above in ancestors(host):
            self._hosts_below.setdefault(above, set()).add(host)

    def _remove_host(self, host: str) -> None:
        del self.names[host]
        for above in ancestors(host):
            self._hosts_below[above].discard(host)
            if not self._hosts_below[above]:
                del self._hosts_below[above]


def _find_wildcards_above(name: str, records: Records) -> list[str]:
    wildcards = (f"*.{above}" for above in ancestors(name))
    return [wildcard for wildcard in wildcards if wildcard in records]


def _types(record_sets: Iterable[RecordSet]) -> set[str]:
    return {record_set.key.type for record_set in record_sets}
