"""Route53Identity: an AWS account, its credentials, and whether they work."""

from typing import Literal

from pydantic import ConfigDict, Field

from libdnsapi.api.dns.identity import MAX_DISCOVERED, Identity, IdentityKind, IdentityStatus, ZoneDiscovery
from libdnsapi.api.dns.references import NameRef
from libdnsapi.api.kubernetes.schema import in_order, list_map, rule, spoken, validations
from libdnsapi.api.meta import ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION

ROUTE53_GROUP = f"route53.{GROUP}"
"""The API group of the identities, and the name of the Provider object."""
ROUTE53_CONTROLLER = f"{ROUTE53_GROUP}/controller"
ROUTE53_IDENTITIES = ResourceType(ROUTE53_GROUP, VERSION, "Route53Identity", "route53identities")
REGION_PATTERN = r"^(eusc|[a-z]{2})(-[a-z]+)+-[0-9]+$"
_PARTITIONS = "aws(-cn|-eusc|-us-gov|-iso(-[bef])?)?"
ROLE_ARN_PATTERN = rf"^arn:{_PARTITIONS}:iam::[0-9]{{12}}:role/[A-Za-z0-9+=,.@_/-]{{1,512}}$"
_ACCOUNT_ID_PATTERN = r"^[0-9]{12}$"
_SESSION_NAME_PATTERN = r"^[A-Za-z0-9_+=,.@-]+$"
ACCOUNT_ID_WORDS = "must be an AWS account id: twelve digits, written as a string"
REGION_WORDS = "must be an AWS region such as eu-central-1"
ROLE_ARN_WORDS = "must be the ARN of an IAM role such as arn:aws:iam::111122223333:role/dns"
SESSION_NAME_WORDS = "must be letters, digits and _ + = , . @ -"


class RuntimeCredentials(WireModel):
    """The controller's own credentials, from the AWS SDK's default chain."""


class Credentials(WireModel):
    """The source of the base credentials. Set exactly one field."""

    model_config = ConfigDict(
        json_schema_extra=validations(
            rule("has(self.runtime) != has(self.secretRef)", "exactly one of runtime and secretRef must be set")
        )
    )

    runtime: RuntimeCredentials | None = None
    """The controller's own credentials."""
    secret_ref: NameRef | None = None
    """A Secret in the same namespace: aws_access_key_id, aws_secret_access_key, optional aws_session_token."""


class AssumeRole(WireModel):
    """One step of the chain."""

    role_arn: str = Field(
        alias="roleARN",
        min_length=20,
        max_length=2048,
        pattern=ROLE_ARN_PATTERN,
        json_schema_extra=spoken(ROLE_ARN_PATTERN, ROLE_ARN_WORDS),
    )
    """The IAM role to assume."""
    external_id: str | None = Field(default=None, alias="externalID", min_length=2, max_length=1224)
    """The external id that the role's trust policy asks for."""
    session_name: str | None = Field(
        default=None,
        min_length=2,
        max_length=64,
        pattern=_SESSION_NAME_PATTERN,
        json_schema_extra=spoken(_SESSION_NAME_PATTERN, SESSION_NAME_WORDS),
    )
    """The session name; omitted: a stable one is made."""


class HostedZoneDiscovery(ZoneDiscovery):
    """Listing of the account's hosted zones."""

    zone_types: tuple[Literal["Public", "Private"], ...] | None = Field(default=None, min_length=1, max_length=2)
    """The types of hosted zones for status.hostedZones; omitted: Public."""

    def includes_type(self, *, private: bool) -> bool:
        """Return True if hosted zones of this type are to be listed."""
        return ("Private" if private else "Public") in (self.zone_types or ("Public",))


class Route53IdentitySpec(WireModel):
    """The AWS account and its credentials."""

    account_id: str = Field(
        alias="accountID",
        max_length=64,
        pattern=_ACCOUNT_ID_PATTERN,
        json_schema_extra=spoken(_ACCOUNT_ID_PATTERN, ACCOUNT_ID_WORDS),
    )
    """The AWS account that the final credentials must belong to: twelve digits, written as a string."""
    region: str = Field(
        min_length=1, max_length=64, pattern=REGION_PATTERN, json_schema_extra=spoken(REGION_PATTERN, REGION_WORDS)
    )
    """The AWS region for STS and endpoint resolution."""
    credentials: Credentials
    """Where the base credentials come from."""
    assume_role_chain: tuple[AssumeRole, ...] | None = Field(default=None, max_length=10)
    """Roles to assume one after the other; omitted: the base credentials are used."""
    zone_discovery: HostedZoneDiscovery | None = None
    """Listing of the account's hosted zones; off when omitted."""


class DiscoveredHostedZone(WireModel):
    """One hosted zone of the account."""

    id: str = Field(max_length=64)
    """The hosted zone id."""
    name: str = Field(max_length=255)
    """The zone's name without a final dot."""
    record_set_count: int | None = Field(default=None, ge=0)
    """How many record sets it holds."""
    private: bool | None = None
    """True for a private hosted zone; absent for a public one."""


class Route53IdentityStatus(IdentityStatus):
    """Whether the identity works."""

    model_config = ConfigDict(
        json_schema_extra=in_order(
            "observedGeneration",
            "accountID",
            "lastCredentialCheckTime",
            "nextCredentialCheckTime",
            "hostedZones",
            "hostedZonesTruncated",
            "privateHostedZones",
            "conditions",
        )
    )

    account_id: str | None = Field(default=None, alias="accountID", max_length=12)
    """The account that STS named for the final credentials."""
    hosted_zones: tuple[DiscoveredHostedZone, ...] | None = Field(
        default=None,
        max_length=MAX_DISCOVERED,
        json_schema_extra=list_map("id"),
    )
    """The account's hosted zones of the types in zoneDiscovery.zoneTypes, when zoneDiscovery is enabled."""
    hosted_zones_truncated: bool | None = None
    """True: the account has more hosted zones than are listed."""
    private_hosted_zones: tuple[DiscoveredHostedZone, ...] | None = Field(
        default=None,
        max_length=MAX_DISCOVERED,
        json_schema_extra=list_map("id"),
    )
    """The account's private hosted zones, when zoneDiscovery is enabled and its zoneTypes leave them out."""


class Route53Identity(Identity):
    """Route53Identity names an AWS account and the credentials for it."""

    spec: Route53IdentitySpec
    """The AWS account and its credentials."""
    status: Route53IdentityStatus = Field(default_factory=Route53IdentityStatus)
    """Whether the identity works."""

    @property
    def account(self) -> str:
        """The AWS account id."""
        return self.spec.account_id

    @property
    def secret_name(self) -> str:
        """The Secret with an access key, "" for the controller's own credentials."""
        reference = self.spec.credentials.secret_ref
        return "" if reference is None else reference.name


ROUTE53_IDENTITY_KIND = IdentityKind(ROUTE53_IDENTITIES, Route53Identity)
