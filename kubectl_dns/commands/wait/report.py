"""Prints the progress and the result of `wait`. A failure ends with one next step."""

import sys
from collections.abc import Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.wait.rows import FINAL, Goal, Row
from kubectl_dns.objects import claims, problems
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.shared.diagnosis.sources.findings import NOT_WRITTEN
from kubectl_dns.terminal import output
from kubectl_dns.terminal.causes import fold_causes, strip_name
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.advice.leaving_out import advise_leaving_out
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.states import State, summarise
from libdnsapi.api.status.waits import WaitCause

RESULTS = {ExitCode.DONE: "met", ExitCode.NO: "refused", ExitCode.UNKNOWN: "unknown", ExitCode.TIMEOUT: "timeout"}
MOST_PROGRESS = 3
"""The number of messages while we wait, and of the objects in one."""
MOST_ROWS = 16
"""A terminal gets up to this many rows. Of more, it gets only the first that need attention."""
MOST_TROUBLED = 4


class Progress:
    """Says what we are waiting for, each cause once."""

    def __init__(self, goal: Goal) -> None:
        """Nothing is said yet."""
        self._goal = goal
        self._is_first = True
        self._causes: set[str] = set()

    def show(self, rows: Sequence[Row]) -> None:
        """Say what is new after a poll that has not ended the wait."""
        if self._is_first:
            self._announce(rows)
            self._is_first = False

        for row in rows:
            # A RecordSet on its way is no news, but a missing address or target can last until the timeout.
            lacks_record_set = row.record_set is None and row.reason not in {"", NOT_WRITTEN}
            is_cause = lacks_record_set or bool(row.problem)
            if is_cause and row.reason not in self._causes and len(self._causes) < MOST_PROGRESS:
                self._causes.add(row.reason)
                output.say(f"Waiting for {row.label}: {row.message}")

    def _announce(self, rows: Sequence[Row]) -> None:
        absent = [row.label for row in rows if row.state is None]
        if absent and self._goal is not Goal.GONE:
            output.say(f"Waiting for these objects to be created: {_shorten(absent)}")
        elif sys.stderr.isatty():
            unmet = [row.label for row in rows if not _is_met(row, self._goal) or row.is_provisional]
            output.say(f"Waiting for {_shorten(unmet) or 'a RecordSet with these labels'}.")


def _shorten(labels: Sequence[str]) -> str:
    if len(labels) <= MOST_PROGRESS or not sys.stderr.isatty():
        return ", ".join(labels)
    return f"{', '.join(labels[:MOST_PROGRESS])} and {len(labels) - MOST_PROGRESS} more"


def _is_met(row: Row, goal: Goal) -> bool:
    return row.state is (None if goal is Goal.GONE else State.LIVE)


def as_json(rows: Sequence[Row], code: ExitCode, seconds: int) -> Document:
    """Return the fields that scripts read."""
    objects = []
    for row in rows:
        fields = {"state": row.word, "reason": row.reason, "message": row.message}
        if row.problem:
            fields["problem"] = row.problem
        objects.append({"owner": as_reference(row.owner), **fields, "seconds": seconds, **row.more})
    return {"result": RESULTS[code], "objects": objects}


def show_result(rows: Sequence[Row], goal: Goal, code: ExitCode) -> None:
    """Print the rows, and what to do about them."""
    unmet = sorted((row for row in rows if not _is_met(row, goal)), key=lambda row: row.state not in FINAL)
    is_long = len(rows) > MOST_ROWS or len(unmet) > MOST_TROUBLED
    is_folded = is_long and sys.stdout.isatty()
    cases = fold_causes(unmet if is_folded else rows, _find_name, lambda row: _find_cause(row, goal))
    shown = cases[:MOST_TROUBLED] if is_folded else cases
    for case in shown:
        row = case.item
        message = f", {row.message}" if row.message else ""
        output.paragraph(f"{row.label}: ", output.Sign(row.word or "absent"), message)
        if case.names:
            output.paragraph("  ", case.describe_names())
    if is_folded:
        met = f"{len(rows) - len(unmet)} of {len(rows)} are {'gone' if goal is Goal.GONE else 'live'}."
        hidden = sum(len(case.names) or 1 for case in cases[MOST_TROUBLED:])
        output.line(f"{met} To see the other {hidden} with a cause, add --output yaml." if hidden > 0 else met)

    if code is not ExitCode.DONE:
        output.say(_advise(unmet, goal, code))


def _find_name(row: Row) -> str:
    """Return the DNS name of a row, or "" if it is not known."""
    if name := row.more.get("name"):
        return str(name)
    return claims.full_name(row.record_set, {}) if row.record_set else ""


def _find_cause(row: Row, goal: Goal) -> tuple[str | None, str] | None:
    if _is_met(row, goal):
        return None
    return row.word, strip_name(f"{row.label} {row.message}", _find_name(row))


def _advise(unmet: Sequence[Row], goal: Goal, code: ExitCode) -> str:
    """Return the result of a failed wait, and the next step. The rows that end a wait come first."""
    first = next((row for row in unmet if row.state is not None), None)
    if first is None:
        return "Timed out; it may still succeed."
    if goal is Goal.GONE and code is ExitCode.UNKNOWN:
        return f"Cannot tell whether the records are gone. {first.next_step}"
    if goal is Goal.GONE and code is ExitCode.NO:
        return f"Waiting does not help. {next(row.next_step for row in unmet if row.is_lasting)}"
    if code is ExitCode.UNKNOWN:
        next_step = _choose_step(first, f"To ask DNS: {_spell_explain(first)}")
        return f"Cannot tell whether DNS gives what is asked for. {next_step}"
    if code is ExitCode.TIMEOUT:
        if lasting := next((row for row in unmet if row.is_lasting), None):
            next_step = lasting.next_step or f"To see why: {_spell_explain(lasting)}"
            return f"Timed out. Waiting does not help, unless somebody is removing the cause right now. {next_step}"
        command = _spell_explain(first)
        if goal is Goal.GONE and first.kind != "RecordSet":  # explain would not find a deleted object
            command = spell_dns("records", namespace=first.owner.namespace)
        next_step = first.next_step or f"To see why: {command}"
        return f"Timed out; it may still succeed. {next_step}"
    return _advise_refusal([row for row in unmet if row.state in FINAL], first)


def _advise_refusal(final: Sequence[Row], first: Row) -> str:
    if all(row.reason == Reason.QUOTA_EXCEEDED for row in final):
        return problems.QUOTA_REMEDY
    result = "Somebody must make room first." if all(map(_lacks_room, final)) else "Waiting does not help."
    next_step = first.next_step or _choose_step(first, f"To see who can act: {_spell_explain(first)}")
    return f"{result} {next_step}"


def _choose_step(row: Row, usual_step: str) -> str:
    """Return the usual step. For a host that has somebody else's record, first say how to leave it out."""
    first_step = advise_leaving_out(row.record_set) if row.record_set is not None else ""
    return f"{first_step} {usual_step}" if first_step else usual_step


def _spell_explain(row: Row) -> str:
    kind = "rset" if row.kind == "RecordSet" else row.kind.lower()
    return spell_dns("explain", f"{kind}/{row.owner.name}", namespace=row.owner.namespace)


def _lacks_room(row: Row) -> bool:
    if row.reason == Reason.QUOTA_EXCEEDED:
        return True
    return row.record_set is not None and summarise(row.record_set.document).waits_for == WaitCause.ROOM
