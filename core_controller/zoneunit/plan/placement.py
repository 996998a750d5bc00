"""Decides which ledger object holds an item: the ZoneUnit first, then the fullest slice with room.

An item stays in its object. Only if an edit would make the object too large, a copy is put elsewhere; the old one goes
once the provider has reported on the copy. So the limits on the number of items apply only to new items: an object that
was filled under higher limits keeps what it has.
"""

from dataclasses import dataclass, field, replace
from typing import NamedTuple

from core_controller.zoneunit.facts.object_usage import ObjectUsage
from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.snapshot import LedgerLimits
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.ledger.edits import EditLedger, LedgerRef, RemainingCopy, slice_name

STATUS_BYTES = 700
"""Bytes of the provider's status entry of one item, with two conditions: measured and rounded up."""
SLICE_OVERHEAD_BYTES = 600


class ItemLimits(NamedTuple):
    """How many items a ZoneUnit takes, and how many a slice."""

    inline: int
    per_slice: int


FOR_BUILT_IN = ItemLimits(inline=20, per_slice=25)
"""An edit rewrites the ZoneUnit and its slice several times, and the API server's work grows with their size."""
FOR_OTHERS = ItemLimits(inline=100, per_slice=100)
"""The specification has no slices, so another project's controller may see only the items of the ZoneUnit."""


def choose_defaults(zone_class: ZoneClass | None) -> ItemLimits:
    """Return the limits for the Zones of a class, where core's settings name none."""
    if zone_class is None:
        return FOR_OTHERS
    provider = zone_class.spec.provider.name
    is_built_in = any(row.group == provider for row in BUILT_IN)
    # Another project's controller may serve a built-in Provider under its own name.
    has_our_controller = zone_class.spec.controller_name.startswith(f"{provider}/")
    return FOR_BUILT_IN if is_built_in and has_our_controller else FOR_OTHERS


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
    defaults: ItemLimits = FOR_OTHERS
    edits: dict[LedgerRef, _Edits] = field(default_factory=dict)
    _open_slices: set[LedgerRef] | None = None
    """The slices that may have room, once an item needs one. Most of a large zone's thousands of slices are full."""
    _next_index: int = 0
    """The slice names with a lower index are taken."""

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
            if placed.ref.is_slice and self._open_slices is not None:
                self._open_slices.add(placed.ref)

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
        if self._has_capacity(inline, size):
            return inline

        if self._open_slices is None:
            self._open_slices = {ref for ref in self.usages if ref.is_slice and self._takes_items(ref)}
        slices = [ref for ref in self._open_slices if self._has_capacity(ref, size)]
        if slices:
            return max(slices, key=lambda ref: (self.usages[ref].items, ref.key.name))
        created = self._new_slice()
        self._open_slices.add(created)
        return created

    def _has_capacity(self, ref: LedgerRef, size: int) -> bool:
        return self._takes_items(ref) and self.usages[ref].size + size <= self.limits.object_bytes

    def _takes_items(self, ref: LedgerRef) -> bool:
        usage = self.usages.get(ref)
        return usage is not None and not usage.deleting and usage.items < self._find_item_limit(ref)

    def _find_item_limit(self, ref: LedgerRef) -> int:
        if ref.is_slice:
            return self.defaults.per_slice if self.limits.per_slice is None else self.limits.per_slice
        return self.defaults.inline if self.limits.inline is None else self.limits.inline

    def _new_slice(self) -> LedgerRef:
        while True:
            name = slice_name(self.unit.name, self._next_index)
            self._next_index += 1
            ref = LedgerRef(ObjectKey(self.unit.namespace, name), is_slice=True)
            if ref not in self.usages:
                self.usages[ref] = ObjectUsage(ref, 0, 0, SLICE_OVERHEAD_BYTES)
                return ref
