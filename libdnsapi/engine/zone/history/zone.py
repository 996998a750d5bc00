"""Stores one zone's journal in its pages, and keeps the pages within their bounds."""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import datetime
from functools import partial
from itertools import islice
from typing import NamedTuple

from libdnsapi.api.dns.zonehistory import MAX_ENTRIES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.zone.history.journal import Journal
from libdnsapi.engine.zone.history.limits import HistorySettings
from libdnsapi.engine.zone.history.pages import Addition, Page, add, begin, page_after, surplus
from libdnsapi.engine.zone.history.requests import PageRequests, StoredPage
from libdnsapi.runtime.errors import KubernetesError, ThrottledError, UnavailableError

_NOTES_PER_TURN = 20
"""How many history notes are processed at once. DNS changes wait for the few milliseconds that this takes."""


class _Request(NamedTuple):
    """A request that writes a history page, with the page's summary after the write."""

    page: Page
    send: Callable[[], Awaitable[StoredPage]]


class StoredHistory:
    """The history of one zone. In memory are only the journal and a summary of each page."""

    def __init__(self, key: ObjectKey, requests: PageRequests, dialect: Dialect, settings: HistorySettings) -> None:
        """Start with an empty journal and no known history pages."""
        self.journal = Journal()
        self.pages: list[StoredPage] = []
        self.failures = 0
        self._key = key
        self._requests = requests
        self._dialect = dialect
        self._settings = settings
        self._lock = asyncio.Lock()
        self._request: _Request | None = None
        self._is_stale = False
        self._sequence = 0
        """The number of the last page, also if that has expired."""
        self._since: datetime | None = None
        """The start of the next page."""

    @property
    def expires_at(self) -> datetime | None:
        """When the oldest page must be deleted."""
        return self.pages[0].page.until + self._settings.max_age if self.pages else None

    @property
    def unstored_since(self) -> datetime | None:
        """The time from which the stored history may be incomplete, or None."""
        newest = self.pages[-1].page.last_batch if self.pages else None
        return next((note.since for note in self.journal.notes if not note.is_covered_by(newest)), None)

    async def store(self, now: datetime) -> None:
        """Save the queued history updates, and delete pages beyond the age or size limit. Raises KubernetesError."""
        async with self._lock:
            later = self.journal.notes[-1].time if self.journal.notes else now
            if self._is_stale:
                await self._read_again()
            while self.journal.notes and self.journal.notes[0].time <= later:
                self._request = self._request or await self._next_request()
                if self._request is not None:
                    await self._send(self._request)
                    await self._prune(now)
            await self._prune(now)

    def discard(self) -> None:
        """Drop the zone's history from memory, because its namespace is deleted or terminating."""
        self.journal.drop(len(self.journal.notes))
        self.pages, self._request, self._is_stale = [], None, False

    async def _next_request(self) -> _Request | None:
        """Return the request that stores the oldest notes. Drop the notes if they add nothing to the history."""
        newest = self.pages[-1] if self.pages else None
        before = None if newest is None else newest.page
        added = await self._addition(before)
        self._sequence = max(self._sequence, before.sequence if before else int(added.follows_expired))
        self._since = (
            max(self._since or before.until, before.until) if before else min(self._since or added.since, added.since)
        )
        if not added.has_news:
            self.journal.drop(added.notes)
            return None
        self.journal.sending = added.notes
        page = page_after(self._key.name, added, before, self._sequence + 1, self._settings)
        if newest is not None and page.sequence == newest.page.sequence:
            return _Request(page, partial(self._requests.extend, self._key, newest, page, added))
        return _Request(page, partial(self._requests.create, self._key, page, added, self._since))

    async def _addition(self, newest: Page | None) -> Addition:
        notes = list(islice(self.journal.notes, MAX_ENTRIES))
        added, self.journal.sending = begin(notes[0], newest), len(notes)
        for note in notes:
            if not add(note, added, newest, self._dialect, self._settings):
                break
            if not added.notes % _NOTES_PER_TURN:
                await asyncio.sleep(0)
        return added

    async def _send(self, request: _Request) -> None:
        """Store a history page.

        A request without an answer is repeated. After a refusal, the pages are read again to see if it had arrived.
        """
        try:
            stored = await request.send()
        except KubernetesError as error:
            self._is_stale = not isinstance(error, UnavailableError | ThrottledError)
            raise
        self.pages = [*(known for known in self.pages if known.name != stored.name), stored]
        self._stored(stored.page)

    async def _read_again(self) -> None:
        self.pages = (await self._requests.find(self._key)).get(self._key, [])
        if self._request is not None and any(known.page == self._request.page for known in self.pages):
            self._stored(self._request.page)
        self._request, self._is_stale, self.journal.sending = None, False, 0

    def _stored(self, page: Page) -> None:
        self.journal.drop(self.journal.sending)
        self._request, self._sequence, self._since = None, page.sequence, page.until

    async def _prune(self, now: datetime) -> None:
        for _ in range(surplus((known.page for known in self.pages), now, self._settings)):
            await self._requests.delete(self._key, self.pages[0])
            del self.pages[0]
