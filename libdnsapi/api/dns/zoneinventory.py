"""ZoneInventory: one page of the record sets at a provider that no RecordSet owns.

A Zone's pages are in its namespace, have the label `INVENTORY_LABEL`, and go with its ZoneUnit. The hash of a name
chooses its page, so a change of one record set rewrites one page. No controller reads them for a decision.
"""

from pydantic import Field

from libdnsapi.api.dns.references import NameRef, ProviderRef
from libdnsapi.api.kubernetes.schema import OPEN_OBJECT
from libdnsapi.api.meta import JsonObject, KubernetesObject, ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION

ZONE_INVENTORIES = ResourceType(GROUP, VERSION, "ZoneInventory", "zoneinventories")
MAX_PAGES = 16
PAGE_BYTES = 256 << 10
MAX_RECORD_SETS = 10_000
"""More than fit into a page."""


class UnmanagedRecordSet(WireModel):
    """A record set at the provider that no RecordSet owns."""

    name: str
    """The full DNS name in lower case, without a final dot."""
    type: str
    """The record type. It can be one that no RecordSet may have."""
    set_identifier: str | None = None
    """The set identifier of a member of a group."""
    content: JsonObject = Field(json_schema_extra=OPEN_OBJECT)
    """What the provider has, as fields of a RecordSet's spec: ttl, the body, options.

    If no RecordSet can say exactly this content, `text` describes it. The other fields are then approximate or absent.
    """
    left_over: bool | None = None
    """True if the cluster published it before a rebuild. It may lead to an address that is gone."""
    marker: str | None = None
    """The name of a TXT record in which ExternalDNS has marked it. A plain adoption then waits."""


class ZoneInventorySpec(WireModel):
    """A part of a Zone's unmanaged record sets; written by the provider's controller alone."""

    zone_ref: NameRef
    """The Zone, in the same namespace."""
    provider: ProviderRef
    """The Provider, and the version that the options are written for."""
    page: int = Field(ge=1, le=MAX_PAGES)
    """The number of this page."""
    pages: int = Field(ge=1, le=MAX_PAGES)
    """How many pages the list has. Pages with different values are from different moments."""
    record_sets: tuple[UnmanagedRecordSet, ...] = Field(default=(), max_length=MAX_RECORD_SETS)
    """The record sets, by name."""
    omitted: int = Field(ge=0)
    """How many more record sets did not fit into this page."""


class ZoneInventory(KubernetesObject):
    """ZoneInventory is one page of a zone's records that no RecordSet owns. `kubectl dns records` reads it."""

    spec: ZoneInventorySpec
    """A part of the list."""
