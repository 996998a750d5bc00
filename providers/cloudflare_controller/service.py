"""The engine's `Service` for one Cloudflare identity."""

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass, field

import msgspec

from cloudflare_controller.apex import change_apex, read_apex
from cloudflare_controller.api import call, pages
from cloudflare_controller.batches import SMALL_BATCH, PerhapsTooLargeError, send
from cloudflare_controller.dialect import LARGEST_BATCH
from cloudflare_controller.dnssec import disable_signing, read_signing, switch_signing
from cloudflare_controller.idn import to_unicode
from cloudflare_controller.records import ApiRecord, record_sets
from cloudflare_controller.zones import ApiZone, new_zone, provider_zone
from libdnsapi.provider import (
    ApiRequest,
    CreatedZone,
    Failure,
    NameChange,
    Page,
    Priority,
    ProviderZone,
    RecordKey,
    RecordSet,
    RestService,
    ServiceError,
    Signing,
)

PER_PAGE = 5000
"""The requested page size. A response may contain fewer records."""


@dataclass(slots=True)
class KnownZone:
    """The known facts about a zone: its number of records, whether it accepts only small batches, and its domain."""

    records: int = 0
    takes_little: bool = False
    domain: str = ""


@dataclass
class CloudflareService(RestService):
    """The calls that the engine needs, in one account; `known` is shared by all services of the process."""

    known: defaultdict[str, KnownZone] = field(default_factory=lambda: defaultdict(KnownZone), repr=False)

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return a zone with its name servers; raises NO_SUCH_ZONE."""
        request = ApiRequest("GetZone", "GET", f"/zones/{zone_id}", zone=zone_id, priority=priority)
        zone = (await call(self.api, request, ApiZone)).result
        if not self._has(zone):
            raise ServiceError(Failure.NO_SUCH_ZONE, "the zone does not exist in this account")
        found = provider_zone(zone)
        self.known[zone_id].domain = found.domain
        return found

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return all zones of exactly this domain in the account.

        Cloudflare does not document whether its filter takes Unicode or Punycode, so both are tried.
        """
        for name in dict.fromkeys((to_unicode(domain), domain)):
            query = {"name": name, "account.id": self.account_id, "per_page": "50"}
            listed = await call(self.api, ApiRequest("ListZones", "GET", "/zones", query), tuple[ApiZone, ...])
            zones = (provider_zone(zone) for zone in listed.result if self._has(zone))
            if found := tuple(zone for zone in zones if zone.domain == domain):
                return found
        return ()

    def _has(self, zone: ApiZone) -> bool:
        return zone.status != "deleted" and zone.account.id in {"", self.account_id}

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return all record sets: there is one page."""
        del start
        return Page(await self._read(zone_id, priority))

    async def look_up(
        self, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Return all record sets of these names. Other names are included if one list needs fewer calls."""
        if len(names) > self.known[zone_id].records // PER_PAGE + 1:
            return await super().look_up(zone_id, names, known, goes_on, priority)
        return {name: await self._read(zone_id, priority, name) for name in names if goes_on()}

    async def _read(self, zone_id: str, priority: Priority, name: str = "") -> tuple[RecordSet, ...]:
        """Return all record sets, or those of a name, without NS records at the apex.

        These name the servers of a second DNS provider. No item owns them, and unlike a delegation they exclude no
        other type.
        """
        found = await self._list(zone_id, priority, name)
        known = self.known[zone_id]
        if not known.domain and any(record_set.key.type == "NS" for record_set in found):
            await self.zone(zone_id, priority=priority)
        own = RecordKey(known.domain, "NS")
        return tuple(record_set for record_set in found if record_set.key != own)

    async def _list(self, zone_id: str, priority: Priority, name: str = "") -> tuple[RecordSet, ...]:
        """Return all record sets, or those of a name. Raises if they change between two pages."""
        query = {"order": "name", "per_page": str(PER_PAGE)} | ({"name.exact": name} if name else {})
        path = f"/zones/{zone_id}/dns_records"
        request = ApiRequest("ListRecords", "GET", path, query, zone=zone_id, priority=priority)
        answers = [answer async for answer in pages(self.api, request, tuple[ApiRecord, ...])]
        records = [record for answer in answers for record in answer.result]
        totals = {answer.result_info.total_count for answer in answers if answer.result_info}
        if len(answers) > 1 and totals != {len({record.id for record in records})}:
            raise ServiceError(Failure.PRIOR_REQUEST_NOT_COMPLETE, "the zone changed while it was read")
        if not name:
            self.known[zone_id].records = len(records)
        return tuple(found for found in record_sets(records) if name in {"", found.key.name})

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Send a batch of record changes to Cloudflare, in one call if possible.

        If the batch is too large for the zone's Cloudflare plan, it is split into several calls. If a later one fails,
        the outcome is unknown.
        """
        known = self.known[zone_id]
        if batch and [record_set.key for record_set in batch[0].before] == [RecordKey(known.domain, "NS")]:
            return await change_apex(self.api, zone_id, batch[0].before[0], batch[0].after[0])
        try:
            return await send(self.api, zone_id, batch, SMALL_BATCH if known.takes_little else LARGEST_BATCH)
        except PerhapsTooLargeError as large:
            known.takes_little = True
            try:
                return await send(self.api, zone_id, batch, SMALL_BATCH)
            except ServiceError as error:
                known.takes_little = error.code != large.code
                raise

    async def apex_servers(self, zone: ProviderZone) -> RecordSet:
        """Return the apex NS, which other reads leave out."""
        self.known[zone.id].domain = zone.domain
        return await read_apex(self.api, zone, await self._list(zone.id, Priority.USER, zone.domain))

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        """Create a zone. No token is needed, because an account can have only one zone of a name."""
        del token
        request = ApiRequest("CreateZone", "POST", "/zones", body=new_zone(domain, self.account_id))
        return CreatedZone(provider_zone((await call(self.api, request, ApiZone)).result))

    async def delete_zone(self, zone_id: str) -> str:
        """Delete an empty zone. Raises ZONE_NOT_EMPTY if it has records, because Cloudflare would delete them too."""
        if await self._list(zone_id, Priority.USER):
            raise ServiceError(Failure.ZONE_NOT_EMPTY, "the zone still holds records that are not managed here")
        request = ApiRequest("DeleteZone", "DELETE", f"/zones/{zone_id}", zone=zone_id)
        await call(self.api, request, msgspec.Raw)
        return ""

    async def signing(self, zone_id: str) -> Signing:
        """Return the zone's signing."""
        return await read_signing(self.api, zone_id)

    async def withdraw_ds(self, zone_id: str) -> None:
        """Ask the registrar to remove the DS."""
        await disable_signing(self.api, zone_id)

    async def set_signing(self, zone_id: str, key: str, *, signed: bool) -> str:
        """Turn signing on or off."""
        del key
        await switch_signing(self.api, zone_id, signed=signed)
        return ""
