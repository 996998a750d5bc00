"""The headlines of explanations, and their fields for scripts."""

from collections.abc import Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.explain.sources.unserved import Unserved
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.shared.diagnosis.explanation import Explanation, ExplanationResult
from kubectl_dns.shared.diagnosis.record_index import known_part
from libdnsapi.api.status.reason_table import Verdict
from libdnsapi.api.status.states import State

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.dns_queries import DnsAnswer

SIGNS = {"ok": "ok", "wait": "wait", "fail": "FAIL", "warn": "warn", "info": "info", "unknown": "?"}
HEADLINES = {
    Verdict.WORKS: "answers from another record",
    Verdict.ON_ITS_WAY: "does not follow this object yet",
    Verdict.NOT_NEEDED: "needs no record",
    Verdict.CANNOT_TELL: "may answer for another object",
    Verdict.NEEDS_SOMEBODY: "answers for another object",
}
"""What is said of a name if the object's own RecordSet does not decide."""


def as_json(explanation: Explanation, heard: Sequence[DnsAnswer]) -> Document:
    """Return the fields that scripts read."""
    stopped = explanation.stopped
    return {
        **_record(explanation.record),
        "sources": [asdict(source) for source in explanation.sources],
        "visibility": explanation.visibility or None,
        "live": explanation.is_live,
        "blocked": explanation.blocked,
        "stoppedAt": stopped and stopped.id,
        "steps": [asdict(step) for step in explanation.steps],
        "answers": [asdict(answer) for answer in heard],
        "actions": [asdict(action) for action in explanation.actions],
        "claims": [_record(other) for other in (explanation.record, *explanation.others)],
        "others": [_record(other) for other in explanation.others],
    }


def request_as_json(request: Unserved) -> Document:
    """Return the fields that scripts read of a name without a RecordSet."""
    return {
        "name": request.name or None,
        "type": request.type or None,
        "source": asdict(request.source),
        "stoppedAt": request.stopped and request.stopped.id,
        "steps": [asdict(step) for step in request.steps],
        "actions": [asdict(action) for action in request.actions],
    }


def _record(record: ClaimedRecord) -> Document:
    return record.as_json() | {"name": known_part(record.name), "nameIsRelative": not record.has_full_name}


def request_headline(request: Unserved) -> str:
    """Say in one line what has become of an object's request for a name."""
    title = f"{request.name} {request.type}".strip()
    if not request.name:
        return f"{request.source} asks for something that cannot be published."
    if request.result is not None:
        return f"{title} {HEADLINES[request.result]}. {request.source} asks for it."
    if request.idle:
        return f"{title} is not needed now. {request.source} asks for it at each renewal."
    if request.source.kind == "RecordSet":
        return f"{title} is not live. {request.source} was meant for it."
    has_unseen_answer = any(step.id == "answer" and step.result is ExplanationResult.UNKNOWN for step in request.steps)
    if has_unseen_answer and not request.stopped:
        return f"{title} has no RecordSet, but another record may answer. {request.source} asks for it."
    return (
        f"{title} {'is not live (no RecordSet)' if request.stopped else 'may be live'}. {request.source} asks for it."
    )


def headline(explanation: Explanation, *, with_zone: bool) -> str:
    """Say in one line whether a record set is live, and who asks for it."""
    record = explanation.record
    where = ""
    if not record.has_full_name:
        where = f" in Zone {record.zone}"
    elif with_zone:
        where = " ".join(filter(None, [" in", explanation.visibility.lower(), "Zone", str(record.zone)]))

    title = f"{record.title} (proxied)" if record.is_proxied else record.title
    owner = explanation.sources[0] if explanation.sources and not record.deleted else f"RecordSet {record.owner}"
    origin = f"It is left over from {owner}" if record.unclaimed else f"{owner} asks for it"
    return f"{known_part(record.name)} {title}{where} {_describe_state(explanation)}. {origin}."


def _describe_state(explanation: Explanation) -> str:
    record = explanation.record
    if record.deleted:
        return "is being deleted, and may still answer"
    if record.summary.state is State.PASSIVE:
        return "is not published by this cluster (Passive)"
    if explanation.blocked:
        return f"{'answers' if explanation.answered else 'may still answer'}, but changes are blocked"
    if explanation.excuse is not None and not explanation.is_known_to_fail:
        return "may answer from an unmanaged record" if explanation.stopped else HEADLINES[explanation.excuse]
    is_at_provider = any(step.id == "provider" and step.result is ExplanationResult.OK for step in explanation.steps)
    if explanation.stopped and explanation.stopped.id == "policy" and is_at_provider:
        return f"keeps its answer, but follows no edit ({record.summary.state})"
    if explanation.stopped and explanation.keeps_earlier_answer:
        keeps = "keeps" if record.summary.state is State.HELD else "may keep"
        return f"{keeps} its old answer in DNS, because the edit is not live ({record.summary.state})"
    if explanation.stopped:
        return "is not live" if record.summary.state is State.LIVE else f"is not live ({record.summary.state})"
    if record.problem or explanation.source_actions:
        return "is published, but needs attention"
    if not explanation.is_live:
        return "is published, but may not work"
    return "needs no record now" if record.has_no_ds else "is live"
