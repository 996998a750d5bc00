"""CloudflareIdentity: an API token, its account, and whether the token works."""

from datetime import datetime

from pydantic import ConfigDict, Field

from libdnsapi.api.dns.identity import MAX_DISCOVERED, Identity, IdentityKind, IdentityStatus, ZoneDiscovery
from libdnsapi.api.dns.references import SecretKeyRef
from libdnsapi.api.kubernetes.schema import in_order, list_map, spoken
from libdnsapi.api.meta import ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION
from libdnsapi.api.providers.cloudflare.payloads import ID_PATTERN

CLOUDFLARE_GROUP = f"cloudflare.{GROUP}"
"""The API group of the identities, and the name of the Provider object."""
CLOUDFLARE_CONTROLLER = f"{CLOUDFLARE_GROUP}/controller"
CLOUDFLARE_IDENTITIES = ResourceType(CLOUDFLARE_GROUP, VERSION, "CloudflareIdentity", "cloudflareidentities")
ACCOUNT_ID_WORDS = "must be a Cloudflare account id: 32 digits and letters a to f, in lower case"


class AccessToken(WireModel):
    """Where the API token is."""

    secret_ref: SecretKeyRef
    """The Secret in the same namespace, and its key, that hold the token."""


class CloudflareIdentitySpec(WireModel):
    """The API token and, if it can access several accounts, the account to use."""

    access_token: AccessToken
    """An API token that may read zones and edit DNS."""
    account_id: str | None = Field(
        default=None,
        alias="accountID",
        max_length=64,
        pattern=ID_PATTERN,
        json_schema_extra=spoken(ID_PATTERN, ACCOUNT_ID_WORDS),
    )
    """The account to use. Optional if the token can access only one."""
    zone_discovery: ZoneDiscovery | None = None
    """Listing of the account's zones; off when omitted."""


class CloudflareAccount(WireModel):
    """The account that the token uses."""

    id: str = Field(max_length=64)
    """The account's id."""
    name: str | None = Field(default=None, max_length=512)
    """The account's name, if the token may read it."""
    type: str | None = Field(default=None, max_length=64)
    """The account's type, if the token may read it."""


class AccessTokenStatus(WireModel):
    """The token's status at Cloudflare."""

    id: str = Field(max_length=64)
    """The token's id, as the dashboard shows it; not the token itself."""
    status: str = Field(max_length=64)
    """Whether it is active."""
    expires_on: datetime | None = None
    """When the token expires. Absent if it never does."""
    not_before: datetime | None = None
    """When the token becomes valid. Absent if it has no start date."""


class DiscoveredZone(WireModel):
    """One zone of the account."""

    id: str = Field(max_length=64)
    """The zone's id."""
    name: str = Field(max_length=255)
    """The zone's name without a final dot."""


class CloudflareIdentityStatus(IdentityStatus):
    """Whether the identity works."""

    model_config = ConfigDict(
        json_schema_extra=in_order(
            "observedGeneration",
            "account",
            "accessToken",
            "zones",
            "zonesTruncated",
            "lastCredentialCheckTime",
            "nextCredentialCheckTime",
            "conditions",
        )
    )

    account: CloudflareAccount | None = None
    """The account that the token uses."""
    access_token: AccessTokenStatus | None = None
    """The token's status at Cloudflare."""
    zones: tuple[DiscoveredZone, ...] | None = Field(
        default=None, max_length=MAX_DISCOVERED, json_schema_extra=list_map("id")
    )
    """The account's zones that can be adopted, when zoneDiscovery is enabled."""
    zones_truncated: bool | None = None
    """True: the account has more zones than are listed."""


class CloudflareIdentity(Identity):
    """CloudflareIdentity names an API token and the Cloudflare account that it is used for."""

    spec: CloudflareIdentitySpec
    """The API token and, if it can access several accounts, the account to use."""
    status: CloudflareIdentityStatus = Field(default_factory=CloudflareIdentityStatus)
    """Whether the identity works."""

    @property
    def account(self) -> str:
        """The account's id, "" until a live check has found it."""
        if self.spec.account_id:
            return self.spec.account_id
        return self.status.account.id if self.status.account else ""

    @property
    def secret_name(self) -> str:
        """The Secret with the token."""
        return self.spec.access_token.secret_ref.name


CLOUDFLARE_IDENTITY_KIND = IdentityKind(CLOUDFLARE_IDENTITIES, CloudflareIdentity)
