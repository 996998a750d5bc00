"""Managed pipelines of the type google: the identity lists the public or the private zones of its project. Pure."""

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.google._pipeline import IMPERSONATE, KEY_FILE, PROJECT
from libdnsapi.api.google.identity import GOOGLE_IDENTITY_KIND, GoogleIdentity
from libdnsapi.api.meta import JsonObject
from sources_controller.pipelines.accounts.account import ONLY_ADOPTS, AccountType, FoundZone, discovery, secret_ref
from sources_controller.pipelines.visibility import is_private


def _identity(spec: PipelineSpec) -> JsonObject:
    config = spec.config or {}
    return {
        "projectID": config[PROJECT],
        "visibility": "Private" if is_private(spec) else "Public",
        "credentials": {"runtime": {}} if spec.credentials_ref is None else {"secretRef": secret_ref(spec, KEY_FILE)},
        "impersonate": {"serviceAccount": config[IMPERSONATE]} if IMPERSONATE in config else None,
        "zoneDiscovery": discovery(spec),
    }


def _zones(_: PipelineSpec, identity: GoogleIdentity) -> list[FoundZone]:
    return [FoundZone(zone.id, zone.name, {"managedZoneID": zone.id}) for zone in identity.status.zones or ()]


ACCOUNT = AccountType(
    GOOGLE_IDENTITY_KIND,
    _identity,
    _zones,
    parameters=ONLY_ADOPTS,
    private_parameters={**ONLY_ADOPTS, "zoneType": "Private"},
)
