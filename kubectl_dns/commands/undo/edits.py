"""Undoes the last edits that the statuses of RecordSets have, for those who may not read a Zone's history."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from kubectl_dns.commands.undo import acts, context, decision, source_objects, times
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.plan import Question
from kubectl_dns.commands.undo.records import Record, Reversal
from kubectl_dns.objects import claims, members, origins
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.history.last_edits import Edit, list_edits
from kubectl_dns.shared.history.writes import shown_content
from kubectl_dns.terminal.commands import spell_dns


def undo_edits(own: Sequence[Document], question: Question, deleted: Sequence[datetime]) -> Iterator[Note | Document]:
    """Yield notes and manifests. `deleted` are times at which the name had RecordSets that are gone now."""
    edits = list_edits((claim for claim in own if not origins.pipeline(claim)), question.now, question.since)
    if not edits:
        yield from _advise_sources(own, question)
        return
    if question.since is None:
        created = (times.of(claim["metadata"], "creationTimestamp") for claim in own)
        if any(time and times.is_before(edits[-1].time, time) for time in (*created, *deleted)):
            for namespace, name in (edit.record.owner for edit in edits):
                yield Note(Step.OLDER_EDIT, spell_dns("undo", f"rset/{name}", namespace=namespace))
            return
        together = {change.owner for change in acts.around(map(_as_change, edits), edits[-1].time)}
        edits = [edit for edit in edits if edit.record.owner in together]
    for edit in edits:
        yield from _undo_edit(edit, question.now)


def _advise_sources(own: Sequence[Document], question: Question) -> Iterator[Note]:
    """Yield the objects to change back, for the edited RecordSets that the sources made.

    Core keeps no last edit in their status, so neither the time nor the earlier values are known.
    """
    if question.since is not None:
        return
    for claim in own:
        metadata = claim["metadata"]
        is_edited = metadata.get("generation", 1) > 1 and not metadata.get("deletionTimestamp")
        if is_edited and origins.pipeline(claim):
            record = claims.record(claim, {})
            yield source_objects.advise_restoring(f"{record.name} {record.title}", metadata["namespace"], claim)


def _as_change(edit: Edit) -> acts.Change:
    record, new = edit.record, content_of(edit.claim)
    key = record.name, record.type, members.identifier(edit.claim["spec"])
    return acts.Change(Reversal(Record(key), 0), edit.old or new, new, record.owner, edit.time, edit.time)


def _undo_edit(edit: Edit, now: datetime) -> Iterator[Note | Document]:
    title = f"{edit.record.name} {edit.record.title}"
    if edit.old is None:
        yield Note(Step.UNKNOWN_EDIT, title)
    elif edit.old != content_of(edit.claim):
        yield Note(Remark.UNDOES, f"{context.show_age(edit.time, now)}: Edited {title}")
        yield Note(Remark.RESTORED, f"{title}: {shown_content(edit.record.type, edit.old)}")
        if edit.reverts:
            yield Note(Remark.REPEATED, title)
        if "ns" in edit.old:
            yield Note(Remark.NAME_SERVERS, title)
        yield from decision.restore_content(edit.claim, edit.old, title)
