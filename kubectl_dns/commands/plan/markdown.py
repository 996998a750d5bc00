"""A plan as a comment for a pull request.

All that users or the server wrote is in code spans. Escapes are not enough: GitHub and GitLab look for mentions and
links after they have resolved them.
"""

import re
from collections.abc import Iterator, Sequence

from kubectl_dns.shared.plans.changes import ADOPT, PlannedChange, RuleEffect
from kubectl_dns.shared.plans.texts import (
    Domains,
    described,
    find_mere_effect,
    fold_refusals,
    select_reportable,
    summary,
)
from kubectl_dns.terminal.output import count
from libdnsapi.api.printable import printable

FOLDED = 20
"""Lists with more lines than this are folded."""
CUT = "\n\n... The rest is cut off here: see the log.\n"
_TITLES = {"delete": "Deleted", "change": "Changed", "create": "Created", ADOPT: "Adopted", "none": "Unchanged"}
_EFFECT_TITLES = {RuleEffect.FREEZES: "Frozen", RuleEffect.RESUMES: "Following edits again"}
_END = "\n\n</details>"
_MANY_BACKTICKS = re.compile("`{16,}")
"""Parsers limit the length of a code span's delimiter, which must be longer than any run of backticks inside."""


def comment(
    changes: Sequence[PlannedChange],
    domains: Domains,
    notes: Sequence[str],
    name: str,
    limit: int,
    *,
    notes_matter: bool = False,
) -> str:
    """Return the comment, which a bot finds by its first line; only that line where nothing changes."""
    marker = f"<!-- dnsapi plan: {printable(name).replace('<', '&lt;').replace('>', '&gt;')} -->"
    if not (select_reportable(changes) or notes_matter):
        return f"{marker}\n"
    pieces = list(_pieces(changes, domains, notes))
    whole = marker + "".join(text for text, _ in pieces) + "\n"
    if len(whole) <= limit:
        return whole

    kept = [marker]
    end = ""
    room = limit - len(marker) - len(CUT)
    for text, closing in pieces:
        room -= len(text)
        if room < len(closing):
            break
        kept.append(text)
        end = closing
    return "".join(kept) + end + CUT


def _pieces(changes: Sequence[PlannedChange], domains: Domains, notes: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield the parts after which the comment may be cut, each with the text that must then close it."""
    yield f"\n\n**DNS:** {summary(changes)}", ""
    yield from ((f"\n\n{_code(note)}", "") for note in notes)
    shown = fold_refusals(select_reportable(changes), domains)
    yield from _list("Refused", [change for change in shown if change.is_refused], domains)
    yield from _list("May be refused", [change for change in shown if change.may_be_refused], domains)
    accepted = [change for change in shown if not (change.is_refused or change.may_be_refused)]
    others = [change for change in accepted if not find_mere_effect(change)]
    for action, title in _TITLES.items():
        yield from _list(title, [change for change in others if change.shown_action == action], domains)
    for effect, title in _EFFECT_TITLES.items():
        yield from _list(title, [change for change in accepted if find_mere_effect(change) is effect], domains)


def _list(title: str, changes: Sequence[PlannedChange], domains: Domains) -> Iterator[tuple[str, str]]:
    if not changes:
        return
    closing = _END if len(changes) > FOLDED else ""
    head = f"<details><summary>{title}: {count(len(changes), 'object')}</summary>" if closing else f"**{title}**"
    yield f"\n\n{head}\n", closing
    for change in changes:
        yield f"\n- {_code(described(change, domains))}", closing
        yield from ((f"\n  - {_code(note)}", closing) for note in change.notes)
    yield closing, ""


def _code(text: str) -> str:
    """Return a code span of one line that shows the text (CommonMark, section 6.1)."""
    shown = _MANY_BACKTICKS.sub(lambda run: "\\x60" * len(run[0]), printable(text)).strip() or " "
    fence = "`" * (max(map(len, re.findall("`+", shown)), default=0) + 1)
    return f"`{shown}`" if fence == "`" else f"{fence} {shown} {fence}"
