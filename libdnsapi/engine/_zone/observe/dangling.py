"""Tracks the record sets whose target was deleted, across all zones of the process. It makes no call of its own.

The engine does this and not core, because only the engine sees the records of strangers.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.visibility import ancestors
from libdnsapi.engine._zone.gather.stores import BY_DOMAIN, Stores
from libdnsapi.engine._zone.memory.zone import ZoneMemory
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.ledger import at_names
from libdnsapi.engine._zone.model.observation import DeletedTargets, Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.observe.referrers import Referrers
from libdnsapi.engine._zone.plan.warnings.targets import TargetState, TargetZone, stored_warnings, target_state


@dataclass(slots=True)
class _Unit:
    zone: TargetZone
    deleted: dict[str, DeletedTargets] = field(default_factory=dict)
    """The results by owner name. Most names have none."""
    due: set[str] = field(default_factory=set)
    """The owner names whose targets have changed."""


class DanglingRecords:
    """Finds records that point to a deleted name, and adds those targets to each zone's observation."""

    def __init__(self, stores: Stores, enqueue: Callable[[ObjectKey], None]) -> None:
        """Start empty. `enqueue` is called with each other unit whose targets have changed."""
        self._stores = stores
        self._enqueue = enqueue
        self._units: dict[ObjectKey, _Unit] = {}
        self._referrers = Referrers()

    def observe(self, snapshot: ZoneSnapshot, observation: Observation, memory: ZoneMemory) -> Observation:
        """Add the deleted targets of the zone's records to the observation. Names where they changed are replanned."""
        records = observation.records if memory.lookup.is_managed else None
        unit = self._note(replace(_zone(snapshot), records=records, lost=memory.content.losses.types))
        self._mark(unit.zone.key, memory.content.losses.take_changed())
        if records is None:
            return replace(observation, deleted_targets=None)
        fresh, edited = observation.fresh, snapshot.open_names
        names = None if fresh is None or edited is None else edited | unit.due
        items = at_names(names, snapshot.objects, snapshot.items)
        for item in (item for there in items.values() for item in there if item.leaving and item.facts.mark):
            memory.content.losses.add(item.name, [item.type])  # an earlier process may have deleted it
        checked = {*items, *self._referrers.names(unit.zone.key)} if names is None else names
        news = [name for name in checked if self._check(unit, name, items.get(name, ()))]
        unit.due.clear()
        memory.content.attention.note_read(news)
        return replace(observation, deleted_targets=unit.deleted, fresh=None if fresh is None else fresh.union(news))

    def note_unserved(self, snapshot: ZoneSnapshot) -> None:
        """Note a unit of another controller."""
        self._note(replace(_zone(snapshot), is_served=False))

    def forget(self, key: ObjectKey) -> None:
        """Forget a deleted unit."""
        for name in self._referrers.names(key):
            self._referrers.put(key, name, set())
        if (unit := self._units.pop(key, None)) is not None:
            self._mark_domain(unit.zone)

    def _note(self, zone: TargetZone) -> _Unit:
        unit = self._units.setdefault(zone.key, _Unit(TargetZone(zone.key, zone.domain)))
        old, unit.zone = unit.zone, zone
        if (old.records is None, old.is_served, old.private) != (zone.records is None, zone.is_served, zone.private):
            self._mark_domain(zone)
        return unit

    def _mark_domain(self, zone: TargetZone) -> None:
        self._mark(zone.key, (zone.domain, f"*.{zone.domain}"))

    def _mark(self, origin: ObjectKey, changed: Iterable[str]) -> None:
        referrers = {referrer for name in changed for referrer in self._referrers.of(name)}
        for key, name in referrers:
            self._units[key].due.add(name)
        for key in sorted({key for key, _ in referrers} - {origin}):
            self._enqueue(key)

    def _check(self, unit: _Unit, name: str, items: Sequence[Item]) -> bool:
        """Check the targets of one owner name. Return True if the result has changed."""
        pointing = [item for item in items if item.targets]
        self._referrers.put(unit.zone.key, name, {target.name for item in pointing for target in item.targets})
        old, new = unit.deleted.pop(name, {}), {}
        for item in pointing:
            is_warned = bool(stored_warnings(item))
            found = self._deleted(item, unit.zone, old.get(item.key, None if is_warned else ()))
            if found or is_warned:
                new[item.key] = found
        if new:
            unit.deleted[name] = new
        return old != new

    def _deleted(self, item: Item, own: TargetZone, before: tuple[str, ...] | None) -> tuple[str, ...] | None:
        """Return the deleted DNS names that a ledger item's record set points to.

        Return None if an earlier process has warned about them, and a target's zone is not read yet.
        """
        found = []
        for target in item.targets:
            state = target_state(target, item.key.namespace, own, list(self._above(target.name)))
            if state is TargetState.UNREAD and before is None:
                return None
            was_deleted = before is None or target.name in before
            if state is TargetState.DELETED or (was_deleted and state is not TargetState.FINE):
                found.append(target.name)
        return tuple(found)

    def _above(self, name: str) -> Iterator[TargetZone]:
        for domain in (name, *ancestors(name)):
            for key in self._stores.units.by_index(BY_DOMAIN, domain):
                yield self._units[key].zone if key in self._units else TargetZone(key, domain)


def _zone(snapshot: ZoneSnapshot) -> TargetZone:
    zone = snapshot.unit.spec.zone
    return TargetZone(snapshot.unit.key, zone.domain_name, snapshot.state.private, is_followed=bool(zone.followed))
