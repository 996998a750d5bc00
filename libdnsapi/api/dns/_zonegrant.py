"""ZoneGrant: what one Zone allows one namespace."""

from typing import Literal

from pydantic import Field

from libdnsapi.api.dns.references import FullRef, ProviderRef, ZoneDomain
from libdnsapi.api.dns.zone import AllowedRecords
from libdnsapi.api.meta import KubernetesObject, ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION

ZONE_GRANTS = ResourceType(GROUP, VERSION, "ZoneGrant", "zonegrants")


class ZoneGrantSpec(WireModel):
    """A Zone, and the part of its rules that applies to this namespace; written only by core."""

    zone_ref: FullRef
    """The Zone."""
    domain_name: ZoneDomain
    """The Zone's domain."""
    provider: ProviderRef
    """The Zone's Provider and version."""
    visibility: Literal["Public", "Private"] | None = None
    """Where the zone answers; absent until the provider has it."""
    records: tuple[AllowedRecords, ...] = Field(min_length=1, max_length=10_000)
    """Names and types that RecordSets of this namespace may have; any entry suffices."""


class ZoneGrant(KubernetesObject):
    """ZoneGrant shows a namespace what a Zone of another namespace allows it. It only informs; the Zone decides."""

    spec: ZoneGrantSpec
    """The Zone and what it allows."""
