"""Finds the wildcard that answers for a source object's host without a record, and notices when that changes.

The ledger shows the managed names. Of the unmanaged ones core knows only a filter, which misses none.
"""

from collections.abc import Iterable

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.indexes.caches import (
    ABOVE_ITEMS,
    HOSTS_BELOW,
    REFUSED_HOSTS,
    WITH_WILDCARDS,
    CoreCaches,
    is_refused_host,
    unit_and_name,
)
from core_controller.zoneunit.indexes.entries import LedgerEntries
from core_controller.zoneunit.indexes.neighbours import Mark
from core_controller.zoneunit.snapshot import AnsweringWildcard
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import ZoneTargetStatus, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.domains import APEX
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.dns.wildcards import ADDRESS_TYPES, ancestors, find_answering_wildcard
from libdnsapi.ledger.documents import LedgerState, changed_names, object_at
from libdnsapi.rules.ownership.unmanaged_filter import may_have_names_below, may_have_records, may_meet_record
from libdnsapi.rules.warnings.advice import Advice
from libdnsapi.runtime.store import Change


def has_wildcard(caches: CoreCaches, unit: ObjectKey) -> bool:
    """Return True if a ledger has a wildcard that leads to a host."""
    return _count_ledger_objects(caches, WITH_WILDCARDS, str(unit)) > 0


def may_rely_on_wildcard(caches: CoreCaches, unit: ObjectKey) -> bool:
    """Return True if a Zone has a wildcard, and refuses a host. Only then does core need the unmanaged names."""
    return has_wildcard(caches, unit) and caches.record_sets.count(REFUSED_HOSTS, str(unit)) > 0


def _count_ledger_objects(caches: CoreCaches, index: str, value: str) -> int:
    return caches.units.count(index, value) + caches.slices.count(index, value)


class WildcardLookup:
    """The names of one zone, for one pass."""

    def __init__(self, caches: CoreCaches, entries: LedgerEntries, unit: ZoneUnit) -> None:
        """Read nothing yet."""
        self._caches = caches
        self._entries = entries
        self._unit = unit
        self._reported = unit.status.zone or ZoneTargetStatus()
        self._filter = self._reported.unmanaged_filter or ""

    def find(self, host: str) -> AnsweringWildcard | None:
        """Return the managed wildcard that is known to answer for a host."""
        knows_unmanaged_names = self._reported.unmanaged_record_sets == 0 or bool(self._filter)
        if not knows_unmanaged_names:
            return None
        covers_empty_names = wildcards_cover_empty_names(self._unit.spec.provider.name)
        name = find_answering_wildcard(
            host, self._has_records, self._has_names_below, covers_empty_names=covers_empty_names
        )
        # An unmanaged address beside the wildcard's own would answer, too.
        if not name or may_meet_record(self._filter, self._unit.metadata.uid, name, "A"):
            return None

        places = []
        warnings = []
        for place in self._list_places(name):
            if place.item is not None and place.item.type in ADDRESS_TYPES:
                places.append(place)
                warnings += _list_follower_warnings(self._caches.record_sets.fitting(place.item.key))
        return AnsweringWildcard(tuple(places), tuple(warnings)) if places else None

    def _list_places(self, name: str) -> list[PlacedItem]:
        return [place for place in self._entries.of_name(name) if place.item and not is_preview(place.item.adoption)]

    def _has_records(self, name: str) -> bool:
        return bool(self._list_places(name)) or may_have_records(self._filter, self._unit.metadata.uid, name)

    def _has_names_below(self, name: str) -> bool:
        if _count_ledger_objects(self._caches, ABOVE_ITEMS, unit_and_name(self._unit.key, name)):
            return True
        return may_have_names_below(self._filter, self._unit.metadata.uid, name)


