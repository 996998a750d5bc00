"""One zone at Route 53, at Cloudflare or on BIND, read and written behind dnsapi's back. Names are relative."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Protocol

import dns.message
import dns.query
import dns.rcode
import dns.tsig
import dns.update
import dns.zone

from e2e.emulators.cloudflare.remote import Remote as CloudflareRemote
from e2e.emulators.program import HOST
from e2e.emulators.route53.edits import AliasDocument, RecordDocument, RecordEdits
from e2e.emulators.route53.remote import Remote as Route53Remote
from e2e.nameservers.server import NameServer

Key = tuple[str, str]
"""Name and type."""
LOAD_BALANCER_ZONE = "Z35SXDOTRQ7X7K"
"""The hosted zone of load balancers in us-east-1."""
TAGS: Key = ("@", "tags")
"""Stands for a write to the tags of a hosted zone."""
_UPDATE = re.compile(r"updating zone '[^']+': (?:adding|deleting) (?:an RR|rrset) at '?([^\s']+)'? (\w+)")


@dataclass(frozen=True, slots=True)
class Record:
    """A record set with one value, without a final dot. An alias has no TTL. Only Cloudflare has the others."""

    value: str
    ttl: int | None
    proxied: bool = False
    comment: str = ""
    tags: tuple[str, ...] = ()


Records = dict[Key, Record]


class ProviderZone(Protocol):
    """A zone as its owner sees it at the provider."""

    @property
    def domain(self) -> str:
        """Its name."""

    def put(self, records: Mapping[Key, Record]) -> None:
        """Add records."""

    def records(self) -> Records:
        """Return all records but NS and SOA."""

    def answers(self, keys: Iterable[Key]) -> dict[Key, str]:
        """Return what a client gets for each key; "" for no answer."""

    def writes(self) -> Counter[Key]:
        """Count what the provider's API was asked to write so far, even if that changed nothing."""


@dataclass(frozen=True)
class Route53Zone:
    """A hosted zone of the emulator."""

    domain: str
    emulator: Route53Remote
    id: str

    def put(self, records: Mapping[Key, Record]) -> None:
        """Add records."""
        documents = tuple(self._document(key, record) for key, record in records.items())
        self.emulator.edit(RecordEdits(hosted_zone_id=self.id, put=documents))

    def _document(self, key: Key, record: Record) -> RecordDocument:
        name, type_ = f"{key[0]}.{self.domain}".removeprefix("@."), key[1]
        if record.ttl is not None:
            return RecordDocument(name=name, type=type_, ttl=record.ttl, values=(record.value,))
        alias = AliasDocument(hosted_zone_id=LOAD_BALANCER_ZONE, dns_name=record.value, evaluate_target_health=True)
        return RecordDocument(name=name, type=type_, alias=alias)

    def records(self) -> Records:
        """Return all records but NS and SOA."""
        return {
            _key(one.name, one.type, self): Record(_joined([one.alias.dns_name] if one.alias else one.values), one.ttl)
            for one in self.emulator.records(self.id)
            if one.type not in {"NS", "SOA"}
        }

    def answers(self, keys: Iterable[Key]) -> dict[Key, str]:
        """Ask the DNS port. It knows no load balancers, so the answer for an alias is its target."""
        aliases = {key: one.value for key, one in self.records().items() if one.ttl is None}
        return {key: aliases.get(key) or _ask(self.emulator.dns_port, key, self.domain) for key in keys}

    def writes(self) -> Counter[Key]:
        """Return the record sets of all batches, and TAGS for each change of tags."""
        batches = [one for one in self.emulator.log() if one.hosted_zone_id == self.id]
        changed = [one.record_set for batch in batches for one in batch.changes]
        calls = [one.action for one in self.emulator.journal() if one.hosted_zone_id == self.id]
        tags = Counter({TAGS: calls.count("ChangeTagsForResource")})
        return Counter(_key(one.name, one.type, self) for one in changed) + tags


