"""The controller that stores the histories of all zones, also of deleted ones.

It lists the metadata of its pages once, and has no watch. After that it runs only for new notes, and when a page
expires.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from datetime import timedelta

import structlog

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.zone.history.limits import DELAY, HistorySettings
from libdnsapi.engine.zone.history.requests import PageRequests
from libdnsapi.engine.zone.history.zone import StoredHistory
from libdnsapi.runtime.backoff import doubled
from libdnsapi.runtime.clock import Clock, bounded
from libdnsapi.runtime.errors import (
    ForbiddenError,
    KubernetesError,
    NamespaceTerminatingError,
    NotFoundError,
    describe,
)
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.workqueue import WorkQueue

ALL = ObjectKey("", "all")
"""The queue key that triggers the first list of all history pages."""
FIRST_RETRY, LAST_RETRY = timedelta(seconds=1), timedelta(minutes=5)
FLUSH_LIMIT = timedelta(seconds=5)
_QUIET_FAILURES = 2
"""How many failures to store a history pass without a warning. A write whose answer was lost fails twice."""
_NEEDS = "the CRD of ZoneHistory, and the rights to list, create, patch and delete zonehistories"

log = structlog.get_logger(__name__)


class HistoryWriter:
    """Stores the history of each queued Zone. A failure is logged once, and the write is retried later."""

    def __init__(
        self,
        kubernetes: Kubernetes,
        queue: WorkQueue[ObjectKey],
        clock: Clock,
        dialect: Dialect,
        settings: HistorySettings,
        exists: Callable[[ObjectKey], bool],
    ) -> None:
        """Queue the initial listing of all history pages. `exists` says whether a Zone still has a ledger."""
        self._requests = PageRequests(kubernetes, settings.controller_name)
        self._queue = queue
        self._clock = clock
        self._dialect = dialect
        self._settings = settings
        self._exists = exists
        self._zones: dict[ObjectKey, StoredHistory] = {}
        self._unstored: set[ObjectKey] = set()
        """The zones whose journals may have notes. Each batch adds up their sizes, and must not visit all zones."""
        self._listing = asyncio.Lock()
        self._is_listed = False
        self._list_failures = 0
        self._has_warned = False
        queue.add(ALL)

    @property
    def buffered(self) -> int:
        """The size of the unsaved history of all zones, in bytes."""
        return sum(self._zones[key].journal.size for key in self._unstored)

    def changed(self, key: ObjectKey) -> None:
        """Queue a Zone so that its history is saved soon, unless it already waits for a retry."""
        if key not in self._zones:
            return
        self._unstored.add(key)
        if not self._zones[key].failures:
            self._queue.add_after(key, DELAY)

    async def reconcile(self, key: ObjectKey) -> Result:
        """Save one Zone's history and prune its old pages. For the key ALL, list the existing history pages."""
        try:
            if key == ALL:
                await self._list()
            elif self._is_listed:
                await self._store(key)
        except KubernetesError as error:
            return Result(requeue_after=self._failed(key, error))
        expires_at = self._zones[key].expires_at if key in self._zones else None
        return Result() if expires_at is None else Result(requeue_after=max(expires_at - self._clock.now(), DELAY))

    async def flush(self, key: ObjectKey | None = None) -> None:
        """Store one journal or all now, within `FLUSH_LIMIT`. It raises no error."""
        keys = [zone_key for zone_key, zone in self._zones.items() if zone.journal.notes and key in (None, zone_key)]
        with suppress(TimeoutError):
            await bounded(self._clock, FLUSH_LIMIT, asyncio.gather(*map(self._insist, keys), return_exceptions=True))

    async def _insist(self, key: ObjectKey) -> None:
        while True:
            try:
                await self._list()
                await self._store(key)
            except ForbiddenError, NotFoundError:
                return
            except KubernetesError:
                await self._clock.sleep(FIRST_RETRY)
            else:
                return

    def zone(self, key: ObjectKey) -> StoredHistory:
        """Return a zone's history. Call `changed` after adding to its journal."""
        if key not in self._zones:
            self._zones[key] = StoredHistory(key, self._requests, self._dialect, self._settings)
        return self._zones[key]

    async def _list(self) -> None:
        async with self._listing:
            if self._is_listed:
                return
            for key, pages in (await self._requests.find()).items():
                self.zone(key).pages = pages
            self._is_listed, self._has_warned = True, False
        for key in self._zones:
            self._queue.add(key)

    async def _store(self, key: ObjectKey) -> None:
        zone = self.zone(key)
        try:
            await zone.store(self._clock.now())
        except NamespaceTerminatingError:
            zone.discard()
        except NotFoundError:
            if zone.pages or self._exists(key):
                raise
            zone.discard()
        if zone.failures:
            zone.failures = 0
            self._has_warned &= any(zone.failures for zone in self._zones.values())
        if zone.journal.notes:
            self.changed(key)
            return
        self._unstored.discard(key)
        if not (zone.pages or self._exists(key)):
            self._zones.pop(key, None)

    def _failed(self, key: ObjectKey, error: KubernetesError) -> timedelta:
        if key == ALL:
            failures = self._list_failures = self._list_failures + 1
        else:
            failures = self.zone(key).failures = self.zone(key).failures + 1
        if failures > _QUIET_FAILURES and not self._has_warned:
            self._has_warned = True
            log.warning("the history cannot be stored; DNS is not affected", error=describe(error), needs=_NEEDS)
        return doubled(FIRST_RETRY, failures, LAST_RETRY)
