"""Decides about all record sets of one owner name together, because they can conflict.

All changes of a name form one group and go into one batch. When a record type changes or another RecordSet takes over,
the name therefore always has an answer.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, cast

from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns._record_set_key import RecordSetKey
from libdnsapi.engine.adapter import Clashing, Dialect, NameChange, RecordKey, RecordSet
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.zoneunit.plan import outcomes
from libdnsapi.engine.zoneunit.plan._standbys import standby_advice
from libdnsapi.engine.zoneunit.plan._ttls import adjusted
from libdnsapi.engine.zoneunit.plan.outcomes import RecordOutcome, outcome
from libdnsapi.engine.zoneunit.snapshot import ConditionValue, Item, Mark, Rejection, Repeat
from libdnsapi.engine.zoneunit.state import NOTHING, PendingChange, item_hash

if TYPE_CHECKING:
    from libdnsapi.engine.zoneunit.plan._ownership import as_shown as as_shown  # noqa: PLC0414 — moved
    from libdnsapi.engine.zoneunit.plan._ownership import ours_within as ours_within  # noqa: PLC0414 — moved
    from libdnsapi.engine.zoneunit.plan._ownership import owns as owns  # noqa: PLC0414 — moved
    from libdnsapi.engine.zoneunit.plan._ownership import picked as picked  # noqa: PLC0414 — moved
    from libdnsapi.engine.zoneunit.plan._ownership import without as without  # noqa: PLC0414 — moved
    from libdnsapi.engine.zoneunit.plan._pending import busy as busy  # noqa: PLC0414 — moved
    from libdnsapi.engine.zoneunit.plan._pending import decide_busy as decide_busy  # noqa: PLC0414 — moved

Seen = tuple[RecordSet, ...]
MOST_RECORDS = 10
"""Not used any more: our own records are found in record sets of any size."""


@dataclass(frozen=True, slots=True)
class Affected:
    """An item that a change affects, with the type and set identifier of its record set.

    `digest` is of the content after the change; "" means that the item has no record set then.
    """

    namespace: str
    name: str
    digest: str = ""
    type: str = ""
    again: bool = False
    """True if the provider accepted this same content before but does not show it."""
    fingerprints: tuple[bytes, ...] = ()
    """What the change replaces and writes. Set only in a batch that is about to be sent."""
    set_identifier: str = ""
    overwrites: str = ""
    """If the change takes over a record set that differs: a description of that record set for messages."""

    @property
    def set_key(self) -> RecordSetKey:
        """Identifies the record set among those of its name."""
        return RecordSetKey(self.type, self.set_identifier)

    @property
    def key(self) -> ObjectKey:
        """The item's key."""
        return ObjectKey(self.namespace, self.name)

    @property
    def stored(self) -> tuple[bytes, bytes]:
        """The item's entry in a stored change."""
        return item_hash(self.key), bytes.fromhex(self.digest) or NOTHING


