"""Says which change an undo reverses, and warns if that may be the wrong one."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from kubectl_dns.commands.undo import selection, times, unwritten
from kubectl_dns.commands.undo.manifests import looks_like
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.records import Record, Reversal
from kubectl_dns.objects import claims, waiting
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.history.writes import Subject, shown_time
from kubectl_dns.terminal import output
from libdnsapi.api.status.reason_table import misleads
from libdnsapi.api.status.states import State, summarise

_UNITS = (("day", 86400), ("hour", 3600), ("minute", 60))


def list_undone_changes(reversal: Reversal, now: datetime) -> Iterator[Note]:
    """Yield the changes that are undone. Each line starts with its time, so that sorting puts the oldest first."""
    record = reversal.record
    undone = reversal.undone
    for write in undone:
        yield Note(Remark.UNDOES, f"{show_age(write.time, now)}: {write.entry.cause} {record.key}")
    if record.leaving:
        deleted = waiting.since(record.leaving)
        yield Note(Remark.UNDOES, f"{show_age(deleted, now)}: Deleted the RecordSet of {record.key}")
    elif not undone:
        yield Note(Remark.UNDOES, _describe_unwritten_change(record, now))
    if undone and undone[0].old is None and undone[0].is_repair:
        yield Note(Remark.DRIFT_DELETION, str(record.key))


def _describe_unwritten_change(record: Record, now: datetime) -> str:
    if record.holder is None:
        return f"Time unknown: Deleted the RecordSet of {record.key}"
    time = times.find_edit_time(record.holder)
    when = show_age(time, now) if time else "Time unknown"
    verb = "Applied" if record.is_unwritten else "Edited"
    return f"{when}: {verb} the RecordSet of {record.key}"


def list_staying_writes(
    records: Sequence[Record], reversals: Sequence[Reversal], subject: Subject, since: datetime
) -> Iterator[Note]:
    """Yield the writes since a time that are not undone."""
    starts = {reversal.record.key: reversal.start for reversal in reversals}
    for record in records:
        for write in record.writes[: starts.get(record.key)]:
            if write.time >= since and subject.covers(write):
                yield Note(Remark.EARLIER, f"{shown_time(write.time)}: {write.entry.cause} {record.key}")


def list_conflicts(
    records: Sequence[Record], reversals: Sequence[Reversal], subject: Subject, since: datetime
) -> Iterator[Note]:
    """Yield the record sets that have lost their record to somebody else since a time, with nothing to undo."""
    chosen = {reversal.record.key for reversal in reversals}
    for record in records:
        holder = record.holder
        if record.key in chosen or holder is None or not subject.has(record.key.name, holder.key):
            continue
        summary = summarise(holder.document)
        if summary.state is State.CONFLICT and not times.is_before(times.find_pending_since(holder), since):
            yield Note(Step.CONFLICT, f"{record.key}: {summary.message}")


def list_withdrawals(
    records: Sequence[Record], reversals: Sequence[Reversal], subject: Subject, since: datetime, paused: datetime | None
) -> Iterator[Note]:
    """Yield notes on record sets whose change may have been pending at `since`, and was never published."""
    if paused and times.is_before(paused, since):
        yield Note(Remark.IN_PAUSE, f"paused since {shown_time(paused)}")
    chosen = {reversal.record.key: reversal for reversal in reversals}
    for record in records:
        if record.key in chosen or selection.is_own(record, subject):
            reversal = chosen.get(record.key) or Reversal(record, len(record.writes))
            if reversal.is_certain and unwritten.may_be_withdrawn(reversal, since, paused):
                yield Note(Step.WITHDRAWN, str(record.key))


def list_doubts(act: Sequence[Reversal]) -> Iterator[Note]:
    """Yield the signs that a name's last change is not the cause of the trouble."""
    for reversal in act:
        holder = reversal.record.holder
        if holder is None or not reversal.undone:
            continue
        problem = claims.describe_record(holder, {}).problem
        if problem and not misleads(problem):
            yield Note(Remark.NOT_LIVE, f"{reversal.record.key}: {holder.key}, {problem}")

    # A group returns only as a whole.
    held = [reversal for reversal in act if reversal.record.holder]
    changed_types = {reversal.record.key.type for reversal in held if not _is_a_return(reversal)}
    for reversal in held:
        if reversal.record.key.type not in changed_types:
            yield Note(Remark.REPEATED, str(reversal.record.key))


def _is_a_return(reversal: Reversal) -> bool:
    """Return True if the last change brought back the content that the change before it had replaced."""
    earlier = reversal.earlier
    holder = reversal.record.holder
    if earlier is None or earlier.old is None or holder is None:
        return False
    if reversal.undone:
        first = reversal.undone[0]
        return first.old == earlier.new and first.new == earlier.old
    return looks_like(reversal.record.key.type, content_of(holder), earlier.old)


def show_age(moment: datetime, now: datetime) -> str:
    """Return a time, and how long ago it was."""
    seconds = max(int((now - moment).total_seconds()), 0)
    for unit, length in _UNITS:
        if seconds >= length:
            return f"{shown_time(moment)} ({output.count(seconds // length, unit)} ago)"
    return f"{shown_time(moment)} ({output.count(seconds, 'second')} ago)"
