"""Asks which rows of a list to take over. The first yes covers only what is routine."""

from collections.abc import Sequence

import click

from kubectl_dns.shared.takeovers import folding, lines
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output

WARNING = "A record that differs is overwritten. Leave out what another cluster, tool or person still uses."


def choose_rows(listed: Sequence[Takeover], *, switches: bool) -> list[Takeover] | None:
    """Return the rows that a person agrees to, or None if nothing may change. `switches`: also ask to activate."""
    folded = folding.fold_takeovers(listed)
    routine = folded.routine
    has_first_question = bool(routine) or switches
    if has_first_question:
        question = _word_first_question(len(routine), len(folded.others), switches=switches)
        if not click.confirm(question, err=True):
            return _choose_after_no(listed, switches=switches)

    if folded.others:
        output.say(WARNING)
    ordinary = [takeover for takeover in folded.others if not takeover.is_doubtful]
    chosen = routine + _choose_ordinary(ordinary, follows_yes=has_first_question, follows_rows=bool(routine))
    # Somebody else may have a right to a doubtful row, so no common question covers it.
    doubtful = [takeover for takeover in folded.others if takeover.is_doubtful]
    chosen += filter(_is_agreed, doubtful)

    if not chosen and not switches:
        return None
    return chosen


def _choose_ordinary(ordinary: list[Takeover], *, follows_yes: bool, follows_rows: bool) -> list[Takeover]:
    """Ask about the rows that are neither routine nor doubtful: first about all, then about each."""
    if not ordinary:
        return []
    verb = "Also take" if follows_yes else "Take"
    rows = output.count(len(ordinary), "other row" if follows_rows else "row")
    if click.confirm(f"{verb} over the {rows}?", err=True):
        return ordinary
    if not _wants_single_rows(ordinary):
        return []
    return [takeover for takeover in ordinary if _is_agreed(takeover)]


def _word_first_question(routine: int, others: int, *, switches: bool) -> str:
    rows = f"the {output.count(routine, 'routine row')}"
    later = f" (the next question is about {'the rest' if routine else 'the rows'})" if others else ""
    if not switches:
        return f"Take over {rows}{later}?"
    return f"Activate this cluster, and take over {rows}{later}?" if routine else f"Activate this cluster{later}?"


def _choose_after_no(listed: Sequence[Takeover], *, switches: bool) -> list[Takeover] | None:
    """Let a person leave out a fold, or some of its rows."""
    folded = folding.fold_takeovers(listed)
    if not folded.folds or not _wants_single_rows(listed):
        return None

    chosen = []
    for pattern, rows in folded.folds.items():
        if len(rows) >= folding.SEVERAL:
            output.say(lines.describe_fold(pattern, rows))
            if click.confirm(f"Take these {len(rows)} over?", err=True):
                chosen += rows
                continue
            if not _wants_single_rows(rows):
                continue
        chosen += filter(_is_agreed, rows)
    chosen += filter(_is_agreed, folded.others)

    if not switches:
        return chosen or None
    question = f"Activate this cluster, and take over {len(chosen)} of {len(listed)}?"
    return chosen if click.confirm(question, err=True) else None


def _wants_single_rows(rows: Sequence[Takeover]) -> bool:
    return len(rows) > 1 and click.confirm("Choose one by one?", err=True)


def _is_agreed(takeover: Takeover) -> bool:
    for text in lines.describe_takeover(takeover):
        output.say(text)
    return click.confirm("Take this one over?", err=True)
