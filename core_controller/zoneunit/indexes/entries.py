"""Reads items and status entries of a unit's ledger objects for one pass; each object is split once.

An object is split into JSON entries by claim and by name, and only the entries that are asked for become models. So one
changed claim costs two models, not those of the hundred that share its object.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, KeysView

import orjson

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.indexes.caches import BY_CLAIM, BY_UNIT, BY_UNIT_AND_NAME, CoreCaches, unit_and_name
from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.ledger.documents import claim_key, entries, number_at, object_at
from libdnsapi.ledger.edits import LedgerRef


class LedgerEntries:
    """The items and status entries of one unit. Each ledger object is read from the cache at its first use."""

    def __init__(self, caches: CoreCaches, unit: ObjectKey) -> None:
        """Store the caches. Objects are read later, on demand."""
        self._caches = caches
        self._unit = unit
        self._objects: dict[LedgerRef, _SplitObject] = {}
        self._foreign = caches.usages.foreign(unit)

    def of_name(self, name: str) -> tuple[PlacedItem, ...]:
        """Return the items of an owner name, the ZoneUnit's first."""
        found = self._indexed(BY_UNIT_AND_NAME, unit_and_name(self._unit, name))
        return tuple(placed for ledger in found for placed in ledger.of_name(name))

    def of_claim(self, claim: ObjectKey) -> tuple[PlacedItem, ...]:
        """Return a RecordSet's item and status entry from each ledger object that has either."""
        places = (ledger.of_claim(claim) for ledger in self._indexed(BY_CLAIM, str(claim)))
        return tuple(placed for placed in places if placed is not None)

    def all(self) -> Iterator[PlacedItem]:
        """Yield every entry of the unit."""
        for ledger in self._whole():
            for claim in ledger.claims():
                placed = ledger.of_claim(claim)
                if placed is not None:
                    yield placed

    def names(self) -> KeysView[str]:
        """Return every owner name in the ledger, object by object."""
        return dict.fromkeys(name for ledger in self._whole() for name in ledger.names()).keys()

    def _whole(self) -> Iterator[_SplitObject]:
        refs = [LedgerRef(self._unit)]
        refs += [LedgerRef(key, is_slice=True) for key in self._caches.slices.by_index(BY_UNIT, str(self._unit))]
        return self._read(refs)

    def _indexed(self, index: str, value: str) -> Iterator[_SplitObject]:
        refs = [LedgerRef(key) for key in self._caches.units.by_index(index, value)]
        refs += [LedgerRef(key, is_slice=True) for key in self._caches.slices.by_index(index, value)]
        return self._read(ref for ref in refs if self._caches.usages.has(self._unit, ref))

    def _read(self, refs: Iterable[LedgerRef]) -> Iterator[_SplitObject]:
        for ref in refs:
            known = self._objects.get(ref)
            if known is None:
                raw = (self._caches.slices if ref.is_slice else self._caches.units).raw(ref.key)
                if raw is None:
                    continue
                known = self._objects[ref] = _SplitObject(ref, raw, foreign=ref in self._foreign)
            yield known


class _SplitObject:
    """One ledger object, split into entries."""

    def __init__(self, ref: LedgerRef, raw: bytes, *, foreign: bool) -> None:
        """Parse a ledger object's JSON, and index its items and status entries."""
        document: JsonObject = orjson.loads(raw)
        self._ref, self._foreign = ref, foreign
        observed = number_at(object_at(document, "status"), "observedGeneration")
        self._unobserved = observed != number_at(object_at(document, "metadata"), "generation")
        self._items = {claim_key(entry): entry for entry in entries(document, "spec")}
        self._statuses = {claim_key(entry): entry for entry in entries(document, "status")}
        self._by_name: dict[str, list[ObjectKey]] = defaultdict(list)
        for key, entry in self._items.items():
            self._by_name[str(entry.get("name"))].append(key)
        self._placed: dict[ObjectKey, PlacedItem] = {}

    def names(self) -> Iterable[str]:
        """Return the DNS names of this ledger object's items."""
        return self._by_name.keys()

    def claims(self) -> set[ObjectKey]:
        """Return the keys of all claims in spec or status."""
        return self._items.keys() | self._statuses.keys()

    def of_name(self, name: str) -> Iterator[PlacedItem]:
        """Yield the items of an owner name."""
        for key in self._by_name.get(name, ()):
            placed = self.of_claim(key)
            if placed is not None:
                yield placed

    def of_claim(self, key: ObjectKey) -> PlacedItem | None:
        """Return a claim's entry. Repeated calls return the same object."""
        known = self._placed.get(key)
        if known is not None:
            return known
        item, status = self._items.get(key), self._statuses.get(key)
        if item is None and status is None:
            return None
        placed = self._placed[key] = PlacedItem(
            self._ref,
            RecordSetItem.model_validate(item) if item is not None else None,
            RecordSetItemStatus.model_validate(status) if status is not None else None,
            self._foreign,
            self._unobserved,
        )
        return placed
