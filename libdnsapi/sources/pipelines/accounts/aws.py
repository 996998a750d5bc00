"""Managed pipelines of the type aws: the identity lists the hosted zones of its account. Pure."""

from libdnsapi.api.externaldns.accounts.route53 import ROLE_ACCOUNT, account_id, identity_spec
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITY_KIND, DiscoveredHostedZone, Route53Identity
from libdnsapi.sources.pipelines.accounts.account import ONLY_ADOPTS, AccountType, FoundZone, discovery
from libdnsapi.sources.pipelines.visibility import ZONE_TYPE, Visibility, wanted_visibilities


def _identity(spec: PipelineSpec) -> JsonObject:
    return {**identity_spec(spec), "zoneDiscovery": _discovery(spec)}


def _discovery(spec: PipelineSpec) -> JsonObject:
    wanted = wanted_visibilities(spec)
    found: JsonObject = {"enabled": True} if _matches_parents(spec) else discovery(spec)
    if Visibility.PRIVATE not in wanted:
        return found
    return {**found, "zoneTypes": [visibility.capitalize() for visibility in wanted]}


def _matches_parents(spec: PipelineSpec) -> bool:
    """Return True if zones above the domains count. All are listed then, because discovery only looks below."""
    return (spec.config or {}).get("aws-zone-match-parent") == "true"


def _zones(spec: PipelineSpec, identity: Route53Identity) -> list[FoundZone]:
    """Return the zones of the wanted types. After an edit of the pipeline, the status still lists others."""
    wanted = wanted_visibilities(spec)
    return [found for zone in identity.status.hosted_zones or () if (found := _found(zone)).visibility in wanted]


def _private_zones(spec: PipelineSpec, identity: Route53Identity) -> list[FoundZone]:
    if ZONE_TYPE in (spec.config or {}):
        return []
    return [_found(zone) for zone in identity.status.private_hosted_zones or ()]


def _found(zone: DiscoveredHostedZone) -> FoundZone:
    visibility = Visibility.PRIVATE if zone.private else Visibility.PUBLIC
    return FoundZone(zone.id, zone.name, {"hostedZoneId": zone.id.removeprefix("/hostedzone/")}, visibility)


def _problem(config: dict[str, str]) -> str | None:
    role = config.get("aws-assume-role")
    if role is not None and ROLE_ACCOUNT.fullmatch(role) is None:
        return "config aws-assume-role is not the ARN of an IAM role"
    if account_id(config) is None:
        return "config aws-account-id is needed where no aws-assume-role names the account"
    return None


ACCOUNT = AccountType(
    ROUTE53_IDENTITY_KIND,
    _identity,
    _zones,
    _problem,
    ONLY_ADOPTS,
    matches_zone_names=lambda spec: not _matches_parents(spec),
    private_zones=_private_zones,
    private_parameters={**ONLY_ADOPTS, "zoneType": "Private"},
)
