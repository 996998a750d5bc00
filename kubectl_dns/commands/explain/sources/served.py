"""The first steps of a RecordSet that was made for an object: that object, and the pipeline."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from kubectl_dns.commands.explain.sources import ignored
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.source_kinds import CERTIFICATE, Request, SourceName
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources import events, marks, statuses
from kubectl_dns.shared.diagnosis.sources.findings import AS_LAST_SEEN, Finding, advice, fine
from kubectl_dns.shared.sources.reading import SourceReader
from libdnsapi.api.advice.reasons import OPERATOR
from libdnsapi.api.advice.sources import describe_unlisted_kinds
from libdnsapi.api.source_metadata.names import EXTERNALDNS_GROUP, PIPELINE_ANNOTATION
from libdnsapi.api.status.reason_table import Verdict

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.sources.verdicts import RequestVerdict

SHOWN = 5
"""The maximum number of objects in the steps of one RecordSet."""


def serves(record: ClaimedRecord, request: Request) -> bool:
    """Return True if a RecordSet has the name and type that an object asks for."""
    if record.unclaimed or record.name != request.name:
        return False
    if request.type == record.type:
        return True
    return request.fits(record.type) and (record.alias or not request.type)


def list_authors(claim: RecordSet, requests: Sequence[Request], reader: SourceReader) -> list[SourceName]:
    """Return the objects that a RecordSet was made for, unless they are known to be gone."""
    found = marks.contributors(claim)
    if not found:
        found = [request.source.key for request in requests if marks.is_made_for(claim, request)]
    return [key for key in found if not reader.is_gone(key)]


def list_findings(
    claim: RecordSet, requests: Sequence[Request], reader: SourceReader, verdicts: Sequence[RequestVerdict]
) -> Iterator[Finding]:
    """Yield the steps before a RecordSet. `verdicts` are those of the requests.

    An answer that no longer follows its object stops it. One that outlasts a missing address only gets a warning.
    """
    own = [request for request in requests if marks.is_made_for(claim, request)]
    gone = [key for key in marks.contributors(claim) if reader.is_gone(key)]
    for key in gone[:SHOWN]:
        yield fine(f"the RecordSet was made for {key}, which no longer exists", ExplanationResult.INFO)
    for key in list_authors(claim, requests, reader)[:SHOWN]:
        yield _explain_author(key, own, reader, verdicts)
    yield from ignored.list_ignored_settings(own[:SHOWN])

    others = dict.fromkeys(request.source.key for request in requests if request not in own)
    for key in list(others)[:SHOWN]:
        yield _explain_other_object(key, verdicts)

    if made_by := marks.pipeline(claim):
        yield _explain_pipeline(claim, made_by)
        yield from _explain_waiting_deletions(claim, reader)
        sound = [request for request in own[:SHOWN] if not statuses.diagnose_object(request, reader).step.stops]
        yield from _explain_updates(sound, reader, verdicts)


def _explain_author(
    key: SourceName, own: Sequence[Request], reader: SourceReader, verdicts: Sequence[RequestVerdict]
) -> Finding:
    """Return the step for an object that a RecordSet was made for. Its first fault counts."""
    diagnoses = [statuses.diagnose_object(request, reader) for request in own if request.source.key == key]
    worst = max(diagnoses, key=lambda finding: finding.step.stops, default=fine(f"{key} asks for it"))
    if key.kind == CERTIFICATE.name:
        return fine(worst.step.message)
    if worst.step.result is ExplanationResult.FAIL and _is_refused(key, own, verdicts):
        message = f"{worst.step.message}. DNS keeps the earlier values"
        return Finding(replace(worst.step, message=message), worst.action)
    is_unread = any(found.request.source.key == key and found.is_as_last_seen for found in verdicts)
    return fine(f"{key} asks for it, {AS_LAST_SEEN}") if is_unread else _beside_a_record(key, worst)


def _is_refused(key: SourceName, own: Sequence[Request], verdicts: Sequence[RequestVerdict]) -> bool:
    """Return True if the sources refuse what an object asks for now."""
    missing = [verdict.request for verdict in verdicts if verdict.is_problem and not verdict.passes]
    return any(request.source.key == key and request in own for request in missing)


def _explain_other_object(key: SourceName, verdicts: Sequence[RequestVerdict]) -> Finding:
    """Return the step for an object that asks for the name of a RecordSet which was made without it."""
    for verdict in verdicts:
        if verdict.request.source.key == key and verdict.verdict is Verdict.NEEDS_SOMEBODY and verdict.finding:
            step = Step("source", ExplanationResult.WARN, f"{key} does not get it: {verdict.message}", verdict.reason)
            return Finding(step, verdict.finding.action)
        if verdict.request.source.key == key and verdict.verdict is Verdict.ON_ITS_WAY and verdict.finding:
            return fine(f"{key} asks for this name too: {verdict.message}", ExplanationResult.INFO)
    return fine(f"{key} asks for this name too, but this RecordSet was not made for it", ExplanationResult.INFO)


def _explain_updates(
    sound: Sequence[Request], reader: SourceReader, verdicts: Sequence[RequestVerdict]
) -> Iterator[Finding]:
    """Yield at most one step that says whether the pipeline follows objects which have no fault of their own."""
    for verdict in verdicts:
        if verdict.request in sound and verdict.finding is not None:
            yield verdict.finding
            return
    for request in sound:
        has_entries = bool(request.outcome and request.outcome.entries)
        if reported := events.find_cause(request, reader, is_judged=has_entries):
            yield Finding(replace(reported.step, result=ExplanationResult.INFO))
            return


def _beside_a_record(key: SourceName, finding: Finding) -> Finding:
    step = finding.step
    if step.stops:
        return Finding(replace(step, result=ExplanationResult.WARN), finding.action)
    return fine(f"{key} asks for it") if step.result is ExplanationResult.UNKNOWN else finding


def _explain_pipeline(claim: RecordSet, name: str) -> Finding:
    if marks.is_orphaned(claim):
        message = f"{name} made the RecordSet and was deleted, so the record gets no updates"
        return Finding(Step("pipeline", ExplanationResult.WARN, message, "PipelineDeleted"), advice("PipelineDeleted"))
    return Finding(Step("pipeline", ExplanationResult.OK, f"{name} made the RecordSet"))


def _explain_waiting_deletions(claim: RecordSet, reader: SourceReader) -> Iterator[Finding]:
    """Yield a warning if the RecordSet's pipeline says that its deletions wait. Not every user may read that."""
    kind, _, path = claim.metadata.annotations[PIPELINE_ANNOTATION].partition("/")
    namespace, _, name = path.rpartition("/")
    resource = "clusterdnsproviders" if kind == "ClusterDNSProvider" else "dnsproviders"
    for pipeline in reader.listed(EXTERNALDNS_GROUP, resource, namespace) or ():
        kinds = pipeline.get("status", {}).get("unlistedKinds")
        if kinds and pipeline["metadata"]["name"] == name:
            step = Step("pipeline", ExplanationResult.WARN, describe_unlisted_kinds(kinds))
            yield Finding(step, Action(OPERATOR, "Find the error in the sources' log, and repair its cause."))
