"""GoogleIdentity: a project, credentials for it, and whether they work."""

from typing import Literal

from pydantic import ConfigDict, Field

from libdnsapi.api.dns.identity import MAX_DISCOVERED, Identity, IdentityKind, IdentityStatus, ZoneDiscovery
from libdnsapi.api.dns.references import SecretKeyRef
from libdnsapi.api.kubernetes.schema import immutable_field, in_order, list_map, rule, spoken, validations
from libdnsapi.api.meta import ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION

GOOGLE_GROUP = f"google.{GROUP}"
"""The API group of the identities, and the name of the Provider object."""
GOOGLE_IDENTITIES = ResourceType(GOOGLE_GROUP, VERSION, "GoogleIdentity", "googleidentities")
PROJECT_PATTERN = "^([a-z0-9][-a-z0-9.]*:)?[a-z][-a-z0-9]{4,28}[a-z0-9]$"
"""Old projects have a domain in front, such as example.com:dns-prod."""
PROJECT_WORDS = "must be the ID of a Google Cloud project, such as acme-dns-prod, and not its name or number"
SERVICE_ACCOUNT_PATTERN = "^[a-z0-9][-a-z0-9]*@[a-z0-9][-a-z0-9.]*[.]gserviceaccount[.]com$"
SERVICE_ACCOUNT_WORDS = "must be the address of a service account, such as dns@PROJECT.iam.gserviceaccount.com"


class GoogleRuntimeCredentials(WireModel):
    """The controller's own credentials: Workload Identity, or its federation file."""


class GoogleCredentials(WireModel):
    """Where the credentials come from: exactly one of the members."""

    model_config = ConfigDict(
        json_schema_extra=validations(
            rule("has(self.runtime) != has(self.secretRef)", "exactly one of runtime and secretRef must be set")
        )
    )

    runtime: GoogleRuntimeCredentials | None = None
    """The controller's own credentials."""
    secret_ref: SecretKeyRef | None = None
    """The Secret in the same namespace, and its key, with the JSON key file of a service account."""


class Impersonation(WireModel):
    """A service account to act as."""

    service_account: str = Field(
        max_length=254,
        pattern=SERVICE_ACCOUNT_PATTERN,
        json_schema_extra=spoken(SERVICE_ACCOUNT_PATTERN, SERVICE_ACCOUNT_WORDS),
    )
    """Its address. The credentials need the role Service Account Token Creator on it."""


class GoogleIdentitySpec(WireModel):
    """Which project, and how to act in it."""

    project_id: str = Field(
        alias="projectID",
        max_length=128,
        pattern=PROJECT_PATTERN,
        json_schema_extra=spoken(PROJECT_PATTERN, PROJECT_WORDS),
    )
    """The project that has the managed zones."""
    visibility: Literal["Public", "Private"] = Field(default="Public", json_schema_extra=immutable_field("visibility"))
    """Whether it serves the project's public or private zones. It cannot change."""
    credentials: GoogleCredentials
    """Where the credentials come from."""
    impersonate: Impersonation | None = None
    """A service account to act as; omitted: the credentials are used directly."""
    zone_discovery: ZoneDiscovery | None = None
    """Listing of the project's zones of this visibility; off when omitted."""


class DiscoveredManagedZone(WireModel):
    """One managed zone of the project."""

    id: str = Field(max_length=64)
    """Google's number for the zone."""
    name: str = Field(max_length=255)
    """The zone's domain without a final dot."""
    managed_zone: str = Field(max_length=64)
    """The zone's name in the project."""


class GoogleIdentityStatus(IdentityStatus):
    """Whether the identity works."""

    model_config = ConfigDict(
        json_schema_extra=in_order(
            "observedGeneration",
            "zones",
            "zonesTruncated",
            "lastCredentialCheckTime",
            "nextCredentialCheckTime",
            "conditions",
        )
    )

    zones: tuple[DiscoveredManagedZone, ...] | None = Field(
        default=None, max_length=MAX_DISCOVERED, json_schema_extra=list_map("id")
    )
    """The project's zones that can be adopted, when zoneDiscovery is enabled."""
    zones_truncated: bool | None = None
    """True: the project has more zones than are listed."""


class GoogleIdentity(Identity):
    """GoogleIdentity names a Google Cloud project and the credentials for its managed zones."""

    spec: GoogleIdentitySpec
    """Which project, and how to act in it."""
    status: GoogleIdentityStatus = Field(default_factory=GoogleIdentityStatus)
    """Whether the identity works."""

    @property
    def account(self) -> str:
        """The project and the visibility."""
        return f"{self.spec.project_id}/{self.spec.visibility}"

    @property
    def secret_name(self) -> str:
        """The Secret with the key file, if one is used."""
        reference = self.spec.credentials.secret_ref
        return reference.name if reference else ""


GOOGLE_IDENTITY_KIND = IdentityKind(GOOGLE_IDENTITIES, GoogleIdentity)
