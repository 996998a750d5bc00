"""The planned changes of one owner name. Pure.

They go into one batch. When a record type changes or another RecordSet takes over, the name therefore always has an
answer.
"""

from collections.abc import Container, Iterable
from dataclasses import dataclass, field, replace

from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.engine.adapter import NameChange, RecordKey
from libdnsapi.engine.zone.model.marker_survey import Marker
from libdnsapi.engine.zone.model.record_sets import Seen
from libdnsapi.engine.zone.model.replaced import ReplacedRecord
from libdnsapi.engine.zone.model.state import NOTHING, item_hash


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
    markers: tuple[Marker, ...] = field(default=(), kw_only=True)
    """The markers that the change depends on. It is sent only if a read right before the call shows the same."""
    missing: tuple[RecordKey, ...] = field(default=(), kw_only=True)
    """The record sets that this read must not show either."""
    undoes: tuple[tuple[ObjectKey, str], ...] | None = field(default=None, kw_only=True)
    """If the change puts an old record set back: the items and digests that failed to replace it."""
    unguarded: bool = field(default=False, kw_only=True, compare=False)
    """True if the deletion guard ignores the item."""
    removes: tuple[RecordSetKey, ...] = field(default=(), kw_only=True)
    """Somebody else's record sets of other types that go for this item. The Zone's owner has confirmed each."""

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
    replaced: tuple[ReplacedRecord, ...] = field(default=(), kw_only=True)
    """The old contents to store with the intent. Set only in a batch that is about to be sent."""

    @property
    def puts_back(self) -> bool:
        """True if the group restores what an earlier change has deleted."""
        return any(affected.undoes is not None for affected in self.affected)

    @property
    def other_types(self) -> dict[RecordSetKey, Affected]:
        """The confirmed removals of somebody else's record sets, each with its item."""
        return {key: affected for affected in self.affected for key in affected.removes}

    @property
    def removal(self) -> bool:
        """True if the group only deletes."""
        return not self.after

    @property
    def record_sets(self) -> Seen:
        """All record sets that are deleted or created. Each one counts as a change."""
        return self.before + self.after

    @property
    def markers(self) -> tuple[Marker, ...]:
        """The ExternalDNS markers that the changes depend on."""
        return tuple(marker for affected in self.affected for marker in affected.markers)

    @property
    def missing(self) -> tuple[RecordKey, ...]:
        """The record sets on whose absence the changes depend."""
        return tuple(key for affected in self.affected for key in affected.missing)

    @property
    def change(self) -> NameChange:
        """The change in the form for the provider."""
        return NameChange(self.name, self.before, self.after, self.beside)

    @property
    def gone(self) -> Seen:
        """The record sets in which our records are deleted, without new ones of the same or an excluding type."""
        created = {record_set.key for record_set in self.after if not record_set.handles}
        gone = []
        for record_set in self.before:
            if self.bound and record_set.key.type not in self.unbound:
                continue  # it makes room for a new record set, so the name keeps an answer
            if record_set.key.set_key in self.other_types:
                continue  # it is somebody else's
            if record_set.key not in created:
                gone.append(record_set)
        return tuple(gone)

    @property
    def types(self) -> tuple[str, ...]:
        """The changed record types, in order."""
        return tuple(dict.fromkeys(record_set.key.type for record_set in self.record_sets))

    @property
    def set_keys(self) -> tuple[RecordSetKey, ...]:
        """The keys of the changed record sets, in order."""
        return tuple(dict.fromkeys(record_set.key.set_key for record_set in self.record_sets))

    @property
    def parts(self) -> tuple[ChangeGroup, ...]:
        """The changes that are independent of each other: those of one record set, or of one shift."""
        if self.other_types:
            return (self,)
        parts: dict[RecordSetKey, list[RecordSetKey]] = {}
        for key in self.set_keys:
            parts.setdefault(RecordSetKey(key.type) if key.type in self.shifts else key, []).append(key)
        return (self,) if len(parts) == 1 or self.bound else tuple(self._part(*keys) for keys in parts.values())

    @property
    def steps(self) -> tuple[ChangeGroup, ...]:
        """The changes of each record set, in an order in which they can be sent one after the other."""
        going = {record_set.key.set_key for record_set in self.before}
        signers = {record_set.key.set_key for record_set in self.after if record_set.key.type == "DS"}
        last = signers if self.bound else signers | {key for key in going if key.type in self.shifts}
        keys = sorted(self.set_keys, key=lambda key: (self.bound and key not in going, key in last))
        return tuple(map(self._part, keys))

    @property
    def guarded_part(self) -> ChangeGroup:
        """The group without the deletions that the guard ignores."""
        keys = {affected.set_key for affected in self.affected if affected.unguarded}
        if not keys:
            return self
        # A record set stays guarded if a guarded item has a part in its change.
        keys -= {affected.set_key for affected in self.affected if not affected.unguarded}
        return self.omit_keys(keys.intersection(record_set.key.set_key for record_set in self.gone))

    def omit_keys(self, keys: Container[RecordSetKey]) -> ChangeGroup:
        """Return the group without the changes of these record sets."""
        before = tuple(record_set for record_set in self.before if record_set.key.set_key not in keys)
        after = tuple(record_set for record_set in self.after if record_set.key.set_key not in keys)
        affected = tuple(affected_item for affected_item in self.affected if affected_item.set_key not in keys)
        return replace(self, before=before, after=after, affected=affected)

    def join_parts(self, parts: Iterable[ChangeGroup]) -> ChangeGroup:
        """Return the group with only these of its parts."""
        keys = [key for part in parts for key in part.set_keys]
        return self if len(keys) == len(self.set_keys) else self._part(*keys)

    def _part(self, *keys: RecordSetKey) -> ChangeGroup:
        before = tuple(record_set for record_set in self.before if record_set.key.set_key in keys)
        after = tuple(record_set for record_set in self.after if record_set.key.set_key in keys)
        beside = tuple(record_set for record_set in self.before + self.beside if record_set not in before)
        affected = tuple(affected_item for affected_item in self.affected if affected_item.set_key in keys)
        return ChangeGroup(self.name, before, after, affected, beside, shifts=self.shifts)
