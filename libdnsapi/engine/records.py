"""Turns changes of names into changes of single records, for providers where each record has an id.

A record that stays is not touched, and one that changes is updated in place. So settings that dnsapi does not
know stay with the record. If the type changes in separate calls, the name has no answer between them.
"""

from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import IntEnum
from itertools import groupby

from libdnsapi.engine.adapter import Dialect, NameChange, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError


class RecordOperation(IntEnum):
    """An operation on one record. Deletions sort first, so that an old type never blocks a new one."""

    DELETE = 0
    UPDATE = 1
    CREATE = 2


@dataclass(frozen=True, slots=True)
class RecordChange:
    """A change of one record. `record` has one value: the new one, or the deleted one. A new record has no `handle`."""

    operation: RecordOperation
    record: RecordSet
    handle: str = ""


def record_changes(change: NameChange, dialect: Dialect, *, updates_kept: bool = False) -> list[RecordChange]:
    """Return the fewest changes that bring a name from `before` to `after`, in the order in which to send them.

    With `updates_kept`, a record set that only loses values has its other records updated to what they are. If somebody
    has just deleted those, an atomic call then fails, and does not leave the name empty.
    """
    staying = {handle for record_set in change.after for handle in record_set.handles}
    wanted = {record_set.key: record_set for record_set in change.after if not record_set.handles}
    changes: list[RecordChange] = []
    for before in change.before:
        records = zip(before.handles, _records(before), strict=True)
        old = {handle: record for handle, record in records if handle not in staying}
        changes += _replace(old, wanted.pop(before.key, None), dialect, updates_kept=updates_kept)
    changes += (RecordChange(RecordOperation.CREATE, record) for after in wanted.values() for record in _records(after))
    return sorted(changes, key=lambda record_change: record_change.operation)


def _replace(
    old: Mapping[str, RecordSet], after: RecordSet | None, dialect: Dialect, *, updates_kept: bool
) -> Iterator[RecordChange]:
    """Yield the record changes that turn `old` into `after`, reusing record ids.

    Each new value goes to the record that already has it, or else to an unused record.
    """
    spare = dict(old)
    added = []
    if after is not None:
        holders = {dialect.digest(replace(after, values=record.values)): handle for handle, record in old.items()}
        # With only deletions, the call would leave the name empty if somebody has just deleted the values that stay.
        updates_all = updates_kept and all(dialect.digest(record) in holders for record in _records(after))
        for record in _records(after):
            holder = holders.pop(dialect.digest(record), None)
            if holder is None:
                added.append(record)
                continue
            existing = spare.pop(holder)
            if not dialect.matches(record, existing) or updates_all:
                yield RecordChange(RecordOperation.UPDATE, record, holder)

    spare_handles = iter(spare)
    for record in added:
        if handle := next(spare_handles, ""):
            yield RecordChange(RecordOperation.UPDATE, record, handle)
        else:
            yield RecordChange(RecordOperation.CREATE, record)
    for handle in spare_handles:
        yield RecordChange(RecordOperation.DELETE, spare[handle], handle)


def _records(record_set: RecordSet) -> Iterator[RecordSet]:
    return (RecordSet(record_set.key, record_set.ttl, (value,), record_set.extra) for value in record_set.values)


def in_calls(
    batch: Iterable[NameChange], dialect: Dialect, limit: int, *, updates_kept: bool = False
) -> Iterator[list[RecordChange]]:
    """Yield the changes for calls of at most `limit` records. Those of one name stay together, even above the limit."""
    call: list[RecordChange] = []
    for name in batch:
        changes = record_changes(name, dialect, updates_kept=updates_kept)
        if call and len(call) + len(changes) > limit:
            yield call
            call = []
        call += changes
    if call:
        yield call


async def send_in_order[PartT](parts: Iterable[PartT], send: Callable[[PartT], Awaitable[object]]) -> None:
    """Send the parts of a batch. A failure after the first is UNKNOWN_OUTCOME, so the engine reads the names again."""
    for index, part in enumerate(parts):
        try:
            await send(part)
        except ServiceError as error:
            if index == 0:
                raise
            message = f"some changes were applied, then one failed: {error}"
            raise ServiceError(Failure.UNKNOWN_OUTCOME, message, error.code) from None


Records = dict[str, tuple[RecordSet, ...]]


def by_name(record_sets: Iterable[RecordSet]) -> list[tuple[str, tuple[RecordSet, ...]]]:
    """Return the record sets grouped by name."""
    return [(name, tuple(run)) for name, run in groupby(record_sets, key=lambda record_set: record_set.key.name)]
