"""Finds signs of changes that wrote nothing at the provider. The history does not have them."""

from collections.abc import Sequence
from datetime import datetime

from kubectl_dns.commands.undo import times
from kubectl_dns.commands.undo.records import Record, Reversal, excludes
from kubectl_dns.objects.claimed_record import DUE_AT
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.history.writes import History, key_of


def paused_since(history: History) -> datetime | None:
    """Return when the Zone's present pause began. Nothing tells of earlier ones."""
    return times.of(((history.zone or {}).get("status") or {}).get("paused") or {}, "since")


def may_be_withdrawn(reversal: Reversal, moment: datetime, paused: datetime | None) -> bool:
    """Return True if a record change may have been pending at `moment`, and was reverted before it was published."""
    record = reversal.record
    claim = record.holder or record.leaving
    if claim and not reversal.undone:
        if _is_settled(claim, moment):
            return False
        is_back = record.holder and not (record.is_ahead or record.is_unwritten)
        if is_back and times.is_before(paused, moment):
            return True
    spare = _spare_edits(reversal, moment)
    if spare == 1 and paused and record.holder and not (reversal.undone or record.is_ahead):
        # The Zone ran between that time and this pause, which would have published a waiting edit.
        return (times.edited(record.holder) or moment) < paused
    return spare > 0


def _is_settled(claim: Document, moment: datetime) -> bool:
    """Return True if a RecordSet has not changed since a time, or has been live throughout."""
    if times.is_before(times.of(claim["metadata"], "deletionTimestamp"), moment):
        return True
    return DUE_AT not in claim and any(times.is_before(one(claim), moment) for one in (times.edited, times.live))


def _spare_edits(reversal: Reversal, moment: datetime) -> int:
    """Count a RecordSet's generations that the history cannot explain, since the last write that is not undone.

    One generation is not counted: it can be an edit of `adoption`, and taking a change back needs two.
    """
    record = reversal.record
    staying = reversed(record.writes[: reversal.start])
    last = next((one for one in staying if one.time < moment or one.entry["cause"] != "Restored"), None)
    if last is None or last.new is None:
        return 0
    if reversal.undone:
        first = reversal.undone[0]
        later, explained = first.old_record_set, first.new is not None and "replaced" not in first.entry
    elif claim := record.holder or record.leaving:  # a deletion raises the generation too
        later, explained = claim["metadata"], record.is_ahead or (record.holder is None and DUE_AT not in claim)
    else:
        return 0
    published = last.record_set.get("generation", 0) if key_of(later) == key_of(last.record_set) else 0
    return int(later.get("generation", 0) - published - explained - 1)


def was_replaced(record: Record, neighbours: Sequence[Record], moment: datetime) -> bool:
    """Return True if another record set took the place of an unmanaged one before a time."""
    rivals = (write for one in neighbours if excludes(one.key, record.key) for write in one.writes)
    return any(record.writes[-1].time < one.time < moment for one in rivals)
