"""Stores the old content of changes that can leave a name empty, until a read settles them. Pure."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect, Guard, RecordSet
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.record_sets import blocked_by, is_empty
from libdnsapi.engine.zone.model.replaced import ReplacedRecord
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.sending.written import set_changes

MOST_BYTES = 128 * 1024
"""Once the ZoneUnit has this much old content, changes that would add more wait."""


def with_old_contents(batch: Sequence[ChangeGroup], state: UnitState, snapshot: ZoneSnapshot) -> Iterator[ChangeGroup]:
    """Yield each change with the old content to store before it is sent. Skip changes for which the status is full."""
    size = sum(saved.size for saved in state.replaced_records)
    saved_by_name = _group_by_name(state.replaced_records)
    for group in batch:
        new = list(_replaced(group, snapshot.dialect))
        if not new or size < MOST_BYTES:
            size += sum(saved.size for saved in new)
            tried = _tried(group, saved_by_name.get(group.name, ()), snapshot)
            yield replace(group, replaced=(*tried, *new))


def store_replaced(state: UnitState, batch: Iterable[ChangeGroup]) -> UnitState:
    """Return the state with the record sets that a batch replaces, for a rollback. An item has one at most."""
    records = {old.key: old for old in state.replaced_records}
    saved_by_name = _group_by_name(state.replaced_records)
    for group in batch:
        for old in saved_by_name.get(group.name, ()):
            if _deletes(group, old):
                records.pop(old.key, None)
        # Of both address families, IPv4 comes back.
        records.update((old.key, old) for old in sorted(group.replaced, key=lambda old: old.type == "A"))
    return state.model_copy(update={"replaced_records": tuple(records.values())})


def _group_by_name(records: Iterable[ReplacedRecord]) -> dict[str, list[ReplacedRecord]]:
    by_name: dict[str, list[ReplacedRecord]] = {}
    for old in records:
        by_name.setdefault(old.name, []).append(old)
    return by_name


def _deletes(group: ChangeGroup, old: ReplacedRecord) -> bool:
    """Return True if a change deletes a saved record set of its name.

    Its empty place then says nothing about an earlier call.
    """
    changes = set_changes(group)
    return any(change.key.type == old.type and change.new is None and change.leaver for change in changes)


def usable_replaced(snapshot: ZoneSnapshot) -> Mapping[ObjectKey, ReplacedRecord]:
    """Return the old contents whose items still exist."""
    return {old.key: old for old in snapshot.state.replaced_records if _is_of(snapshot.items.get(old.key), old)}


def _is_of(item: Item | None, old: ReplacedRecord) -> bool:
    """Return True if stored old content still belongs to this item.

    It never belongs to a restored item, whose record may have been deleted on purpose since the backup.
    """
    if item is None or item.passive or item.restored or item.facts.deletion_completed:
        return False
    return item.name == old.name and (item.type == old.type or old.theirs)


def drop_replaced(snapshot: ZoneSnapshot, context: ZoneContext, work: ZoneWork) -> None:
    """Forget record sets saved for a rollback, once their name certainly has records or their item is gone."""

    def is_needed(key: ObjectKey) -> bool:
        state = context.state_of(snapshot.items[key])
        return (
            bool(state.lost or state.evidence.open or state.evidence.unseen) or state.item.name in context.stale_names
        )

    if work.state.replaced_records and not context.partial:
        needed = tuple(old for key, old in context.replaced.items() if is_needed(key))
        work.state = work.state.model_copy(update={"replaced_records": needed})


def _replaced(group: ChangeGroup, dialect: Dialect) -> Iterator[ReplacedRecord]:
    """Yield the old records that are deleted before their replacements exist.

    Unless the provider compares contents, a plain edit may also delete first.
    """
    for key, old, new, writer, leaver in set_changes(group):
        holder = writer or leaver
        if old is None or holder is None or not _can_come_back(old, new):
            continue
        edit_may_delete_first = new is not None and dialect.traits.guard is not Guard.CONTENT
        if blocked_by(old, group.after, dialect) or edit_may_delete_first:
            yield ReplacedRecord(
                record_set_namespace=holder.namespace,
                record_set_name=holder.name,
                name=key.name,
                type=key.type,
                ttl=old.ttl,
                values=old.values if old.extra is None else (),
                theirs=bool(holder.overwrites) or key.set_key in holder.removes,
            )


def _can_come_back(old: RecordSet, new: RecordSet | None) -> bool:
    """Return True if the old record set can be restored after a failed change.

    An edited record set with options cannot: its options are not stored, and its item declares new ones.
    """
    return (old.extra is None or new is None) and not old.key.set_identifier and not is_empty(old)


def _tried(group: ChangeGroup, saved: Iterable[ReplacedRecord], snapshot: ZoneSnapshot) -> Iterator[ReplacedRecord]:
    """Yield the stored old contents at the group's name, updated with this attempt to restore or replace them."""
    for old in saved:
        if _deletes(group, old):
            continue
        if group.puts_back:
            yield old.model_copy(update={"put_backs": old.put_backs + 1, "put_back_at": snapshot.now})
        else:
            yield old.model_copy(update={"retried": tuple(affected.digest for affected in group.affected)})