@dataclass(frozen=True)
class CloudflareZone:
    """The only zone of an emulator."""

    domain: str
    emulator: CloudflareRemote
    id: str

    def put(self, records: Mapping[Key, Record]) -> None:
        """Add records."""
        for (name, type_), one in records.items():
            options = {"proxied": one.proxied, "comment": one.comment or None, "tags": list(one.tags)}
            self.emulator.put(self.id, name=name, type=type_, content=one.value, ttl=one.ttl, **options)

    def records(self) -> Records:
        """Return all records."""
        (zone,) = (one for one in self.emulator.zones() if one["id"] == self.id)
        found: Records = {}
        for one in zone["records"]:
            key = _key(one["name"], one["type"], self)
            values = [one["content"], *([found[key].value] if key in found else [])]
            tags = tuple(sorted(one["tags"]))
            found[key] = Record(_joined(values), one["ttl"], one["proxied"], one["comment"] or "", tags)
        return found

    def answers(self, keys: Iterable[Key]) -> dict[Key, str]:
        """Read the records, because the emulator has no DNS port. The proxy is part of an answer."""
        found = {key: one.value + " proxied" * one.proxied for key, one in self.records().items()}
        return {key: found.get(key, "") for key in keys}

    def writes(self) -> Counter[Key]:
        """Return the records of all batches."""
        return Counter(_key(name, type_, self) for name, type_ in self.emulator.written())


@dataclass(frozen=True)
class BindZone:
    """The only zone of a server."""

    domain: str
    server: NameServer

    def put(self, records: Mapping[Key, Record]) -> None:
        """Add records."""
        update = dns.update.UpdateMessage(self.domain, keyring=self._key())
        for (name, type_), one in records.items():
            update.add(name, one.ttl, type_, one.value + "." * (type_ == "CNAME"))
        assert dns.query.tcp(update, HOST, port=self.server.port, timeout=30).rcode() == dns.rcode.NOERROR

    def delete(self, key: Key) -> None:
        """Delete a record set."""
        update = dns.update.UpdateMessage(self.domain, keyring=self._key())
        update.delete(*key)
        assert dns.query.tcp(update, HOST, port=self.server.port, timeout=30).rcode() == dns.rcode.NOERROR

    def records(self) -> Records:
        """Transfer the zone."""
        key = self._key()
        transfer = dns.query.xfr(HOST, self.domain, port=self.server.port, keyring={key.name: key}, lifetime=30)
        return {
            (name.to_text(), one.rdtype.name): Record(_joined(map(str, one)), one.ttl)
            for name, one in dns.zone.from_xfr(transfer).iterate_rdatasets()
            if one.rdtype.name not in {"NS", "SOA"}
        }

    def answers(self, keys: Iterable[Key]) -> dict[Key, str]:
        """Ask the server."""
        return {key: _ask(self.server.port, key, self.domain) for key in keys}

    def writes(self) -> Counter[Key]:
        """Return the updates in the server's log."""
        log = (self.server.folder / "log").read_text()
        return Counter(_key(name, type_, self) for name, type_ in _UPDATE.findall(log))

    def _key(self) -> dns.tsig.Key:
        return dns.tsig.Key(self.server.key.name, self.server.key.secret, self.server.key.algorithm)


def _key(name: str, type_: str, zone: ProviderZone) -> Key:
    full = name.replace("\\052", "*").rstrip(".")
    return "@" if full == zone.domain else full.removesuffix(f".{zone.domain}"), type_


def _joined(values: Iterable[str]) -> str:
    return " ".join(sorted(value.rstrip(".") for value in values))


def _ask(port: int, key: Key, domain: str) -> str:
    query = dns.message.make_query(f"{key[0].replace('*', 'some-name')}.{domain}.".removeprefix("@."), key[1])
    answer = dns.query.tcp(query, HOST, port=port, timeout=30).answer
    return _joined(str(rdata) for one in answer if one.rdtype.name == key[1] for rdata in one)
