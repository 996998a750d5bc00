"""Asks which rows of a list to take over. One answer never covers two different old values.

That many names share a value does not show whose it is: hand-made hosts behind a CDN share one, too.
"""

from collections.abc import Sequence

import click

from kubectl_dns.shared.takeovers import folding, lines
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output

WARNING = "A record that differs is overwritten. Leave out what another cluster, tool or person still uses."
MANY_QUESTIONS = 10


def choose_rows(listed: Sequence[Takeover], *, switches: bool) -> list[Takeover] | None:
    """Return the rows that a person agrees to, or None if nothing may change. `switches`: also ask to activate."""
    folded = folding.fold_takeovers(listed)
    # Taking a zone over overwrites nothing. Somebody else may have a right to a doubtful one.
    zones = [takeover for takeover in folded.others if takeover.owner is None and not takeover.is_doubtful]
    single = [takeover for takeover in folded.others if takeover.owner is not None or takeover.is_doubtful]
    single.sort(key=lambda takeover: takeover.is_doubtful)

    if lines.list_old_values(listed):
        output.say(WARNING)
    if len(folded.groups) + len(single) > MANY_QUESTIONS:
        output.say("Each old value has its own question. To confirm the list with one code instead, add --dry-run.")

    chosen = []
    for rows in folded.groups:
        chosen += _choose_together(rows, f"Take over {lines.name_group(rows)}?")
    if zones:
        chosen += _choose_together(zones, f"Take over the {output.count(len(zones), 'zone')}?")
    chosen += filter(_is_agreed, single)

    if not switches:
        return chosen or None
    # The switch comes last, so that a person knows how many names would stay with the old cluster.
    verb = "confirm" if any(takeover.harm for takeover in listed) else "take over"
    rows_too = f", and {verb} {len(chosen)} of {len(listed)}" if listed else ""
    return chosen if click.confirm(f"Activate this cluster{rows_too}?", err=True) else None


def _choose_together(rows: list[Takeover], question: str) -> list[Takeover]:
    """Ask about all of these rows. After a no, offer to ask about each."""
    if click.confirm(question, err=True):
        return rows
    if len(rows) > 1 and click.confirm("Choose one by one?", err=True):
        return [takeover for takeover in rows if _is_agreed(takeover)]
    return []


def _is_agreed(takeover: Takeover) -> bool:
    for text in lines.describe_takeover(takeover, names_zone=True):
        output.say(text)
    return click.confirm("Allow this new record?" if takeover.harm else "Take this one over?", err=True)
