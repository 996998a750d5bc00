"""Decides which history entries the next request saves, and which history pages are deleted. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime

import orjson

from libdnsapi.api.dns.zonehistory import MAX_ENTRIES, GapReason, HistoryGap
from libdnsapi.api.meta import JsonObject, WireModel
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.zone.history.journal import Found, Ledger, Note, Write
from libdnsapi.engine.zone.history.limits import APPEND_BYTES, HistorySettings
from libdnsapi.engine.zone.model.spec_fields import content_of

_EMPTY_PAGE_BYTES = 2000


class Page(WireModel):
    """The summary of a history page. It is stored in an annotation, so the controller never reads the entries."""

    zone: str
    ledger: str
    sequence: int
    size: int
    opened: datetime
    """The time of the page's first note."""
    until: datetime
    last_batch: datetime | None = None


@dataclass(slots=True)
class Addition:
    """The entries and gaps that a journal's oldest notes add to the history."""

    ledger: Ledger
    since: datetime
    until: datetime
    last_batch: datetime | None
    notes: int = 0
    size: int = 0
    entries: list[JsonObject] = field(default_factory=list)
    gaps: list[JsonObject] = field(default_factory=list)
    has_news: bool = False
    follows_expired: bool = False
    """True if the ledger's last batch is too old to be in any history page."""


def begin(first: Note, newest: Page | None) -> Addition:
    """Return an empty Addition, which collects the history updates from `first` on for one request."""
    if newest is None:
        return Addition(first.ledger, first.time, first.time, None)
    return Addition(first.ledger, first.time, newest.until, newest.last_batch)


def add(note: Note, added: Addition, newest: Page | None, dialect: Dialect, settings: HistorySettings) -> bool:
    """Add a history update to `added`. Return False if the update belongs on another history page."""
    if note.ledger != added.ledger or added.notes == MAX_ENTRIES:
        return False
    if isinstance(note.content, Found):
        _compare(note, note.content, newest, added, settings)
    elif not _take(note, added, dialect, settings):
        return False
    added.notes += 1
    return True


def _take(note: Note, added: Addition, dialect: Dialect, settings: HistorySettings) -> bool:
    if isinstance(note.content, Write):
        entry = _entry(note.content, note.ledger.domain, dialect)
        size = len(orjson.dumps(entry)) + 1
        if added.entries and _EMPTY_PAGE_BYTES + added.size + size > settings.page_bytes:
            return False
        added.entries.append(entry)
        added.size += size
    elif isinstance(note.content, HistoryGap):
        _add_gap(note.content, added)
    added.until = max(added.until, note.time, note.last_batch or note.time)
    added.last_batch, added.has_news = note.last_batch or added.last_batch, True
    return True


def _entry(write: Write, domain: str, dialect: Dialect) -> JsonObject:
    sides = (("old", write.old), ("new", write.new))
    return {**write.fields, **{name: content_of(side, domain, dialect) for name, side in sides if side is not None}}


def _compare(note: Note, found: Found, newest: Page | None, added: Addition, settings: HistorySettings) -> None:
    """Add a gap if the ledger tells of a batch that the history lacks, or if it has lost its stamp."""
    stamp = found.stamp
    if note.is_covered_by(added.last_batch):
        return
    if stamp is None:
        # Older format: a rollback to 0.2.0 has dropped the stamp of a ledger that has pages.
        if newest is None or newest.ledger != note.ledger.uid:
            return
        since = newest.until
    elif newest is None and stamp.last_batch <= note.time - settings.max_age:
        added.follows_expired = True
        return
    else:
        since = stamp.since if newest is None else max(stamp.since, min(newest.until, stamp.last_batch))
    _add_gap(HistoryGap(since=since, until=max(since, note.time), reason=GapReason.INTERRUPTED), added)
    added.last_batch, added.has_news = stamp.last_batch if stamp else None, True


def _add_gap(gap: HistoryGap, added: Addition) -> None:
    added.gaps.append(gap.to_json())
    added.size += len(orjson.dumps(added.gaps[-1])) + 1
    added.since, added.until = min(added.since, gap.since or gap.until), max(added.until, gap.until)


def page_after(zone: str, added: Addition, newest: Page | None, sequence: int, settings: HistorySettings) -> Page:
    """Return the updated summary of the newest history page if `added` fits there, else of the new page `sequence`."""
    end = {"until": added.until, "last_batch": added.last_batch}
    if (
        newest is not None
        and (newest.ledger, newest.sequence + 1) == (added.ledger.uid, sequence)
        and newest.size + added.size <= min(APPEND_BYTES, settings.page_bytes)
        and added.until - newest.opened < settings.page_period
    ):
        return newest.model_copy(update={"size": newest.size + added.size, **end})
    size = _EMPTY_PAGE_BYTES + added.size
    return Page(zone=zone, ledger=added.ledger.uid, sequence=sequence, size=size, opened=added.since, **end)


def surplus(pages: Iterable[Page], now: datetime, settings: HistorySettings) -> int:
    """Return how many of the oldest history pages exceed the age or size limit. The newest page only expires by age."""
    oldest_first = list(pages)
    size = sum(page.size for page in oldest_first)
    for count, page in enumerate(oldest_first):
        if page.until + settings.max_age > now and (size <= settings.max_bytes or page is oldest_first[-1]):
            return count
        size -= page.size
    return len(oldest_first)
