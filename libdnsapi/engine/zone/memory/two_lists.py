"""Reads a provider whose lists may lack records without an error (`Traits.best_effort`).

A record in a list exists. A record counts as absent only if two lists in a row lack it. One list is enough if
it shows exactly what is expected, because nothing then follows from an absence.
"""

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from libdnsapi.engine.adapter import Dialect, Priority, RecordKey, RecordSet, Service
from libdnsapi.engine.budget.pacing_limits import COLLECTING
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.records import Records
from libdnsapi.engine.zone.memory.listing import RecordListing
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.runtime.clock import Clock

MOST_LISTS = 4
RECENT = COLLECTING
"""For this long, the list after one batch counts as the first of the two lists before the next batch."""


@dataclass(slots=True)
class TwoLists:
    """Lists one zone repeatedly where needed, because the provider may omit records without an error."""

    dialect: Dialect
    clock: Clock
    _last: tuple[datetime, Records] | None = None
    """The last list and when it ended. None once we have written something."""
    _created: dict[str, frozenset[str]] = field(default_factory=dict)
    """For each name where the last batch only created record sets: the digests of all that should be there now."""

    async def whole(self, service: Service, zone_id: str, priority: Priority, expected: Records | None) -> Records:
        """Return all record sets. `expected` is the last result, or None if that may be outdated."""
        return dict(await self._read(service, zone_id, priority, None, lambda found: found == expected))

    async def look_up(self, service: Service, zone_id: str, priority: Priority, names: Collection[str]) -> Records:
        """Return the record sets of these names."""

        def shows_creations(found: Records) -> bool:
            return all(self._created.get(name) == self._digests(found.get(name, ())) for name in names)

        return _at(names, await self._read(service, zone_id, priority, names, shows_creations))

    async def before_write(self, service: Service, zone_id: str, names: Collection[str]) -> Records:
        """Return the record sets of the names that are about to be written."""
        is_recent = self._last is not None and timedelta() <= self.clock.now() - self._last[0] <= RECENT
        recent = self._last[1] if self._last is not None and is_recent else None

        def confirms_recent(found: Records) -> bool:
            return recent is not None and not _lacks(found, recent, names)

        return _at(names, await self._read(service, zone_id, Priority.USER, names, confirms_recent))

    def sent(self, batch: Iterable[ChangeGroup]) -> None:
        """Note that a call for these changes begins. Earlier lists say nothing about its result."""
        self._last = None
        self._created = {
            group.name: self._digests((*group.beside, *group.after)) for group in batch if not group.before
        }

    async def _read(
        self,
        service: Service,
        zone_id: str,
        priority: Priority,
        names: Collection[str] | None,
        is_enough: Callable[[Records], bool],
    ) -> Records:
        """List the zone once if `is_enough` accepts the result, else until a list has all records of the one before."""
        latest = await self._list(service, zone_id, priority)
        if is_enough(latest):
            return latest
        for _ in range(MOST_LISTS - 1):
            earlier, latest = latest, await self._list(service, zone_id, priority)
            if not _lacks(latest, earlier, earlier if names is None else names):
                return latest
        message = f"each of {MOST_LISTS} lists of the zone lacked records that the one before it had"
        raise ServiceError(Failure.UNAVAILABLE, message)

    async def _list(self, service: Service, zone_id: str, priority: Priority) -> Records:
        listing, self._last = RecordListing(), None
        while not listing.complete:
            listing.take(await service.page(zone_id, listing.start, priority=priority))
        self._last = self.clock.now(), listing.found
        return listing.found

    def _digests(self, record_sets: Iterable[RecordSet]) -> frozenset[str]:
        return frozenset(self.dialect.digest(replace(record_set, ttl=None)) for record_set in record_sets)


def _at(names: Iterable[str], found: Records) -> Records:
    return {name: found.get(name, ()) for name in names}


def _lacks(latest: Records, earlier: Records, names: Iterable[str]) -> bool:
    """Return True if the earlier list has a record at one of these names that the latest list does not have."""
    pairs = ((earlier.get(name, ()), latest.get(name, ())) for name in names)
    return any(old != new and not _records(old) <= _records(new) for old, new in pairs)


def _records(record_sets: Iterable[RecordSet]) -> set[tuple[RecordKey, str]]:
    return {(record_set.key, value) for record_set in record_sets for value in record_set.values or ("",)}
