"""Tracks the record sets whose target gives no answer, across all zones of the process.

The engine does this and not core, because only the engine sees the records of strangers.

A missing target dangles at once, so that the warning comes with `Programmed`. But a stranger may have created it since
the last comparison. So one that was never seen is read once more, unless it appears in a ledger first.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import NamedTuple

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.engine.zone.gather.stores import Stores
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.observation import DeletedTargets, Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.observe.referrers import Referrers
from libdnsapi.engine.zone.observe.target_zones import KnownZone, TargetZones, is_wanted
from libdnsapi.engine.zone.plan.warnings.targets import (
    Lookup,
    TargetState,
    TargetZone,
    Trail,
    follow_target,
    stored_warnings,
)

GRACE = timedelta(seconds=2)
"""How long a missing target gets to appear in a ledger. The read after it should end before the warning's Event."""
LONGEST_GRACE = timedelta(minutes=1)
"""How long it gets while its zone keeps changing, as during a large apply."""


@dataclass(slots=True)
class _Suspicion:
    """The missing targets of one owner name, until they are read again."""

    since: datetime
    due_at: datetime


@dataclass(slots=True)
class _Unit:
    dangling: dict[str, DeletedTargets] = field(default_factory=dict)
    """The results by owner name. Most names have none."""
    suspicions: dict[str, _Suspicion] = field(default_factory=dict)
    due: set[str] = field(default_factory=set)
    """The owner names whose targets have changed."""


class _Pointer(NamedTuple):
    """An item that has a record or asks for one, and points to other names."""

    item: Item
    trails: dict[str, Trail]
    """Where each target leads."""
    dangled: tuple[str, ...] | None
    """The targets without an answer at the last check. None stands for the warning of an earlier process."""


