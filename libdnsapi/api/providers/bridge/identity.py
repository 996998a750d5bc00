"""BridgeIdentity: the zones that one webhook provider of ExternalDNS serves, and how it writes records."""

from collections.abc import Iterator
from typing import Literal

from pydantic import Field

from libdnsapi.api.dns.identity import Identity, IdentityKind, IdentityStatus
from libdnsapi.api.domains import is_subdomain, relative_name
from libdnsapi.api.kubernetes.schema import DOMAIN_NAME, list_map, spoken
from libdnsapi.api.meta import ResourceType, WireModel
from libdnsapi.api.names import VERSION
from libdnsapi.api.provider_table import INSTANCE_PATTERN
from libdnsapi.api.providers.bridge.names import BRIDGE_GROUP, INSTANCE_WORDS

BRIDGE_IDENTITIES = ResourceType(BRIDGE_GROUP, VERSION, "BridgeIdentity", "bridgeidentities")
MAX_ZONES = 100
BridgeType = Literal["A", "AAAA", "CNAME", "TXT", "MX", "NS", "SRV"]
DEFAULT_TYPES: tuple[BridgeType, ...] = ("A", "AAAA", "CNAME", "TXT")
TxtForm = Literal["Quoted", "Bare", "QuotedWrites"]
WITNESS_NAME_PATTERN = "^(@|[-a-z0-9_]{1,63}([.][-a-z0-9_]{1,63})*)$"
WITNESS_NAME_WORDS = "must be @ or a lower-case name relative to the zone, without a final dot, such as _dnsapi"
WITNESS_TYPE_PATTERN = "^[A-Z][A-Z0-9]{0,15}$"
WITNESS_TYPE_WORDS = "must be a record type in upper case, such as TXT"


class Witness(WireModel):
    """A record that exists already, and that dnsapi never changes. A list of records without it is not believed."""

    name: str = Field(
        max_length=253, pattern=WITNESS_NAME_PATTERN, json_schema_extra=spoken(WITNESS_NAME_PATTERN, WITNESS_NAME_WORDS)
    )
    """Its name relative to the zone, or @ for the zone's own name."""
    type: str = Field(
        max_length=16, pattern=WITNESS_TYPE_PATTERN, json_schema_extra=spoken(WITNESS_TYPE_PATTERN, WITNESS_TYPE_WORDS)
    )
    """Its type. The provider must list this type."""


class BridgeZone(WireModel):
    """A zone that exists at the provider."""

    domain: str = Field(min_length=1, max_length=253, json_schema_extra=DOMAIN_NAME)
    """The zone's domain. A name belongs to the longest domain in the list."""
    witness: Witness
    """A record in this zone that proves that the provider lists the zone."""

    @property
    def witness_name(self) -> str:
        """The full name of the witness."""
        return self.domain if self.witness.name == "@" else f"{self.witness.name}.{self.domain}"


class BridgeIdentitySpec(WireModel):
    """The instance, its zones, and what its provider can store."""

    instance: str = Field(
        max_length=20, pattern=INSTANCE_PATTERN, json_schema_extra=spoken(INSTANCE_PATTERN, INSTANCE_WORDS)
    )
    """The pod that has the provider's container: a key of the chart value bridge.instances. Zones are bound to it."""
    zones: tuple[BridgeZone, ...] = Field(min_length=1, max_length=MAX_ZONES, json_schema_extra=list_map("domain"))
    """The zones that Zones may use. Also list child zones at this provider, so that their records are told apart."""
    types: tuple[BridgeType, ...] | None = Field(default=None, min_length=1, max_length=16)
    """The record types that the provider both writes and lists; omitted: A, AAAA, CNAME and TXT."""
    txt: TxtForm | None = None
    """How the provider takes and lists TXT values: in quotes, bare, or it takes them in quotes and lists them bare.

    Omitted: Quoted, but no TXT is written to a zone whose witness is a TXT record that is listed bare.
    """

    def domain_of(self, name: str) -> str:
        """Return the longest listed domain that contains a name, or ""."""
        found = (zone.domain for zone in self.zones if is_subdomain(name, zone.domain))
        return max(found, key=len, default="")

    def problems(self) -> Iterator[tuple[str, str]]:
        """Yield path and message for each zone that can never work."""
        seen: set[str] = set()
        for position, zone in enumerate(self.zones):
            path, name = f"spec.zones[{position}]", zone.witness.name
            if zone.domain in seen:
                yield f"{path}.domain", "is listed twice"
            elif is_subdomain(name, zone.domain):
                relative = relative_name(name, zone.domain)
                yield f"{path}.witness.name", f"is relative to the zone: write {relative}"
            elif (other := self.domain_of(zone.witness_name)) != zone.domain:
                yield f"{path}.witness.name", f"belongs to the zone {other}: choose a record of {zone.domain}"
            seen.add(zone.domain)


class BridgeIdentity(Identity):
    """BridgeIdentity names the zones that a webhook provider of ExternalDNS serves."""

    spec: BridgeIdentitySpec
    """The instance, its zones, and what its provider can store."""
    status: IdentityStatus = Field(default_factory=IdentityStatus)
    """Whether the identity works."""

    @property
    def account(self) -> str:
        """The instance, whose container has the credentials."""
        return self.spec.instance


BRIDGE_IDENTITY_KIND = IdentityKind(BRIDGE_IDENTITIES, BridgeIdentity)
