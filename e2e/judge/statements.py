"""Reads the JSON of each command as a person would, who wants to know whether all is well."""

from enum import Enum

from e2e.kube import Document


class Said(Enum):
    """What a command says of a name or an object."""

    ALL_CLEAR = "all-clear"
    ALARM = "alarm"
    NOT_YET = "not yet"
    """It counts as an alarm, unless the object really has no address yet."""
    CANNOT_TELL = "cannot tell"
    REMARK = "remark"
    """A plan accepts it, with a note. That is never wrong, since only its words say whether it warns."""


def read_plan(changes: list[Document]) -> Said:
    """Read the lines of one object in a plan."""
    verdicts = {change["verdict"] for change in changes}
    if "refused" in verdicts:
        return Said.ALARM
    if "unknown" in verdicts:
        return Said.CANNOT_TELL
    return Said.REMARK if any(change["notes"] for change in changes) else Said.ALL_CLEAR


def read_problems(problems: list[Document], *, is_untold: bool) -> Said:
    """Read the problems of one name. A list that calls the name untold does not vouch for them."""
    if is_untold:
        return Said.CANNOT_TELL
    return Said.ALARM if problems else Said.ALL_CLEAR


def read_wait(status: int) -> Said:
    """Read `wait` for one name or object. Scripts see only the exit status."""
    return {0: Said.ALL_CLEAR, 1: Said.ALARM, 2: Said.CANNOT_TELL, 4: Said.NOT_YET}[status]


def read_wait_rows(rows: list[Document]) -> Said:
    """Read the rows of one object. Silence is an all-clear."""
    states = {row["state"] for row in rows}
    if states - {"Live", "Pending", "Unknown"}:
        return Said.ALARM
    if "Pending" in states:
        return Said.NOT_YET
    return Said.CANNOT_TELL if "Unknown" in states else Said.ALL_CLEAR


def read_explanation(status: int, steps: list[Document]) -> Said:
    """Read `explain`. Its exit status decides, and the steps only tell an alarm from a wait."""
    if status == 0:
        return Said.ALL_CLEAR
    if status == 2:
        return Said.CANNOT_TELL
    if any(step["result"] in {"fail", "warn"} for step in steps):
        return Said.ALARM
    return Said.NOT_YET
