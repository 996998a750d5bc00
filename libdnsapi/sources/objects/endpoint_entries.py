"""What the entries of a DNSEndpoint mean. The sources and `kubectl dns` both read them with this module. Pure."""

import hashlib
from collections.abc import Iterable
from typing import NamedTuple

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.externaldns.dnsendpoint import DNSEndpoint, EndpointEntry
from libdnsapi.api.externaldns.open_endpoints import UnfitEntry
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES
from libdnsapi.dns import generic, quoting, rdata
from libdnsapi.dns.hostnames import canonical

ADDRESS_TYPES = frozenset({"", "A", "AAAA", "CNAME"})
"""The values of `recordType` for addresses and host names. Without a type, the targets decide."""
TYPES = frozenset(RecordType)
_READER: rdata.Converters = {
    **rdata.reader(name=canonical, unquote=quoting.from_endpoint, strict=True),
    rdata.Field.NAME: str,  # an endpoint has made such a name canonical already
}
_ADDRESSES = (rdata.Field.IPV4, rdata.Field.IPV6)


class EntryRefusal(NamedTuple):
    """Why an entry cannot be published. `reason` is that of the Event."""

    reason: str
    note: str
    lacks_targets: bool = False
    """True if a pipeline's default targets would complete the entry."""


def refusal(entry: EndpointEntry) -> EntryRefusal | None:
    """Return the problem of an entry's form, of its type, or that it has no targets."""
    shown = entry.dns_name[:80]
    if isinstance(entry, UnfitEntry):
        return EntryRefusal("Unreadable", f"{shown}: {entry.problem}" if shown else entry.problem)
    if entry.record_type not in ADDRESS_TYPES and entry.record_type not in TYPES:
        meant = entry.record_type.strip().upper()
        note = f"{shown}: record type {entry.record_type[:16]} is not supported"
        return EntryRefusal("RecordTypeNotSupported", f"{note}; write recordType: {meant}" if meant in TYPES else note)
    if not entry.targets:
        note = f"{shown} has no target; list its values in targets"
        return EntryRefusal("InvalidTarget", note, lacks_targets=entry.record_type in ADDRESS_TYPES)
    return None


def family(record_type: str) -> str:
    """Return one word for the types that can replace each other. A host name can become an alias of the type A."""
    return "A" if record_type in ADDRESS_TYPES else record_type


def digests(source: DNSEndpoint) -> list[str]:
    """Return for each entry a digest of all that the object says about its record sets.

    RecordSets carry it, so that a reader can tell whether they follow the present entries. Unlike the object's
    generation, it stays when another name is edited.
    """
    keys = [
        (canonical(entry.dns_name), family(entry.record_type), entry.set_identifier) for entry in source.spec.endpoints
    ]
    written: dict[tuple[str, str, str], list[str]] = {}
    for key, entry in zip(keys, source.spec.endpoints, strict=True):
        written.setdefault(key, []).append(ascii(entry.model_dump(exclude_defaults=True)))
    annotations = source.metadata.annotations
    options = sorted((name, value) for name, value in annotations.items() if name.startswith(ANNOTATION_PREFIXES))

    # The hashed text is `ascii((name, options, entries))`. Its beginning can be long, and is the same for all.
    beginning = hashlib.sha256(f"({source.metadata.name!a}, {options!a}, ".encode())
    found = {}
    for key, same in written.items():
        digest = beginning.copy()
        digest.update(f"{sorted(same)!a})".encode())
        found[key] = digest.hexdigest()[:16]
    return [found[key] for key in keys]


def texts(type_: RecordType, targets: Iterable[str]) -> tuple[str, ...]:
    """Return the record texts of an entry that has no addresses, each once."""
    return tuple(dict.fromkeys(_text(type_, target.strip()) for target in targets))


def body_of(type_: RecordType, texts: tuple[str, ...]) -> JsonObject:
    """Return the body of a type, with each value once. If a text does not have the type's form, the body is invalid."""
    row = rdata.TYPES[type_]
    try:
        values = [row.read(text, _READER) for text in (sorted(texts) if row.fields in _ADDRESSES else texts)]
        return row.body({repr(value): value for value in values}.values())
    except ValueError:
        return {}


def _text(type_: RecordType, target: str) -> str:
    """Return name servers and valid `rdata` in canonical form, so that two spellings of a value are equal."""
    if type_.has_rdata and generic.problem(type_, target) is None:
        return generic.canonical(type_, target)
    return canonical(target) if type_ is RecordType.NS else target
