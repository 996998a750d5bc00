"""The NS records at the apex. Source: Cloudflare's "Nameserver options".

Cloudflare's own servers are no records. It answers with the others only while the setting `multi_provider` is on.
"""

import msgspec

from cloudflare_controller.api import call
from cloudflare_controller.batches import SMALL_BATCH, send
from cloudflare_controller.dnssec import LARGEST_TTL
from libdnsapi.provider import ApiRequest, NameChange, ProviderZone, RecordKey, RecordSet, RestClient


class _Settings(msgspec.Struct, frozen=True):
    multi_provider: bool = False
    ns_ttl: float = LARGEST_TTL


async def read_apex(api: RestClient, zone: ProviderZone, at_apex: tuple[RecordSet, ...]) -> RecordSet:
    """Return the records with their ids, followed by Cloudflare's own servers."""
    request = ApiRequest("GetSettings", "GET", f"/zones/{zone.id}/dns_settings", zone=zone.id)
    settings, key = (await call(api, request, _Settings)).result, RecordKey(zone.domain, "NS")
    found = next((record_set for record_set in at_apex if record_set.key == key), RecordSet(key, 0))
    ttl = max(int(settings.ns_ttl), LARGEST_TTL if found.ttl is None else found.ttl)
    why_ignored = "" if settings.multi_provider else "multi-provider DNS is off"
    return RecordSet(key, ttl, (*found.values, *zone.name_servers), foreign=why_ignored, handles=found.handles)


async def change_apex(api: RestClient, zone_id: str, before: RecordSet, after: RecordSet) -> str:
    """Create and delete single records. The setting stays on afterwards, as the registrar may still list others."""
    gone = {id_: value for id_, value in zip(before.handles, before.values, strict=False) if value not in after.values}
    new = tuple(value.removesuffix(".") for value in after.values if value not in before.values)
    if before.foreign and (new or not gone):
        path = f"/zones/{zone_id}/dns_settings"
        await call(api, ApiRequest("PatchSettings", "PATCH", path, {}, {"multi_provider": True}, zone_id), msgspec.Raw)
    old = RecordSet(before.key, before.ttl, tuple(gone.values()), handles=tuple(gone))
    change = NameChange(before.key.name, (old,), (RecordSet(after.key, after.ttl, new),))
    return await send(api, zone_id, [change], SMALL_BATCH)
