"""Lists the zones of an account for the status of its identity."""

from collections.abc import Container

from cloudflare_controller.api import pages
from cloudflare_controller.idn import to_unicode
from cloudflare_controller.zones import ApiZone, provider_zone
from libdnsapi.api.providers.cloudflare.identity import DiscoveredZone
from libdnsapi.provider import MAX_DISCOVERED, ApiRequest, Priority, RestClient, ZoneDiscovery


async def discover(
    api: RestClient, account: str, wanted: ZoneDiscovery, known: Container[str]
) -> tuple[tuple[DiscoveredZone, ...], bool]:
    """Return the zones that a Zone can adopt, and whether there are more than a status holds. Raises ServiceError.

    A zone that has moved away is listed only if its id is `known`, so that no pipeline begins to write into it.
    """
    found: dict[str, DiscoveredZone] = {}
    query = {"account.id": account, "order": "name", "per_page": "50"}
    request = ApiRequest("ListZones", "GET", "/zones", query, priority=Priority.VERIFY)
    async for answer in pages(api, request, tuple[ApiZone, ...]):
        for zone in map(provider_zone, answer.result):
            is_usable = not zone.unfit and (not zone.expires or zone.id in known)
            if is_usable and (wanted.includes(zone.domain) or wanted.includes(to_unicode(zone.domain))):
                found[zone.id] = DiscoveredZone(id=zone.id, name=zone.domain)
        if len(found) > MAX_DISCOVERED:
            break
    zones = sorted(found.values(), key=lambda zone: (zone.name, zone.id))
    return tuple(zones[:MAX_DISCOVERED]), len(zones) > MAX_DISCOVERED
