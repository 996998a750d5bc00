"""The headlines of explanations, and their fields for scripts."""

from collections.abc import Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING

from kubectl_dns.commands.explain.sources.unserved import Unserved
from kubectl_dns.commands.explain.subjects import known_part
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.explanation import Explanation, ExplanationResult
from kubectl_dns.shared.diagnosis.results import HEADLINES, Result
from libdnsapi.api.states import State

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.dns_queries import DnsAnswer

SIGNS = {"ok": "ok", "wait": "wait", "fail": "FAIL", "warn": "warn", "info": "info", "unknown": "?"}


def as_json(one: Explanation, heard: Sequence["DnsAnswer"]) -> Document:
    """Return the fields that scripts read."""
    stopped = one.stopped
    return {
        **_record(one.record),
        "sources": [asdict(source) for source in one.sources],
        "visibility": one.visibility or None,
        "live": stopped is None and one.excuse in (None, Result.OTHER_RECORD),
        "blocked": one.blocked,
        "stoppedAt": stopped and stopped.id,
        "steps": [asdict(step) for step in one.steps],
        "answers": [asdict(answer) for answer in heard],
        "actions": [asdict(action) for action in one.actions],
        "claims": [_record(other) for other in (one.record, *one.others)],
        "others": [_record(other) for other in one.others],
    }


def request_as_json(one: Unserved) -> Document:
    """Return the fields that scripts read of a name without a RecordSet."""
    return {
        "name": one.name or None,
        "type": one.type or None,
        "source": asdict(one.source),
        "stoppedAt": one.stopped and one.stopped.id,
        "steps": [asdict(step) for step in one.steps],
        "actions": [asdict(action) for action in one.actions],
    }


def _record(record: ClaimedRecord) -> Document:
    return record.as_json() | {"name": known_part(record.name), "nameIsRelative": not record.has_full_name}


def request_headline(one: Unserved) -> str:
    """Say in one line what has become of an object's request for a name."""
    title = f"{one.name} {one.type}".strip()
    if not one.name:
        return f"{one.source} has no RecordSet."
    if one.result is not None:
        return f"{title} {HEADLINES[one.result]}. {one.source} asks for it."
    if one.idle:
        return f"{title} is not needed now. {one.source} asks for it at each renewal."
    if one.source.kind == "RecordSet":
        return f"{title} is not live. {one.source} was meant for it."
    has_unseen_answer = any(step.id == "answer" and step.result is ExplanationResult.UNKNOWN for step in one.steps)
    if has_unseen_answer and not one.stopped:
        return f"{title} has no RecordSet, but another record may answer. {one.source} asks for it."
    return f"{title} {'is not live (no RecordSet)' if one.stopped else 'may be live'}. {one.source} asks for it."


def headline(one: Explanation, *, with_zone: bool) -> str:
    """Say in one line whether a record set is live, and who asks for it."""
    record, stopped = one.record, one.stopped
    word = "" if record.summary.state is State.LIVE else f" ({record.summary.state})"
    state = "is live" if stopped is None else f"is not live{word}"
    if stopped is None and record.has_no_ds:
        state = "needs no record now"
    if stopped is None and (record.problem or one.source_actions):
        state = "is published, but needs attention"
    if one.excuse is not None and not one.is_known_to_fail:
        state = HEADLINES[one.excuse] if stopped is None else "may answer from an unmanaged record"
    if record.summary.state is State.PASSIVE:
        state = "is not published by this cluster (Passive)"
    elif one.blocked:
        state = f"{'answers' if one.answered else 'may still answer'}, but changes are blocked"
    if record.deleted:
        state = "is being deleted, and may still answer"
    where = " ".join(filter(None, [" in", one.visibility.lower(), "Zone", "/".join(record.zone)])) if with_zone else ""
    owner = one.sources[0] if one.sources and not record.deleted else f"RecordSet {'/'.join(record.owner)}"
    origin = f"It is left over from {owner}" if record.unclaimed else f"{owner} asks for it"
    if not record.has_full_name:
        where = f" in Zone {'/'.join(record.zone)}"
    return f"{known_part(record.name)} {record.title}{where} {state}. {origin}."
