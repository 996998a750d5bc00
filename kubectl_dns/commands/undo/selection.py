"""Chooses the record sets to bring back, and the content that each had before."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from itertools import groupby

from kubectl_dns.commands.undo import acts, times, wishes
from kubectl_dns.commands.undo.acts import Change
from kubectl_dns.commands.undo.records import Record, Reversal, excludes
from kubectl_dns.objects import claims
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.history.writes import RecordKey, Subject, Write, key_of

_UNSENT = datetime.max.replace(tzinfo=UTC)
"""All changes that still wait count as the last batch."""


def since(records: Sequence[Record], subject: Subject, moment: datetime) -> list[Reversal]:
    """Return the reversals that restore the desired state of a past time, including groups and successors."""
    found: list[Reversal] = []
    for _, same in groupby(records, key=lambda one: one.key[0]):
        at_name = list(same)
        written = (write for one in at_name for write in one.writes if write.time >= moment)
        keys = {one.key for one in at_name if is_own(one, subject)} | {
            one.key for one in written if subject.covers(one)
        }
        if keys:
            found += (one for one in wishes.of_name(at_name, moment) if _is_bound(one.record.key, keys))
    return found


def deletions(records: Sequence[Record], subject: Subject, moment: datetime) -> Iterator[Reversal]:
    """Yield the reversals that undo the subject's deletions since a time. Earlier edits and changes of type stay.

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


def last_change(records: Sequence[Record], subject: Subject, now: datetime) -> list[Reversal]:
    """Return the reversals that undo the subject's last change. It may be pending, and not yet in the history."""
    own = [one for one in records if any(map(subject.covers, one.writes)) or is_own(one, subject)]
    batches = [(write.time, one.key[0]) for one in own for write in one.writes if subject.covers(write)]
    written = max(batches)[0] if batches else None
    batches += [(_UNSENT, one.key[0]) for one in own if _unsent(one, written, now)]
    if not batches:
        return []
    sent, name = max(batches)
    at_name = [one for one in records if one.key[0] == name]
    changes = [change for one in at_name for change in (*_written(one), *_unsent(one, written, now))]
    first = {one.key: one.reversal for one in reversed(acts.around(changes, sent))}
    keys = [one.key for one in own if one.key in first]
    found = [first[key] for key in sorted(first) if _is_bound(key, keys)]
    return [replace(one, start=len(one.record.writes)) if one.record.is_unmanaged else one for one in found]


def _written(record: Record) -> Iterator[Change]:
    holder = record.holder
    for number, write in enumerate(record.writes):
        asked, owner = times.of_write(write, holder) or write.time, key_of(write.record_set)
        is_repair = write.entry["cause"] == "Restored"
        yield Change(Reversal(record, number), write.old, write.new, owner, asked, write.time, is_repair)


def _unsent(record: Record, written: datetime | None, now: datetime) -> list[Change]:
    """Return the change of a record set that still waits. `written` is the time of the subject's last write."""
    reversal, old = Reversal(record, len(record.writes)), record.writes[-1].new if record.writes else None
    if claim := record.leaving:
        deleted = times.of(claim["metadata"], "deletionTimestamp") or now
        return [Change(reversal, old or content_of(claim), None, claims.key_of(claim), deleted, _UNSENT)]
    if (claim := record.holder) is None:
        return []
    asked = times.asked(claim) or times.pending(claim) or now
    if record.is_ahead or (record.is_unwritten and written and not times.is_before(asked, written - acts.APPLY)):
        return [Change(reversal, old, content_of(claim), claims.key_of(claim), asked, _UNSENT)]
    return []


def _is_bound(key: RecordKey, others: Iterable[RecordKey]) -> bool:
    """Return True if a record set must be undone with others of its name: it has their type, or excludes them."""
    return any(key[1] == other[1] or excludes(key, other) for other in others)


def is_own(record: Record, subject: Subject) -> bool:
    """Return True if the user's undo request covers the RecordSet that owns this record now."""
    claim = record.holder or record.leaving
    return claim is not None and subject.has(record.key[0], claims.key_of(claim))


def _is_deleted(record: Record, subject: Subject, moment: datetime) -> bool:
    claim = record.leaving
    if claim is None or not subject.has(record.key[0], claims.key_of(claim)):
        return False
    return not times.is_before(times.of(claim["metadata"], "deletionTimestamp"), moment)
