"""The undo for those who may not read a Zone's history: deletions that still wait, and last edits."""

from collections.abc import Iterator
from dataclasses import replace

from kubectl_dns.commands.undo import edits, times
from kubectl_dns.commands.undo.notes import Note, Remark, Step
from kubectl_dns.commands.undo.plan import Question, Surroundings, UndoPlan, plan
from kubectl_dns.objects import claims, waiting
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.shared.history.reading import full_name
from kubectl_dns.shared.history.writes import History, Subject


def own_plan(zone: ZoneKey, namespace: str, question: Question, around: Surroundings, omitted: int) -> UndoPlan:
    """Return the undo of a namespace's changes in a Zone. Its ZoneGrant leaves out the `omitted` oldest deletions."""
    listed = around.waiting.get(zone, ())
    own = [one for one in around.record_sets if claims.key_of(one)[0] == namespace]
    domain = claims.domains((), [*own, *listed]).get(zone)
    if domain is None:
        return UndoPlan(notes=[*_cut(zone, omitted)])
    subject = Subject(namespace=namespace) if question.subject == Subject() else question.subject
    asked = replace(question, subject=subject, deletions=question.since is not None)
    found = plan(History(zone, None, (), domain), asked, replace(around, record_sets=own))
    wanted = (one for one in listed if subject.has(one["status"]["fqdn"], claims.key_of(one)))
    start = question.since or min(map(waiting.since, wanted), default=None)
    if start is None or not any(times.is_before(waiting.since(one), start) for one in listed):
        found.notes += _cut(zone, omitted)
    wants_edits = question.since is not None and not question.deletions
    if wants_edits or not (question.deletions or found.is_relevant):  # a waiting deletion counts as the last change
        in_zone = (claim for claim in own if claims.zone_of(claim) == zone)
        named = [claim for claim in in_zone if subject.has(full_name(claim), claims.key_of(claim))]
        results = list(edits.undo_edits(named, question, around.deleted))
        found.notes += (result for result in results if isinstance(result, Note))
        found.manifests += (result for result in results if not isinstance(result, Note))
        found.is_relevant |= bool(results)
    found.notes.append(Note(Step.NO_HISTORY if wants_edits else Remark.ONLY_WAITING, "/".join(zone)))
    return found


def _cut(zone: ZoneKey, omitted: int) -> Iterator[Note]:
    if omitted:
        yield Note(Step.CUT, f"{'/'.join(zone)}: {omitted} more")
