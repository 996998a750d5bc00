"""Deletions whose call has no answer count for the guard, because they may have been applied.

They are stored with the intent, so that a crash loses none. They have names, so that a repeated one counts once.
"""

from collections.abc import Iterable
from datetime import datetime

from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.state import DeletionGuard, UnansweredRemovals
from libdnsapi.ledger.zone_size import record_hash, short_hash


def before_call(guard: DeletionGuard, batch: Iterable[ChangeGroup], now: datetime) -> DeletionGuard:
    """Return the deletion guard with a batch's deletions listed as unanswered, except those the owner confirmed."""
    gone = _counted(guard, batch)
    return _with(guard, (*guard.unanswered, UnansweredRemovals(at=now, record_sets=tuple(sorted(gone)))))


def after_call(
    guard: DeletionGuard, accepted: Iterable[ChangeGroup], unanswered: list[ChangeGroup], began: datetime
) -> DeletionGuard:
    """Return the deletion guard after a batch, with only the batch's unanswered deletions still listed as such."""
    sent = _counted(guard, (*accepted, *unanswered))
    earlier = []
    for entry in guard.unanswered:
        if entry.at == began:
            continue  # this batch's own entry, which was stored before the call
        not_repeated = tuple(deleted for deleted in entry.record_sets if deleted not in sent)
        earlier.append(UnansweredRemovals(at=entry.at, record_sets=not_repeated))
    return before_call(_with(guard, earlier), unanswered, began)


def maybe_deleted(guard: DeletionGuard, wanted: Iterable[ChangeGroup]) -> int:
    """Count the deletions that the provider did not answer, except those that `wanted` will send again."""
    stored = {deleted for entry in guard.unanswered for deleted in entry.record_sets}
    return len(stored - _counted(guard, wanted)) if stored else 0


def _with(guard: DeletionGuard, entries: Iterable[UnansweredRemovals]) -> DeletionGuard:
    return guard.model_copy(update={"unanswered": tuple(entry for entry in entries if entry.record_sets)})


def _counted(guard: DeletionGuard, batch: Iterable[ChangeGroup]) -> set[str]:
    """Return the hashes of the record sets that a batch deletes without a confirmation.

    Only these count for the deletion guard, so only these can replace its earlier entries.
    """
    confirmed = frozenset(guard.confirmed)
    deleted: set[str] = set()
    for group in batch:
        part = group.guarded_part
        if any(short_hash(affected.key) not in confirmed for affected in part.affected):
            deleted.update(record_hash(part.name, *record_set.key.set_key) for record_set in part.gone)
    return deleted
