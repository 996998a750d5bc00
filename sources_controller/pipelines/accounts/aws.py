"""Managed pipelines of the type aws: the identity lists the hosted zones of its account. Pure."""

import re

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.route53.identity import ROUTE53_IDENTITY_KIND, DiscoveredHostedZone, Route53Identity
from sources_controller.pipelines.accounts.account import ONLY_ADOPTS, AccountType, FoundZone, discovery
from sources_controller.pipelines.visibility import ZONE_TYPE, Visibility, wanted_visibilities

REGIONS = {
    "aws": "us-east-1",
    "aws-cn": "cn-northwest-1",
    "aws-eusc": "eusc-de-east-1",
    "aws-iso": "us-iso-east-1",
    "aws-iso-b": "us-isob-east-1",
    "aws-iso-e": "eu-isoe-west-1",
    "aws-iso-f": "us-isof-south-1",
    "aws-us-gov": "us-gov-west-1",
}
"""The default region of each AWS partition: the one that serves its global services."""
_ROLE_ACCOUNT = re.compile(r"arn:(?P<partition>aws[a-z-]*):iam::(?P<account>[0-9]{12}):role/.+")


def account_id(config: dict[str, str]) -> str | None:
    """Return the AWS account: the one that is given, else that of the role."""
    if "aws-account-id" in config:
        return config["aws-account-id"]
    found = _ROLE_ACCOUNT.fullmatch(config.get("aws-assume-role", ""))
    return found["account"] if found is not None else None


def region(config: dict[str, str]) -> str:
    """Return the AWS region: the one that is given, else one of the role's partition."""
    found = _ROLE_ACCOUNT.fullmatch(config.get("aws-assume-role", ""))
    partition = found["partition"] if found is not None else "aws"
    return config.get("aws-region") or REGIONS.get(partition, REGIONS["aws"])


def _identity(spec: PipelineSpec) -> JsonObject:
    config, secret = spec.config or {}, spec.credentials_ref
    role: JsonObject = {"roleARN": config.get("aws-assume-role")}
    if "aws-assume-role-external-id" in config:
        role["externalID"] = config["aws-assume-role-external-id"]
    return {
        "accountID": account_id(config),
        "region": region(config),
        "credentials": {"runtime": {}} if secret is None else {"secretRef": {"name": secret.name}},
        "assumeRoleChain": [role] if "aws-assume-role" in config else None,
        "zoneDiscovery": _discovery(spec),
    }


def _discovery(spec: PipelineSpec) -> JsonObject:
    wanted = wanted_visibilities(spec)
    found: JsonObject = {"enabled": True} if _matches_parents(spec) else discovery(spec)
    if Visibility.PRIVATE not in wanted:
        return found
    return {**found, "zoneTypes": [one.capitalize() for one in wanted]}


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
    if role is not None and _ROLE_ACCOUNT.fullmatch(role) is None:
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
