"""AzureIdentity: a resource group, the credentials for its DNS zones, and whether they work."""

from typing import Annotated, Literal

from pydantic import ConfigDict, Field

from libdnsapi.api.dns.identity import MAX_DISCOVERED, Identity, IdentityKind, IdentityStatus, ZoneDiscovery
from libdnsapi.api.dns.references import SecretKeyRef
from libdnsapi.api.kubernetes.schema import immutable_field, in_order, list_map, rule, spoken, validations
from libdnsapi.api.meta import ResourceType, WireModel
from libdnsapi.api.names import VERSION
from libdnsapi.api.providers.azure.resources import (
    AZURE_GROUP,
    GROUP_PATTERN,
    GROUP_WORDS,
    GUID_PATTERN,
    GUID_WORDS,
    ZoneScope,
)

AZURE_IDENTITIES = ResourceType(AZURE_GROUP, VERSION, "AzureIdentity", "azureidentities")
Guid = Annotated[str, Field(max_length=64, pattern=GUID_PATTERN, json_schema_extra=spoken(GUID_PATTERN, GUID_WORDS))]
CloudName = Literal["Public", "USGovernment", "China"]


class AzureRuntimeCredentials(WireModel):
    """The controller's own credentials."""

    type: Literal["WorkloadIdentity", "ManagedIdentity"]
    """WorkloadIdentity uses the token of the pod's service account, ManagedIdentity an identity of its node."""


class AzureCredentials(WireModel):
    """Where the credentials come from: exactly one of the members."""

    model_config = ConfigDict(
        json_schema_extra=validations(
            rule("has(self.runtime) != has(self.secretRef)", "exactly one of runtime and secretRef must be set")
        )
    )

    runtime: AzureRuntimeCredentials | None = None
    """The controller's own credentials. The platform team must allow them for this namespace."""
    secret_ref: SecretKeyRef | None = None
    """The Secret in the same namespace, and its key, that hold a client secret."""


class AzureIdentitySpec(WireModel):
    """Which zones, and the credentials for them."""

    cloud: CloudName = "Public"
    """The Azure cloud. Omitted means Public."""
    tenant_id: Guid | None = Field(default=None, alias="tenantID")
    """The tenant in Microsoft Entra ID. Only ManagedIdentity works without it."""
    subscription_id: Guid = Field(alias="subscriptionID")
    """The subscription of the zones."""
    resource_group: str = Field(
        max_length=90, pattern=GROUP_PATTERN, json_schema_extra=spoken(GROUP_PATTERN, GROUP_WORDS)
    )
    """The resource group of the zones."""
    visibility: Literal["Public", "Private"] = Field(json_schema_extra=immutable_field("visibility"))
    """Public for Azure DNS, Private for Azure Private DNS."""
    client_id: Guid | None = Field(default=None, alias="clientID")
    """The application or managed identity. With ManagedIdentity, omitted means the node's default identity."""
    credentials: AzureCredentials
    """Where the credentials come from."""
    zone_discovery: ZoneDiscovery | None = None
    """Listing of the resource group's zones; off when omitted."""

    @property
    def scope(self) -> ZoneScope:
        """The zones that this identity reaches."""
        return ZoneScope(self.subscription_id, self.resource_group, private=self.visibility == "Private")


class DiscoveredAzureZone(WireModel):
    """One zone of the resource group."""

    id: str = Field(max_length=300)
    """The zone's id in dnsapi, which a Zone's adoption takes as zoneID."""
    name: str = Field(max_length=255)
    """The zone's name without a final dot."""


class AzureIdentityStatus(IdentityStatus):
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

    zones: tuple[DiscoveredAzureZone, ...] | None = Field(
        default=None, max_length=MAX_DISCOVERED, json_schema_extra=list_map("id")
    )
    """The zones that can be adopted, when zoneDiscovery is enabled."""
    zones_truncated: bool | None = None
    """True: the resource group has more zones than are listed."""


class AzureIdentity(Identity):
    """AzureIdentity names the public or the private DNS zones of a resource group, and the credentials for them."""

    spec: AzureIdentitySpec
    """Which zones, and the credentials for them."""
    status: AzureIdentityStatus = Field(default_factory=AzureIdentityStatus)
    """Whether the identity works."""

    @property
    def account(self) -> str:
        """Subscription, resource group and visibility."""
        return self.spec.scope.account

    @property
    def secret_name(self) -> str:
        """The Secret with a client secret, "" for the controller's own credentials."""
        reference = self.spec.credentials.secret_ref
        return "" if reference is None else reference.name


AZURE_IDENTITY_KIND = IdentityKind(AZURE_IDENTITIES, AzureIdentity)
