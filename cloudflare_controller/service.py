"""Cloudflare as one identity sees it: the engine's `Service`."""

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta

import msgspec

from cloudflare_controller.api import Api, ApiRequest
from cloudflare_controller.batches import Operations, parts
from cloudflare_controller.dialect import LARGEST_BATCH
from cloudflare_controller.listing import KnownZone, Listing
from cloudflare_controller.refusals import OF_RECORDS, batch_error
from cloudflare_controller.zones import ApiZone, new_zone, provider_zone
from libdnsapi.engine.adapter import (
    Allowance,
    CreatedZone,
    NameChange,
    Page,
    Priority,
    ProviderZone,
    RecordSet,
    Service,
)
from libdnsapi.engine.errors import Failure, ServiceError

SMALL_BATCH = 200
"""Records in one call on the free plan."""


@dataclass(slots=True)
class CloudflareService(Service):
    """The calls that the engine needs, in one account; `known` is shared by all services of the process."""

    api: Api
    account_id: str = field(repr=False)
    known: defaultdict[str, KnownZone] = field(default_factory=lambda: defaultdict(KnownZone), repr=False)
    reserved: set[str] = field(default_factory=set, repr=False)

    async def account(self) -> str:
        """Return the account's id."""
        return self.account_id

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return a zone with its name servers; raises NO_SUCH_ZONE."""
        request = ApiRequest("GetZone", "GET", f"/zones/{zone_id}", zone=zone_id, priority=priority)
        zone = (await self.api.call(request, ApiZone)).result
        if not self._has(zone):
            raise ServiceError(Failure.NO_SUCH_ZONE, "the zone does not exist in this account")
        return provider_zone(zone)

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return all zones of exactly this domain in the account."""
        query = {"name": domain, "account.id": self.account_id, "per_page": "50"}
        found = (await self.api.call(ApiRequest("ListZones", "GET", "/zones", query), tuple[ApiZone, ...])).result
        return tuple(provider_zone(zone) for zone in found if zone.name.lower() == domain and self._has(zone))

    def _has(self, zone: ApiZone) -> bool:
        return zone.status != "deleted" and zone.account.id in {"", self.account_id}

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return all record sets: there is one page."""
        del start
        return Page(await self._listing(zone_id).all(priority))

    async def look_up(
        self, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Return all record sets of these names, and of others where one list took fewer calls."""
        del known
        return await self._listing(zone_id).named(names, goes_on, priority)

    def _listing(self, zone_id: str) -> Listing:
        return Listing(self.api, zone_id, self.known[zone_id])

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Change these names in one call.

        Where the plan allows fewer records in a call than the batch has, it goes in several; if a later one fails, the
        outcome is unknown.
        """
        known = self.known[zone_id]
        try:
            await self._change(zone_id, batch, SMALL_BATCH if known.takes_little else LARGEST_BATCH)
        except _PerhapsTooLargeError as large:
            known.takes_little = True
            try:
                await self._change(zone_id, batch, SMALL_BATCH)
            except ServiceError as error:
                known.takes_little = error.code != large.code
                raise
        return ""

    async def _change(self, zone_id: str, batch: Sequence[NameChange], limit: int) -> None:
        for index, operations in enumerate(parts(batch, limit)):
            try:
                await self._send(zone_id, operations)
            except ServiceError as error:
                if index == 0:
                    raise
                message = f"a part of the changes was made, then one failed: {error}"
                raise ServiceError(Failure.UNKNOWN_OUTCOME, message, error.code) from None

    async def _send(self, zone_id: str, operations: Operations) -> None:
        path = f"/zones/{zone_id}/dns_records/batch"
        request = ApiRequest(
            "ChangeRecords", "POST", path, body=operations.body(), zone=zone_id, reserved=zone_id in self.reserved
        )
        self.reserved.discard(zone_id)
        try:
            await self.api.call(
                request,
                dict[str, msgspec.Raw],
                lambda status, problems: batch_error(status, problems, operations.find, operations.only),
            )
        except ServiceError as error:
            if (
                len(operations) > SMALL_BATCH
                and error.failure is Failure.BATCH_REFUSED
                and not any(refusal.name for refusal in error.refusals)
                and error.code not in OF_RECORDS
            ):
                raise _PerhapsTooLargeError(error.failure, error.message, error.code) from None
            raise

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        """Create a zone. An account has one of a name at most, so that no token is needed."""
        del token
        request = ApiRequest("CreateZone", "POST", "/zones", body=new_zone(domain, self.account_id))
        return CreatedZone(provider_zone((await self.api.call(request, ApiZone)).result))

    async def delete_zone(self, zone_id: str) -> str:
        """Delete a zone that has no records any more; raises ZONE_NOT_EMPTY, for Cloudflare would delete them too."""
        if await self._listing(zone_id).all(Priority.USER):
            raise ServiceError(Failure.ZONE_NOT_EMPTY, "the zone still holds records that are not managed here")
        request = ApiRequest("DeleteZone", "DELETE", f"/zones/{zone_id}", zone=zone_id)
        await self.api.call(request, msgspec.Raw)
        return ""

    def allowance(self, zone_id: str, waiting: int) -> Allowance:
        """Return that all may go, or when to ask again; takes nothing."""
        wait = self.api.budget.due(zone_id)
        return Allowance(0, timedelta(seconds=wait)) if wait > 0 else Allowance(max(waiting, 1))

    def reserve(self, zone_id: str, changes: int) -> bool:
        """Take the request of the next `submit` here; False: later."""
        del changes
        if zone_id not in self.reserved:
            if not self.api.budget.take(zone_id):
                return False
            self.reserved.add(zone_id)
        return True

    def give_back(self, zone_id: str) -> None:
        """Return a reservation that was not used; without one nothing happens."""
        if zone_id in self.reserved:
            self.reserved.remove(zone_id)
            self.api.budget.give_back()

    def hurry(self, zone_id: str) -> None:
        """Give the waiting calls of this zone the same priority as changes by users."""
        self.api.budget.hurry(zone_id)


class _PerhapsTooLargeError(ServiceError):
    """A large batch was refused with a code that no record is known to cause."""
