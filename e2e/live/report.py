"""The report of a run, which people paste into a bug. It has no credentials, ids of accounts, or the zone's name."""

import re
from base64 import b64decode
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress

from e2e.live.checks import Outcome, Result
from e2e.live.target import Connection, Target

LONGEST_DETAIL = 600
_HIDDEN = "***"
_IDS = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{32}\b|\b[0-9]{12,}\b|[\w.+-]+@[\w.-]+"
_NO_IDS = frozenset({"key", "type", "status", "visibility", "cloud", "algorithm", "txt", "types"})
"""Fields of identities whose values are ordinary words."""


def private_texts(target: Target, connection: Connection) -> set[str]:
    """Return what must not be shown: the Secret's values and their parts, the identity's values, the zone."""
    zone, identity = connection.zone, connection.identity
    found = {zone.id, zone.domain, identity.account, *zone.name_servers}
    found |= {*_values(identity.spec.to_json()), *_values(identity.status.to_json())}
    for encoded in target.secret["data"].values():
        with suppress(ValueError):
            text = b64decode(encoded).decode(errors="ignore").replace("\0", "").strip()
            found |= {encoded, text, *re.findall(r"[\w@.+/=~-]{12,}", text)}
    return found - {""}


def _values(value: object) -> Iterator[str]:
    if isinstance(value, dict):
        value = [each for key, each in value.items() if key not in _NO_IDS]
    if isinstance(value, list):
        yield from (text for each in value for text in _values(each))
    elif isinstance(value, str):
        yield from (value, value.rpartition(":")[0])  # A server is also named without its port.


def hidden(text: str, private: set[str]) -> str:
    """Return the text on one line, without the private texts and anything that looks like an id."""
    known = (rf"(?<![a-z0-9]){re.escape(one)}(?![a-z0-9])" for one in sorted(private, key=len, reverse=True))
    return " ".join(re.sub("|".join((*known, _IDS)), _HIDDEN, text, flags=re.IGNORECASE).split())


def report(head: str, results: Sequence[Result], planned: int, unprobed: Mapping[str, str], private: set[str]) -> str:
    """Return Markdown: the counts, all checks that did not pass, the assumptions that hold, and those not probed."""
    counts = Counter(result.outcome for result in results)
    summary = ", ".join(f"{counts[outcome]} {outcome}" for outcome in Outcome)
    sections = {
        "Problems": [
            f"**{one.outcome}** {one.title}: `{hidden(one.detail, private).replace('`', '')[:LONGEST_DETAIL]}`"
            for one in results
            if one.outcome is not Outcome.PASSED
        ],
        "Findings": [hidden(note, private) for one in results for note in one.notes],
        "Assumptions that hold": [
            one.title.removeprefix("probe: ")
            for one in results
            if one.outcome is Outcome.PASSED and one.title.startswith("probe: ")
        ],
        "Not probed": [f"{assumption}: {reason}" for assumption, reason in unprobed.items()],
    }
    parts = [f"## {head}", f"{len(results)} of {planned} checks ran: {summary}."]
    parts += (
        f"### {title}\n\n" + "\n".join(f"- {line}" for line in lines) for title, lines in sections.items() if lines
    )
    return "\n\n".join(parts)
