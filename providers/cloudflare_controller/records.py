"""DNS records as Cloudflare's API writes them, and the record sets that they make. Pure.

A record is an object of its own with an id, TTL, comment and tags. All of one name and type are one record set here;
`values` and `handles` of a record set are in the same order.
"""

import sys
from collections import defaultdict
from collections.abc import Hashable, Iterable
from dataclasses import dataclass
from typing import Any, NamedTuple

import msgspec

from cloudflare_controller.data import FIELDS, data_of, value_of, with_dot, without_dot
from cloudflare_controller.tags import distinct, in_digest
from libdnsapi.api.providers.cloudflare.payloads import CloudflareRecordSetOptions
from libdnsapi.dns.presentation import caa_parts, caa_text, split_tag
from libdnsapi.provider import JsonObject, RecordKey, RecordSet

AUTOMATIC = 1
"""The TTL value that means "automatic"."""


class Meta(msgspec.Struct, frozen=True, gc=False):
    """Cloudflare's metadata of a record."""

    read_only: bool = False
    managed_by_apps: bool = False


class ApiRecord(msgspec.Struct, frozen=True):
    """One record as it is listed; fields that nobody reads are left out. The API schema allows floats for numbers."""

    id: str
    name: str
    type: str
    content: str = ""
    ttl: float = AUTOMATIC
    priority: float | None = None
    proxied: bool | None = None
    comment: str | None = None
    tags: tuple[str, ...] | None = None
    data: dict[str, Any] | None = None
    meta: Meta | None = None


class Attributes(NamedTuple):
    """A record's attributes other than content and TTL, stored in `RecordSet.extra`."""

    proxied: bool = False
    comment: str = ""
    tags: tuple[str, ...] = ()

    @property
    def meaning(self) -> Hashable:
        """A value that is equal for attributes that Cloudflare treats as the same."""
        return self.proxied, self.comment, frozenset(map(split_tag, self.tags))

    @property
    def in_digest(self) -> list[object]:
        """The attributes as stored digests contain them."""
        return [self.proxied, self.comment, in_digest(self.tags)]


@dataclass(frozen=True, slots=True)
class Mixed:
    """The TTL and attributes of each record, if they differ within the record set. Stored in `RecordSet.extra`."""

    parts: tuple[tuple[int, Attributes], ...]
    handles: tuple[str, ...] = ()
    """The id of each part's record. The engine can leave records out of a record set, but not out of these."""

    def first_of(self, record_set: RecordSet) -> tuple[int, Attributes]:
        """Return the TTL and attributes of the record set's first record."""
        places = (place for place, handle in enumerate(self.handles) if handle in record_set.handles)
        return self.parts[next(places, 0)]


PLAIN = Attributes()


def record_sets(records: Iterable[ApiRecord]) -> tuple[RecordSet, ...]:
    """Group records into record sets. All records of their names must be included."""
    found: defaultdict[RecordKey, list[ApiRecord]] = defaultdict(list)
    for record in records:
        found[RecordKey(sys.intern(record.name.lower().removesuffix(".")), sys.intern(record.type))].append(record)
    return tuple(_record_set(key, members) for key, members in found.items())


def _record_set(key: RecordKey, members: list[ApiRecord]) -> RecordSet:
    members.sort(key=lambda record: record.id)
    parts = tuple((int(record.ttl), attributes(record)) for record in members)
    handles = tuple(record.id for record in members)
    uniform = len(set(parts)) == 1
    return RecordSet(
        key,
        ttl=parts[0][0] if uniform else None,
        values=tuple(map(_value, members)),
        extra=parts[0][1] if uniform else Mixed(parts, handles),
        foreign=next(filter(None, map(_foreign, members)), ""),
        handles=handles,
    )


def _value(record: ApiRecord) -> str:
    match record.type, record.data:
        case "MX", _:
            return f"{int(record.priority or 0)} {record.content}"
        case "CAA", {"flags": int() | float() as flags, "tag": str() as tag, "value": str() as value}:
            return caa_text(int(flags), tag, value)
        case "PTR", _:
            return with_dot(record.content)
        case type_, dict() as data if type_ in FIELDS:
            return value_of(type_, data) or record.content
        case _:
            return record.content


def attributes(source: ApiRecord | CloudflareRecordSetOptions) -> Attributes:
    """Return the attributes of a record or of options. Most have none and share one object."""
    if not (source.proxied or source.comment or source.tags):
        return PLAIN
    return Attributes(bool(source.proxied), source.comment or "", distinct(source.tags or ()))


def attributes_of(record_set: RecordSet) -> Attributes:
    """Return the attributes of a record set, or none if its records differ."""
    return record_set.extra if isinstance(record_set.extra, Attributes) else PLAIN


def _foreign(record: ApiRecord) -> str:
    if record.meta is not None and (record.meta.read_only or record.meta.managed_by_apps):
        return "it belongs to another Cloudflare product, and only that product can change it"
    return ""


def bodies(record_set: RecordSet) -> tuple[JsonObject, ...]:
    """Return the records of a record set of ours as the API takes them, in the order of its values."""
    proxied, comment, tags = attributes_of(record_set)
    common: JsonObject = {"name": record_set.key.name, "type": record_set.key.type, "ttl": record_set.ttl or AUTOMATIC}
    common |= {"proxied": proxied, "comment": comment, "tags": list(tags)}
    return tuple(common | _content(record_set.key.type, value) for value in record_set.values)


def _content(type_: str, value: str) -> JsonObject:
    match type_:
        case "MX":
            priority, _, exchange = value.partition(" ")
            return {"priority": int(priority), "content": exchange}
        case "CAA":
            flags, tag, text = caa_parts(value)
            return {"data": {"flags": flags, "tag": tag, "value": text.decode()}}
        case "PTR":
            return {"content": without_dot(value)}
        case _ if type_ in FIELDS:
            return {"data": data_of(type_, value)}
        case _:
            return {"content": value}
