"""DNSEndpoint: ExternalDNS's own records (`--source=crd`). We read them, so existing manifests work unchanged.

The kind belongs to ExternalDNS. This model has only the fields that we use, and we never write their specs.
"""

from pydantic import Field

from libdnsapi.api.meta import KubernetesObject, ResourceType, WireModel
from libdnsapi.api.source_metadata.names import EXTERNALDNS_GROUP, EXTERNALDNS_VERSION

DNS_ENDPOINTS = ResourceType(EXTERNALDNS_GROUP, EXTERNALDNS_VERSION, "DNSEndpoint", "dnsendpoints")


class ProviderSpecific(WireModel):
    """One provider-specific property, such as alias=true."""

    name: str = ""
    """The property."""
    value: str = ""
    """Its value."""


class EndpointEntry(WireModel):
    """One record set; an empty recordType is derived from the targets, as ExternalDNS does."""

    dns_name: str = ""
    """The name."""
    targets: tuple[str, ...] = ()
    """Its values."""
    record_type: str = ""
    """A, AAAA, CNAME, TXT, MX, CAA or NS; others are refused with an event."""
    record_ttl: int = Field(default=0, alias="recordTTL")
    """Seconds; 0: the pipeline's default."""
    set_identifier: str = ""
    """Tells apart the members of a routing policy; empty for a simple record set."""
    provider_specific: tuple[ProviderSpecific, ...] = ()
    """Properties of one provider."""


class DNSEndpointSpec(WireModel):
    """The record sets."""

    endpoints: tuple[EndpointEntry, ...] = ()
    """The record sets."""


class DNSEndpoint(KubernetesObject):
    """DNSEndpoint is a list of records in ExternalDNS's own form."""

    spec: DNSEndpointSpec = Field(default_factory=DNSEndpointSpec)
    """The record sets."""
