"""Notes the names that changed in a follower or its leader, and the evidence that a ledger shows only briefly."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime

from core_controller.followers.endings import Endings, update_endings
from core_controller.followers.snapshot import Ending, set_key
from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.indexes.caches import BY_PROVIDER, CoreCaches
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome
from core_controller.zoneunit.plan.ownership.decisions import is_released
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.ledger.documents import LedgerState, Pair, changed_names
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.ledger.restores import is_from_backup
from libdnsapi.runtime.store import Change


@dataclass(slots=True)
class FollowerMemory:
    """What the process remembers about one follower. If it is lost, a copy may stay, but none is deleted."""

    changed: dict[str, None] = field(default_factory=dict)
    backlog: list[str] = field(default_factory=list)
    """The rest of a comparison of all names. Changed names go first."""
    basis: object = None
    """The facts about both Zones on which the results of all names depend."""
    leader: ObjectKey | None = None
    endings: dict[str, Endings] = field(default_factory=dict)
    released: dict[str, frozenset[RecordSetKey]] = field(default_factory=dict)
    failed: dict[str, None] = field(default_factory=dict)
    """The names with a failed write."""
    failures: int = 0
    retry_at: datetime | None = None
    report_at: datetime | None = None
    warned: dict[str, None] = field(default_factory=dict)
    """The leader's names whose warnings may change with the next report."""
    read_history_at: tuple[datetime, ...] = ()

    def note(self, record_set: RecordSetSpec, ending: Ending) -> None:
        """Store what became of the leader's record, and mark its name."""
        self.endings[record_set.name] = {**self.endings.get(record_set.name, {}), set_key(record_set): ending}
        self.changed[record_set.name] = None


class FollowerWatches:
    """The listeners of core's caches. For a Zone that neither follows nor is followed, they parse nothing."""

    def __init__(self, caches: CoreCaches, enqueue: Callable[[ObjectKey], None]) -> None:
        """Listen to the caches. `enqueue` queues a follower."""
        self.memories = defaultdict[ObjectKey, FollowerMemory](FollowerMemory)
        self._caches, self._enqueue = caches, enqueue
        caches.zones.add_listener(self._zone)
        caches.record_sets.add_listener(self._record_set)
        caches.units.add_listener(self._ledger)
        caches.slices.add_listener(self._ledger)
        caches.providers.add_listener(self._provider)

    def _zone(self, change: Change[Zone]) -> None:
        new = change.new
        leader = new.leader_key if new is not None else None
        if change.key in self.memories or leader is not None:
            memory = self._mark(change.key)
            memory.leader = memory.leader or leader
        for follower in self._caches.followers_of(change.key):
            memory = self._mark(follower)
            if new is None or change.old is None or change.old.metadata.uid != new.metadata.uid:
                memory.endings.clear()  # records that went with their Zone must stay at the follower

    def _provider(self, change: Change[Provider]) -> None:
        for key in self._caches.zones.by_index(BY_PROVIDER, change.key.name):
            if key in self.memories:
                self._mark(key).basis = None

    def _record_set(self, change: Change[RecordSet]) -> None:
        for claim in filter(None, (change.old, change.new)):
            name = claim.spec.name
            is_retained = claim.metadata.deleting and is_released(claim)
            if claim.zone_key in self.memories or claim.original_key is not None:
                memory = self._mark(claim.zone_key, [name])
                if is_retained and claim.original_key is not None:
                    memory.released[name] = memory.released.get(name, frozenset()) | {set_key(claim.spec)}
            for follower in self._caches.followers_of(claim.zone_key):
                memory = self._mark(follower, [name])
                if is_retained:
                    memory.note(claim.spec, Ending(claim.key, Outcome.RETAINED))

    def _ledger(self, change: Change[ZoneUnit] | Change[ZoneUnitSlice]) -> None:
        if not self.memories:
            return
        ledger = change.new or change.old
        if ledger is None:
            return
        zone = ledger.unit_key if isinstance(ledger, ZoneUnitSlice) else ledger.key
        if zone in self.memories:
            names, _ = changed_names(LedgerState(change.before), LedgerState(change.after))
            self._mark(zone, sorted(names))

        followers = [self._mark(key) for key in self._caches.followers_of(zone)]
        if not followers:
            return
        is_evidence = self._is_evidence(zone, ledger)
        ref = LedgerRef(change.key, is_slice=isinstance(ledger, ZoneUnitSlice))
        for name, old, new in _find_item_changes(ref, LedgerState(change.before), LedgerState(change.after)):
            for memory in followers:
                memory.changed[name] = None
                endings = update_endings(memory.endings.pop(name, {}), old, new)
                if endings and is_evidence:
                    memory.endings[name] = endings

    def _is_evidence(self, leader: ObjectKey, ledger: ZoneUnit | ZoneUnitSlice) -> bool:
        """Return True if the deletions in one of a leader's ledger objects may delete copies."""
        unit = self._caches.units.fitting(leader)
        if unit is None or unit.metadata.deleting:
            return False  # The records that go with their Zone must stay at the follower.
        return not is_from_backup(ledger)  # A deletion that a backup shows may have been undone since.

    def _mark(self, follower: ObjectKey, names: Iterable[str] = ()) -> FollowerMemory:
        memory = self.memories[follower]
        memory.changed.update(dict.fromkeys(names))
        self._enqueue(follower)
        return memory


def _find_item_changes(
    ref: LedgerRef, old_state: LedgerState, new_state: LedgerState
) -> Iterator[tuple[str, PlacedItem | None, PlacedItem | None]]:
    """Yield the owner name, and the versions before and after, of each item that has changed or has a new result."""
    before = old_state.pairs()
    after = new_state.pairs()
    for key in before | after:
        if before.get(key) == after.get(key):
            continue
        old = _placed(ref, before.get(key))
        new = _placed(ref, after.get(key))
        old_name = old.item.name if old and old.item else None
        new_name = new.item.name if new and new.item else None
        if old_name is not None and old_name == new_name:
            yield old_name, old, new
            continue
        # The item has come or gone. It has done both if its RecordSet was created again for another name.
        if old_name is not None:
            yield old_name, old, None
        if new_name is not None:
            yield new_name, None, new


def _placed(ref: LedgerRef, pair: Pair | None) -> PlacedItem | None:
    item, entry = pair or (None, None)
    if item is None:
        return None
    return PlacedItem(
        ref, RecordSetItem.model_validate(item), RecordSetItemStatus.model_validate(entry) if entry else None
    )
