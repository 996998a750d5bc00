"""The journal of writes that are not yet stored in a zone's history. Pure.

A crash loses it. So the ledger's write before each batch carries a `HistoryStamp`, and each page names the last batch
that it covers. If a new process finds a later batch in the ledger than in the pages, that is a gap.
"""

from collections import deque
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import NamedTuple

from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.dns.zonehistory import GapReason, HistoryGap
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.state import HistoryStamp

_NOTE_BYTES = 1000


class Ledger(NamedTuple):
    """The ZoneUnit that a history page belongs to. A recreated Zone has a new ZoneUnit."""

    uid: str
    domain: str
    provider: ProviderRef


class Write(NamedTuple):
    """A history entry whose record sets are not converted to spec fields yet, because that is slow."""

    fields: JsonObject
    old: RecordSet | None
    new: RecordSet | None


class Found(NamedTuple):
    """The ledger's stamp of batches that this process did not record. If the history lacks them, it has a gap."""

    stamp: HistoryStamp | None


@dataclass(frozen=True, slots=True)
class Note:
    """A pending update of the history, such as a write or a gap.

    If `last_batch` is set, storing the note makes the history complete up to that batch.
    """

    time: datetime
    ledger: Ledger
    content: Write | HistoryGap | Found | None = None
    last_batch: datetime | None = None

    @property
    def since(self) -> datetime:
        """The earliest time that this history update may cover."""
        match self.content:
            case HistoryGap(since=datetime() as since) | Found(stamp=HistoryStamp(since=since)):
                return since
            case _:
                return self.time

    def is_covered_by(self, last_batch: datetime | None) -> bool:
        """Return True if the note only reports batches that a history ending at `last_batch` already has."""
        if not isinstance(self.content, Found):
            return False
        stamp = self.content.stamp
        return last_batch is None if stamp is None else last_batch is not None and stamp.last_batch <= last_batch

    @property
    def size(self) -> int:
        """The note's approximate size in memory, in bytes."""
        sides = (self.content.old, self.content.new) if isinstance(self.content, Write) else ()
        return _NOTE_BYTES + sum(len(value) for side in sides if side is not None for value in side.values)


@dataclass(slots=True)
class Journal:
    """One zone's unsaved history updates, oldest first, and what this process knows about the zone's ledger."""

    notes: deque[Note] = field(default_factory=deque)
    size: int = 0
    sending: int = 0
    """The number of first notes that a request is storing. They must not change."""
    ledger: Ledger | None = None
    last_batch: datetime | None = None
    """The last batch that the notes or the pages account for."""
    offered: tuple[datetime, datetime] | None = None
    """The first and last batch whose intents were not confirmed. If the ledger has one of them, it was never sent."""
    drifted: dict[ObjectKey, tuple[int, str]] = field(default_factory=dict)
    """Generation and digest of the items that a plan has found changed at the provider, until they are written."""

    def add(self, note: Note) -> None:
        """Queue a history update. Updates without entries are merged, so that they need no size limit."""
        last = self.notes[-1] if len(self.notes) > self.sending and self.notes[-1].ledger == note.ledger else None
        if last is not None and note.content is None and not isinstance(last.content, Found):
            self.notes[-1] = replace(last, last_batch=note.last_batch)
        elif last is not None and _is_overflow(last) and _is_overflow(note):
            self.notes[-1] = overflow(last.since, note.time, note.ledger)
        else:
            self.notes.append(note)
            self.size += note.size

    def drop(self, count: int) -> None:
        """Remove the oldest `count` notes from the journal."""
        self.size -= sum(self.notes.popleft().size for _ in range(count))
        self.sending = 0


def overflow(since: datetime, until: datetime, ledger: Ledger) -> Note:
    """Return a history gap for writes that were not recorded because the buffer was full."""
    return Note(until, ledger, HistoryGap(since=since, until=until, reason=GapReason.OVERFLOW))


def _is_overflow(note: Note) -> bool:
    return isinstance(note.content, HistoryGap)
