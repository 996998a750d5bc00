"""What the switch means for each name and type. Decided by reasons, never by the text of a message. Pure."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, origins
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.problems import is_queued
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.annotations import permits_adoption
from libdnsapi.api.dns.fields.adoption import needs_permission
from libdnsapi.api.dns.fields.marker_report import MarkedRecord, MarkerReport
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.private_names import is_adopt_only
from libdnsapi.api.status.states import State, Summary


class Result(StrEnum):
    """The result for one name and type. The value is what scripts read."""

    LIVE = "Live"
    ADOPTED = "TakenOver"
    CORRECTED = "Corrected"
    OVERWRITTEN = "Overwritten"
    CREATED = "Created"
    HELD = "Held"
    LEFT = "LeftToOwner"
    UNMARKED = "Unmarked"
    UNMANAGED = "Unmanaged"
    BLOCKED = "Blocked"
    UNKNOWN = "Unknown"
    PENDING = "Pending"


WORDS = {
    Result.LIVE: "managed by dnsapi",
    Result.ADOPTED: "taken over as it is",
    Result.CORRECTED: "corrected, same answers",
    Result.OVERWRITTEN: "corrected, other answers",
    Result.CREATED: "created",
    Result.HELD: "change held",
    Result.LEFT: "left to another owner",
    Result.UNMARKED: "has no marker",
    Result.UNMANAGED: "no longer managed",
    Result.BLOCKED: "blocked",
    Result.UNKNOWN: "cannot be compared",
    Result.PENDING: "not decided yet",
}
CHANGING = frozenset({Result.OVERWRITTEN, Result.CREATED, Result.HELD})
"""The results that change an answer."""
_UNDECIDED = frozenset({Result.UNKNOWN, Result.PENDING})
_NOT_TAKEN_OVER = frozenset({Result.CREATED, Result.LEFT, Result.BLOCKED})
_BY_REASON: Mapping[str, Result] = {
    Reason.WOULD_ADOPT: Result.ADOPTED,
    Reason.WOULD_CORRECT: Result.CORRECTED,
    Reason.WOULD_OVERWRITE: Result.OVERWRITTEN,
    Reason.WOULD_CREATE: Result.CREATED,
    Reason.EXTERNAL_RESOURCE_NOT_MARKED: Result.LEFT,
    Reason.PROVIDER_CHANGE_DEFERRED: Result.HELD,
    Reason.PROVIDER_ACCESS_DENIED: Result.UNKNOWN,
    Reason.PASSIVE: Result.UNKNOWN,
    Reason.ZONE_NOT_ACCEPTED: Result.UNKNOWN,
}


@dataclass(frozen=True, slots=True)
class Row:
    """One record set. `owner` is its RecordSet; a marked record that nobody asks for has none."""

    name: str
    type: str
    result: Result
    zone: ObjectKey
    owner: ObjectKey | None = None
    reason: str = ""
    message: str = ""
    set_identifier: str = ""
    differences: tuple[Difference, ...] = ()
    takeover: Takeover | None = None
    """How the Zone's owner can take over an unmarked record."""

    @property
    def key(self) -> tuple[ObjectKey, str, str, str]:
        """Identifies the record set at the provider."""
        return self.zone, self.name, self.type, self.set_identifier

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        fields: Document = {"name": self.name, "type": self.type}
        if self.set_identifier:
            fields["setIdentifier"] = self.set_identifier
        fields |= {"result": self.result.value, "reason": self.reason, "message": self.message}
        if self.takeover and not self.takeover.is_preview:
            fields["code"] = self.takeover.code
        if self.differences:
            fields["differences"] = list(map(str, self.differences))
        return fields | {"zone": as_reference(self.zone), "owner": as_reference(self.owner) if self.owner else None}


def rows(
    record_sets: Iterable[RecordSet],
    domains: Mapping[ObjectKey, str],
    zones: Mapping[ObjectKey, Zone],
    reports: Mapping[ObjectKey, MarkerReport],
) -> list[Row]:
    """Return the rows of a pipeline's RecordSets and of its Zones' reports about markers, sorted as zones are read."""
    found = []
    for claim in record_sets:
        row = _describe_claim(claim, domains, zones)
        # A query that finds no marker is never published, so the switch changes nothing there.
        has_no_marker = origins.is_marker_query(claim) and row.result in _NOT_TAKEN_OVER
        if not has_no_marker and not _has_nothing_to_take(claim):
            found.append(row)
    asked = {row.key for row in found}
    # An AAAA alias gets its RecordSet only after its A alias was compared.
    asked |= {replace(row, type="AAAA").key for row in found if row.type == "A" and row.result in _UNDECIDED}
    for zone, report in reports.items():
        marked = (_describe_unmanaged(record, zone) for record in report.unmanaged or ())
        found += [row for row in marked if row.key not in asked]
    return sorted(found, key=lambda row: (row.name.split(".")[::-1], row.type, row.key, row.owner or ("", "")))


def with_unmarked(found: Iterable[Row], takeovers: Iterable[Takeover]) -> list[Row]:
    """Tell the records without any marker from those of another owner. ExternalDNS often has none for the apex."""
    unmarked = {takeover.owner: takeover for takeover in takeovers if takeover.owner and not takeover.is_marked}
    changed = []
    for row in found:
        if row.result is Result.LEFT and row.owner in unmarked:
            changed.append(replace(row, result=Result.UNMARKED, takeover=unmarked[row.owner]))
        else:
            changed.append(row)
    return changed


def _has_nothing_to_take(claim: RecordSet) -> bool:
    """Return True for a private name that ExternalDNS has not published in the public zone. Neither will dnsapi."""
    is_missing = any(condition.reason == Reason.EXTERNAL_RESOURCE_NOT_FOUND for condition in claim.status.conditions)
    return is_missing and is_adopt_only(claim.metadata.annotations)


def _describe_unmanaged(record: MarkedRecord, zone: ObjectKey) -> Row:
    return Row(record.name, record.type, Result.UNMANAGED, zone, set_identifier=record.set_identifier or "")


def _describe_claim(claim: RecordSet, domains: Mapping[ObjectKey, str], zones: Mapping[ObjectKey, Zone]) -> Row:
    record = claims.describe_record(claim, domains)
    zone = zones.get(record.zone)
    takes_marked_records = "marker" in (claim.spec.adoption or {}) and needs_permission(claim.spec.adoption)
    must_be_permitted = record.owner.namespace != record.zone.namespace and takes_marked_records
    has_permission = zone is not None and permits_adoption(zone.metadata.annotations, claim.spec.adoption)
    return Row(
        name=record.name,
        type=record.type,
        result=result_of(record.summary, lacks_permission=must_be_permitted and not has_permission),
        zone=record.zone,
        owner=record.owner,
        reason=record.summary.reason,
        message=record.summary.message,
        set_identifier=record.set_identifier,
    )


def result_of(summary: Summary, *, lacks_permission: bool) -> Result:
    """Map a RecordSet's state to its migration result. `lacks_permission`: its Zone does not allow the takeover."""
    if summary.state is State.LIVE:
        return Result.LIVE
    if summary.reason == Reason.NOT_ALLOWED_BY_ZONE and lacks_permission:
        return Result.UNKNOWN
    if is_queued(summary):
        return Result.PENDING
    return _BY_REASON.get(summary.reason, Result.PENDING if summary.state.passes else Result.BLOCKED)
