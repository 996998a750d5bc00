"""ZoneGrant: what one Zone allows one namespace, and which of its deleted records wait there."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from libdnsapi.api.dns.bodies import RecordContent, RecordType
from libdnsapi.api.dns.fields.active_passive import ActivePassive, Displacement
from libdnsapi.api.dns.fields.followers import ServerName
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.dns.references import FullRef, NameRef, ProviderRef, ZoneDomain
from libdnsapi.api.dns.zone import AllowedRecords
from libdnsapi.api.meta import KubernetesObject, ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION

ZONE_GRANTS = ResourceType(GROUP, VERSION, "ZoneGrant", "zonegrants")
MAX_GRANTS = 20_000
"""Beyond this number in a cluster, core creates only grants that show deletions."""
MAX_DELETIONS = 100
MAX_DELETION_BYTES = 64 * 1024


class DeletedRecord(RecordContent):
    """A record that stays published although its RecordSet was deleted."""

    record_set_name: str = Field(min_length=1, max_length=253)
    """The name of the deleted RecordSet."""
    name: str = Field(min_length=1, max_length=253)
    """The owner name relative to the zone."""
    type: RecordType
    """The record type."""
    set_identifier: str | None = Field(default=None, min_length=1, max_length=128)
    """Tells apart record sets of one name and type; absent for a simple record set."""
    deleted_at: datetime
    """When the deletion delay began."""
    due_at: datetime
    """When the delay ends. A record that is held stays longer."""
    waits_for: WaitsFor
    """What the deletion waits for."""


class GrantDeletions(WireModel):
    """The namespace's deleted records that are still published."""

    provider: ProviderRef
    """The Provider version that the records' options are written for."""
    records: tuple[DeletedRecord, ...] = Field(max_length=MAX_DELETIONS)
    """The newest first: at most 100 records and 64 KiB."""
    omitted: int = Field(ge=0)
    """How many more records wait."""


class GrantFollows(NameRef):
    """The Zone's leader."""

    aliases: Literal["Skip", "CNAME"] | None = None
    """The Zone's spec.follows.aliases."""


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
    marked_public: Literal[True] | None = None
    """Present if the class of a DNS server's Zone says that the internet asks it."""
    name_servers: tuple[ServerName, ...] | None = Field(default=None, max_length=32)
    """The name servers of a public zone, which the namespace's tools ask."""
    follows: GrantFollows | None = None
    """The Zone's leader, in the Zone's namespace. Publish there, unless you want to replace a copy."""
    records: tuple[AllowedRecords, ...] = Field(max_length=10_000)
    """Names and types that RecordSets of this namespace may have; any entry suffices. Empty if no rule applies."""
    record_set_limit: int | None = Field(default=None, ge=0)
    """The lowest perNamespace of the Zone's quotas for this namespace; absent if there is none."""
    record_set_limit_entry: str | None = Field(default=None, max_length=32)
    """The name of the entry of the Zone's quotas that sets recordSetLimit."""
    left_over_record_sets: int | None = Field(default=None, ge=1)
    """How many records count toward recordSetLimit, but have no RecordSet and are not among the deletions.

    They are kept, or were deleted by an earlier namespace of this name.
    """
    kept_record_sets: int | None = Field(default=None, ge=1)
    """How many records without a RecordSet are kept at names that this namespace may use; absent if none."""
    deletions: GrantDeletions | None = None
    """The namespace's deleted records that still wait; absent if there are none."""
    passive: ActivePassive | None = None
    """The Zone's spec.activePassive, only while this cluster is passive."""
    displaced: Displacement | None = None
    """The Zone's status.activePassive.displaced: another cluster of the same name has taken this one's place."""


class ZoneGrant(KubernetesObject):
    """ZoneGrant shows a namespace what a Zone allows it, and its waiting deletions. It only informs."""

    spec: ZoneGrantSpec
    """The Zone and what it allows."""
