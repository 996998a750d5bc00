"""Reads record sets: all of a zone, or those of some names. No call returns all types of one name."""

import asyncio
from collections.abc import Callable, Collection
from contextlib import nullcontext
from dataclasses import dataclass, field

from azure_controller.api import AzureApi, domain_of
from azure_controller.budgets import Operation
from azure_controller.records import FIELDS, PRIVATE_TYPES, ApiRecordSet, ListedSet, read
from azure_controller.refusals import ABSENT
from libdnsapi.provider import ApiRequest, Failure, Priority, RecordKey, ServiceError, worker_released

LARGEST_PAGE, DEFAULT_PAGE = 1000, 100


@dataclass(slots=True)
class KnownZone:
    """What earlier calls have shown of a zone."""

    top: int = LARGEST_PAGE
    """How many record sets are asked for at once."""
    page_size: int = LARGEST_PAGE
    """How many record sets Azure actually returns in a page."""
    keys: set[RecordKey] | None = None
    """The record sets that the next list should have. They are kept only for a zone with several pages."""
    displaced: dict[RecordKey, ListedSet] = field(default_factory=dict)
    """Deleted record sets whose successors do not exist yet. If the engine puts one back, it keeps its metadata."""


@dataclass(frozen=True, slots=True)
class ZoneReader:
    """Reads one zone."""

    api: AzureApi
    zone_id: str
    known: KnownZone
    priority: Priority

    async def everything(self) -> Collection[ListedSet]:
        """Return all record sets.

        Pages are no snapshot: a deletion between two may hide another record set, which would then count as deleted. So
        if one may be missing, a second list must confirm that.
        """
        found, pages = await self._list()
        if pages > 1 and (self.known.keys is None or not self.known.keys <= found.keys()):
            found |= (await self._list())[0]
        self.known.keys = set(found) if pages > 1 else None
        return found.values()

    async def names(
        self, names: Collection[str], size: int, goes_on: Callable[[], bool]
    ) -> dict[str, tuple[ListedSet, ...]]:
        """Read these names' record sets singly or by listing the zone of about `size` names, whichever is faster."""
        private, budgets = self.api.scope.private, self.api.budgets
        pages = max(size, len(self.known.keys or ())) // self.known.page_size + 1
        one_by_one = budgets.seconds(self.zone_id, Operation.READ, len(names) * len(self._types), private=private)
        is_allowed = self.priority is not Priority.DRIFT or len(names) * len(self._types) <= pages
        if is_allowed and one_by_one < budgets.seconds(self.zone_id, Operation.LIST, pages, private=private):
            return {name: await self._name(name) for name in sorted(names) if goes_on()}
        if not goes_on():
            return {}
        found: dict[str, tuple[ListedSet, ...]] = dict.fromkeys(names, ())
        # The other names are returned too. The engine must not write beside a stranger's record that a list has shown.
        for record_set in await self.everything():
            name = record_set.key.name
            found[name] = (*found.get(name, ()), record_set)
        return found

    @property
    def _types(self) -> Collection[str]:
        return PRIVATE_TYPES if self.api.scope.private else FIELDS

    async def _list(self) -> tuple[dict[RecordKey, ListedSet], int]:
        """Return the record sets and the number of pages. Azure does not document its largest page."""
        try:
            return await self._pages(self.known.top)
        except ServiceError as error:
            if error.failure is not Failure.INVALID_REQUEST or self.known.top == DEFAULT_PAGE:
                raise
        result = await self._pages(DEFAULT_PAGE)
        self.known.top = DEFAULT_PAGE
        return result

    async def _pages(self, top: int) -> tuple[dict[RecordKey, ListedSet], int]:
        path, domain = f"{self.api.path(self.zone_id)}/all", domain_of(self.zone_id)
        request = ApiRequest("ListRecordSets", "GET", path, {"$top": str(top)}, None, self.zone_id, self.priority)
        found: dict[RecordKey, ListedSet] = {}
        sizes = []
        async for page in self.api.pages(request, ApiRecordSet):
            found.update((record_set.key, record_set) for record_set in (read(listed, domain) for listed in page.value))
            sizes.append(len(page.value))
        if len(sizes) > 1:
            self.known.page_size = max(1, *sizes)
        return found, len(sizes)

    async def _name(self, name: str) -> tuple[ListedSet, ...]:
        calls = (self.read_one(RecordKey(name, type_)) for type_ in self._types)
        # The budget frees no worker for calls in tasks of their own.
        async with worker_released() if self.priority > Priority.USER else nullcontext():
            results = await asyncio.gather(*calls, return_exceptions=True)  # so that no call outlives a failure
        found = []
        for result in results:
            if isinstance(result, BaseException):
                raise result
            found += [result] if result else []
        if self.known.keys is not None:
            self.known.keys.update(record_set.key for record_set in found)
        return tuple(found)

    async def read_one(self, key: RecordKey) -> ListedSet | None:
        """Return a record set, or None if the zone lacks it. A missing zone raises NO_SUCH_ZONE."""
        path = self.api.path(self.zone_id, key)
        request = ApiRequest("GetRecordSet", "GET", path, zone=self.zone_id, priority=self.priority)
        listed = await self.api.find(request, ApiRecordSet, ABSENT)
        return None if listed is None else read(listed, domain_of(self.zone_id))
