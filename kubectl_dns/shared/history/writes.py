"""A Zone's history as commands use it: writes, gaps, and the question that selects them. Pure."""

import json
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import NamedTuple, Self

from pydantic import SkipValidation

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import members
from kubectl_dns.objects.models import RecordSet, Stored, Zone
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.deletions.delay import object_name
from libdnsapi.api.dns import zonehistory
from libdnsapi.api.dns.history_pages import gaps_of, rank_page
from libdnsapi.api.dns.zonehistory import GapReason, HistoryEntry, HistoryRecordSet, WriteCause
from libdnsapi.api.domains import relative_name
from libdnsapi.api.durations import read_seconds
from libdnsapi.api.meta import ObjectKey, WireModel
from libdnsapi.api.status.followers import copy_name
from libdnsapi.dns import shown_values

NOT_RECORDED = "NotRecorded"
"""The reason of the gap before the first page."""
GAP_REASONS: dict[str, str] = {
    GapReason.INTERRUPTED: "the controller stopped before it stored them",
    GapReason.OVERFLOW: "the controller could not store them",
    GapReason.REMOVED: "they were removed, usually by age or size",
    NOT_RECORDED: "the history began only then",
}
NO_RECORD_SET = HistoryRecordSet.model_construct(namespace="", name="")
"""The RecordSet of a write that had none: the removal of a TXT marker of ExternalDNS."""
_CLOCK_SKEW = timedelta(minutes=1)


class ZoneHistory(zonehistory.ZoneHistory, Stored):
    """One page of a Zone's history."""

    resource = zonehistory.ZONE_HISTORIES


class RecordKey(NamedTuple):
    """Identifies a record set in a Zone. `name` is the full name. A simple record set has the set identifier ""."""

    name: str
    type: str
    set_identifier: str

    def __str__(self) -> str:
        """Return a text such as `www.example.com A [blue]`."""
        return f"{self.name} {members.titled(self.type, self.set_identifier)}"


class Gap(WireModel):
    """A period in which writes may be missing. Without `since`, it is all time before `until`."""

    since: datetime | None = None
    until: datetime
    reason: str
    document: SkipValidation[Document]

    @classmethod
    def read(cls, document: Document) -> Self:
        """Return the gap of a stored or derived document."""
        return cls.model_validate({**document, "document": document})

    def __str__(self) -> str:
        """Return the gap as a sentence."""
        period = "before" if self.since is None else f"from {shown_time(self.since)} to"
        return f"Writes {period} {shown_time(self.until)} may be missing: {GAP_REASONS.get(self.reason, self.reason)}."


@dataclass(frozen=True, slots=True)
class Write:
    """One entry of a history, with its page. `document` is the entry as `kubectl dns history` prints it."""

    entry: HistoryEntry
    page: ZoneHistory
    document: Document

    @property
    def time(self) -> datetime:
        """When the call to the provider began."""
        return self.entry.time

    @property
    def key(self) -> RecordKey:
        """The record set that was written."""
        return RecordKey(self.entry.name, self.entry.type, self.entry.set_identifier or "")

    @property
    def title(self) -> str:
        """The record type, with the set identifier if there is one."""
        return members.titled(self.entry.type, self.entry.set_identifier or "")

    @property
    def cause(self) -> str:
        """Why it was written, and whether the provider's answer was lost."""
        return f"{self.entry.cause} (unconfirmed)" if self.entry.unconfirmed else str(self.entry.cause)

    @property
    def is_repair(self) -> bool:
        """True if it only overwrote what somebody had changed at the provider."""
        return self.entry.cause is WriteCause.RESTORED

    @property
    def owner(self) -> ObjectKey | None:
        """The key of `record_set`, if there is one."""
        return self.entry.record_set.key if self.entry.record_set else None

    @property
    def old(self) -> Document | None:
        """The content before, or None if there was no record."""
        return self.entry.old

    @property
    def new(self) -> Document | None:
        """The content afterwards, or None if the record was deleted."""
        return self.entry.new

    @property
    def record_set(self) -> HistoryRecordSet:
        """The RecordSet that caused this write, or NO_RECORD_SET."""
        return self.entry.record_set or NO_RECORD_SET

    @property
    def old_record_set(self) -> HistoryRecordSet:
        """The RecordSet that had the old content."""
        return self.entry.replaced or self.record_set

    @property
    def has_own_edit(self) -> bool:
        """True if the write is neither a deletion nor a takeover, so that it accounts for one generation."""
        return self.new is not None and self.entry.replaced is None


@dataclass(frozen=True, slots=True)
class Subject:
    """What a person asks about: a DNS name, a RecordSet, or all RecordSets of a namespace. Empty: everything.

    A text can be both a DNS name and the name of an object.
    """

    name: str = ""
    owner: ObjectKey | None = None
    namespace: str = ""

    @property
    def is_everything(self) -> bool:
        """True if the user has named nothing."""
        return not (self.name or self.owner or self.namespace)

    def has(self, name: str, owner: ObjectKey) -> bool:
        """Return True if the user asked about the record with this full name and RecordSet."""
        if self.namespace:
            return owner.namespace == self.namespace
        if self.name and name == self.name:
            return True
        return owner == self.owner or self.is_everything

    def has_claim(self, claim: RecordSet) -> bool:
        """Return True if the user asked about a RecordSet. It has no full name until a Zone has accepted it."""
        return self.has(claim.status.fqdn or "", claim.key)

    def covers(self, write: Write) -> bool:
        """Return True if the user asked about the record that this write changed."""
        name = write.entry.name
        return self.has(name, write.record_set.key) or self.has(name, write.old_record_set.key)


