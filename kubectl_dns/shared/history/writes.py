"""A Zone's history as commands use it: writes, gaps, and the question that selects them. Pure."""

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

from kubectl_dns.objects import claims, followers, members
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api._deletion_delay import object_name
from libdnsapi.api._domains import relative_name
from libdnsapi.api._durations import AGE, read_seconds
from libdnsapi.api.dns._history_pages import entries_of, gaps_of

RecordKey = tuple[str, str, str]
"""Full name, type and set identifier."""
NOT_RECORDED = "NotRecorded"
"""The reason of the gap before the first page."""
GAP_REASONS = {
    "Interrupted": "the controller stopped before it stored them",
    "Overflow": "the controller could not store them",
    "Removed": "they were removed, usually by age or size",
    NOT_RECORDED: "the history began only then",
}
_CLOCK_SKEW = timedelta(minutes=1)


@dataclass(frozen=True, slots=True)
class Write:
    """One entry of a history, with the spec of its page."""

    entry: Mapping[str, Any]
    page: Mapping[str, Any]

    @property
    def time(self) -> datetime:
        """When the call to the provider began."""
        return datetime.fromisoformat(self.entry["time"])

    @property
    def key(self) -> RecordKey:
        """The record set that was written."""
        return self.entry["name"], self.entry["type"], self.entry.get("setIdentifier", "")

    @property
    def title(self) -> str:
        """The record type, with the set identifier if there is one."""
        return members.titled(*self.key[1:])

    @property
    def cause(self) -> str:
        """Why it was written, and whether the provider's answer was lost."""
        return str(self.entry["cause"]) + " (unconfirmed)" * bool(self.entry.get("unconfirmed"))

    @property
    def owner(self) -> ZoneKey | None:
        """The key of `record_set`."""
        return key_of(self.record_set) if self.record_set else None

    @property
    def old(self) -> Document | None:
        """The content before, or None if there was no record."""
        return self.entry.get("old")

    @property
    def new(self) -> Document | None:
        """The content afterwards, or None if the record was deleted."""
        return self.entry.get("new")

    @property
    def record_set(self) -> Document:
        """The reference to the RecordSet that caused this write. Empty for a TXT marker of ExternalDNS."""
        return self.entry.get("recordSet") or {}

    @property
    def old_record_set(self) -> Document:
        """The RecordSet that had the old content."""
        return self.entry.get("replaced") or self.record_set


@dataclass(frozen=True, slots=True)
class Subject:
    """What a person asks about: a DNS name, a RecordSet, or all RecordSets of a namespace. Empty: everything.

    A text can be both a DNS name and the name of an object.
    """

    name: str = ""
    owner: ZoneKey | None = None
    namespace: str = ""

    def has(self, name: str, owner: ZoneKey) -> bool:
        """Return True if the user asked about the record with this full name and RecordSet."""
        if self.namespace:
            return owner[0] == self.namespace
        return name == self.name != "" or owner == self.owner if self.name or self.owner else True

    def covers(self, write: Write) -> bool:
        """Return True if the user asked about the record that this write changed."""
        return any(self.has(write.entry["name"], key_of(one)) for one in (write.record_set, write.old_record_set))


@dataclass(frozen=True, slots=True)
class History:
    """The pages of one Zone. `zone` is None if the Zone is gone or may not be read."""

    key: ZoneKey
    zone: Document | None
    pages: Sequence[Document]
    hidden_domain: str = ""
    """The Zone's domain, if its pages may not be read."""

    @property
    def domain(self) -> str:
        """The Zone's domain, or "" if nothing is known of the Zone."""
        known = self.zone or next(reversed(self.pages), None)
        return str(known["spec"]["domainName"]) if known else self.hidden_domain

    def writes(self) -> Iterator[Write]:
        """Yield all writes, oldest first."""
        writers: dict[RecordKey, Document] = {}
        for entry, page in entries_of(self.pages):
            write = Write(entry, page)
            field = "recordSet" if write.new is None else "replaced"
            if field in entry:
                write = Write({**entry, field: _as_it_was(entry[field], writers.get(write.key, {}))}, page)
            writers[write.key] = write.record_set
            yield write

    def is_copy(self, owner: Document, key: RecordKey) -> bool:
        """Return True if the Zone is a follower, and this reference names its copy of a record set."""
        if followers.leader_of(self.zone) is None:
            return False
        spec = {"name": relative_name(key[0], self.domain), "type": key[1], "setIdentifier": key[2]}
        return followers.has_copy_key({"metadata": owner, "spec": spec}, self.zone)

    def gaps(self, since: datetime | None) -> list[Document]:
        """Return the history's gaps that end after `since`.

        If the Zone existed at `since`, the time before the history began also counts as a gap.
        """
        gaps = [dict(one) for one in gaps_of(self.pages)]
        begins = min((page["spec"]["since"] for page in self.pages), key=datetime.fromisoformat, default=None)
        created = self.zone and self.zone["metadata"].get("creationTimestamp")
        is_older = since is not None and bool(created) and datetime.fromisoformat(str(created)) < since
        if begins and is_older and all("since" in one for one in gaps):
            gaps.insert(0, {"until": begins, "reason": NOT_RECORDED})
        return [one for one in gaps if since is None or datetime.fromisoformat(one["until"]) > since]


def _as_it_was(deleted: Document, writer: Document) -> Document:
    """Return the reference to a deleted RecordSet with its original name and source, which its item may lack."""
    named = deleted | {"name": object_name(deleted["name"])}
    return {"source": writer["source"], **named} if "source" in writer and key_of(writer) == key_of(named) else named


def key_of(reference: Mapping[str, Any]) -> ZoneKey:
    """Return namespace and name of a reference."""
    return reference.get("namespace", ""), reference.get("name", "")


def start_of(text: str, now: datetime) -> datetime:
    """Read --since: a duration before now, or a time with its offset. Raises CommandError."""
    with suppress(ValueError, OverflowError):
        if (age := read_seconds(text, AGE)) is not None:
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
    if content is None or "text" in content:
        return "-" if content is None else str(content["text"])
    options = {name: value for name, value in (content.get("options") or {}).items() if name not in members.POLICIES}
    if isinstance(alias := options.pop("alias", None), dict) and alias.get("evaluateTargetHealth"):
        options["evaluateTargetHealth"] = True
    details = [f"ttl {content['ttl']}" if "ttl" in content else "", members.described(content.get("options") or {})]
    details += (name if value is True else f"{name} {json.dumps(value)}" for name, value in options.items() if value)
    values, rest = ", ".join(claims.values({**content, "type": type_})), ", ".join(filter(None, details))
    return f"{values} ({rest})" if rest else values


def shown_gap(gap: Mapping[str, Any]) -> str:
    """Return a gap as a sentence."""
    period = f"from {shown_time(gap['since'])} to" if "since" in gap else "before"
    return (
        f"Writes {period} {shown_time(gap['until'])} may be missing: {GAP_REASONS.get(gap['reason'], gap['reason'])}."
    )