@dataclass(frozen=True, slots=True)
class NameContext:
    """The common input for decisions about the names of a zone.

    Items are identified by the keys of their RecordSets.
    """

    now: datetime
    dialect: Dialect
    zone_id: str
    records: Mapping[str, Seen]
    """The provider's record sets by name. A missing name has none."""
    doubtful: frozenset[str] = frozenset()
    """Names that must be read again before a decision."""
    in_flight: Mapping[ObjectKey, tuple[PendingChange, str]] = field(default_factory=dict)
    """For each item with a pending change: that change, and the digest of the content after it ("": deleted)."""
    intents: Mapping[ObjectKey, frozenset[str]] = field(default_factory=dict)
    """The digests that stored changes of an item contain, whether these are complete or not."""
    left: Mapping[ObjectKey, str] = field(default_factory=dict)
    """For each item, the digest after the last accepted change that is complete or listed, or "" if that deleted it."""
    rejections: Mapping[ObjectKey, Rejection] = field(default_factory=dict)
    repeats: Mapping[ObjectKey, Repeat] = field(default_factory=dict)
    """Contents that the provider accepted several times without showing them. They are not sent now."""
    covered: frozenset[str] = frozenset()
    """Short hashes of the items that a restore may adopt if they match (annotation restore: adopt-matching)."""
    leaving: frozenset[ObjectKey] = frozenset()
    """Items whose record sets are deleted with their zone, even if their RecordSets remain."""
    serving: bool = True
    """If False, only deletions are planned. Nothing is created or changed."""
    partial: bool = False
    """True if some items of the ledger are not visible.

    Nothing is deleted then, because another item may own the record.
    """
    denied: ServiceError | None = None
    """The error if the credentials do not allow reading the state of pending changes."""
    quiet: timedelta = timedelta()
    """A change is reported in the status only if it has been pending for this long."""
    in_bulk: frozenset[ObjectKey] = frozenset()
    """Pending items that get no status yet (see `_pacing`)."""
    written: Mapping[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    """The fingerprints of each item's stored changes since its last deletion."""
    deleted: Mapping[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    """For each item with a stored deletion: the fingerprints of those that may not have been applied."""
    read_again: frozenset[str] = frozenset()
    """Names that were read a second time, because an earlier plan did not trust the first read."""
    unseen: Mapping[ObjectKey, PendingChange] = field(default_factory=dict)
    """Each item's last change, if that is over but reads do not show it yet."""
    terminating: frozenset[str] = frozenset()
    """Namespaces that are being deleted."""
    zone_deleting: bool = False
    own_markers: Container[RecordKey] = frozenset()
    """The TXT record sets that come from RecordSets, so that a marker there proves nothing."""
    listed: Container[ObjectKey] = frozenset()
    """Items whose pending change was accepted and is already part of `records`."""
    is_shared: bool = False
    """True if several clusters write to the zone."""
    may_adopt: bool = True
    """False in a shared zone, unless its owner allows adoption."""
    edited_from: Mapping[ObjectKey, str] = field(default_factory=dict)
    """For items with an edit that is not sent yet: the digest of what they had published, if this process saw it."""
    shown: Mapping[ObjectKey, str] = field(default_factory=dict)
    """With `Traits.adjusts_ttl`: the digest of each item's last change, if reads show its values."""
    ignored: Mapping[ObjectKey, str] = field(default_factory=dict)
    """With `Traits.best_effort`: the digest of each item's last change, if it was accepted and had no effect."""

    def observed(self, item: Item) -> RecordSet | None:
        """Return the record set at the provider that can be this item's."""
        return same_set(item, self.records.get(item.name, ()))


@dataclass(frozen=True, slots=True)
class ChangeGroup:
    """All changes of one name. `after` replaces `before`, and `beside` stays.

    `bound` is True if a new record set clashes with an old one, as a CNAME does with an address. The new ones can then
    exist only after the old ones are deleted. It is also True if new members replace all old ones of their group.
    """

    name: str
    before: Seen
    after: Seen
    affected: tuple[Affected, ...]
    beside: Seen = ()
    bound: bool = False
    unbound: frozenset[str] = frozenset()
    """In a bound group: the old types that clash with nothing new."""
    shifts: frozenset[str] = field(default=frozenset(), kw_only=True)
    """The types whose changes move traffic between members, and so are sent or refused together."""

    @property
    def removal(self) -> bool:
        """True if the group only deletes."""
        return not self.after

    @property
    def record_sets(self) -> Seen:
        """All record sets that are deleted or created. Each one counts as a change."""
        return self.before + self.after

    @property
    def change(self) -> NameChange:
        """The change in the form for the provider."""
        return NameChange(self.name, self.before, self.after, self.beside)

    @property
    def gone(self) -> Seen:
        """The record sets in which our records are deleted, without new ones of the same or an excluding type."""
        created = {record_set.key for record_set in self.after if not record_set.handles}
        free = (record_set for record_set in self.before if not self.bound or record_set.key.type in self.unbound)
        return tuple(record_set for record_set in free if record_set.key not in created)

    @property
    def types(self) -> tuple[str, ...]:
        """The changed record types, in order."""
        return tuple(dict.fromkeys(record_set.key.type for record_set in self.record_sets))

    @property
    def set_keys(self) -> tuple[RecordSetKey, ...]:
        """The keys of the changed record sets, in order."""
        return tuple(dict.fromkeys(record_set.key.set_key for record_set in self.record_sets))

    @property
    def parts(self) -> tuple["ChangeGroup", ...]:
        """The changes that are independent of each other: those of one record set, or of one shift."""
        parts: dict[RecordSetKey, list[RecordSetKey]] = {}
        for key in self.set_keys:
            parts.setdefault(RecordSetKey(key.type) if key.type in self.shifts else key, []).append(key)
        return (self,) if len(parts) == 1 or self.bound else tuple(self._part(*keys) for keys in parts.values())

    @property
    def steps(self) -> tuple["ChangeGroup", ...]:
        """The changes of each record set, in an order in which they can be sent one after the other."""
        going = {record_set.key.set_key for record_set in self.before}
        signers = {record_set.key.set_key for record_set in self.after if record_set.key.type == "DS"}
        last = signers if self.bound else signers | {key for key in going if key.type in self.shifts}
        keys = sorted(self.set_keys, key=lambda key: (self.bound and key not in going, key in last))
        return tuple(map(self._part, keys))

    def _part(self, *keys: RecordSetKey) -> "ChangeGroup":
        before = tuple(record_set for record_set in self.before if record_set.key.set_key in keys)
        after = tuple(record_set for record_set in self.after if record_set.key.set_key in keys)
        beside = tuple(record_set for record_set in self.before + self.beside if record_set not in before)
        affected = tuple(each for each in self.affected if each.set_key in keys)
        return ChangeGroup(self.name, before, after, affected, beside, shifts=self.shifts)


@dataclass(slots=True)
class NameDraft:
    """The decisions about one name while they are being made."""

    name: str
    seen: Seen
    outcomes: dict[ObjectKey, RecordOutcome] = field(default_factory=dict)
    deletes: dict[RecordKey, RecordSet] = field(default_factory=dict)
    creates: dict[ObjectKey, RecordSet] = field(default_factory=dict)
    kept: dict[ObjectKey, RecordSet] = field(default_factory=dict)
    """What stays of somebody else's record set after an item's records are removed from it."""
    affected: dict[ObjectKey, Affected] = field(default_factory=dict)
    later: list[ChangeGroup] = field(default_factory=list)
    """Changes that are too large for the same batch and follow later."""
    retry_at: datetime | None = None
    unsure: bool = False
    """True if the decision waits for a second read of the name."""

    @property
    def remaining(self) -> Seen:
        """What stays of the observed record sets."""
        return (*(record_set for record_set in self.seen if record_set.key not in self.deletes), *self.kept.values())

    def of_type(self, type_: str) -> Seen:
        """Return the observed record sets of a type."""
        return tuple(record_set for record_set in self.seen if record_set.key.type == type_)

    def observed(self, item: Item) -> RecordSet | None:
        """Return the record set at the provider that can be this item's."""
        return same_set(item, self.seen)

    def say(self, item: Item, fact: ConditionValue | None, mark: Mark | None = None) -> None:
        """Store the result for an item in the draft."""
        self.outcomes[item.key] = outcome(item, fact, mark=mark)

    def create(self, item: Item, desired: RecordSet, *, again: bool = False, overwrites: str = "") -> None:
        """Plan to create an item's record set, after the deletions at its name."""
        self.creates[item.key] = desired
        self.affected[item.key] = _affected(item, item.digest, again=again, overwrites=overwrites)

    def delete(self, item: Item, observed: RecordSet, *, again: bool = False) -> None:
        """Plan to delete an observed record set for an item."""
        self.deletes[observed.key] = observed
        self.affected.setdefault(item.key, _affected(item, "", again=again))

    def keep(self, item: Item) -> None:
        """Cancel the changes for an item. A deletion that another item needs stays."""
        self.affected.pop(item.key, None)
        self.creates.pop(item.key, None)
        if all(other.set_key != item.set_key for other in self.affected.values()):
            key = RecordKey(item.name, *item.set_key)
            self.deletes.pop(key, None)
            self.kept = {owner: rest for owner, rest in self.kept.items() if rest.key != key}

    def group(self, dialect: Dialect) -> ChangeGroup | None:
        """Return the changes of the name, or None if there are none.

        A record set that needs another type of the same name is deleted before it and created after it.
        """
        before = tuple(sorted(self.deletes.values(), key=lambda record_set: not _depends(record_set, dialect)))
        coming = (*self.kept.values(), *self.creates.values())
        after = tuple(sorted(coming, key=lambda record_set: _depends(record_set, dialect)))
        if not before and not after:
            return None
        old = {record_set.key.type for record_set in before}
        excluded = {
            record_set.key.type for record_set in before if blocked_by(record_set, self.creates.values(), dialect)
        } | self._renewed_groups()
        unbound = frozenset(old - excluded if excluded else ())
        beside = tuple(record_set for record_set in self.seen if record_set.key not in self.deletes)
        affected, shifts = tuple(self.affected.values()), self._shifts(dialect)
        return ChangeGroup(self.name, before, after, affected, beside, bool(excluded), unbound, shifts=shifts)

    def _shifts(self, dialect: Dialect) -> frozenset[str]:
        """Return the types in which a member goes or gets other routing, or a new standby could be left alone."""
        new = [each for each in self.creates.values() if each.key.set_identifier]
        routings = {(each.key, each.routing) for each in new}
        old = (each for each in self.deletes.values() if each.key.set_identifier)
        moved = (each for each in old if (each.key, each.routing) not in routings)
        alone = (each for each in new if standby_advice(each.key.type, (each, *self.seen), dialect))
        return frozenset(each.key.type for each in (*moved, *alone))

    def _renewed_groups(self) -> set[str]:
        """Return the types whose members all go while new ones come. The deletions alone would leave no answer."""
        new = {each.key.type for each in self.creates.values() if each.key.set_identifier}
        if not new:
            return new
        edited = (each for each in self.creates.values() if each.key in self.deletes)
        return new.intersection(key.type for key in self.deletes) - {
            each.key.type for each in (*self.remaining, *edited)
        }


def _depends(record_set: RecordSet, dialect: Dialect) -> bool:
    """Return True if a record set may need another one of its name: DS needs NS, and an alias its target."""
    return record_set.key.type == "DS" or bool(dialect.targets(record_set))


def _affected(item: Item, digest: str, *, again: bool = False, overwrites: str = "") -> Affected:
    return Affected(item.key.namespace, item.key.name, digest, item.type, again, (), item.set_identifier, overwrites)


def is_settled(items: Sequence[Item], seen: Seen, context: NameContext) -> bool:
    """Return True if the name needs no decision: all items are programmed, and the provider shows the same.

    This check is fast, because most names pass it.
    """
    if not seen or (len(items) > 1 and len({item.set_key for item in items}) < len(items)):
        return False
    return all(_is_settled(item, seen, context) for item in items)


def _is_settled(item: Item, seen: Seen, context: NameContext) -> bool:
    desired = item.desired
    if desired is None or item.leaving or not item.allowed or not outcomes.says_programmed(item):
        return False
    if item.key in context.in_flight or item.key in context.leaving or item.name in context.doubtful:
        return False
    mark = item.facts.mark
    if mark is None or mark.zone_id != context.zone_id or mark.record_name != item.name:
        return False
    if context.is_shared and mark.digest != item.digest:
        return False
    record_sets = seen if len(seen) == 1 else in_place_of(item, seen)
    is_there = mark.set_key == item.set_key and len(record_sets) == 1 and record_sets[0].key == desired.key
    if not is_there or not is_as_desired(item, record_sets[0], context):
        return False
    has_ttl = mark.ttl == adjusted(item, record_sets[0], context.dialect)
    return has_ttl and context.dialect.record_set_data(record_sets[0]) in (None, item.facts.data)


def is_as_desired(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if a record set is what the item asks for, or what the provider made of that request."""
    if item.desired is not None and context.dialect.matches(item.desired, observed):
        return True
    ttl, mark = adjusted(item, observed, context.dialect), item.facts.mark
    return ttl is not None and (context.shown.get(item.key) == item.digest or (mark is not None and mark.ttl == ttl))


def programmed_outcome(item: Item, observed: RecordSet, context: NameContext) -> RecordOutcome:
    """Return the result for an item whose record set is `observed` and needs no change."""
    mark = replace(own_mark(item, context, observed), ttl=adjusted(item, observed, context.dialect))
    return outcome(item, outcomes.programmed(item), mark=mark, data=context.dialect.record_set_data(observed))


def own_mark(item: Item, context: NameContext, observed: RecordSet | None = None) -> Mark:
    """Return the ownership mark that the item gets in this zone when `observed` is its record set."""
    mark = item.mark_in(context.zone_id)
    needs_content = context.is_shared or item.restored is not None
    return replace(mark, digest=context.dialect.digest(observed)) if observed and needs_content else mark


def same_set(item: Item, seen: Iterable[RecordSet]) -> RecordSet | None:
    """Return the record set of a name that has the item's key and can be ours."""
    return next((each for each in seen if each.key.set_key == item.set_key and not each.foreign), None)


def in_place_of(item: Item, seen: Iterable[RecordSet]) -> Seen:
    """Return the record sets of the item's type that conflict with it: those with its key or with other routing."""
    return tuple(each for each in seen if each.key.type == item.type and each.key.set_key.conflicts_with(item.set_key))


def simple(record_sets: Iterable[RecordSet]) -> RecordSet | None:
    """Return the record set without a routing policy, unless it can never be ours."""
    return next((r for r in record_sets if not r.key.set_identifier and not r.foreign), None)


def blocked_by(desired: RecordSet, remaining: Iterable[RecordSet], dialect: Dialect) -> RecordSet | None:
    """Return a record set at this name that excludes the desired one, or None."""
    return next((other for other in remaining if clash(desired, other, dialect)), None)


def clash(one: RecordSet, other: RecordSet, dialect: Dialect) -> str:
    """Return why two record sets of one name cannot both exist, or "". Equal keys are one record set."""
    if one.key == other.key:
        return ""
    if hasattr(dialect, "clash"):
        return cast("Clashing", dialect).clash(one, other)
    if one.key.type != other.key.type:
        return "their types exclude each other" if dialect.excludes(other.key.type, one.key.type) else ""
    return "only one has a routing policy" if one.key.set_key.conflicts_with(other.key.set_key) else ""
