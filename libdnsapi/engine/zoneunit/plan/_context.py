"""Converts between the released maps about stored changes and the engine's `Evidence`."""

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass, field, fields, replace
from datetime import UTC, datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.model.attempts import Attempt, Rejection, Repeat
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.record_sets import Seen, same_set
from libdnsapi.engine._zone.model.state import PendingChange
from libdnsapi.engine._zone.plan.evidence.context import AdoptionRules, ZoneContext
from libdnsapi.engine._zone.plan.evidence.phases import Phase, Write
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine._zone.plan.evidence.writes import Evidence
from libdnsapi.engine.adapter import Dialect, RecordKey, RecordSet
from libdnsapi.engine.errors import ServiceError

_ANY_CHANGE = PendingChange(submitted_at=datetime.min.replace(tzinfo=UTC))
"""A placeholder change, because most maps of the released interface do not say which change they describe."""


@dataclass(frozen=True, slots=True)
class NameContext:
    """The common input for decisions about the names of a zone.

    Items are identified by the keys of their RecordSets.
    """

    now: datetime
    dialect: Dialect
    zone_id: str
    records: Mapping[str, Seen]
    doubtful: frozenset[str] = frozenset()
    in_flight: Mapping[ObjectKey, tuple[PendingChange, str]] = field(default_factory=dict)
    intents: Mapping[ObjectKey, frozenset[str]] = field(default_factory=dict)
    left: Mapping[ObjectKey, str] = field(default_factory=dict)
    rejections: Mapping[ObjectKey, Rejection] = field(default_factory=dict)
    repeats: Mapping[ObjectKey, Repeat] = field(default_factory=dict)
    covered: frozenset[str] = frozenset()
    leaving: frozenset[ObjectKey] = frozenset()
    serving: bool = True
    partial: bool = False
    denied: ServiceError | None = None
    quiet: timedelta = timedelta()
    in_bulk: frozenset[ObjectKey] = frozenset()
    written: Mapping[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    deleted: Mapping[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    read_again: frozenset[str] = frozenset()
    unseen: Mapping[ObjectKey, PendingChange] = field(default_factory=dict)
    terminating: frozenset[str] = frozenset()
    zone_deleting: bool = False
    own_markers: Container[RecordKey] = frozenset()
    listed: Container[ObjectKey] = frozenset()
    is_shared: bool = False
    may_adopt: bool = True
    edited_from: Mapping[ObjectKey, str] = field(default_factory=dict)
    shown: Mapping[ObjectKey, str] = field(default_factory=dict)
    ignored: Mapping[ObjectKey, str] = field(default_factory=dict)
    zone_namespace: str = ""

    def observed(self, item: Item) -> RecordSet | None:
        """Return the record set at the provider that can be this item's."""
        return same_set(item, self.records.get(item.name, ()))


@dataclass(slots=True)
class StoredChanges:
    """What the stored changes say about each item. Contents are digests, "" means deleted."""

    in_flight: dict[ObjectKey, tuple[PendingChange, str]] = field(default_factory=dict)
    intents: dict[ObjectKey, frozenset[str]] = field(default_factory=dict)
    left: dict[ObjectKey, str] = field(default_factory=dict)
    written: dict[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    deleted: dict[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    unseen: dict[ObjectKey, PendingChange] = field(default_factory=dict)
    listed: set[ObjectKey] = field(default_factory=set)
    shown: dict[ObjectKey, str] = field(default_factory=dict)
    ignored: dict[ObjectKey, str] = field(default_factory=dict)
    accepted: dict[ObjectKey, frozenset[bytes]] = field(default_factory=dict)

    def note(
        self,
        item: Item,
        change: PendingChange,
        digest: str,
        *,
        over: bool,
        fingerprints: frozenset[bytes] = frozenset(),
        listed: bool = False,
    ) -> None:
        """Add a change. Call this in order of time."""
        phase = _open_phase(change, listed=listed and change.answer.accepts)
        if over:
            phase = Phase.APPLIED if change.answer.accepts else Phase.UNPROVEN
        known = replace(_evidence(self, item.key), accepted=self.accepted.get(item.key))
        store(self, item.key, replace(known.after(Write(change, digest, phase, fingerprints)), last=known.last))


COMMON = {each.name for each in fields(NameContext)} & {each.name for each in fields(ZoneContext)}


def store(maps: StoredChanges, key: ObjectKey, known: Evidence) -> None:
    """Put an item's evidence into the maps."""
    last = known.last
    values = {
        "in_flight": known.open and (known.open.change, known.open.content),
        "intents": known.contents or None,
        "left": known.applied and known.applied.content,
        "written": known.written if known.contents else None,
        "deleted": known.unapplied_deletions if known.has_deletion else None,
        "unseen": known.unseen and known.unseen.change,
        "shown": last.content if last and last.shows_values else None,
        "ignored": last.content if last and last.phase is Phase.IGNORED else None,
        "accepted": known.accepted,
    }
    for name, value in values.items():
        getattr(maps, name).pop(key, None)
        if value is not None:
            getattr(maps, name)[key] = value
    (maps.listed.add if known.open and known.open.phase is Phase.LISTED else maps.listed.discard)(key)


def _open_phase(change: PendingChange, *, listed: bool) -> Phase:
    return (Phase.LISTED if listed else Phase.PENDING) if change.id else Phase.UNANSWERED


def _evidence(maps: NameContext | StoredChanges, key: ObjectKey) -> Evidence:
    pending, left = maps.in_flight.get(key), maps.left.get(key)
    last = Write(
        maps.unseen.get(key, _ANY_CHANGE),
        maps.shown.get(key, maps.ignored.get(key, "")),
        Phase.IGNORED if key in maps.ignored else Phase.UNPROVEN,
        may_appear=key in maps.unseen,
        shows_values=key in maps.shown,
    )
    return Evidence(
        last=last,
        open=Write(*pending, _open_phase(pending[0], listed=key in maps.listed)) if pending else None,
        applied=None if left is None else Write(_ANY_CHANGE, left, Phase.APPLIED),
        contents=maps.intents.get(key, frozenset()),
        written=maps.written.get(key, frozenset()),
        has_deletion=key in maps.deleted,
        unapplied_deletions=maps.deleted.get(key, frozenset()),
    )


def context_for(items: Iterable[Item], old: NameContext) -> ZoneContext:
    """Return the engine's context for decisions about these items."""
    # The maps forget what was written before a deletion. The declared content stands in for it.
    keys = {item.key: old.intents.get(item.key, frozenset()) | {item.digest} for item in items}
    return ZoneContext(
        **{name: getattr(old, name) for name in COMMON},
        stale_names=old.doubtful,
        evidence={key: replace(_evidence(old, key), all_contents=contents) for key, contents in keys.items()},
        attempts={
            key: Attempt(old.rejections.get(key), old.repeats.get(key), old.edited_from.get(key)) for key in keys
        },
        adoption=AdoptionRules(old.may_adopt, old.covered, old.own_markers, zone_namespace=old.zone_namespace),
    )


def state_for(item: Item, observed: RecordSet | None, old: NameContext) -> RecordState:
    """Return the state of an item, as if the provider showed this record set."""
    return replace(context_for([item], old).state_of(item), observed=observed)


def states_for(items: Iterable[Item], seen: Seen, old: NameContext) -> list[RecordState]:
    """Return the states of a name's items, as if the provider showed these record sets."""
    return [replace(state_for(item, same_set(item, seen), old), seen=seen) for item in items]
