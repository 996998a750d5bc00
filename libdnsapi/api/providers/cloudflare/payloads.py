"""The Cloudflare Provider's own payloads in its storage version v1alpha1."""

from typing import Annotated, Literal

from pydantic import Field

from libdnsapi.api.dns.fields.adoption import CommonAdoption
from libdnsapi.api.meta import ClosedModel

ID_PATTERN = "^[0-9a-f]{32}$"
"""The form of Cloudflare's ids for accounts, zones and records."""
TAG_PATTERN = "^[^:]{1,32}(:.{0,100})?$"
MAX_COMMENT = 100
MAX_TAGS = 20
ObjectID = Annotated[str, Field(pattern=ID_PATTERN)]


class CloudflareZoneClassParameters(ClosedModel):
    """ZoneClass.spec.parameters; omitted fields mean Create and Retain."""

    zone_creation_policy: Literal["Create", "Deny"] = "Create"
    """Controls whether a zone may be created when a Zone adopts none."""
    zone_deletion_policy: Literal["Delete", "Retain"] = "Retain"
    """Controls whether the zone at Cloudflare is deleted when the Zone is deleted."""


class CloudflareZoneAdoption(ClosedModel):
    """Zone.spec.adoption."""

    zone_id: ObjectID = Field(alias="zoneID")
    """The zone to adopt."""


class CloudflareRecordSetOptions(ClosedModel):
    """RecordSet.spec.options."""

    ttl: Literal["Auto"] | None = None
    """Auto leaves the TTL to Cloudflare; spec.ttl is absent then."""
    proxied: bool = False
    """Whether traffic goes through Cloudflare: of types A, AAAA and CNAME, with ttl Auto."""
    comment: str = Field(default="", max_length=MAX_COMMENT)
    """A note for people who read the records at Cloudflare."""
    tags: tuple[Annotated[str, Field(pattern=TAG_PATTERN)], ...] = Field(default=(), max_length=MAX_TAGS)
    """Tags of the records, each written as name or name:value."""


class CloudflareRecordSetAdoption(CommonAdoption, ClosedModel):
    """RecordSet.spec.adoption."""

    enabled: bool | None = None
    """Whether an existing, equal record set may be taken over. Omitted means true if there are `record_ids`."""
    when_missing: Literal["Fail", "Create"] = "Fail"
    """What happens when there is no record set to take over."""
    record_ids: tuple[ObjectID, ...] = Field(default=(), alias="recordIDs", min_length=1)
    """The ids of all records of the record set to take over. Omitted means any ids."""