class DanglingRecords:
    """Finds records that point to a name without an answer, and adds those targets to each zone's observation."""

    def __init__(self, stores: Stores, enqueue: Callable[[ObjectKey], None]) -> None:
        """Start empty. `enqueue` is called with each unit that has to check its targets, or to read a name."""
        self._enqueue = enqueue
        self._zones = TargetZones(stores, enqueue)
        self._units: dict[ObjectKey, _Unit] = {}
        self._referrers = Referrers()

    def schedule_reads(self, key: ObjectKey, memory: ZoneMemory) -> None:
        """Let a zone's next observation read the missing targets that lie in it."""
        if (known := self._zones.known.get(key)) is not None:
            memory.content.names_in_doubt(known.to_read)
            known.to_read.clear()

    def observe(self, snapshot: ZoneSnapshot, observation: Observation, memory: ZoneMemory) -> Observation:
        """Add the dangling targets of the zone's records to the observation. Names where they changed are replanned."""
        zone = self._note_content(snapshot, observation, memory)
        if zone.records is None:
            return replace(observation, deleted_targets=None)

        unit = self._units[zone.key]
        unit.due.update(name for name, suspicion in unit.suspicions.items() if suspicion.due_at <= snapshot.now)
        fresh, edited = observation.fresh, snapshot.open_names
        names = None if fresh is None or edited is None else edited | unit.due
        items = at_names(names, snapshot.objects, snapshot.items)
        for at_name in items.values():
            for item in at_name:
                if item.leaving and item.facts.mark:
                    memory.content.losses.add(item.name, [item.type])  # an earlier process may have deleted it

        checked = {*items, *self._referrers.names(zone.key)} if names is None else names
        news = [name for name in checked if self._check_name(zone, name, items.get(name, ()), snapshot.now)]
        unit.due.clear()
        memory.content.attention.note_read(news)
        return replace(observation, deleted_targets=unit.dangling, fresh=None if fresh is None else fresh.union(news))

    def find_next_check(self, key: ObjectKey) -> datetime | None:
        """Return when a unit has to look at a missing target again."""
        known = self._zones.known.get(key)
        if known is None or known.zone.records is None:
            return None
        return min((suspicion.due_at for suspicion in self._units[key].suspicions.values()), default=None)

    def note_unserved(self, snapshot: ZoneSnapshot) -> None:
        """Note a unit of another controller."""
        self._note(replace(_zone(snapshot), is_served=False))

    def forget(self, key: ObjectKey) -> None:
        """Forget a deleted unit."""
        for name in self._referrers.names(key):
            self._referrers.put(key, name, set())
        self._units.pop(key, None)
        if (known := self._zones.known.pop(key, None)) is not None:
            self._mark_domain(known.zone)

    def _note_content(self, snapshot: ZoneSnapshot, observation: Observation, memory: ZoneMemory) -> TargetZone:
        """Store what a round knows about its zone, and mark the records that point to its changes."""
        losses = memory.content.losses
        zone = replace(
            _zone(snapshot),
            records=observation.records if memory.lookup.is_managed else None,
            lost=losses.types,
            parents=() if wildcards_cover_empty_names(snapshot.unit.spec.provider.name) else losses.parents,
            alias_targets=snapshot.dialect.targets,
        )
        known = self._note(zone)
        known.snapshot = snapshot
        if changed := losses.take_changed():
            known.changed_at = snapshot.now
            self._mark(zone.key, changed)
        return zone

    def _note(self, zone: TargetZone) -> KnownZone:
        self._units.setdefault(zone.key, _Unit())
        known = self._zones.known.setdefault(zone.key, KnownZone(TargetZone(zone.key, zone.domain)))
        old = known.zone
        known.zone = zone
        if (old.records is None, old.is_served, old.private) != (zone.records is None, zone.is_served, zone.private):
            self._mark_domain(zone)
        return known

    def _mark_domain(self, zone: TargetZone) -> None:
        self._mark(zone.key, (zone.domain, f"*.{zone.domain}"))

    def _mark(self, origin: ObjectKey, changed: Iterable[str]) -> None:
        referrers = {referrer for name in changed for referrer in self._referrers.of(name)}
        for key, name in referrers:
            self._units[key].due.add(name)
        for key in sorted({key for key, _ in referrers} - {origin}):
            self._enqueue(key)

    def _check_name(self, zone: TargetZone, name: str, items: Sequence[Item], now: datetime) -> bool:
        """Check the targets of one owner name. Return True if the result has changed."""
        unit = self._units[zone.key]
        old = unit.dangling.pop(name, {})
        pointers = []
        for item in items:
            if item.targets and (item.facts.mark or is_wanted(item)):
                dangled = old.get(item.key, None if stored_warnings(item) else ())
                pointers.append(_Pointer(item, self._follow_targets(item, zone), dangled))
        self._referrers.put(zone.key, name, _collect_passed_names(pointers))

        self._read_again_when_due(unit, name, pointers, now)
        new = {}
        for item, trails, dangled in pointers:
            found = _list_dangling(trails, dangled)
            if found or stored_warnings(item):  # an empty result ends a stored warning
                new[item.key] = found
        if new:
            unit.dangling[name] = new
        return old != new

    def _follow_targets(self, item: Item, own: TargetZone) -> dict[str, Trail]:
        namespace = item.key.namespace
        return {target.name: follow_target(target, namespace, own, self._zones.list_above) for target in item.targets}

    def _read_again_when_due(self, unit: _Unit, name: str, pointers: Iterable[_Pointer], now: datetime) -> None:
        """Have the targets of an owner name that were never seen read once, after their time."""
        suspicion = unit.suspicions.pop(name, None)
        dead_ends: list[Lookup] = []
        for pointer in pointers:
            for target, trail in pointer.trails.items():
                if trail.state is not TargetState.ABSENT:
                    continue
                dead_ends += trail.dead_ends
                if not _was_dangling(target, pointer.dangled):
                    suspicion = _Suspicion(since=now, due_at=now + GRACE)
        if suspicion is None or not dead_ends:
            return

        if now < suspicion.due_at:
            unit.suspicions[name] = suspicion
        elif self._may_still_come(suspicion, dead_ends, now):
            unit.suspicions[name] = replace(suspicion, due_at=now + GRACE)
        else:
            for dead_end in dead_ends:
                self._zones.read_again(dead_end)

    def _may_still_come(self, suspicion: _Suspicion, dead_ends: Sequence[Lookup], now: datetime) -> bool:
        is_busy = any(self._zones.has_changed_since(dead_end, now - GRACE) for dead_end in dead_ends)
        if is_busy and now < suspicion.since + LONGEST_GRACE:
            return True
        return any(map(self._zones.is_coming, dead_ends))


def _collect_passed_names(pointers: Iterable[_Pointer]) -> set[str]:
    names: set[str] = set()
    for pointer in pointers:
        for trail in pointer.trails.values():
            names.update(trail.names)
    return names


def _was_dangling(target: str, before: tuple[str, ...] | None) -> bool:
    """None stands for the warning of an earlier process, which may be about any target."""
    return before is None or target in before


def _list_dangling(trails: dict[str, Trail], before: tuple[str, ...] | None) -> tuple[str, ...] | None:
    """Return the targets of an item that give no answer.

    Return None if an earlier process has warned about them, and a target's zone is not read yet.
    """
    found = []
    for target, trail in trails.items():
        if trail.state is TargetState.UNREAD and before is None:
            return None
        stays = _was_dangling(target, before) and trail.state is not TargetState.FINE
        is_missing = trail.state in (TargetState.DELETED, TargetState.ABSENT)
        if stays or is_missing:
            found.append(target)
    return tuple(found)


def _zone(snapshot: ZoneSnapshot) -> TargetZone:
    zone = snapshot.unit.spec.zone
    return TargetZone(snapshot.unit.key, zone.domain_name, snapshot.state.private, is_followed=bool(zone.followed))
