"""What a Zone's owner can ask about ExternalDNS's TXT markers, and the answer in the Zone's status."""

from collections.abc import Mapping
from enum import StrEnum
from typing import Annotated, NamedTuple

from pydantic import Field, ValidationError

from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.meta import WireModel
from libdnsapi.api.names import LIST_MARKERS_ANNOTATION, REMOVE_MARKERS_ANNOTATION

MAX_UNMANAGED = 500
MAX_UNMARKED = 500
MAX_KEPT = 50
MAX_OWNERS = 10
MAX_REQUEST = 1024
MAX_MESSAGE = 512
MAX_NAME = 253


class KeptReason(StrEnum):
    """Why a marker is not removed."""

    STILL_NEEDED = "StillNeeded"
    """A RecordSet has not taken over its record yet."""
    WRITTEN_BY_RECORD_SET = "WrittenByRecordSet"
    """A RecordSet manages this TXT record, or did so."""
    OTHER_NAME = "OtherName"
    """Its name does not fit the settings, so another deployment with the same owner id may have written it."""
    NOT_REMOVABLE = "NotRemovable"
    """dnsapi cannot change this record set safely."""
    REFUSED = "Refused"
    """The provider refused the removal."""


class MarkedRecord(WireModel):
    """A record set in a report about markers."""

    name: str = Field(max_length=MAX_NAME)
    """The full name."""
    type: str = Field(max_length=16)
    """The record type."""
    set_identifier: str | None = Field(default=None, max_length=MAX_NAME)
    """The set identifier, if it has a routing policy."""


class KeptMarker(WireModel):
    """A marker that a removal leaves in place."""

    name: str = Field(max_length=MAX_NAME)
    """The full name of the TXT record."""
    set_identifier: str | None = Field(default=None, max_length=MAX_NAME)
    """Its set identifier, if it has a routing policy."""
    reason: str = Field(max_length=128)
    """StillNeeded, WrittenByRecordSet, OtherName, NotRemovable or Refused."""
    message: str = Field(max_length=MAX_MESSAGE)
    """The reason, for people."""


class MarkerReport(WireModel):
    """One owner's TXT markers of ExternalDNS, as of the last comparison with the provider."""

    request: str = Field(max_length=MAX_REQUEST)
    """The value of the annotation that this result belongs to."""
    removing: bool | None = None
    """True if this reports on remove-markers. The removal is done when count equals keptCount."""
    count: int = Field(ge=0)
    """How many TXT record sets have a marker of this owner."""
    unmanaged: tuple[MarkedRecord, ...] | None = Field(default=None, max_length=MAX_UNMANAGED)
    """Marked record sets that no RecordSet asks for, at most 500. They are never deleted."""
    unmanaged_count: int = Field(default=0, ge=0)
    """The total number of unmanaged record sets."""
    unmarked: tuple[MarkedRecord, ...] | None = Field(default=None, max_length=MAX_UNMARKED)
    """Record sets of this migration that lack the owner's marker, at most 500. ExternalDNS would not resume them."""
    unmarked_count: int | None = Field(default=None, ge=1)
    """The total number of those."""
    kept: tuple[KeptMarker, ...] | None = Field(default=None, max_length=MAX_KEPT)
    """Markers that a removal leaves in place, at most 50."""
    kept_count: int = Field(default=0, ge=0)
    """The total number of markers that are kept."""
    waiting: str | None = Field(default=None, max_length=MAX_MESSAGE)
    """Why no marker can be removed now. For held deletions see heldDeletions."""
    other_owners: tuple[Annotated[str, Field(max_length=MAX_NAME)], ...] | None = Field(
        default=None, max_length=MAX_OWNERS
    )
    """The ten most frequent other owner ids in the zone's markers."""
    encrypted_count: int | None = Field(default=None, ge=1)
    """How many TXT records look like encrypted markers, which dnsapi cannot read."""


class MarkerRequest(NamedTuple):
    """What a Zone's annotations ask for. `text` is the annotation's value."""

    text: str
    settings: MarkerSettings
    removes: bool

    def is_answered_by(self, report: MarkerReport) -> bool:
        """Return True if a report is about this request."""
        return (report.request, bool(report.removing)) == (self.text, self.removes)


def marker_request(annotations: Mapping[str, str]) -> MarkerRequest | None:
    """Return the annotations' valid request to list or remove TXT markers, or None. A removal wins; it also lists."""
    for name in (REMOVE_MARKERS_ANNOTATION, LIST_MARKERS_ANNOTATION):
        if name in annotations and (settings := marker_settings(annotations[name])) is not None:
            return MarkerRequest(annotations[name], settings, removes=name == REMOVE_MARKERS_ANNOTATION)
    return None


def marker_settings(text: str) -> MarkerSettings | None:
    """Parse an annotation's TXT marker settings. None if invalid, as a misspelt field would select other markers."""
    if len(text) > MAX_REQUEST:
        return None
    try:
        settings = MarkerSettings.model_validate_json(text, extra="forbid")
    except ValidationError:
        return None
    return None if settings.txt_prefix and settings.txt_suffix else settings
