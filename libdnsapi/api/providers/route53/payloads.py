"""The Route 53 Provider's own payloads in its storage version v1alpha1."""

from typing import Literal

from pydantic import Field

from libdnsapi.api.dns.fields.adoption import CommonAdoption
from libdnsapi.api.meta import ClosedModel
from libdnsapi.api.providers.route53.identity import REGION_PATTERN

HOSTED_ZONE_ID_PATTERN = "^Z[A-Z0-9]{1,31}$"
VPC_ID_PATTERN = "^vpc-[0-9a-z]{1,32}$"
MAX_VPCS = 300
"""Route 53 Developer Guide, Quotas: VPCs that can be associated with a private hosted zone."""


class Vpc(ClosedModel):
    """An Amazon VPC."""

    id: str
    """The VPC's id."""
    region: str
    """The VPC's region."""


class ClassVpc(Vpc):
    """An entry of ZoneClass.spec.parameters.vpcs."""

    id: str = Field(pattern=VPC_ID_PATTERN)
    """The VPC's id."""
    region: str = Field(max_length=64, pattern=REGION_PATTERN)
    """The VPC's region."""
    association: Literal["Associate", "Authorize"] = "Associate"
    """Authorize is for a VPC of another account, which then associates the VPC itself."""


class _ClassDnssec(ClosedModel):
    """ZoneClass.spec.parameters.dnssec."""

    kms_key_arn: str = Field(
        alias="kmsKeyARN", max_length=256, pattern="^arn:aws[a-z-]*:kms:[a-z0-9-]+:[0-9]{12}:key/[A-Za-z0-9-]+$"
    )
    """The KMS key for hosted zones that have no key-signing key yet."""


class ZoneClassParameters(ClosedModel):
    """ZoneClass.spec.parameters; omitted fields mean Create, Retain, Deny and Public."""

    zone_creation_policy: Literal["Create", "Deny"] = "Create"
    """Controls whether a hosted zone may be created when a Zone adopts none."""
    zone_deletion_policy: Literal["Delete", "Retain"] = "Retain"
    """Controls whether the hosted zone is deleted when the Zone is deleted."""
    same_name_zone_policy: Literal["Allow", "Deny"] = "Deny"
    """Controls whether a hosted zone may be created when another one of the same name exists."""
    tags: dict[str, str] = Field(default_factory=dict)
    """Additional tags for hosted zones of this class."""
    zone_type: Literal["Public", "Private"] = "Public"
    """Whether the hosted zones answer on the internet or only in VPCs."""
    vpcs: tuple[ClassVpc, ...] | None = Field(default=None, min_length=1, max_length=MAX_VPCS)
    """The VPCs of private hosted zones; omitted: associations stay as they are."""
    dnssec: _ClassDnssec | None = None
    """What Route 53 needs to sign a hosted zone."""


class ZoneAdoption(ClosedModel):
    """Zone.spec.adoption."""

    hosted_zone_id: str = Field(pattern=HOSTED_ZONE_ID_PATTERN)
    """The hosted zone to adopt."""


class AliasTarget(ClosedModel):
    """RecordSet.spec.options.alias."""

    dns_name: str
    """The alias target's name, with a final dot."""
    hosted_zone_id: str = Field(alias="hostedZoneID", pattern=HOSTED_ZONE_ID_PATTERN)
    """The hosted zone id of the alias target, such as a load balancer's canonical hosted zone id."""
    evaluate_target_health: bool
    """Whether Route 53 evaluates the target's health."""


class Geolocation(ClosedModel):
    """RecordSet.spec.options.geolocation."""

    continent: str | None = None
    """A continent code such as EU."""
    country: str | None = None
    """A country code such as DE, or * for all other locations."""
    subdivision: str | None = None
    """A part of the country, such as the state CA of US."""


class RecordSetOptions(ClosedModel):
    """RecordSet.spec.options."""

    alias: AliasTarget | None = None
    """An alias target. The record set then has no TTL and no body."""
    weight: int | None = Field(default=None, ge=0, le=255)
    """Weighted routing: this member's share of the answers."""
    failover: Literal["Primary", "Secondary"] | None = None
    """Failover routing: this member's role."""
    latency_region: str | None = None
    """Latency routing: the AWS region of this member's target."""
    geolocation: Geolocation | None = None
    """Geolocation routing: where the clients are that get this member."""
    multi_value_answer: Literal[True] | None = None
    """Multivalue routing: Route 53 answers with up to eight healthy members."""
    health_check_id: str | None = Field(default=None, alias="healthCheckID")
    """An existing health check that decides whether Route 53 answers with this member."""


class RecordSetAdoption(CommonAdoption, ClosedModel):
    """RecordSet.spec.adoption."""

    enabled: bool
    """Whether an existing, equal record set may be taken over."""
    when_missing: Literal["Fail", "Create"] = "Fail"
    """What happens when there is no record set to take over."""