def _list_follower_warnings(claim: RecordSet | None) -> list[Advice]:
    """Return the warnings that a follower answers otherwise. No ledger has them."""
    warnings = (claim.status.warnings if claim is not None else None) or ()
    reason = WarningReason.ANSWERS_DIFFER
    return [Advice(reason, warning.message) for warning in warnings if warning.reason == reason]


class WildcardWatch:
    """Marks the hosts without a record whose wildcard changes, or begins or ceases to reach them."""

    def __init__(self, caches: CoreCaches, mark: Mark) -> None:
        """Store the caches."""
        self._caches = caches
        self._mark = mark

    def attach(self) -> None:
        """Register the listeners."""
        self._caches.record_sets.add_listener(self._note_record_set)
        self._caches.units.add_listener(self._note_unit)
        self._caches.slices.add_listener(self._note_slice)

    def _note_record_set(self, change: Change[RecordSet]) -> None:
        claim = change.new or change.old
        if claim is None or not has_wildcard(self._caches, claim.zone_key):
            return
        # Core's own status write causes no pass, but the Zone may have to ask for the unmanaged names now.
        if is_refused_host(change.old) != is_refused_host(change.new):
            self._mark(claim.zone_key, ())
        is_wildcard = claim.spec.name.startswith("*")
        if is_wildcard and _list_follower_warnings(change.old) != _list_follower_warnings(change.new):
            self._mark_hosts(claim.zone_key, [_find_parent(claim.spec.name)])

    def _note_unit(self, change: Change[ZoneUnit]) -> None:
        if not self._has_hosts(change.key):
            return
        old = LedgerState(change.before)
        new = LedgerState(change.after)
        if has_wildcard(self._caches, change.key) and old.unmanaged_names() != new.unmanaged_names():
            self._mark_hosts(change.key, [APEX])
        else:
            self._note_items(change.key, old, new)

    def _note_slice(self, change: Change[ZoneUnitSlice]) -> None:
        known = change.new or change.old
        if known is not None and self._has_hosts(known.unit_key):
            self._note_items(known.unit_key, LedgerState(change.before), LedgerState(change.after))

    def _has_hosts(self, unit: ObjectKey) -> bool:
        return self._caches.record_sets.count(HOSTS_BELOW, unit_and_name(unit, APEX)) > 0

    def _note_items(self, unit: ObjectKey, old: LedgerState, new: LedgerState) -> None:
        changed, _ = changed_names(old, new)
        self._mark_hosts(unit, {_find_parent(name) for name in changed if name.startswith("*")})
        if not has_wildcard(self._caches, unit):
            return

        # Of any other name it matters only whether it exists.
        old_names = _list_names(old)
        new_names = _list_names(new)
        self._mark_hosts(unit, (old_names ^ new_names) - {APEX})

        old_parents = _list_parents(old_names)
        new_parents = _list_parents(new_names)
        for parent in sorted(old_parents ^ new_parents):
            # While another ledger object has a name below it, the thousands of hosts there are not affected.
            own_objects = 1 if parent in new_parents else 0
            if _count_ledger_objects(self._caches, ABOVE_ITEMS, unit_and_name(unit, parent)) == own_objects:
                self._mark_hosts(unit, [parent])

    def _mark_hosts(self, unit: ObjectKey, names: Iterable[str]) -> None:
        """Mark the hosts without a record at these names and below them."""
        claims = self._caches.record_sets
        for name in sorted(names):
            found = map(claims.fitting, claims.by_index(HOSTS_BELOW, unit_and_name(unit, name)))
            if hosts := [claim.spec.name for claim in found if claim is not None]:
                self._mark(unit, hosts)


def _find_parent(name: str) -> str:
    return next(ancestors(name), APEX)


def _list_names(ledger: LedgerState) -> set[str]:
    items = (item for item, _ in ledger.pairs().values() if item is not None)
    return {str(item.get("name")) for item in items if not is_preview(object_at(item, "adoption"))}


def _list_parents(names: Iterable[str]) -> set[str]:
    return set[str]().union(*map(ancestors, names))
