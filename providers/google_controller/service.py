"""Cloud DNS as one identity sees it: the engine's `Service`."""

from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from google_controller.api import ApiChange, Listed, call, pages
from google_controller.dnssec import signing_of
from google_controller.records import Change
from google_controller.zones import ApiZone, new_zone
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
    Switch,
)

PER_PAGE = 1000
"""Record sets that are asked for at once. An answer may have fewer."""
_OPERATION = "/operations/"
"""Begins the id of a change of the zone itself."""
_Found = dict[RecordKey, RecordSet]


@dataclass
class GoogleService(RestService):
    """The calls that the engine needs, for the public or the private zones of one project."""

    project: str = field(repr=False)
    private: bool = False

    @property
    def zones_path(self) -> str:
        """The path of the project's managed zones."""
        return f"/projects/{self.project}/managedZones"

    def _get(self, action: str, zone_id: str, path: str, priority: Priority, **query: str) -> ApiRequest:
        return ApiRequest(action, "GET", f"{self.zones_path}/{zone_id}{path}", query, zone=zone_id, priority=priority)

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return the zone with this id or name. Raises NO_SUCH_ZONE."""
        return (await call(self.api, self._get("GetZone", zone_id, "", priority), ApiZone)).read(private=self.private)

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return the zones of exactly this domain that have the identity's visibility."""
        request = ApiRequest("ListZones", "GET", self.zones_path, {"dnsName": f"{domain}."})
        zones = [
            zone.read(private=self.private) async for page in pages(self.api, request) for zone in page.managed_zones
        ]
        return tuple(zone for zone in zones if zone.private == self.private)

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return all record sets as one page.

        Google's pages are no snapshot: a change between two of them can hide a record set. If the zone changes while it
        is read, it is read again, and names that only the first list had are looked up.
        """
        del start
        request = self._get("ListRecordSets", zone_id, "/rrsets", priority, maxResults=str(PER_PAGE))
        first = await call(self.api, request, Listed)
        if not first.next_page_token:
            return Page(tuple(rrset.read() for rrset in first.rrsets))
        version = await self.version(zone_id, priority=priority)
        found = await self._list(request)
        if await self.version(zone_id, priority=priority) != version:
            earlier, found = found, await self._list(request)
            for name in sorted({key.name for key in earlier.keys() - found.keys()}):
                found |= await self._at(zone_id, name, priority)
        return Page(tuple(found.values()))

    async def look_up(
        self, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Return all record sets of these names, and of all others if a list takes fewer calls."""
        calls_of_list = 1 if known < PER_PAGE else known // PER_PAGE + 4
        if len(names) > calls_of_list:
            return await super().look_up(zone_id, names, known, goes_on, priority)
        return {name: tuple((await self._at(zone_id, name, priority)).values()) for name in names if goes_on()}

    async def _at(self, zone_id: str, name: str, priority: Priority) -> _Found:
        return await self._list(self._get("ListRecordSets", zone_id, "/rrsets", priority, name=f"{name}."))

    async def _list(self, request: ApiRequest) -> _Found:
        listed = [rrset.read() async for page in pages(self.api, request) for rrset in page.rrsets]
        return {record_set.key: record_set for record_set in listed}

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Send the batch as one change, and return its id."""
        change, path = Change.of(batch), f"{self.zones_path}/{zone_id}/changes"
        request = ApiRequest("CreateChange", "POST", path, {"fields": "id"}, change.body(), zone=zone_id)
        return (await call(self.api, request, ApiChange, change)).id

    async def is_over(self, zone_id: str, change_id: str, *, priority: Priority = Priority.USER) -> bool:
        """Return True if Google has sent the change to its name servers. They may not have it yet."""
        is_operation = change_id.startswith(_OPERATION)
        action, path = ("GetOperation", change_id) if is_operation else ("GetChange", f"/changes/{change_id}")
        request = self._get(action, zone_id, path, priority, fields="id,status")
        return (await call(self.api, request, ApiChange)).status == "done"

    async def version(self, zone_id: str, *, priority: Priority = Priority.DRIFT) -> str:
        """Return the id of the newest change."""
        query = {"sortBy": "changeSequence", "sortOrder": "descending", "maxResults": "1", "fields": "changes(id)"}
        newest = (
            await call(self.api, self._get("ListChanges", zone_id, "/changes", priority, **query), Listed)
        ).changes
        return newest[0].id if newest else "none"

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        """Create a public zone."""
        if self.private:
            message = (
                "private managed zones are only adopted: create the zone with its networks, then set spec.adoption"
            )
            raise ServiceError(Failure.INVALID_REQUEST, message)
        request = ApiRequest("CreateZone", "POST", self.zones_path, body=new_zone(domain, token))
        return CreatedZone((await call(self.api, request, ApiZone)).read(private=False))

    async def delete_zone(self, zone_id: str) -> str:
        """Delete a zone. Raises ZONE_NOT_EMPTY."""
        await call(self.api, ApiRequest("DeleteZone", "DELETE", f"{self.zones_path}/{zone_id}", zone=zone_id), object)
        return ""

    async def signing(self, zone_id: str) -> Signing:
        """Return the zone's signing."""
        zone = await call(self.api, self._get("GetZone", zone_id, "", Priority.VERIFY), ApiZone)
        if zone.dnssec.state == "off":
            return Signing(Switch.OFF)
        listed = pages(self.api, self._get("ListKeys", zone_id, "/dnsKeys", Priority.VERIFY))
        return signing_of(zone.dnssec.state, [key async for page in listed for key in page.dns_keys])

    async def set_signing(self, zone_id: str, key: str, *, signed: bool) -> str:
        """Turn signing on or off, without the reservation of a record batch. A transfer is left alone."""
        del key
        read = self._get("GetZone", zone_id, "", Priority.VERIFY)
        zone, (old, new) = await call(self.api, read, ApiZone), ("off", "on") if signed else ("on", "off")
        if zone.dnssec.state != old:
            return ""
        patch = replace(
            read, action="PatchZone", method="PATCH", body={"name": zone.name, "dnssecConfig": {"state": new}}
        )
        return _OPERATION + (await call(replace(self.api, reserved=set()), patch, ApiChange)).id
