"""Finds the names of a zone that lie below a name, and those that point to it. Pure."""

from collections.abc import Iterable, Iterator, Mapping

from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.name_order import NameOrder
from libdnsapi.dns.targets import Target, list_all_targets
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import Objects, at_names
from libdnsapi.engine.zone.model.record_sets import Seen
from libdnsapi.rules.ownership.pointers import Pointers

Records = Mapping[str, tuple[RecordSet, ...]]


def read_targets(record_set: RecordSet, dialect: Dialect) -> tuple[Target, ...]:
    """Return the names that a CNAME, MX, SRV, NS or alias points to."""
    key = record_set.key
    return list_all_targets(key.name, key.type, record_set.values, dialect.targets(record_set))


def add_repairs(seen: Seen, items: Iterable[Item]) -> list[RecordSet]:
    """Return the record sets at a name, and what its items are about to write in place of their published ones.

    Somebody may have deleted or changed a published record. What depends on it must not use that moment.
    """
    record_sets = list(seen)
    for item in items:
        is_kept_up = item.facts.mark is not None and item.allowed and not item.leaving and not item.preview
        if is_kept_up and item.desired is not None:
            record_sets.append(item.desired)
    return record_sets


class NameIndex:
    """Belongs to one complete list. Only a team's new record needs it, so each part is built when it is first used."""

    def __init__(self, records: Records | None = None) -> None:
        """Keep the record sets, which later reads of single names update."""
        self._records = {} if records is None else records
        self._pointers: Pointers | None = None
        self._unindexed: set[str] = set()
        """The names that were read since `_pointers` was last used."""
        self._names: NameOrder | None = None

    def note_read(self, found: Records) -> None:
        """Take the new record sets of some names. Call this before they are stored."""
        if self._pointers is not None:
            self._unindexed.update(found)
        if self._names is None:
            return
        for name, record_sets in found.items():
            if record_sets and name not in self._records:
                self._names.add(name)
            elif not record_sets and name in self._records:
                self._names.remove(name)

    def list_names_below(self, top: str) -> Iterator[str]:
        """Yield the names below a name that have records, in DNS order."""
        if self._names is None:
            self._names = NameOrder()
            for name in self._records:
                self._names.add(name)
        return self._names.below(top)

    def find_pointers(
        self, domain: str, dialect: Dialect, objects: Objects, items: Mapping[ObjectKey, Item]
    ) -> Pointers:
        """Return which names point to which, as they are and as a repair would leave them."""
        if self._pointers is None:
            self._pointers = Pointers(domain)
            self._unindexed = {*self._records, *(item.name for item in items.values())}
        if not self._unindexed:
            return self._pointers

        items_by_name = at_names(self._unindexed, objects, items)
        for name in self._unindexed:
            targets: list[Target] = []
            for record_set in add_repairs(self._records.get(name, ()), items_by_name.get(name, ())):
                targets += read_targets(record_set, dialect)
            self._pointers.put(name, targets)
        self._unindexed = set()
        return self._pointers
