"""Chooses the record sets to bring back, and the content that each had before."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime

from kubectl_dns.commands.undo import acts, times, wishes
from kubectl_dns.commands.undo.acts import Change
from kubectl_dns.commands.undo.records import Record, Reversal, excludes, group_by_name
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.history.writes import RecordKey, Subject, Write

_UNSENT = datetime.max.replace(tzinfo=UTC)
"""All changes that still wait count as the last batch."""


def select_since(records: Sequence[Record], subject: Subject, moment: datetime) -> list[Reversal]:
    """Return the reversals that restore the desired state of a past time, including groups and successors."""
    found: list[Reversal] = []
    for at_name in group_by_name(records).values():
        keys = []
        for record in at_name:
            has_recent_write = any(write.time >= moment and subject.covers(write) for write in record.writes)
            if has_recent_write or is_own(record, subject):
                keys.append(record.key)
        if keys:
            reversals = wishes.find_reversals(at_name, moment)
            found += (reversal for reversal in reversals if _is_bound(reversal.record.key, keys))
    return found


def select_deletions(records: Sequence[Record], subject: Subject, moment: datetime) -> Iterator[Reversal]:
    """Yield the reversals that undo the subject's deletions since a time. Earlier edits and changes of type stay.

    A record that stayed without its RecordSet counts too, because the time of that deletion is unknown.
    """
    creations = _index_creations(records, subject)
    for record in records:
        if _is_deleted(record, subject, moment):
            yield Reversal(record, len(record.writes))
            continue
        own_positions = [position for position, write in enumerate(record.writes) if subject.covers(write)]
        if not own_positions:
            continue

        last = record.writes[own_positions[-1]]
        later_creations = (write for write in creations[record.key.name] if write.time >= last.time)
        if any(excludes(write.key, record.key) for write in later_creations):
            continue  # the subject has replaced it
        if last.new is None and last.time >= moment:
            yield Reversal(record, own_positions[-1])
        elif record.is_unmanaged and subject.has(record.key.name, record.writes[-1].record_set.key):
            yield Reversal(record, len(record.writes))


def _index_creations(records: Sequence[Record], subject: Subject) -> defaultdict[str, list[Write]]:
    """Return the subject's writes that created a record set, by full name."""
    creations = defaultdict[str, list[Write]](list)
    for record in records:
        creations[record.key.name] += (write for write in record.writes if write.old is None and subject.covers(write))
    return creations


def select_last_change(records: Sequence[Record], subject: Subject, now: datetime) -> list[Reversal]:
    """Return the reversals that undo the subject's last change. It may be pending, and not yet in the history."""
    own = [record for record in records if any(map(subject.covers, record.writes)) or is_own(record, subject)]
    own_writes: list[Write] = []
    for record in own:
        own_writes += filter(subject.covers, record.writes)
    last_written = max((write.time for write in own_writes), default=None)

    # If the subject has several names, only one of them is undone.
    batches = [(write.time, write.entry.name) for write in own_writes]
    batches += [(_UNSENT, record.key.name) for record in own if _find_unsent(record, last_written, now)]
    if not batches:
        return []
    sent, name = max(batches)

    # Each record set goes back to the state before its first change in the act.
    changes = _list_changes(group_by_name(records)[name], last_written, now)
    reversals: dict[RecordKey, Reversal] = {}
    for change in acts.find_act(changes, sent):
        reversals.setdefault(change.key, change.reversal)

    own_keys = [record.key for record in own if record.key in reversals]
    bound = [reversals[key] for key in sorted(reversals) if _is_bound(key, own_keys)]
    return [_prefer_lost_record_set(reversal) for reversal in bound]


def _prefer_lost_record_set(reversal: Reversal) -> Reversal:
    """Undo no write of an unmanaged record. Its last change was the deletion of its RecordSet."""
    record = reversal.record
    return replace(reversal, start=len(record.writes)) if record.is_unmanaged else reversal


def _list_changes(records: Iterable[Record], last_written: datetime | None, now: datetime) -> Iterator[Change]:
    """Yield the writes of these record sets, and their changes that still wait."""
    for record in records:
        holder = record.holder
        for position, write in enumerate(record.writes):
            asked = times.find_write_request_time(write, holder) or write.time
            owner = write.record_set.key
            yield Change(Reversal(record, position), write.old, write.new, owner, asked, write.time, write.is_repair)
        if unsent := _find_unsent(record, last_written, now):
            yield unsent


def _find_unsent(record: Record, last_written: datetime | None, now: datetime) -> Change | None:
    """Return the change of a record set that still waits. `last_written` is the time of the subject's last write."""
    reversal = Reversal(record, len(record.writes))
    if leaving := record.leaving:
        deleted = leaving.metadata.deletion_timestamp or now
        return Change(reversal, record.published or content_of(leaving), None, leaving.key, deleted, _UNSENT)

    holder = record.holder
    if holder is None:
        return None
    asked = times.find_request_time(holder) or times.find_pending_since(holder) or now
    is_recent = last_written is not None and not times.is_before(asked, last_written - acts.APPLY)
    if record.is_ahead or (is_recent and record.is_unwritten):
        return Change(reversal, record.published, content_of(holder), holder.key, asked, _UNSENT)
    return None


def _is_bound(key: RecordKey, others: Iterable[RecordKey]) -> bool:
    """Return True if a record set must be undone with others of its name: it has their type, or excludes them."""
    return any(key.type == other.type or excludes(key, other) for other in others)


def is_own(record: Record, subject: Subject) -> bool:
    """Return True if the user's undo request covers the RecordSet that owns this record now."""
    claim = record.holder or record.leaving
    return claim is not None and subject.has(record.key.name, claim.key)


def _is_deleted(record: Record, subject: Subject, moment: datetime) -> bool:
    claim = record.leaving
    if claim is None or not subject.has(record.key.name, claim.key):
        return False
    return not times.is_before(claim.metadata.deletion_timestamp, moment)
