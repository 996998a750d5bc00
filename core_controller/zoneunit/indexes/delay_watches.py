"""Queues the names of delayed deletions when a change outside their own status entries affects them."""

from collections.abc import Callable

from core_controller.zoneunit.indexes.caches import BY_CLAIM, CoreCaches
from core_controller.zoneunit.indexes.neighbours import Mark
from libdnsapi.api.deletions.delay import MAX_WAITING
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItemStatus, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CHOSEN_DELETIONS_ANNOTATION, END_DELAY_ANNOTATION, PAUSED_ANNOTATION, RESTORE_ANNOTATION
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.runtime.store import Change


class DelayWatches:
    """Listens to the caches. It marks nothing in a unit without delayed or returned items."""

    def __init__(self, caches: CoreCaches, mark: Mark, mark_all: Callable[[ObjectKey], None]) -> None:
        """Store the caches, and the functions that ask for a pass over some or all names of a unit."""
        self._caches = caches
        self._mark = mark
        self._mark_all = mark_all
        self._full: dict[ObjectKey, frozenset[str]] = {}

    def attach(self) -> None:
        """Register the listeners, after those of `caches.usages`."""
        self._caches.record_sets.add_listener(self._record_set)
        self._caches.zones.add_listener(self._zone)
        self._caches.units.add_listener(self._zone)
        self._caches.units.add_listener(self._ledger)
        self._caches.slices.add_listener(self._ledger)

    def webhook_changed(self) -> None:
        """Queue all waiting deletions, when an outage of the webhook begins or ends."""
        for unit in self._caches.units.keys():  # noqa: SIM118 — a store is no dictionary
            self._mark_delayed(unit)

    def _record_set(self, change: Change[RecordSet]) -> None:
        """Queue a delayed item's DNS name when a RecordSet with the same key asks for another name."""
        claim = change.new or change.old
        if claim is None:
            return
        unit, slices = claim.zone_key, self._caches.slices.by_index(BY_CLAIM, str(claim.key))
        for ref in (LedgerRef(unit), *(LedgerRef(key, is_slice=True) for key in slices)):
            name = self._caches.usages.delayed(unit, ref).get(claim.key)
            if name is not None and name != claim.spec.name:
                self._mark(unit, (name,))

    def _zone(self, change: Change[Zone] | Change[ZoneUnit]) -> None:
        if _decides_due(change.old) != _decides_due(change.new):
            self._mark_delayed(change.key)

    def _mark_delayed(self, unit: ObjectKey) -> None:
        if names := [name for usage in self._caches.usages.of(unit) for name in usage.delays.names.values()]:
            self._mark(unit, names)

    def _ledger(self, change: Change[ZoneUnit] | Change[ZoneUnitSlice]) -> None:
        """Queue the items that await the provider's answer when the ledger's observedGeneration changes."""
        ledger = change.new or change.old
        if ledger is None:
            return
        unit = ledger.unit_key if isinstance(ledger, ZoneUnitSlice) else ledger.key
        names = _awaiting_answers(ledger)
        if names and (observed := _observed(ledger)) and observed != _observed(change.old):
            self._mark(unit, names)
        if unit in self._full or any(item.is_delayed for item in ledger.spec.record_sets):
            self._note_full(unit)

    def _note_full(self, unit: ObjectKey) -> None:
        """Queue all names of a unit when a namespace falls below the limit of waiting deletions."""
        waiting = self._caches.usages.count_waiting(unit)
        full = frozenset(namespace for namespace, count in waiting.items() if count >= MAX_WAITING)
        if self._full.pop(unit, frozenset()) - full:
            self._mark_all(unit)
        if full:
            self._full[unit] = full


def _decides_due(found: Zone | ZoneUnit | None) -> tuple[object, ...]:
    if found is None:
        return ()
    target = found.status.zone if isinstance(found, ZoneUnit) else None
    names = (CHOSEN_DELETIONS_ANNOTATION, END_DELAY_ANNOTATION, PAUSED_ANNOTATION, RESTORE_ANNOTATION)
    notes = map(found.metadata.annotations.get, names)
    return (*notes, target is not None and target.held_deletions is not None)


def _awaiting_answers(ledger: ZoneUnit | ZoneUnitSlice) -> list[str]:
    """Return the DNS names to check again when the provider controller has observed a ledger object.

    These are the names of waiting and returned items, except those whose next answer changes their status entry.
    Otherwise each change of one item would cost a decision about all its neighbours.
    """
    items = [item for item in ledger.spec.record_sets if item.is_waiting or item.returned]
    known = {entry.key for entry in ledger.status.record_sets if _has_waiting_record(entry)} if items else ()
    return [item.name for item in items if item.key not in known or item.is_revoked or item.restored is not None]


def _has_waiting_record(entry: RecordSetItemStatus) -> bool:
    has_digest = entry.provider is not None and "digest" in (entry.provider.state or ())
    return has_digest and entry.waits_for is not None and entry.waits_for.cause == WaitCause.DELETION_DELAY


def _observed(ledger: ZoneUnit | ZoneUnitSlice | None) -> int:
    """Return a ledger object's generation if the provider controller has observed it, or 0."""
    generation = ledger.metadata.generation if ledger is not None else 0
    return generation if ledger is not None and ledger.status.observed_generation == generation else 0
