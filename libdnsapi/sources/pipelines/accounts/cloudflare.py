"""Managed pipelines of the type cloudflare: the identity lists the zones of its token. Pure."""

from libdnsapi.api.externaldns.accounts.cloudflare import identity_spec
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.cloudflare.identity import CLOUDFLARE_IDENTITY_KIND, CloudflareIdentity
from libdnsapi.sources.pipelines.accounts.account import ONLY_ADOPTS, AccountType, FoundZone, discovery


def _identity(spec: PipelineSpec) -> JsonObject:
    return {**identity_spec(spec), "zoneDiscovery": discovery(spec)}


def _zones(_: PipelineSpec, identity: CloudflareIdentity) -> list[FoundZone]:
    return [FoundZone(zone.id, zone.name, {"zoneID": zone.id}) for zone in identity.status.zones or ()]


ACCOUNT = AccountType(
    CLOUDFLARE_IDENTITY_KIND,
    _identity,
    _zones,
    parameters=ONLY_ADOPTS,
    hides_zones=True,
    matches_zone_names=lambda spec: not spec.zone_id_filter,
)
