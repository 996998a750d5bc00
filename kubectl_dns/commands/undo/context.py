"""Says which change an undo reverses, and warns if that may be the wrong one."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from kubectl_dns.commands.undo import selection, times, unwritten
from kubectl_dns.commands.undo.decision import title
from kubectl_dns.commands.undo.manifests import looks_like
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.records import Record, Reversal
from kubectl_dns.objects import claims, problems
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.history.writes import Subject, shown_time
from kubectl_dns.terminal import output
from libdnsapi.api.states import State, summarise

_UNITS = (("day", 86400), ("hour", 3600), ("minute", 60))


def changes(reversal: Reversal, now: datetime) -> Iterator[Note]:
    """Yield the changes that are undone. Each line starts with its time, so that sorting puts the oldest first."""
    record, name = reversal.record, title(reversal)
    for write in reversal.undone:
        yield Note(Remark.UNDOES, f"{show_age(write.time, now)}: {write.entry['cause']} {name}")
    if record.leaving:
        deleted = datetime.fromisoformat(record.leaving["metadata"]["deletionTimestamp"])
        yield Note(Remark.UNDOES, f"{show_age(deleted, now)}: Deleted the RecordSet of {name}")
    elif not reversal.undone:
        verb = "Applied" if record.is_unwritten else "Edited" if record.holder else "Deleted"
        time = times.edited(record.holder) if record.holder else None
        yield Note(Remark.UNDOES, f"{show_age(time, now) if time else 'Time unknown'}: {verb} the RecordSet of {name}")
    if any(write.old is None and write.entry["cause"] == "Restored" for write in reversal.undone[:1]):
        yield Note(Remark.DRIFT_DELETION, name)


def staying(
    records: Sequence[Record], reversals: Sequence[Reversal], subject: Subject, since: datetime
) -> Iterator[Note]:
    """Yield the writes since a time that are not undone."""
    starts = {one.record.key: one.start for one in reversals}
    for record in records:
        for write in record.writes[: starts.get(record.key)]:
            if write.time >= since and subject.covers(write):
                what = f"{write.entry['cause']} {title(Reversal(record, 0))}"
                yield Note(Remark.EARLIER, f"{shown_time(write.time)}: {what}")


def conflicts(
    records: Sequence[Record], reversals: Sequence[Reversal], subject: Subject, since: datetime
) -> Iterator[Note]:
    """Yield the record sets that have lost their record to somebody else since a time, with nothing to undo."""
    chosen = {one.record.key for one in reversals}
    for record in (one for one in records if one.key not in chosen):
        if (holder := record.holder) and subject.has(record.key[0], claims.key_of(holder)):
            said = summarise(holder)
            if said.state is State.CONFLICT and not times.is_before(times.pending(holder), since):
                yield Note(Step.CONFLICT, f"{title(Reversal(record, 0))}: {said.message}")


def withdrawals(
    records: Sequence[Record], reversals: Sequence[Reversal], subject: Subject, since: datetime, paused: datetime | None
) -> Iterator[Note]:
    """Yield notes on record sets whose change may have been pending at `since`, and was never published."""
    if paused and times.is_before(paused, since):
        yield Note(Remark.IN_PAUSE, f"paused since {shown_time(paused)}")
    chosen = {one.record.key: one for one in reversals}
    for record in records:
        if record.key in chosen or selection.is_own(record, subject):
            reversal = chosen.get(record.key) or Reversal(record, len(record.writes))
            if reversal.is_certain and unwritten.may_be_withdrawn(reversal, since, paused):
                yield Note(Step.WITHDRAWN, title(reversal))


def doubts(act: Sequence[Reversal]) -> Iterator[Note]:
    """Yield the signs that a name's last change is not the cause of the trouble."""
    for reversal in act:
        holder = reversal.record.holder
        problem = problems.problem(holder, summarise(holder)) if holder else ""
        if holder and reversal.undone and problem and problem not in problems.MISLEADING:
            yield Note(Remark.NOT_LIVE, f"{title(reversal)}: {'/'.join(claims.key_of(holder))}, {problem}")
    held = [one for one in act if one.record.holder]
    changed_types = {one.record.key[1] for one in held if not _is_a_return(one)}  # a group returns only as a whole
    yield from (Note(Remark.REPEATED, title(one)) for one in held if one.record.key[1] not in changed_types)


def _is_a_return(reversal: Reversal) -> bool:
    """Return True if the last change brought back the content that the change before it had replaced."""
    earlier, holder = reversal.earlier, reversal.record.holder
    if earlier is None or earlier.old is None or holder is None:
        return False
    if reversal.undone:
        return (reversal.undone[0].old, reversal.undone[0].new) == (earlier.new, earlier.old)
    return looks_like(reversal.record.key[1], content_of(holder), earlier.old)


def show_age(moment: datetime, now: datetime) -> str:
    """Return a time, and how long ago it was."""
    seconds = max(int((now - moment).total_seconds()), 0)
    unit, length = next((one for one in _UNITS if seconds >= one[1]), ("second", 1))
    return f"{shown_time(moment)} ({output.count(seconds // length, unit)} ago)"
