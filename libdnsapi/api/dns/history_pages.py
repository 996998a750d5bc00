"""Finds and reads the pages of a Zone's history, as plain JSON. Pure.

A model would refuse a whole page for one word of a later release, such as a new cause.

List the ZoneHistories of the Zone's namespace with `history_selector`, then pass them to `entries_of` and `gaps_of`.
`zonehistory` describes the fields. Compare times as datetimes: their texts differ in length. Use `get --raw`:
kubectl needs seconds to print a full history as JSON.
"""

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from hashlib import sha256
from typing import Any

from libdnsapi.api.dns.zonehistory import GapReason
from libdnsapi.api.names import GROUP

HISTORY_LABEL = f"{GROUP}/history-of"
"""On a ZoneHistory: the name of its Zone, or its hash if the name is too long for a label."""
_LABEL_LENGTH = 63
Document = Mapping[str, Any]


def history_label(zone: str) -> str:
    """Return the value of `HISTORY_LABEL` for the Zone with this name."""
    return zone if len(zone) <= _LABEL_LENGTH else sha256(zone.encode()).hexdigest()[:40]


def history_selector(zone: str) -> str:
    """Return the label selector for the pages of the Zone with this name."""
    return f"{HISTORY_LABEL}={history_label(zone)}"


def rank_page(spec: Document) -> tuple[datetime, int]:
    """Return the key that sorts one Zone's pages, oldest first."""
    return datetime.fromisoformat(spec["since"]), spec["sequence"]


def _sort_specs(pages: Iterable[Document]) -> list[Document]:
    """Return the specs of one Zone's pages, oldest first."""
    return sorted((page["spec"] for page in pages), key=rank_page)


def entries_of(pages: Iterable[Document]) -> Iterator[tuple[Document, Document]]:
    """Yield the entries of one Zone's pages, oldest first. Each comes with its page's spec, for the Provider."""
    for spec in _sort_specs(pages):
        for entry in spec.get("entries", ()):
            yield entry, spec


def gaps_of(pages: Iterable[Document]) -> Iterator[Document]:
    """Yield the gaps of one Zone's pages, oldest first: the stored ones, and one wherever pages were deleted."""
    before: Document | None = None
    for spec in _sort_specs(pages):
        if spec["sequence"] > (before["sequence"] if before else 0) + 1:
            start = {"since": before["until"]} if before else {}
            yield {**start, "until": spec["since"], "reason": GapReason.REMOVED.value}
        yield from spec.get("gaps", ())
        before = spec
