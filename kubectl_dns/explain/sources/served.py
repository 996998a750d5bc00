"""The first steps of a RecordSet that was made for an object: that object, and the pipeline."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from kubectl_dns.explain.explanation import Action, ExplanationResult, Step
from kubectl_dns.explain.sources import events, marks, statuses
from kubectl_dns.explain.sources.findings import Finding, advice, fine
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import CERTIFICATE, Request, SourceName
from kubectl_dns.sources.reading import SourceReader
from libdnsapi.api.advice import OPERATOR

NOT_WRITTEN = "RecordSetNotWritten"
SHOWN = 5
"""The maximum number of objects in the steps of one RecordSet."""


def serves(record: ClaimedRecord, request: Request) -> bool:
    """Return True if a RecordSet has the name and type that an object asks for."""
    fits = request.type == record.type or (request.fits(record.type) and (record.alias or not request.type))
    return fits and not record.unclaimed and record.name == request.name


def authors(claim: Document, requests: Sequence[Request], reader: SourceReader) -> list[SourceName]:
    """Return the objects that a RecordSet was made for, unless they are known to be gone."""
    found = marks.contributors(claim) or [one.source.key for one in requests if marks.is_made_for(claim, one)]
    return [key for key in found if not reader.is_gone(key)]


def find_stale_answer(request: Request, reader: SourceReader, *, is_assumed: bool) -> Finding | None:
    """Return a failed step if a name has an object's earlier values. An unread pipeline may replace targets."""
    if request.outcome is None or not request.outcome.is_stale:
        return None
    if (told := events.cause(request, reader, is_judged=True)) is None:
        if is_assumed and not request.outcome.entries:
            return None
        step = Step("pipeline", ExplanationResult.FAIL, "the sources have not updated its RecordSet", NOT_WRITTEN)
        told = Finding(step, Action(OPERATOR, "Check that the sources run, and read their log."))
    message = f"{request.name} still has earlier values: {told.step.message}"
    return Finding(replace(told.step, message=message), told.action)


def findings(
    claim: Document, requests: Sequence[Request], reader: SourceReader, *, is_assumed: bool
) -> Iterator[Finding]:
    """Yield the steps before a RecordSet. Only a stale answer stops it: a record outlasts a fault of its object."""
    own = [one for one in requests if marks.is_made_for(claim, one)]
    for key in [*filter(reader.is_gone, marks.contributors(claim))][:SHOWN]:
        yield fine(f"the RecordSet was made for {key}, which no longer exists", ExplanationResult.INFO)
    for key in authors(claim, requests, reader)[:SHOWN]:
        judged = [statuses.judged(one, reader) for one in own if one.source.key == key]
        worst = max(judged, key=lambda one: one.step.stops, default=fine(f"{key} asks for it"))
        yield _beside_a_record(key, worst) if key.kind != CERTIFICATE.name else fine(worst.step.message)
    for key in [*dict.fromkeys(one.source.key for one in requests if one not in own)][:SHOWN]:
        yield fine(f"{key} asks for this name too, but this RecordSet was not made for it", ExplanationResult.INFO)
    if made_by := marks.pipeline(claim):
        yield _pipeline(claim, made_by)
        sound = [one for one in own[:SHOWN] if not statuses.judged(one, reader).step.stops]
        if stale := next(filter(None, (find_stale_answer(one, reader, is_assumed=is_assumed) for one in sound)), None):
            yield stale
            return
        told = next(
            filter(
                None, (events.cause(one, reader, is_judged=bool(one.outcome and one.outcome.entries)) for one in sound)
            ),
            None,
        )
        yield from [Finding(replace(told.step, result=ExplanationResult.INFO))] if told else []


def _beside_a_record(key: SourceName, finding: Finding) -> Finding:
    step = finding.step
    if step.stops:
        return Finding(replace(step, result=ExplanationResult.WARN), finding.action)
    return fine(f"{key} asks for it") if step.result is ExplanationResult.UNKNOWN else finding


def _pipeline(claim: Document, name: str) -> Finding:
    if marks.is_orphaned(claim):
        message = f"{name} made the RecordSet and was deleted, so the record gets no updates"
        return Finding(Step("pipeline", ExplanationResult.WARN, message, "PipelineDeleted"), advice("PipelineDeleted"))
    return Finding(Step("pipeline", ExplanationResult.OK, f"{name} made the RecordSet"))
