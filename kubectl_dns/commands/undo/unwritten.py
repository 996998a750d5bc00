"""Finds signs of changes that wrote nothing at the provider. The history does not have them."""

from collections.abc import Sequence
from datetime import datetime

from kubectl_dns.commands.undo import times
from kubectl_dns.commands.undo.records import Record, Reversal, excludes
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.writes import History


def paused_since(history: History) -> datetime | None:
    """Return when the Zone's present pause began. Nothing tells of earlier ones."""
    pause = history.zone.status.paused if history.zone else None
    return pause.since if pause else None


def may_be_withdrawn(reversal: Reversal, moment: datetime, paused: datetime | None) -> bool:
    """Return True if a record change may have been pending at `moment`, and was reverted before it was published."""
    record = reversal.record
    holder = record.holder
    claim = holder or record.leaving
    if claim and not reversal.undone:
        if _is_settled(claim, moment):
            return False
        is_back = holder is not None and not record.has_pending_change
        if is_back and times.is_before(paused, moment):
            return True

    spare = _count_spare_edits(reversal, moment)
    if spare == 1 and paused and holder and not (reversal.undone or record.is_ahead):
        # The Zone ran between that time and this pause, which would have published a waiting edit.
        return (times.find_edit_time(holder) or moment) < paused
    return spare > 0


def _is_settled(claim: RecordSet, moment: datetime) -> bool:
    """Return True if a RecordSet has not changed since a time, or has been live throughout."""
    if times.is_before(claim.metadata.deletion_timestamp, moment):
        return True
    if claim.due_at:
        return False
    return times.is_before(times.find_edit_time(claim), moment) or times.is_before(times.find_live_since(claim), moment)


def _count_spare_edits(reversal: Reversal, moment: datetime) -> int:
    """Count a RecordSet's generations that the history cannot explain, since the last write that is not undone.

    One generation is not counted: it can be an edit of `adoption`, and taking a change back needs two.
    """
    record = reversal.record
    staying = reversed(record.writes[: reversal.start])
    last = next((write for write in staying if write.time < moment or not write.is_repair), None)
    if last is None or last.new is None:
        return 0

    if reversal.undone:
        first = reversal.undone[0]
        owner = first.old_record_set.key
        generation = first.old_record_set.generation or 0
        is_one_explained = first.has_own_edit
    elif claim := record.holder or record.leaving:
        owner = claim.key
        generation = claim.metadata.generation
        # A deletion raises the generation too.
        is_one_explained = record.is_ahead or (record.holder is None and not claim.due_at)
    else:
        return 0
    published = last.record_set.generation if owner == last.record_set.key else None
    return generation - (published or 0) - int(is_one_explained) - 1


def was_replaced(record: Record, neighbours: Sequence[Record], moment: datetime) -> bool:
    """Return True if another record set took the place of an unmanaged one before a time."""
    last_written = record.writes[-1].time
    for other in neighbours:
        if excludes(other.key, record.key) and any(last_written < write.time < moment for write in other.writes):
            return True
    return False
