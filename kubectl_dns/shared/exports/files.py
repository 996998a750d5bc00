"""Code that zone files and octoDNS files share: their records, and comments for records that they cannot express."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Self

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, reading, zone_facts
from kubectl_dns.objects.claimed_record import UNMANAGED, ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.exports.manifests import zone_id
from kubectl_dns.shared.exports.selection import spell_version
from libdnsapi.api.names import CLOUDFLARE_PROVIDER, ROUTE53_PROVIDER
from libdnsapi.api.printable import printable
from libdnsapi.dns.rdata import TYPES, body_field

RECORD_MARK, ZONE_MARK = "dnsapi-record: ", "dnsapi-zone: "
"""A comment with one of these marks has JSON for `kubectl dns import`."""
HEAD = "The records of the RecordSets of {domain}. The zone's other records are not included."
WHOLE_HEAD = "The records of {domain}, with those that no RecordSet owns."
PARTIAL = "This is a part of the Zone: only the records of namespace {team}."
INVALID = "it has an invalid name or value"
"""The reason for an invalid RecordSet. One can be stored while the webhook is down."""
UNKNOWN_TYPE = "this version of kubectl dns does not know its type"
PRIVATE = "This zone is private. Do not give its records to a public name server."


@dataclass(frozen=True, slots=True)
class ExportedZone:
    """The facts about a Zone that a file needs."""

    domain: str
    provider: Mapping[str, str]
    name_servers: Sequence[str] = ()
    id: str = ""
    private: bool = False
    has_unmanaged: bool = False
    """True if the file also has the records that no RecordSet owns."""
    team: str = ""
    """The namespace, if the file has only its records."""

    @classmethod
    def from_zone(cls, zone: Zone) -> Self:
        """Read a stored Zone."""
        return cls(
            domain=zone.spec.domain_name,
            provider=zone.document["spec"]["provider"],
            name_servers=zone_facts.name_servers(zone),
            id=zone_id(zone),
            private=zone_facts.is_private(zone),
        )

    @property
    def facts(self) -> Document:
        """The zone's provider and visibility, in the form that `kubectl dns import` reads."""
        facts: Document = {"provider": dict(self.provider)}
        if self.private:
            facts["visibility"] = zone_facts.PRIVATE
        return facts


@dataclass(frozen=True, slots=True)
class Entry:
    """One record set to export."""

    record: ClaimedRecord
    spec: Document
    version: str = ""
    """The name and generation of its RecordSet, if it has one."""

    @property
    def content(self) -> Document:
        """The fields of its spec that define the DNS record."""
        fields = ("setIdentifier", "ttl", body_field(self.record.type), "options")
        return {name: self.spec[name] for name in fields if self.spec.get(name) is not None}

    @property
    def has_unknown_type(self) -> bool:
        """True for a record type of a later release, whose values this one cannot read."""
        return self.record.type not in TYPES

    def explain_unknown_type(self) -> str:
        """Return why a record set of such a type is left out. An unmanaged one has no manifest either."""
        return UNKNOWN_TYPE if self.record.unclaimed == UNMANAGED else f"{UNKNOWN_TYPE}; manifests have it"

    @property
    def obstacle(self) -> str:
        """Why neither a zone file nor octoDNS can express the record set, or ""."""
        if self.record.set_identifier:
            return "it has a routing policy"
        if self.record.has_no_ds:
            return "its child Zone offers no DS now"
        if self.record.is_unresolved:
            return f"the {self.record.followed} of its child Zone are not known"
        return ""

    @property
    def cloudflare(self) -> Mapping[str, Any]:
        """The record set's Cloudflare options."""
        return self._options(CLOUDFLARE_PROVIDER)

    @property
    def alias(self) -> Mapping[str, Any]:
        """The record set's Route 53 alias."""
        return self._options(ROUTE53_PROVIDER).get("alias") or {}

    @property
    def has_other_options(self) -> bool:
        """True if the record set has options that only manifests can express."""
        return bool(self.spec.get("options")) and not self.cloudflare and not self.alias

    def _options(self, provider: str) -> Mapping[str, Any]:
        return (self.spec.get("options") or {}) if self.spec["provider"]["name"] == provider else {}


@dataclass(slots=True)
class Written:
    """The lines of a file, and its record sets that the user must know about, each with the reason."""

    comment_sign: str
    lines: list[str] = field(default_factory=list)
    commented: list[tuple[Entry, str]] = field(default_factory=list)
    left: list[tuple[Entry, str]] = field(default_factory=list)

    def begin(self, zone: ExportedZone, *, with_id: bool = False) -> None:
        """Add the header comments that describe the exported zone."""
        self.comment((WHOLE_HEAD if zone.has_unmanaged else HEAD).format(domain=zone.domain))
        if zone.team:
            self.comment(PARTIAL.format(team=zone.team))
        if zone.private:
            self.comment(PRIVATE)
        self._marked(ZONE_MARK, zone.facts | {"id": zone.id} if with_id else zone.facts)

    def comment(self, text: str) -> None:
        """Add a comment. It must begin with our own words, so that a user's text cannot be mistaken for a mark."""
        self.lines.append(f"{self.comment_sign} {printable(text)}")

    def as_comment(self, entry: Entry, why: str) -> None:
        """Add a record set that the format cannot have, in a form that `kubectl dns import` reads."""
        self.comment(f"Only `kubectl dns import` reads the next line: {why}.")
        self._marked(RECORD_MARK, {"name": entry.record.name, "type": entry.record.type, "content": entry.content})
        self.commented.append((entry, why))

    def leave_out(self, entry: Entry, why: str) -> None:
        """Skip a record set that is not valid in DNS or not understood, and say so in a comment in the file."""
        self.comment(f"Left out: {entry.record.name} {entry.record.title}, because {why}.")
        self.left.append((entry, why))

    def _marked(self, mark: str, value: Document) -> None:
        text = json.dumps(value).replace("\x7f", "\\u007f")  # the only control character that JSON leaves as it is
        self.lines.append(f"{self.comment_sign} {mark}{text}")


def entries(record_sets: Sequence[RecordSet], domain: str) -> list[Entry]:
    """Return RecordSets sorted by name from the right, as zones are read."""
    by_key = reading.index_by_key(record_sets)
    domains = {claim.zone_key: domain for claim in record_sets}
    listed = []
    for record in claims.describe_records(record_sets, domains):
        claim = by_key[record.owner]
        listed.append(Entry(record, claims.make_movable_spec(claim), spell_version(claim)))
    return listed
