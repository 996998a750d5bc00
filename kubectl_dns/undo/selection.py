"""Chooses the record sets to bring back, and the content that each had before."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from kubectl_dns.history.writes import Subject, Write, key_of
from kubectl_dns.objects import claims
from kubectl_dns.undo.records import Record, Reversal, excludes


def since(records: Iterable[Record], subject: Subject, moment: datetime) -> Iterator[Reversal]:
    """Yield the way back to a time."""
    for record in records:
        found = Reversal(record, sum(write.time < moment for write in record.writes))
        if any(map(subject.covers, found.undone)) or _is_deleted(record, subject, moment):
            yield found


def deletions(records: Sequence[Record], subject: Subject, moment: datetime) -> Iterator[Reversal]:
    """Yield the way back from the subject's deletions since a time. Earlier edits and changes of type stay.

    A record that stayed without its RecordSet counts too, because the time of that deletion is unknown.
    """
    created = defaultdict[str, list[Write]](list)
    for write in (write for one in records for write in one.writes if write.old is None and subject.covers(write)):
        created[write.key[0]].append(write)
    for record in records:
        own = [number for number, write in enumerate(record.writes) if subject.covers(write)]
        last = record.writes[own[-1]] if own else None
        if _is_deleted(record, subject, moment):
            yield Reversal(record, len(record.writes))
        elif not last or any(one.time >= last.time and excludes(one.key, record.key) for one in created[record.key[0]]):
            continue
        elif last.new is None and last.time >= moment:
            yield Reversal(record, own[-1])
        elif record.is_unmanaged and subject.has(record.key[0], key_of(record.writes[-1].record_set)):
            yield Reversal(record, len(record.writes))


def last_change(records: Sequence[Record], subject: Subject) -> list[Reversal]:
    """Return the way back from the subject's last change. That may be a change which the history does not have."""
    own = [one for one in records if any(map(subject.covers, one.writes)) or _is_deleted(one, subject, None)]
    if unwritten := [one for one in own if one.leaving or one.is_ahead]:
        return [Reversal(one, len(one.writes)) for one in unwritten]
    if not own:
        return []
    last = max((write for one in own for write in one.writes if subject.covers(write)), key=lambda write: write.time)
    batch = {
        one.key: (Reversal(one, number), write)
        for one in records
        if one.key[0] == last.key[0]
        for number, write in enumerate(one.writes)
        if write.time == last.time
    }
    found = [one for one, write in batch.values() if subject.covers(write) or excludes(write.key, last.key)]
    return [replace(one, start=len(one.record.writes)) if one.record.is_unmanaged else one for one in found]


def _is_deleted(record: Record, subject: Subject, moment: datetime | None) -> bool:
    claim = record.leaving
    if claim is None or not subject.has(record.key[0], claims.key_of(claim)):
        return False
    deleted = datetime.fromisoformat(claim["metadata"]["deletionTimestamp"])
    return moment is None or deleted >= moment.replace(microsecond=0)
