"""Managed pipelines at Azure: the identity lists the public or the private zones of a resource group. Pure."""

from libdnsapi.api.externaldns.accounts.azure import identity_spec
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.azure.identity import AZURE_IDENTITY_KIND, AzureIdentity
from libdnsapi.sources.pipelines.accounts.account import ONLY_ADOPTS, AccountType, FoundZone, discovery
from libdnsapi.sources.pipelines.visibility import is_private


def _identity(spec: PipelineSpec) -> JsonObject:
    return {**identity_spec(spec, is_private=is_private(spec)), "zoneDiscovery": discovery(spec)}


def _zones(_: PipelineSpec, identity: AzureIdentity) -> list[FoundZone]:
    """Return the identity's zones. They are adopted by resource id, because `spec.zoneIDFilter` matches that id.

    After an edit, the status can still list the zones of another resource group.
    """
    scope = identity.spec.scope
    listed = (zone for zone in identity.status.zones or () if zone.id == scope.zone_id(zone.name))
    return [FoundZone(zone.id, zone.name, {"resourceID": scope.resource_id(zone.name)}) for zone in listed]


ACCOUNT = AccountType(
    AZURE_IDENTITY_KIND,
    _identity,
    _zones,
    parameters=ONLY_ADOPTS,
    hides_zones=True,
    matches_zone_names=lambda spec: not spec.zone_id_filter,
    private_parameters={**ONLY_ADOPTS, "zoneType": "Private"},
)
