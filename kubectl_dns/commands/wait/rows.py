"""One thing that `wait` waits for, and the exit code that follows from all of them."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import State

FINAL = {State.REFUSED, State.CONFLICT, State.FAILED, State.PASSIVE}
"""States that do not change without a person's help."""
ABSENT = "it does not exist"


class Goal(StrEnum):
    """The choices of `--for`."""

    PROGRAMMED = "programmed"
    RESOLVABLE = "resolvable"
    GONE = "gone"


@dataclass(frozen=True, slots=True)
class Row:
    """A RecordSet, or a name that a source object asks for. Its state is None if the object does not exist."""

    owner: ObjectKey
    label: str
    state: State | None
    message: str = ""
    reason: str = ""
    kind: str = "RecordSet"
    is_provisional: bool = False
    """True if the controllers may change the state within seconds. It counts only once the rows have settled."""
    is_unknown: bool = False
    """True if the user may not read what would tell. The state then says only whether waiting can help."""
    is_lasting: bool = False
    """True if its cause does not pass by itself. It is Pending only because a remedy may be on its way."""
    is_needed: bool = True
    """False if the wait skips it."""
    due_at: datetime | None = None
    """When the deletion delay of its record ends."""
    next_step: str = ""
    more: Document = field(default_factory=dict)
    """More fields for scripts."""
    record_set: RecordSet | None = None
    problem: str = ""
    """Why a record does not work, although the provider has it."""

    @property
    def word(self) -> str | None:
        """The state as people and scripts get it."""
        if self.is_unknown:
            return "Unknown"
        if not self.is_needed:
            return "NotNeeded"
        return self.state.value if self.state else None


def decide(rows: Sequence[Row], goal: Goal, *, is_settled: bool, is_late: bool) -> ExitCode | None:
    """Return the exit code, or None to keep waiting. `is_late` says that the time is up."""
    if is_settled or is_late:
        states = [row.state for row in rows]
    else:
        states = [State.PENDING if row.is_provisional else row.state for row in rows]
    if goal is Goal.GONE and any(row.is_lasting for row in rows):
        return ExitCode.NO
    left = [row for row in rows if row.state is not None]
    if goal is Goal.GONE and left and all(row.is_unknown for row in left):
        return ExitCode.UNKNOWN
    code = verdict(states, goal)
    if code is ExitCode.NO:
        is_certain = any(row.state in FINAL and not row.is_unknown for row in rows)
        return code if is_certain else ExitCode.UNKNOWN
    if code is None and is_late:
        return _decide_at_timeout(rows)
    return code


def _decide_at_timeout(rows: Sequence[Row]) -> ExitCode:
    unmet = [row for row in rows if row.state is not State.LIVE]
    if unmet and all(row.is_unknown for row in unmet):
        return ExitCode.UNKNOWN
    return ExitCode.TIMEOUT


def verdict(states: Sequence[State | None], goal: str) -> ExitCode | None:
    """Return whether states have reached a goal, or never will. None means that it is still open."""
    if goal == Goal.GONE:
        return ExitCode.DONE if all(state is None for state in states) else None
    if any(state in FINAL for state in states):
        return ExitCode.NO
    return ExitCode.DONE if states and all(state is State.LIVE for state in states) else None
