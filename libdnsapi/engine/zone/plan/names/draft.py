"""Collects the decisions about the record sets of one owner name, because they can conflict. Pure."""

from dataclasses import dataclass, field, replace
from datetime import datetime

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect, RecordKey, RecordSet
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.model.decisions import Complete, Decision, Delete, HandOver, Keep, Put, Refuse, Wait
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_survey import Marker
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, outcome, unprogrammed, without_mark
from libdnsapi.engine.zone.model.record_sets import Seen, blocked_by, others, same_set, standby_advice
from libdnsapi.engine.zone.model.snapshot import earliest
from libdnsapi.engine.zone.plan.evidence.record import RecordState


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

    @property
    def record_sets(self) -> Seen:
        """All record sets that are deleted or created."""
        return (*self.deletes.values(), *self.kept.values(), *self.creates.values())

    def of_type(self, type_: str) -> Seen:
        """Return the observed record sets of a type."""
        return tuple(record_set for record_set in self.seen if record_set.key.type == type_)

    def observed(self, item: Item) -> RecordSet | None:
        """Return the record set at the provider that can be this item's."""
        return same_set(item, self.seen)

    def take(self, state: RecordState, decision: Decision) -> None:
        """Turn the decision about a ledger item into its new status and its record changes."""
        item = state.item
        match decision:
            case Keep(observed):
                self.outcomes[item.key] = state.programmed(observed)
            case Put(desired, overwrites, again, markers):
                if state.observed is not None:
                    self.deletes[state.observed.key] = state.observed
                self.creates[item.key] = desired
                self.affected[item.key] = _affected(item, item.digest, overwrites, markers, again=again)
            case Delete():
                self._delete_ours(item, decision)
            case HandOver(observed):
                self.report(item, Wait(outcomes.progress(item)))
                self.delete(item, observed)
            case Complete():
                if item.leaving or item.facts.mark is not None:
                    self.outcomes[item.key] = outcomes.completed(item)
            case Wait() | Refuse():
                self.report(item, decision)

    def report(self, item: Item, why: Wait | Refuse) -> None:
        """Say why an item is not programmed."""
        if isinstance(why, Wait):
            result = outcomes.waiting(item, why.cause, why.about)
        else:
            result = outcome(
                item, unprogrammed(item, why.reason, why.message).because(why.cause), rejected=why.rejected
            )
            result = replace(result, adoptable=why.adoptable)
            self.retry_at = earliest(why.until, self.retry_at)
        self.outcomes[item.key] = without_mark(result) if why.drops_mark else result

    def cancel(self, item: Item, why: Wait | Refuse) -> None:
        """Take an item's changes back, and say why."""
        self.keep(item)
        self.report(item, why)

    def create(self, item: Item, desired: RecordSet, *, again: bool = False, overwrites: str = "") -> None:
        """Plan to create an item's record set, after the deletions at its name."""
        self.creates[item.key] = desired
        self.affected[item.key] = _affected(item, item.digest, overwrites, again=again)

    def delete(self, item: Item, observed: RecordSet, *, again: bool = False) -> None:
        """Plan to delete an observed record set for an item."""
        self.deletes[observed.key] = observed
        self.affected.setdefault(item.key, _affected(item, "", again=again))

    def _delete_ours(self, item: Item, deletion: Delete) -> None:
        """Plan to delete the item's own records. Several items can have records in one record set."""
        observed = deletion.observed
        earlier = next((owner for owner, rest in self.kept.items() if rest.key == observed.key), None)
        remaining = observed if earlier is None else self.kept.pop(earlier)
        is_deleted_whole = earlier is None and observed.key in self.deletes
        self.delete(item, observed, again=deletion.again)
        if not is_deleted_whole and (rest := others(remaining, [deletion.ours])) is not None:
            self.kept[item.key] = rest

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
        if not self.record_sets:
            return None
        before = tuple(sorted(self.deletes.values(), key=lambda record_set: not _depends(record_set, dialect)))
        coming = (*self.kept.values(), *self.creates.values())
        after = tuple(sorted(coming, key=lambda record_set: _depends(record_set, dialect)))
        old = {record_set.key.type for record_set in before}
        excluded = {
            record_set.key.type for record_set in before if blocked_by(record_set, self.creates.values(), dialect)
        } | self._renewed_groups()
        unbound = frozenset(old - excluded if excluded else ())
        beside = tuple(record_set for record_set in self.seen if record_set.key not in self.deletes)
        affected = tuple(self.affected.values())
        shifts = self._shifts(dialect)
        return ChangeGroup(self.name, before, after, affected, beside, bool(excluded), unbound, shifts=shifts)

    def _shifts(self, dialect: Dialect) -> frozenset[str]:
        """Return the record types whose changes move traffic within a routing group.

        That is the case if a member is deleted or rerouted, or if a new standby could be left alone.
        """
        if not any(record_set.key.set_identifier for record_set in self.record_sets):
            return frozenset()
        old_members = [old for old in self.deletes.values() if old.key.set_identifier]
        new_members = [new for new in self.creates.values() if new.key.set_identifier]
        new_routings = {(new.key, new.routing) for new in new_members}
        moved = [old for old in old_members if (old.key, old.routing) not in new_routings]
        alone = [new for new in new_members if standby_advice(new.key.type, (new, *self.seen), dialect)]
        return frozenset(member.key.type for member in (*moved, *alone))

    def _renewed_groups(self) -> set[str]:
        """Return the record types whose members are all replaced. The deletions alone would leave no answer."""
        joined_types = {new.key.type for new in self.creates.values() if new.key.set_identifier}
        if not joined_types:
            return set()
        deleted_types = {key.type for key in self.deletes}
        edited = [new for new in self.creates.values() if new.key in self.deletes]
        staying_types = {record_set.key.type for record_set in (*self.remaining, *edited)}
        return (joined_types & deleted_types) - staying_types


def _depends(record_set: RecordSet, dialect: Dialect) -> bool:
    """Return True if a record set may need another one of its name: DS needs NS, and an alias its target."""
    return record_set.key.type == "DS" or bool(dialect.targets(record_set))


def _affected(
    item: Item, digest: str, overwrites: str = "", markers: tuple[Marker, ...] = (), *, again: bool
) -> Affected:
    return Affected(*item.key, digest, item.type, again, (), item.set_identifier, overwrites, markers=markers)
