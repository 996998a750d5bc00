"""ZoneHistory: one page of the record of what dnsapi wrote to a zone at its provider.

A Zone's pages are in its namespace and have the label `HISTORY_LABEL`. `history_pages` has that label's value, puts
pages in order and finds their gaps.

The provider's controller adds to the newest page a few seconds after a write, and deletes the oldest pages by age and
size. Pages have no owner and no finalizer. They outlive the Zone until they expire, and go with their namespace. A Zone
that is created again continues the history on a new page.

Only writes of record sets are entries. An adoption of an equal record set, and a RecordSet that leaves its record
behind, write nothing.
"""

from datetime import datetime
from enum import StrEnum
from typing import Literal

from pydantic import Field

from libdnsapi.api.dns.references import FullRef, NameRef, ProviderRef
from libdnsapi.api.kubernetes.schema import OPEN_OBJECT
from libdnsapi.api.meta import JsonObject, KubernetesObject, ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION

ZONE_HISTORIES = ResourceType(GROUP, VERSION, "ZoneHistory", "zonehistories")
MAX_ENTRIES = 10_000
"""More than fit into a page, whose size in bytes is limited."""


class WriteCause(StrEnum):
    """Why dnsapi wrote a record set."""

    CREATED = "Created"
    """A RecordSet got its record. There is no `old`."""
    EDITED = "Edited"
    """A RecordSet asked for other content, or took the record over from a deleted RecordSet."""
    DELETED = "Deleted"
    """The RecordSet, its Zone or the child Zone of a delegation was deleted. There is no `new`."""
    ADOPTED = "Adopted"
    """A RecordSet took over a record that differed, or removed one of another type. `old` was somebody else's."""
    RESTORED = "Restored"
    """Somebody changed the record at the provider. `old` is their content; it is absent if they deleted the record."""
    MARKER_REMOVED = "MarkerRemoved"
    """A TXT marker of ExternalDNS was removed. There is no `recordSet`."""


class GapReason(StrEnum):
    """Why writes may be missing."""

    INTERRUPTED = "Interrupted"
    """The controller ended before it had stored them, or a release without a history ran."""
    OVERFLOW = "Overflow"
    """The controller could not store them for so long that it had to drop them."""
    REMOVED = "Removed"
    """Their pages were deleted, usually by the bound on age or size."""


class HistoryRecordSet(FullRef):
    """A RecordSet at the time of a write."""

    generation: int | None = None
    """The generation that was last accepted."""
    deletion_policy: Literal["Retain"] | None = None
    """Its annotation deletion-policy. Absent: Delete."""
    source: str | None = None
    """If a source made it: the pipeline, as in its annotation sources.dns.appthrust.io/pipeline."""
    acme_tokens: bool | None = None
    """True if it was made from Challenges."""
    deleted_at: datetime | None = None
    """When it was deleted. A pause, a hold or the Zone's protection delays the write."""
    pending_since: datetime | None = None
    """Since when its record differed from it, if the write had to wait, as in a pause."""


class HistoryEntry(WireModel):
    """One write of one record set. A change of type is two entries with the same time."""

    time: datetime
    """When the call to the provider began."""
    name: str
    """The full DNS name in lower case, without a final dot."""
    type: str
    """The record type."""
    set_identifier: str | None = None
    """The set identifier of a member of a group."""
    cause: WriteCause
    """Why it was written."""
    old: JsonObject | None = Field(default=None, json_schema_extra=OPEN_OBJECT)
    """What the provider had, as fields of a RecordSet's spec: ttl, the body, options. Absent: there was no record.

    If no RecordSet can say exactly this content, `text` describes it. The other fields are then approximate or absent.
    """
    new: JsonObject | None = Field(default=None, json_schema_extra=OPEN_OBJECT)
    """What was written, in the same form. Absent: the record was deleted."""
    record_set: HistoryRecordSet | None = None
    """The RecordSet for which it was written."""
    replaced: HistoryRecordSet | None = None
    """The deleted RecordSet that had `old`, if that is not `recordSet`."""
    child_zone: FullRef | None = None
    """Of type NS: the Zone of this name that had these name servers. The RecordSet may have named it in ns.fromZone."""
    drifted: bool | None = None
    """True: an edit or deletion found that somebody had changed the record at the provider. `old` is their content."""
    unconfirmed: bool | None = None
    """True: the provider gave no clear reply, so the write may have failed. If it is sent again, an entry follows."""


class HistoryGap(WireModel):
    """A period for which entries may be missing. The entries that it has are true."""

    since: datetime | None = None
    """Its start. Absent: all time before `until`."""
    until: datetime
    """Its end."""
    reason: GapReason
    """Why entries may be missing."""


class ZoneHistorySpec(WireModel):
    """The writes of one period; written by the provider's controller alone."""

    zone_ref: NameRef
    """The Zone, in the same namespace. It may no longer exist."""
    domain_name: str
    """The Zone's domain at that time."""
    provider: ProviderRef
    """The Provider, and the version that the options in entries are written for."""
    sequence: int = Field(ge=1)
    """The number of this page. If the oldest page has a higher number than 1, older ones were deleted."""
    since: datetime
    """The start of the period: `until` of the page before. Nothing is known of the time before the oldest page."""
    until: datetime
    """The end of the period. On the newest page, it is the time of the last write."""
    entries: tuple[HistoryEntry, ...] = Field(default=(), max_length=MAX_ENTRIES)
    """The writes, oldest first."""
    gaps: tuple[HistoryGap, ...] = Field(default=(), max_length=MAX_ENTRIES)
    """Where entries may be missing."""


class ZoneHistory(KubernetesObject):
    """ZoneHistory is one page of the record of what dnsapi wrote to a zone. `kubectl dns history` reads it."""

    spec: ZoneHistorySpec
    """The writes of one period."""
