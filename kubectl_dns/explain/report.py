"""Prints an explanation as text or JSON."""

from collections.abc import Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING

from kubectl_dns.explain.explanation import Explanation
from kubectl_dns.objects.claims import Document
from kubectl_dns.terminal import output
from libdnsapi.api.states import State

if TYPE_CHECKING:
    from kubectl_dns.explain.dns_queries import DnsAnswer

SIGNS = {"ok": "ok", "wait": "wait", "fail": "FAIL", "warn": "warn", "info": "info", "unknown": "?"}


def as_json(one: Explanation, heard: Sequence["DnsAnswer"]) -> Document:
    """Return the fields that scripts read."""
    stopped = one.stopped
    return {
        **one.record.as_json(),
        "visibility": one.visibility or None,
        "live": stopped is None,
        "blocked": one.blocked,
        "stoppedAt": stopped and stopped.id,
        "steps": [asdict(step) for step in one.steps],
        "answers": [asdict(answer) for answer in heard],
        "actions": [asdict(action) for action in one.actions],
        "claims": [other.as_json() for other in (one.record, *one.others)],
        "others": [other.as_json() for other in one.others],
    }


def show(one: Explanation, *, with_zone: bool) -> None:
    """Print the result, the steps, who can act and who else asks for the name."""
    record, stopped = one.record, one.stopped
    word = "" if record.summary.state is State.LIVE else f" ({record.summary.state})"
    state = "is live" if stopped is None else f"is not live{word}"
    if stopped is None and record.problem:
        state = "is published, but needs attention"
    if one.blocked:
        state = f"{'answers' if one.answered else 'may still answer'}, but changes are blocked"
    if record.deleted:
        state = "is being deleted, and may still answer"
    where = " ".join(filter(None, [" in", one.visibility.lower(), "Zone", "/".join(record.zone)])) if with_zone else ""
    owner = f"RecordSet {'/'.join(record.owner)}"
    origin = f"It is left over from {owner}" if record.unclaimed else f"{owner} asks for it"
    output.line(f"{record.name} {record.title}{where} {state}. {origin}.")
    output.line()
    for step in one.steps:
        reason = f"{step.reason}: " if step.reason else ""
        output.line("  ", output.Sign(f"{SIGNS[step.result]:<6}"), f"{step.id:<9} {reason}{step.message}")
    for action in one.actions:
        output.line()
        output.line(f"  Who can act: {action.who}. {action.text}")
    if one.others:
        output.line()
        output.line("  Also requested by")
    for other in one.others:
        member = f"[{other.set_identifier}] " if other.set_identifier else ""
        output.line("  ", output.Sign(f"{other.summary.state:<10}"), f"{'/'.join(other.owner)}  {member}{other.shown}")
    output.line()
