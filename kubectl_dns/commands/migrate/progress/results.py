"""What the switch means for each name and type. Decided by reasons, never by the text of a message. Pure."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum

from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.problems import is_queued
from kubectl_dns.shared.installation.pipelines import annotations
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.externaldns._differences import Difference
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import State, Summary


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
    zone: ZoneKey
    owner: ZoneKey | None = None
    reason: str = ""
    message: str = ""
    set_identifier: str = ""
    differences: tuple[Difference, ...] = ()
    takeover: Takeover | None = None
    """How the Zone's owner can take over an unmarked record."""

    @property
    def key(self) -> tuple[ZoneKey, str, str, str]:
        """Identifies the record set at the provider."""
        return self.zone, self.name, self.type, self.set_identifier

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        zone, owner = (key and {"namespace": key[0], "name": key[1]} for key in (self.zone, self.owner))
        said = {"result": self.result.value, "reason": self.reason, "message": self.message}
        member = {"setIdentifier": self.set_identifier} if self.set_identifier else {}
        causes = {"differences": list(map(str, self.differences))} if self.differences else {}
        said |= {"code": self.takeover.code} if self.takeover and not self.takeover.is_preview else {}
        return {"name": self.name, "type": self.type, **member, **said, **causes, "zone": zone, "owner": owner}


def rows(
    record_sets: Iterable[Document],
    domains: Mapping[ZoneKey, str],
    zones: Mapping[ZoneKey, Document],
    reports: Mapping[ZoneKey, Document],
) -> list[Row]:
    """Return the rows of a pipeline's RecordSets and of its Zones' reports about markers, sorted as zones are read."""
    found = [_row(one, domains, zones) for one in record_sets]
    asked = {row.key for row in found}
    # An AAAA alias gets its RecordSet only after its A alias was compared.
    asked |= {replace(row, type="AAAA").key for row in found if row.type == "A" and row.result in _UNDECIDED}
    for zone, report in reports.items():
        marked = (_unmanaged(one, zone) for one in report.get("unmanaged") or ())
        found += [row for row in marked if row.key not in asked]
    return sorted(found, key=lambda row: (row.name.split(".")[::-1], row.type, row.key, row.owner or ("", "")))


def with_unmarked(found: Iterable[Row], takeovers: Iterable[Takeover]) -> list[Row]:
    """Tell the records without any marker from those of another owner. ExternalDNS often has none for the apex."""
    unmarked = {one.owner: one for one in takeovers if one.owner and not one.marker_owners}
    return [
        replace(row, result=Result.UNMARKED, takeover=unmarked[row.owner])
        if row.result is Result.LEFT and row.owner in unmarked
        else row
        for row in found
    ]


def _unmanaged(marked: Document, zone: ZoneKey) -> Row:
    return Row(marked["name"], marked["type"], Result.UNMANAGED, zone, set_identifier=marked.get("setIdentifier", ""))


def _row(claim: Document, domains: Mapping[ZoneKey, str], zones: Mapping[ZoneKey, Document]) -> Row:
    record = claims.record(claim, domains)
    summary, zone = record.summary, zones.get(record.zone)
    is_foreign = record.owner[0] != record.zone[0] and "marker" in (claim["spec"].get("adoption") or {})
    allows = zone is not None and is_true(annotations(zone).get(ALLOW_ADOPTION_ANNOTATION))
    result = result_of(summary, lacks_permission=is_foreign and not allows)
    said, member = (summary.reason, summary.message), claim["spec"].get("setIdentifier") or ""
    return Row(record.name, record.type, result, record.zone, record.owner, *said, member)


def result_of(summary: Summary, *, lacks_permission: bool) -> Result:
    """Map a RecordSet's state to its migration result. `lacks_permission`: its Zone does not allow the takeover."""
    if summary.state is State.LIVE:
        return Result.LIVE
    if summary.reason == Reason.NOT_ALLOWED_BY_ZONE and lacks_permission:
        return Result.UNKNOWN
    if is_queued(summary):
        return Result.PENDING
    return _BY_REASON.get(summary.reason, Result.PENDING if summary.state.passes else Result.BLOCKED)