@dataclass(frozen=True, slots=True)
class History:
    """The pages of one Zone. `zone` is None if the Zone is gone or may not be read."""

    key: ObjectKey
    zone: Zone | None
    pages: Sequence[ZoneHistory]
    hidden_domain: str = ""
    """The Zone's domain, if its pages may not be read."""

    @property
    def domain(self) -> str:
        """The Zone's domain, or "" if nothing is known of the Zone."""
        if self.zone is not None:
            return self.zone.spec.domain_name
        return self.pages[-1].spec.domain_name if self.pages else self.hidden_domain

    @property
    def zone_created(self) -> datetime | None:
        """When the present Zone was created. The history can be older."""
        return self.zone.metadata.creation_timestamp if self.zone else None

    def writes(self) -> Iterator[Write]:
        """Yield all writes, oldest first."""
        last_writers: dict[RecordKey, HistoryRecordSet] = {}
        for page in sorted(self.pages, key=lambda page: rank_page(page.document["spec"])):
            documents = page.document["spec"].get("entries") or ()
            for entry, document in zip(page.spec.entries, documents, strict=True):
                write = Write(entry, page, document)
                key = write.key
                write = _complete_deleted_record_set(write, last_writers.get(key, NO_RECORD_SET))
                last_writers[key] = write.record_set
                yield write

    def is_copy(self, owner: ObjectKey, key: RecordKey) -> bool:
        """Return True if the Zone is a follower, and `owner` names its copy of a record set."""
        if self.zone is None or self.zone.leader_key is None:
            return False
        name = copy_name(self.key.name, relative_name(key.name, self.domain), key.type, key.set_identifier or None)
        return owner == ObjectKey(self.key.namespace, name)

    def gaps(self, since: datetime | None) -> list[Gap]:
        """Return the history's gaps that end after `since`.

        If the Zone existed at `since`, the time before the history began also counts as a gap.
        """
        gaps = [Gap.read(dict(gap)) for gap in gaps_of(page.document for page in self.pages)]
        if since is None:
            return gaps

        zone_existed = self.zone_created is not None and self.zone_created < since
        has_open_gap = any(gap.since is None for gap in gaps)
        if self.pages and zone_existed and not has_open_gap:
            first_page = min(self.pages, key=lambda page: page.spec.since)
            gaps.insert(0, Gap.read({"until": first_page.document["spec"]["since"], "reason": NOT_RECORDED}))
        return [gap for gap in gaps if gap.until > since]


def _complete_deleted_record_set(write: Write, last_writer: HistoryRecordSet) -> Write:
    """Give the deleted RecordSet of a write its original name and source, which its item may lack."""
    is_deletion = write.new is None
    deleted = write.entry.record_set if is_deletion else write.entry.replaced
    if deleted is None:
        return write
    name = object_name(deleted.name)
    is_last_writer = last_writer.key == ObjectKey(deleted.namespace, name)
    source = last_writer.source if is_last_writer else None
    if name == deleted.name and source is None:
        return write

    completed = deleted.model_copy(update={"name": name, "source": deleted.source or source})
    entry = write.entry.model_copy(update={"record_set" if is_deletion else "replaced": completed})

    field = "recordSet" if is_deletion else "replaced"
    reference = write.document[field] | {"name": name}
    if source is not None:
        reference = {"source": source, **reference}
    return Write(entry, write.page, write.document | {field: reference})


def start_of(text: str, now: datetime) -> datetime:
    """Read --since: a duration before now, or a time with its offset. Raises CommandError."""
    with suppress(ValueError, OverflowError):
        age = read_seconds(text, allows_days=True)  # a number without a unit could be a year or a date
        if age is not None and age >= 0:
            return now - timedelta(seconds=age)
        if (moment := datetime.fromisoformat(text)).tzinfo is not None:
            if moment > now + _CLOCK_SKEW:
                raise CommandError(f"--since {text} is in the future", f"It is now {shown_time(now)}.")
            return moment.astimezone(UTC)
    raise CommandError(f"--since {text}: write a duration such as 20m or 2d, or a time such as 2026-01-31T09:30:00Z")


def shown_time(moment: datetime | str) -> str:
    """Return a time in whole seconds, as --since reads it."""
    exact = datetime.fromisoformat(moment) if isinstance(moment, str) else moment
    return f"{exact.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"


def shown_content(type_: str, content: Document | None) -> str:
    """Return content in one line, such as `192.0.2.1 (ttl 300, weight 90)`."""
    if content is None:
        return "-"
    if "text" in content:
        return str(content["text"])
    values = ", ".join(shown_values.values({**content, "type": type_}))
    details = ", ".join(_list_details(content))
    return f"{values} ({details})" if details else values


def _list_details(content: Document) -> Iterator[str]:
    """Yield the TTL, the routing policy, and the other options that are set."""
    if "ttl" in content:
        yield f"ttl {content['ttl']}"
    options = content.get("options") or {}
    if policy := members.described(options):
        yield policy

    others = {name: value for name, value in options.items() if name not in members.POLICIES}
    alias = others.pop("alias", None)  # its target is shown as the value
    if isinstance(alias, dict) and alias.get("evaluateTargetHealth"):
        others["evaluateTargetHealth"] = True
    for name, value in others.items():
        if value is True:
            yield name
        elif value:
            yield f"{name} {json.dumps(value)}"
