"""Managed pipelines of the type google: the identity lists the public or the private zones of its project. Pure."""

from libdnsapi.api.externaldns.accounts.google import identity_spec
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.google.identity import GOOGLE_IDENTITY_KIND, DiscoveredManagedZone, GoogleIdentity
from libdnsapi.sources.pipelines.accounts.account import ONLY_ADOPTS, AccountType, FoundZone, discovery
from libdnsapi.sources.pipelines.visibility import is_private


def _identity(spec: PipelineSpec) -> JsonObject:
    return {**identity_spec(spec, is_private=is_private(spec)), "zoneDiscovery": discovery(spec)}


def _adoption(spec: PipelineSpec, zone: DiscoveredManagedZone) -> JsonObject:
    """Return an adoption by the zone's name or id, whichever `spec.zoneIDFilter` matches.

    ExternalDNS matches the number or the name.
    """
    ends = spec.zone_id_filter or ()
    if zone.managed_zone.endswith(ends) and not zone.id.endswith(ends):
        return {"managedZone": zone.managed_zone}
    return {"managedZoneID": zone.id}


def _zones(spec: PipelineSpec, identity: GoogleIdentity) -> list[FoundZone]:
    return [FoundZone(zone.id, zone.name, _adoption(spec, zone)) for zone in identity.status.zones or ()]


ACCOUNT = AccountType(
    GOOGLE_IDENTITY_KIND,
    _identity,
    _zones,
    parameters=ONLY_ADOPTS,
    private_parameters={**ONLY_ADOPTS, "zoneType": "Private"},
)
