"""The undo for those who may not read a Zone's history: deletions that still wait, and last edits."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from kubectl_dns.commands.undo import edits, times
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.plan import Question, UndoContext, UndoPlan, plan_undo
from kubectl_dns.objects import claims, waiting
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.writes import History, Subject
from libdnsapi.api.meta import ObjectKey


def plan_own_undo(zone: ObjectKey, namespace: str, question: Question, context: UndoContext, omitted: int) -> UndoPlan:
    """Return the undo of a namespace's changes in a Zone. Its ZoneGrant leaves out the `omitted` oldest deletions."""
    deleted = context.waiting.get(zone, ())
    own = [claim for claim in context.record_sets if claim.metadata.namespace == namespace]
    domain = claims.index_domains((), [*own, *deleted]).get(zone)
    if domain is None:
        return UndoPlan(notes=[*_note_omitted(zone, omitted)])
    subject = Subject(namespace=namespace) if question.subject.is_everything else question.subject

    # Waiting deletions are undone as in a Zone with an empty history.
    about_deletions = replace(question, subject=subject, deletions=question.since is not None)
    found = plan_undo(History(zone, None, (), domain), about_deletions, replace(context, record_sets=own))
    if not _has_older_deletion(deleted, subject, question.since):
        found.notes += _note_omitted(zone, omitted)

    wants_all_changes = question.since is not None and not question.deletions
    # A waiting deletion counts as the last change.
    wants_last_edit = not question.deletions and not found.is_relevant
    if wants_all_changes or wants_last_edit:
        named = [claim for claim in own if claim.zone_key == zone and subject.has_claim(claim)]
        for result in edits.undo_edits(named, question, context.deleted):
            found.is_relevant = True
            if isinstance(result, Note):
                found.notes.append(result)
            else:
                found.manifests.append(result)
    found.notes.append(Note(Step.NO_HISTORY if wants_all_changes else Remark.ONLY_WAITING, str(zone)))
    return found


def _has_older_deletion(deleted: Sequence[RecordSet], subject: Subject, since: datetime | None) -> bool:
    """Return True if a ZoneGrant lists a deletion from before those to undo. What it leaves out is older still."""
    start = since or min((waiting.since(claim) for claim in deleted if subject.has_claim(claim)), default=None)
    return start is not None and any(times.is_before(waiting.since(claim), start) for claim in deleted)


def _note_omitted(zone: ObjectKey, omitted: int) -> Iterator[Note]:
    if omitted:
        yield Note(Step.CUT, f"{zone}: {omitted} more")
