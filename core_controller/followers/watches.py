"""Notes the names that changed in a follower or its leader, and the evidence that a ledger shows only briefly."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import datetime

from core_controller.followers.endings import Endings, after_change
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
from libdnsapi.dns._record_set_key import RecordSetKey
from libdnsapi.ledger._restores import is_from_backup
from libdnsapi.ledger.documents import LedgerState, Pair, changed_names
from libdnsapi.ledger.edits import LedgerRef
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
        if change.key in self.memories or (new is not None and new.leader_key is not None):
            memory = self._mark(change.key)
            memory.leader = memory.leader or (new.leader_key if new is not None else None)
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
            name, is_retained = claim.spec.name, claim.metadata.deleting and is_released(claim)
            if claim.zone_key in self.memories or claim.original_key is not None:
                memory = self._mark(claim.zone_key, [name])
                if is_retained and claim.original_key is not None:
                    memory.released[name] = memory.released.get(name, frozenset()) | {set_key(claim.spec)}
            for follower in self._caches.followers_of(claim.zone_key):
                memory = self._mark(follower, [name])
                if is_retained:
                    memory.note(claim.spec, Ending(claim.key, Outcome.RETAINED))

    def _ledger(self, change: Change[ZoneUnit] | Change[ZoneUnitSlice]) -> None:
        if not self.memories or (known := change.new or change.old) is None:
            return
        ref = LedgerRef(change.key, is_slice=isinstance(known, ZoneUnitSlice))
        zone = known.unit_key if isinstance(known, ZoneUnitSlice) else known.key
        if zone in self.memories:
            self._mark(zone, sorted(changed_names(LedgerState(change.before), LedgerState(change.after))[0]))
        if not (followers := [self._mark(key) for key in self._caches.followers_of(zone)]):
            return
        unit = self._caches.units.fitting(zone)
        is_evidence = unit is not None and not unit.metadata.deleting and not is_from_backup(known)
        before, after = LedgerState(change.before).pairs(), LedgerState(change.after).pairs()
        for key in (key for key in before | after if before.get(key) != after.get(key)):
            old, new = _placed(ref, before.get(key)), _placed(ref, after.get(key))
            for name in dict.fromkeys(one.item.name for one in (old, new) if one and one.item):
                here = [one if one and one.item and one.item.name == name else None for one in (old, new)]
                for memory in followers:
                    memory.changed[name] = None
                    if (endings := after_change(memory.endings.pop(name, {}), *here)) and is_evidence:
                        memory.endings[name] = endings

    def _mark(self, follower: ObjectKey, names: Iterable[str] = ()) -> FollowerMemory:
        memory = self.memories[follower]
        memory.changed.update(dict.fromkeys(names))
        self._enqueue(follower)
        return memory


def _placed(ref: LedgerRef, pair: Pair | None) -> PlacedItem | None:
    item, entry = pair or (None, None)
    if item is None:
        return None
    return PlacedItem(
        ref, RecordSetItem.model_validate(item), RecordSetItemStatus.model_validate(entry) if entry else None
    )
