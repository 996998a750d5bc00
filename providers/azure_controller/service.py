"""Azure as one identity sees it: the engine's `Service`."""

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial

from azure_controller.api import AzureApi, domain_of
from azure_controller.budgets import Budgets, Operation
from azure_controller.reading import KnownZone, ZoneReader
from azure_controller.refusals import NO_ZONE_CODES, call_error
from azure_controller.writing import ZoneWriter
from azure_controller.zones import ApiZone, new_zone, provider_zone
from libdnsapi.api.providers.azure.resources import ZoneScope
from libdnsapi.provider import (
    Allowance,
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
)

DELETION = "delete"
"""The change id for the deletion of a zone, which is the only asynchronous change at Azure."""
_ELSEWHERE = "is outside the subscription, resource group or visibility of the identity"


@dataclass(slots=True)
class AzureService(RestService):
    """The calls that the engine needs. All services of the process share `known`."""

    scope: ZoneScope
    budgets: Budgets
    known: defaultdict[str, KnownZone] = field(default_factory=lambda: defaultdict(KnownZone), repr=False)

    @property
    def azure(self) -> AzureApi:
        """The Azure Resource Manager client for this identity's zones."""
        return AzureApi(self.api, self.scope, self.budgets)

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return a zone with its name servers. Raises NO_SUCH_ZONE."""
        if zone_id != self.scope.zone_id(domain_of(zone_id)):
            return ProviderZone(zone_id, domain_of(zone_id), unfit=_ELSEWHERE)
        return provider_zone(await self.azure.get(self._get_zone(zone_id, priority), ApiZone), self.scope)

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return the zone of this domain, if the resource group has one."""
        request = self._get_zone(self.scope.zone_id(domain), Priority.USER)
        zone = await self.azure.find(request, ApiZone, *NO_ZONE_CODES)
        return () if zone is None else (provider_zone(zone, self.scope),)

    def _get_zone(self, zone_id: str, priority: Priority) -> ApiRequest:
        return ApiRequest("GetZone", "GET", self.azure.path(zone_id), zone=zone_id, priority=priority)

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return all record sets as one page."""
        del start
        return Page(tuple(await ZoneReader(self.azure, zone_id, self.known[zone_id], priority).everything()))

    async def look_up(
        self, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Return all record sets at these names, and at all others if a list is faster."""
        return await ZoneReader(self.azure, zone_id, self.known[zone_id], priority).names(names, known, goes_on)

    async def read_txt(self, zone_id: str, name: str, priority: Priority) -> tuple[RecordSet, ...]:
        """Return a name's TXT record set with one call."""
        found = await ZoneReader(self.azure, zone_id, self.known[zone_id], priority).read_one(RecordKey(name, "TXT"))
        return (found,) if found else ()

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Change these names, one record set after the other."""
        writer = ZoneWriter(self.azure, zone_id, self.known[zone_id])
        for change in batch:
            await writer.change(change)
        return ""

    async def is_signed(self, zone_id: str) -> bool:
        """Return True if the zone has keys. dnsapi does not manage them."""
        request = ApiRequest("GetSigning", "GET", self.azure.path(zone_id), zone=zone_id)
        return bool((await self.azure.get(request, ApiZone)).properties.signing_keys)

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        """Create a public zone, unless the resource group has one of this name."""
        self._require_public("created")
        zone_id = self.scope.zone_id(domain)
        path, headers = self.azure.path(zone_id), {"If-None-Match": "*"}
        request = ApiRequest("CreateZone", "PUT", path, body=new_zone(token), zone=zone_id, headers=headers)
        return CreatedZone(provider_zone(await self.azure.get(request, ApiZone, Operation.WRITE), self.scope))

    async def delete_zone(self, zone_id: str) -> str:
        """Begin to delete an empty public zone. Raises ZONE_NOT_EMPTY, because Azure would delete its records too."""
        self._require_public("deleted")
        own = {RecordKey(domain_of(zone_id), type_) for type_ in ("NS", "SOA")}
        counted = (await self.zone(zone_id)).record_sets or 0  # It includes types that our API version may not list.
        if counted > len(own) or any(listed.key not in own for listed in (await self.page(zone_id)).record_sets):
            raise ServiceError(Failure.ZONE_NOT_EMPTY, "the zone still has record sets that are not managed here")
        request = ApiRequest("DeleteZone", "DELETE", self.azure.path(zone_id), zone=zone_id)
        await self.azure.write(request, partial(call_error, writes=True))
        return DELETION

    async def is_over(self, zone_id: str, change_id: str, *, priority: Priority = Priority.USER) -> bool:
        """Return True if the deleted zone is gone."""
        request = self._get_zone(zone_id, priority)
        return change_id != DELETION or await self.azure.find(request, ApiZone, *NO_ZONE_CODES) is None

    def _require_public(self, verb: str) -> None:
        if self.scope.private:
            advice = "give the ZoneClass zoneType Private, and adopt a zone that is linked to your networks"
            raise ServiceError(Failure.INVALID_REQUEST, f"private zones are never {verb}", advice=advice)

    def allowance(self, zone_id: str, waiting: int) -> Allowance:
        """Allow all waiting changes, or say when to ask again. The engine reserves each name before it sends it."""
        wait = self.budgets.subscription.stop or self.azure.budget(zone_id, Operation.WRITE).due(zone_id)
        return Allowance(0, timedelta(seconds=wait)) if wait > 0 else Allowance(max(waiting, 1))

    def reserve(self, zone_id: str, changes: int) -> bool:
        """Reserve the first call of the next `submit`. Return False if the budget is used up."""
        del changes
        if zone_id not in self.api.reserved:
            if self.budgets.subscription.stop or not self.azure.budget(zone_id, Operation.WRITE).take(zone_id):
                return False
            self.api.reserved.add(zone_id)
        return True

    def give_back(self, zone_id: str) -> None:
        """Give an unused reservation back."""
        if zone_id in self.api.reserved:
            self.api.reserved.remove(zone_id)
            self.azure.budget(zone_id, Operation.WRITE).give_back()

    def hurry(self, zone_id: str) -> None:
        """Give the waiting calls of this zone the same priority as changes by users."""
        for budget in (*(self.azure.budget(zone_id, operation) for operation in Operation), self.budgets.subscription):
            budget.hurry(zone_id)
