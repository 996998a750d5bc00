"""Reading the records of a zone, in as few calls as it takes, and what is remembered of zones for that."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass

from cloudflare_controller.api import Api, ApiRequest
from cloudflare_controller.records import ApiRecord, record_sets
from libdnsapi.engine.adapter import Priority, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError

PER_PAGE = 5000
"""Records that are asked for at once; an answer may hold fewer."""


@dataclass(slots=True)
class KnownZone:
    """What calls have shown of a zone: how many records it has, and whether it takes small batches only."""

    records: int = 0
    takes_little: bool = False


@dataclass(frozen=True, slots=True)
class Listing:
    """The records of one zone."""

    api: Api
    zone_id: str
    known: KnownZone

    async def all(self, priority: Priority) -> tuple[RecordSet, ...]:
        """Return all record sets."""
        return record_sets(await self._records({}, priority))

    async def named(
        self, names: Collection[str], goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Return all record sets of these names, asked for by name or taken from the whole list."""
        if len(names) <= self.known.records // PER_PAGE + 1:
            return {name: await self._of(name, priority) for name in names if goes_on()}
        found: defaultdict[str, list[RecordSet]] = defaultdict(list)
        for record_set in await self.all(priority):
            found[record_set.key.name].append(record_set)
        return {name: tuple(found.get(name, ())) for name in {*names, *found}}

    async def _of(self, name: str, priority: Priority) -> tuple[RecordSet, ...]:
        listed = record_sets(await self._records({"name.exact": name}, priority))
        return tuple(record_set for record_set in listed if record_set.key.name == name)

    async def _records(self, query: Mapping[str, str], priority: Priority) -> list[ApiRecord]:
        """Return all records, or those of a name. What changes between two pages is no list of the zone: it raises."""
        records: list[ApiRecord] = []
        totals: set[int] = set()
        page = 1
        while True:
            wanted = {**query, "page": str(page), "per_page": str(PER_PAGE), "order": "name"}
            path = f"/zones/{self.zone_id}/dns_records"
            answer = await self.api.call(
                ApiRequest("ListRecords", "GET", path, wanted, zone=self.zone_id, priority=priority),
                tuple[ApiRecord, ...],
            )
            records += answer.result
            if answer.result_info is None:
                break
            totals.add(answer.result_info.total_count)
            if answer.result_info.is_last:
                break
            page += 1
        if page > 1 and totals != {len({record.id for record in records})}:
            raise ServiceError(Failure.PRIOR_REQUEST_NOT_COMPLETE, "the zone changed while it was read")
        if not query:
            self.known.records = len(records)
        return records
