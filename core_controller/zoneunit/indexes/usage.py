"""How full every ledger object is; updated with each change, so that placement reads no objects."""

from collections import Counter
from collections.abc import Mapping

import orjson

from core_controller.zoneunit.facts.object_usage import DelayedItems, ObjectUsage
from libdnsapi.api.dns.fields.protection import WaitingDeletions
from libdnsapi.api.dns.zoneunit import RecordSetItem, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.ledger.lifecycle import ItemState, delay_in, state_of
from libdnsapi.ledger.restores import is_from_backup
from libdnsapi.runtime.store import Change


class Rooms:
    """One small record for each ledger object of all units; listens to both ledger kinds."""

    def __init__(self) -> None:
        """Start with no known ledger objects."""
        self._units: dict[ObjectKey, dict[LedgerRef, ObjectUsage]] = {}
        self._unsorted: set[ObjectKey] = set()
        """The units that have got another object. A large one has thousands, too many to sort in each pass."""
        self._waiting: dict[ObjectKey, Counter[str]] = {}

    def of(self, unit: ObjectKey) -> tuple[ObjectUsage, ...]:
        """Return the usage of a unit's ledger objects: the ZoneUnit first, then the slices by name."""
        usages = self._units.get(unit, {})
        if unit in self._unsorted:
            self._unsorted.remove(unit)
            in_order = sorted(usages, key=lambda ref: (ref.is_slice, ref.key))
            usages = self._units[unit] = {ref: usages[ref] for ref in in_order}
        return tuple(usages.values())

    def count_waiting(self, unit: ObjectKey) -> Mapping[str, int]:
        """Return how many records of each namespace wait for their delayed deletion."""
        return dict(self._waiting.get(unit, {}))

    def has(self, unit: ObjectKey, ref: LedgerRef) -> bool:
        """Return whether a ledger object belongs to a unit."""
        return ref in self._units.get(unit, {})

    def delayed(self, unit: ObjectKey, ref: LedgerRef) -> Mapping[ObjectKey, str]:
        """Return the owner names of a ledger object's delayed items."""
        usage = self._units.get(unit, {}).get(ref)
        return usage.delays.names if usage is not None else {}

    def foreign(self, unit: ObjectKey) -> frozenset[LedgerRef]:
        """Return the slices of another ZoneUnit of the same name, which may be gone, and objects from a backup."""
        usages = self._units.get(unit, {})
        itself = usages.get(LedgerRef(unit))
        own_uids = ("", itself.uid if itself is not None else "")
        return frozenset(ref for ref, usage in usages.items() if usage.from_backup or usage.owner_uid not in own_uids)

    def note_unit(self, change: Change[ZoneUnit]) -> None:
        """Update the usage of a ZoneUnit that was created, changed or deleted."""
        ref = LedgerRef(change.key)
        self._set(change.key, ref, _room(ref, change))

    def note_slice(self, change: Change[ZoneUnitSlice]) -> None:
        """Update the usage of a slice that was created, changed or deleted."""
        ref = LedgerRef(change.key, is_slice=True)
        known = change.new or change.old
        if known is not None:
            self._set(known.unit_key, ref, _room(ref, change))

    def _set(self, unit: ObjectKey, ref: LedgerRef, usage: ObjectUsage | None) -> None:
        usages = self._units.setdefault(unit, {})
        old = usages.get(ref)
        self._update_waiting(unit, old, usage)
        if usage is None:
            usages.pop(ref, None)
        else:
            usages[ref] = usage
            if old is None:
                self._unsorted.add(unit)
        if not usages:
            del self._units[unit]
            self._unsorted.discard(unit)

    def _update_waiting(self, unit: ObjectKey, old: ObjectUsage | None, new: ObjectUsage | None) -> None:
        waiting = self._waiting.pop(unit, None) or Counter[str]()
        if new is not None:
            waiting.update(new.delays.namespaces)
        if old is not None and old.delays.namespaces:
            waiting -= Counter(old.delays.namespaces)  # this also drops the namespaces that reach zero
        if waiting:
            self._waiting[unit] = waiting


def _room(ref: LedgerRef, change: Change[ZoneUnit] | Change[ZoneUnitSlice]) -> ObjectUsage | None:
    """Return how full a ledger object is, None if it is gone."""
    ledger = change.new
    if ledger is None or change.after is None:
        return None
    items = {item.key for item in ledger.spec.record_sets}
    entries = items | {status.key for status in ledger.status.record_sets}
    meta = ledger.metadata
    return ObjectUsage(
        ref,
        len(items),
        len(entries),
        len(change.after) - _state_bytes(ledger),
        meta.uid,
        meta.resource_version,
        meta.finalizers,
        meta.deleting,
        ledger.owner_uid if isinstance(ledger, ZoneUnitSlice) else "",
        from_backup=is_from_backup(ledger),
        orphans=tuple(sorted(item.key for item in ledger.spec.record_sets if item.orphaned and not item.is_delayed)),
        has_unconfirmed=any(map(_waits_for_operator, ledger.spec.record_sets)),
        delays=_delays(ledger),
        has_reserved=any(item.reserved and not item.is_leaving for item in ledger.spec.record_sets),
        has_undecided=any(item.undecided and not item.is_leaving for item in ledger.spec.record_sets),
        has_kept_disposables=any(map(_fills_disposable_total, ledger.spec.record_sets)),
    )


def _fills_disposable_total(item: RecordSetItem) -> bool:
    return state_of(item) is ItemState.KEPT and bool(item.disposable and item.quotas)


def _delays(ledger: ZoneUnit | ZoneUnitSlice) -> DelayedItems:
    delayed = [(item, delay) for item in ledger.spec.record_sets if (delay := delay_in(item))]
    names = {item.key: item.name for item, _ in delayed}
    gone = {entry.key for entry in ledger.status.record_sets if entry.deletion_completed}
    left = [(item, delay) for item, delay in delayed if item.key not in gone]
    if not left:
        return DelayedItems(names)
    records = {(item.key.namespace, item.name, item.type, item.set_identifier) for item, _ in left}  # a move has two
    summary = WaitingDeletions(
        count=len(records),
        next_due_at=min(delay.due_at for _, delay in left),
        newest_since=max(delay.since for _, delay in left),
    )
    return DelayedItems(names, Counter(record[0] for record in records), summary)


def _waits_for_operator(item: RecordSetItem) -> bool:
    return item.is_unconfirmed and (item.is_leaving or item.is_delayed or bool(item.observed_generation))


def _state_bytes(ledger: ZoneUnit | ZoneUnitSlice) -> int:
    """Return the bytes of the provider's state in a ZoneUnit, which grows and shrinks with the pending changes."""
    output = ledger.status.provider if isinstance(ledger, ZoneUnit) else None
    return len(orjson.dumps(output.state)) if output is not None and output.state else 0
