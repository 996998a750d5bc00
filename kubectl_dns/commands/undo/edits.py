"""Undoes the last edits that the statuses of RecordSets have, for those who may not read a Zone's history."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo import acts, decision, explanations, source_objects, times
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.plan import Question
from kubectl_dns.commands.undo.records import Record, Reversal
from kubectl_dns.objects import claims, origins
from kubectl_dns.objects.contents import content_of
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.last_edits import Edit, list_edits
from kubectl_dns.shared.history.writes import RecordKey, shown_content
from kubectl_dns.terminal.commands import spell_dns


def undo_edits(own: Sequence[RecordSet], question: Question, deleted: Sequence[datetime]) -> Iterator[Note | Document]:
    """Yield notes and manifests. `deleted` are times at which the name had RecordSets that are gone now."""
    edits = list_edits((claim for claim in own if not origins.pipeline(claim)), question.now, question.since)
    if not edits:
        yield from _advise_sources(own, question)
        return

    if question.since is None:
        last_edited = edits[-1].time
        other_changes = [*(claim.metadata.creation_timestamp for claim in own), *deleted]
        if any(time and times.is_before(last_edited, time) for time in other_changes):
            for edit in edits:
                namespace, name = edit.claim.key
                yield Note(Step.OLDER_EDIT, spell_dns("undo", f"rset/{name}", namespace=namespace))
            return
        together = {change.owner for change in acts.find_act(map(_as_change, edits), last_edited)}
        edits = [edit for edit in edits if edit.claim.key in together]

    for edit in edits:
        yield from _undo_edit(edit, question.now)


def _advise_sources(own: Sequence[RecordSet], question: Question) -> Iterator[Note]:
    """Yield the objects to change back, for the edited RecordSets that the sources made.

    Core keeps no last edit in their status, so neither the time nor the earlier values are known.
    """
    if question.since is not None:
        return
    for claim in own:
        is_edited = claim.metadata.generation > 1 and not claim.metadata.deleting
        if is_edited and origins.pipeline(claim):
            yield source_objects.advise_restoring(str(_make_key(claim)), claim.metadata.namespace, claim)


def _make_key(claim: RecordSet) -> RecordKey:
    return RecordKey(claims.full_name(claim, {}), str(claim.spec.type), claim.spec.set_identifier or "")


def _as_change(edit: Edit) -> acts.Change:
    new = content_of(edit.claim)
    reversal = Reversal(Record(_make_key(edit.claim)), 0)
    return acts.Change(reversal, edit.old or new, new, edit.claim.key, edit.time, edit.time)


def _undo_edit(edit: Edit, now: datetime) -> Iterator[Note | Document]:
    title = str(_make_key(edit.claim))
    if edit.old is None:
        yield Note(Step.UNKNOWN_EDIT, title)
    elif edit.old != content_of(edit.claim):
        yield Note(Remark.UNDOES, f"{explanations.show_age(edit.time, now)}: Edited {title}")
        yield Note(Remark.RESTORED, f"{title}: {shown_content(edit.claim.spec.type, edit.old)}")
        if edit.reverts:
            yield Note(Remark.REPEATED, title)
        if "ns" in edit.old:
            yield Note(Remark.NAME_SERVERS, title)
        yield from decision.restore_content(edit.claim, edit.old, title)
