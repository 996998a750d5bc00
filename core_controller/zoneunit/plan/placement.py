"""Decides which ledger object holds an item: the ZoneUnit first, then the fullest slice with room.

An item stays in its object. Only if an edit would make the object too large, a copy is put elsewhere; the old one goes
once the provider has reported on the copy.
"""

from dataclasses import dataclass, field, replace

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.snapshot import LedgerLimits, ObjectUsage
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.edits import EditLedger, LedgerRef, RemainingCopy, slice_name

STATUS_BYTES = 700
"""Bytes of the provider's status entry of one item, with two conditions: measured and rounded up."""
SLICE_OVERHEAD_BYTES = 600


def item_bytes(item: RecordSetItem) -> int:
    """Return the bytes that an item takes in its object, its future status entry included."""
    return len(item.model_dump_json(by_alias=True, exclude_none=True).encode()) + STATUS_BYTES


@dataclass(slots=True)
class _Edits:
    upserts: dict[ObjectKey, RecordSetItem] = field(default_factory=dict)
    removals: set[ObjectKey] = field(default_factory=set)
    remaining: list[RemainingCopy] = field(default_factory=list)


@dataclass(slots=True)
class ItemPlacement:
    """Collects the edits of one pass and keeps track of the room that is left."""

    unit: ObjectKey
    limits: LedgerLimits
    usages: dict[LedgerRef, ObjectUsage]
    edits: dict[LedgerRef, _Edits] = field(default_factory=dict)

    def place(self, item: RecordSetItem) -> LedgerRef | None:
        """Place a new item; return None if it is too large for any object."""
        if not self.can_hold(item):
            return None
        size = item_bytes(item)
        ref = self._with_capacity(size)
        self._put(ref, item, added=size)
        return ref

    def add(self, ref: LedgerRef, item: RecordSetItem) -> None:
        """Put a new item into this object even if it is full. Use it only for one that replaces another there."""
        self._put(ref, item, added=item_bytes(item))

    def planned(self, ref: LedgerRef, key: ObjectKey) -> RecordSetItem | None:
        """Return the item that this pass writes into an object, or None."""
        return self.edits[ref].upserts.get(key) if ref in self.edits else None

    def find_outcome(self, placed: PlacedItem) -> RecordSetItem | None:
        """Return a stored item as this pass leaves it, or None if the pass removes it."""
        item, edits = placed.item, self.edits.get(placed.ref)
        if item is None or edits is None:
            return item
        return None if item.key in edits.removals else edits.upserts.get(item.key, item)

    def can_hold(self, item: RecordSetItem) -> bool:
        """Return whether an item fits into a ledger object of its own."""
        return item_bytes(item) + SLICE_OVERHEAD_BYTES <= self.limits.object_bytes

    def update(self, placed: PlacedItem, item: RecordSetItem) -> LedgerRef | None:
        """Change an item where it is, or place a copy elsewhere if its object would become too large.

        Only an edited claim moves its item: of two copies the newer generation counts, and a mark (deleted, not
        allowed) does not raise it. Return None if an edited item is too large for any object.
        """
        old = placed.item
        growth = item_bytes(item) - (item_bytes(old) if old is not None else 0)
        is_edit = old is not None and (item.observed_generation or 0) > (old.observed_generation or 0)
        if growth > 0 and is_edit and not self.can_hold(item):
            return None
        usage = self.usages.get(placed.ref)
        crowded = usage is not None and usage.items > 1 and usage.size + growth > self.limits.object_bytes
        if growth > 0 and is_edit and crowded:
            return self.place(item)
        self._put(placed.ref, item, added=growth, new=False)
        return placed.ref

    def remove(self, placed: PlacedItem, successor: PlacedItem | None = None) -> None:
        """Remove an item from its object; `successor` is the copy elsewhere that replaces it, if there is one."""
        if placed.item is None:
            return
        edits = self.edits.setdefault(placed.ref, _Edits())
        if placed.item.key in edits.removals:
            return
        edits.upserts.pop(placed.item.key, None)
        edits.removals.add(placed.item.key)
        if successor is not None:
            edits.remaining.append(RemainingCopy(successor.ref, placed.item.key, successor.generation))
        usage = self.usages.get(placed.ref)
        if usage is not None:
            self.usages[placed.ref] = replace(usage, items=usage.items - 1, size=usage.size - item_bytes(placed.item))

    def actions(self) -> tuple[EditLedger, ...]:
        """Return one edit for each object, the ZoneUnit first. Empty slices lose core's finalizer."""
        ordered = sorted(self.edits.items(), key=lambda pair: (pair[0].is_slice, pair[0].key))
        return tuple(
            EditLedger(
                ref,
                tuple(edits.upserts.values()),
                tuple(sorted(edits.removals)),
                add_finalizer=bool(edits.upserts),
                remove_finalizer=ref.is_slice and self.usages[ref].items <= 0,
                remaining=tuple(edits.remaining),
            )
            for ref, edits in ordered
        )

    def _put(self, ref: LedgerRef, item: RecordSetItem, *, added: int, new: bool = True) -> None:
        edits = self.edits.setdefault(ref, _Edits())
        edits.upserts[item.key] = item
        edits.removals.discard(item.key)
        usage = self.usages[ref]
        self.usages[ref] = replace(usage, items=usage.items + (1 if new else 0), size=usage.size + added)

    def _with_capacity(self, size: int) -> LedgerRef:
        inline = LedgerRef(self.unit)
        if self._has_capacity(inline, size, self.limits.inline):
            return inline
        slices = [ref for ref in self.usages if ref.is_slice and self._has_capacity(ref, size, self.limits.per_slice)]
        if slices:
            return max(slices, key=lambda ref: (self.usages[ref].items, ref.key.name))
        return self._new_slice()

    def _has_capacity(self, ref: LedgerRef, size: int, most: int) -> bool:
        usage = self.usages.get(ref)
        return (
            usage is not None
            and not usage.deleting
            and usage.items < most
            and usage.size + size <= self.limits.object_bytes
        )

    def _new_slice(self) -> LedgerRef:
        taken = {ref.key.name for ref in self.usages}
        index = next(i for i in range(len(taken) + 1) if slice_name(self.unit.name, i) not in taken)
        ref = LedgerRef(ObjectKey(self.unit.namespace, slice_name(self.unit.name, index)), is_slice=True)
        self.usages[ref] = ObjectUsage(ref, 0, 0, SLICE_OVERHEAD_BYTES)
        return ref
