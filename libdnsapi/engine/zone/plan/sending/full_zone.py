"""Holds back the changes for which a full zone has no room, except for a trial now and then. Pure."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from heapq import nsmallest
from itertools import chain

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.waits import WAITS, WaitCause
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.zone.model.capacity import (
    ZoneCapacity,
    count_growth,
    find_waiting_for_room,
    needs_room,
    waits_for_room,
)
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import ConditionValue, Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, says_nothing_new
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.unsettled import is_served, matching
from libdnsapi.engine.zone.model.work import ZoneWork, paused
from libdnsapi.engine.zone.plan.sending.holds import report_waiting

LARGEST_USERS = 3


def find_resting_names(found: Mapping[str, Sequence[Item]], work: ZoneWork) -> Iterator[str]:
    """Yield the names that only wait for room, and say so. Until they change, only `wake_names` plans them again."""
    for name, items in found.items():
        only_waits = any(map(waits_for_room, items)) and all(item.is_settled or _can_rest(item) for item in items)
        if only_waits and all(says_nothing_new(item, work.items[item.key]) for item in items if item.key in work.items):
            yield name


def _can_rest(item: Item) -> bool:
    return waits_for_room(item) and is_served(item)


def wake_names(snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, *, serving: bool) -> frozenset[str]:
    """Return the names that wait for room, unless their next trial is still to come and nothing else stops them."""
    room, waiting = observation.room, matching(snapshot.unsettled_items, _can_rest)
    may_send = serving and observation.writing is None and not paused(snapshot)
    if may_send and room is not None and room.refused_at <= snapshot.now < room.opens_at and any(waiting):
        work.rest_at = earliest(work.rest_at, room.opens_at)
        return frozenset()
    return frozenset(item.name for item in waiting)


def fit_into_room(
    queue: list[ChangeGroup], observation: Observation, snapshot: ZoneSnapshot, work: ZoneWork
) -> list[ChangeGroup]:
    """Return the changes that may be sent, in their order. Report that the others wait."""
    room = observation.room
    if room is None or not room.refused_at <= snapshot.now < room.ends_at:
        return queue

    # The changes of a growing name are split, so that its edits and deletions need not wait for room.
    parts_by_name = {}
    for group in queue:
        parts_by_name[group.name] = group.parts if needs_room(group, work.state, snapshot.dialect) else (group,)
    parts = list(chain.from_iterable(parts_by_name.values()))
    held = _hold_parts(parts, room, observation, snapshot, work)
    report_waiting((part for part in parts if id(part) in held), snapshot, work, WaitCause.ROOM)

    allowed = []
    for group in queue:
        free = [part for part in parts_by_name[group.name] if id(part) not in held]
        if free:
            allowed.append(group.join_parts(free))
    return allowed


def _hold_parts(
    parts: list[ChangeGroup], room: ZoneCapacity, observation: Observation, snapshot: ZoneSnapshot, work: ZoneWork
) -> set[int]:
    """Return the `id` of each change that must wait. If no trial is due yet, set the time for the next one."""
    dialect = snapshot.dialect
    growing = [part for part in parts if needs_room(part, work.state, dialect)]
    # The provider would refuse an alias or a DS while the record that it needs waits for room.
    missing = _find_missing(parts, growing, observation, snapshot, work)
    blocked = {id(part) for part in parts if not missing.isdisjoint(_find_needs(part, dialect))}
    held = blocked.union(map(id, growing))
    if not growing:
        return held
    if snapshot.now < room.opens_at:
        work.wake_at = earliest(work.wake_at, room.opens_at)
        return held

    unblocked = [part for part in growing if id(part) not in blocked]
    chosen = _choose_new(unblocked or growing, room, dialect)
    return held.difference(map(id, chosen))


def _find_missing(
    parts: list[ChangeGroup],
    growing: list[ChangeGroup],
    observation: Observation,
    snapshot: ZoneSnapshot,
    work: ZoneWork,
) -> set[tuple[str, str]]:
    """Return the names and types that wait for room, as far as one of these changes may need them."""
    missing: set[tuple[str, str]] = set()
    for part in growing:
        missing.update((part.name, type_) for type_ in _find_new_types(part))

    # Resting names wait for room too, but have no change here.
    needed: set[str] = set()
    for part in parts:
        needed.update(name for name, _ in _find_needs(part, snapshot.dialect))
    records = observation.records or {}
    for name, items in at_names(needed, snapshot.objects, snapshot.items).items():
        existing = {record_set.key.type for record_set in records.get(name, ())}
        resting = {item.type for item in items if item.key not in work.items and _can_rest(item)}
        missing.update((name, type_) for type_ in resting - existing)
    return missing


def _find_new_types(part: ChangeGroup) -> set[str]:
    existing = {record_set.key.type for record_set in (*part.before, *part.beside)}
    return {record_set.key.type for record_set in part.after} - existing


def _find_needs(part: ChangeGroup, dialect: Dialect) -> Iterator[tuple[str, str]]:
    """Yield the names and types without which the provider refuses a change."""
    for new in part.after:
        if new.key.type == "DS" and "NS" not in part.types:
            yield part.name, "NS"
        elif not new.values:
            yield from ((name, new.key.type) for name in dialect.targets(new) if name != part.name)


def _choose_new(growing: Sequence[ChangeGroup], room: ZoneCapacity, dialect: Dialect) -> list[ChangeGroup]:
    """Return the first changes that fit, or one as a trial. Namespaces take turns, so that none blocks the trials."""
    chosen = []
    left = room.size
    for part in growing:
        if (growth := count_growth(part, dialect)) <= left:
            chosen.append(part)
            left -= growth
    if chosen:
        return chosen

    smallest: dict[frozenset[str], ChangeGroup] = {}
    for part in sorted(growing, key=lambda part: count_growth(part, dialect)):
        smallest.setdefault(frozenset(affected.namespace for affected in part.affected), part)
    candidates = list(smallest.values())
    turn = max(room.failed_trials - 1, 0)
    return [candidates[turn % len(candidates)]]


def report_full_zone(
    programmed: ConditionValue, snapshot: ZoneSnapshot, results: Mapping[ObjectKey, RecordOutcome]
) -> ConditionValue:
    """Return a served zone's condition, with the largest users if records wait for room. Teams get no copy of it."""
    if not any(find_waiting_for_room(snapshot, results)):
        return programmed
    counts = Counter[str]()
    for ledger_object in snapshot.objects.values():
        counts.update(ledger_object.owned_by_namespace)
    largest = nsmallest(LARGEST_USERS, counts, key=lambda namespace: (-counts[namespace], namespace))
    users = ", ".join(f"{namespace} ({counts[namespace]})" for namespace in largest) or "none"
    return replace(programmed, message=WAITS[WaitCause.ZONE_FULL].message.format(users), cause=WaitCause.ZONE_FULL)
