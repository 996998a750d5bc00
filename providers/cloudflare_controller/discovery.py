"""Lists the zones of an account for the status of its identity."""

from cloudflare_controller.api import pages
from cloudflare_controller.idn import to_unicode
from cloudflare_controller.zones import ApiZone, provider_zone
from libdnsapi.api.cloudflare.identity import DiscoveredZone
from libdnsapi.api.dns.identity import MAX_DISCOVERED, ZoneDiscovery
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.rest.client import ApiRequest, RestClient


async def discover(api: RestClient, account: str, wanted: ZoneDiscovery) -> tuple[tuple[DiscoveredZone, ...], bool]:
    """Return the zones that a Zone can adopt, and whether there are more than a status holds. Raises ServiceError."""
    found: dict[str, DiscoveredZone] = {}
    query = {"account.id": account, "order": "name", "per_page": "50"}
    request = ApiRequest("ListZones", "GET", "/zones", query, priority=Priority.VERIFY)
    async for answer in pages(api, request, tuple[ApiZone, ...]):
        for zone in map(provider_zone, answer.result):
            if not zone.unfit and (wanted.includes(zone.domain) or wanted.includes(to_unicode(zone.domain))):
                found[zone.id] = DiscoveredZone(id=zone.id, name=zone.domain)
        if len(found) > MAX_DISCOVERED:
            break
    zones = sorted(found.values(), key=lambda zone: (zone.name, zone.id))
    return tuple(zones[:MAX_DISCOVERED]), len(zones) > MAX_DISCOVERED
