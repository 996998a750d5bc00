"""Translates between Azure's record sets in JSON and the engine's, whose values are zone-file text. Pure."""

import sys
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import msgspec

from libdnsapi.dns.presentation import STRING_OCTETS, caa_parts, quote, txt_octets
from libdnsapi.provider import JsonObject, RecordKey, RecordSet, fqdn

FIELDS = {
    "A": ("ipv4Address",),
    "AAAA": ("ipv6Address",),
    "CAA": ("flags", "tag", "value"),
    "CNAME": ("cname",),
    "MX": ("preference", "exchange"),
    "NS": ("nsdname",),
    "PTR": ("ptrdname",),
    "SRV": ("priority", "weight", "port", "target"),
    "TXT": ("value",),
}
"""The fields of one record, in the order of zone files."""
PRIVATE_TYPES = tuple(type_ for type_ in FIELDS if type_ not in {"CAA", "NS"})
MOST_VALUES = 20
"""The maximum number of values in a record set. A public TXT may have 400, which is also a RecordSet's limit."""
ALIAS_TTL = 60
"""The default TTL of an alias. Azure requires a TTL, but may replace it with that of the target."""
_NAMES = frozenset({"cname", "exchange", "nsdname", "ptrdname", "target"})


class ApiRecordSet(msgspec.Struct, frozen=True):
    """A record set as Azure lists it. Its `type` ends with the record type."""

    name: str
    type: str
    etag: str
    properties: dict[str, Any]


@dataclass(frozen=True, slots=True)
class ListedSet(RecordSet):
    """A record set that was read, with what a write must send back.

    The ETag is not in `handles`: the engine would take it for the id of a single record.
    """

    etag: str = ""
    metadata: Mapping[str, str] | None = field(default=None, compare=False, repr=False)
    stored_ttl: int | None = field(default=None, compare=False)
    """The TTL that Azure stores. It is also set for an alias, whose TTL is not compared."""


def alias_of(record_set: RecordSet) -> str:
    """Return the resource id that a record set is an alias to, or ""."""
    return "" if record_set.extra is None else str(record_set.extra)


def read(listed: ApiRecordSet, domain: str) -> ListedSet:
    """Return a record set as the engine sees it. `extra` is the resource id of an alias."""
    type_ = listed.type.rpartition("/")[2].upper()
    key = RecordKey(sys.intern(fqdn(listed.name.lower(), domain)), sys.intern(type_))
    found = {name.lower(): value for name, value in listed.properties.items()}  # the two APIs differ in case
    alias, ttl = (found.get("targetresource") or {}).get("id") or None, found.get("ttl")
    records = found.get(_property(type_, private=True).lower()) if type_ in FIELDS and not alias else None
    values = tuple(sorted(_text(type_, record) for record in _as_list(records)))
    return ListedSet(
        key,
        None if alias else ttl,
        values,
        alias,
        _why_foreign(type_, found),
        etag=listed.etag,
        metadata=found.get("metadata"),
        stored_ttl=ttl,
    )


def _as_list(records: list[dict[str, Any]] | dict[str, Any] | None) -> list[dict[str, Any]]:
    return [record for record in (records if isinstance(records, list) else [records]) if record]


def _why_foreign(type_: str, properties: Mapping[str, Any]) -> str:
    """Return why dnsapi cannot manage a record set, or "".

    An empty record set can be ours, because Azure empties an alias whose target is deleted.
    """
    if type_ not in FIELDS:
        return f"type {type_}"
    return "registered by a virtual machine" if properties.get("isautoregistered") else ""


def _text(type_: str, record: Mapping[str, Any]) -> str:
    if type_ == "TXT":
        return " ".join(map(quote, record.get("value") or [""]))
    return " ".join(_word(name, str(record.get(name, ""))) for name in FIELDS[type_])


def _word(name: str, text: str) -> str:
    if name in _NAMES:
        return f"{text.removesuffix('.')}."
    return quote(text) if name == "value" else text


def body(record_set: RecordSet, old: ListedSet | None, *, private: bool, at_apex: bool = False) -> JsonObject:
    """Return the request that writes a record set. It replaces everything, so it repeats the old metadata."""
    type_, ttl = record_set.key.type, record_set.ttl
    properties: dict[str, Any] = {"metadata": old.metadata} if old is not None and old.metadata else {}
    if alias := alias_of(record_set):
        properties["targetResource"] = {"id": alias}
        ttl = (old and old.stored_ttl) or ALIAS_TTL
    elif at_apex and type_ == "NS":  # Azure's own servers must stay as it spells them, with the final dot
        properties["NSRecords"] = [{"nsdname": value} for value in record_set.values]
    else:
        records = [dict(zip(FIELDS[type_], _parts(type_, text), strict=True)) for text in record_set.values]
        properties[_property(type_, private=private)] = records[0] if type_ == "CNAME" else records
    return {"properties": {"ttl" if private else "TTL": ttl, **properties}}


def _property(type_: str, *, private: bool) -> str:
    prefix = type_.lower() if private or type_ == "CAA" else type_
    return f"{prefix}Record" if type_ == "CNAME" else f"{prefix}Records"


def _parts(type_: str, text: str) -> tuple[object, ...]:
    if type_ == "TXT":
        return (_strings(txt_octets(text)),)
    if type_ == "CAA":
        flags, tag, value = caa_parts(text)
        return flags, tag, value.decode()
    *numbers, last = text.split()
    return *map(int, numbers), last.removesuffix(".") or "."


def _strings(octets: bytes) -> list[str]:
    """Split a text between characters, into strings that DNS can send."""
    strings: list[str] = []
    while octets:
        strings.append(octets[:STRING_OCTETS].decode(errors="ignore"))
        octets = octets[len(strings[-1].encode()) or 1 :]
    return strings or [""]
