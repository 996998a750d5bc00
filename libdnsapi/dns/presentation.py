"""Writes the values of record sets as zone files do (RFC 1035, section 5), and reads their meaning. Pure."""

import ipaddress
from collections.abc import Callable, Collection, Iterable, Mapping
from functools import partial
from types import MappingProxyType
from typing import TYPE_CHECKING, cast

import dns.exception
import dns.ipv6
import dns.rdata
from dns.rdataclass import IN
from dns.rdatatype import RdataType

from libdnsapi.api.dns.bodies import RDATA_TYPES, RecordContent, RecordType
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns import generic, quoting
from libdnsapi.dns.rdata import TYPES, Converters, Field, body_field, is_generic
from libdnsapi.dns.rdata import reader as rdata_reader
from libdnsapi.dns.rdata import writer as rdata_writer

if TYPE_CHECKING:
    from dns.rdtypes.ANY.CAA import CAA
    from dns.rdtypes.ANY.TXT import TXT

Spelling = Callable[[str], str]
STRING_OCTETS = quoting.STRING_OCTETS


def write(type_: RecordType, content: RecordContent) -> tuple[str, ...]:
    """Return the values of a record set's body, sorted. Names end with a dot. Empty without a body."""
    return tuple(sorted(spell(type_, content, "{}.".format)))


def spell(type_: RecordType, content: RecordContent, name: Spelling) -> tuple[str, ...]:
    """Return the values of a record set's body in its own order.

    `name` writes the names in them, except the root. Values of `rdata` get their canonical text instead, and there are
    none if one is invalid.
    """
    body = getattr(content, body_field(type_))
    if body is None:
        return ()
    if is_generic(type_):
        invalid = any(generic.problem(type_, text) for text in body.values)
        return () if invalid else tuple(generic.canonical(type_, text) for text in body.values)
    return TYPES[type_].texts(body.model_dump(by_alias=True), _writer(name))


def _bare_name(name: str) -> str:
    return name.lower().removesuffix(".")


def canonical_ipv6(text: str) -> str:
    """Return an IPv6 address in its short form, such as 2001:db8::1. Return any other text unchanged."""
    try:
        return dns.ipv6.canonicalize(text)
    except dns.exception.DNSException, ValueError:
        return text


def read(
    type_: str,
    values: Collection[str],
    *,
    name: Spelling = _bare_name,
    strings: Spelling = quoting.from_zone,
    whole: Spelling = str,
) -> JsonObject:
    """Undo `write`: return the body with these values as a field of a spec. Empty if a value cannot be read.

    Providers list values as people have typed them. The body has their canonical spelling, with names in lower case.

    A provider with its own escapes passes its readers: `name` for names, `strings` for quoted strings, and `whole`
    for a value of `rdata`. They raise ValueError.
    """
    row = TYPES.get(type_)
    if row is None or not values:
        return {}
    converters = {
        **rdata_reader(name=name, unquote=strings),
        Field.IPV6: canonical_ipv6,
        Field.RDATA: lambda text: generic.canonical(type_, whole(text)),
    }
    try:
        return {body_field(type_): row.body(row.read(value, converters) for value in values)}
    except ValueError:
        return {}


def _writer(name: Spelling | None = None) -> Converters:
    return rdata_writer(string=quoting.zone_string, strings=quoting.zone_strings, name=name)


def quote(text: str) -> str:
    """Return one quoted string of any length: in ASCII, with decimal escapes for the other octets of its UTF-8."""
    return quoting.zone_string(text)


def unquote(text: str) -> str:
    """Join quoted strings into one text; each escape becomes one character. Return a text without quotes unchanged.

    Raises ValueError if a quote is not closed, or if there is text between the strings.
    """
    return quoting.from_zone(text)


def parse_rdata(type_: str, text: str) -> dns.rdata.Rdata:
    """Return a value as dnspython's object. Names are absolute, with or without a final dot. Raises ValueError."""
    return generic.parse(type_, text)


def rdata_meaning(type_: str, text: str) -> str:
    """Return the meaning of one `rdata` value: its wire form in hex, with names in lower case. Raises ValueError."""
    return generic.meaning(type_, text)


def txt_text(value: str) -> str:
    """Return quoted strings with at most 255 octets each."""
    return TYPES[RecordType.TXT].write(value, _writer())


def caa_text(flags: int, tag: str, value: str) -> str:
    """Return a CAA value."""
    return TYPES[RecordType.CAA].write({"flags": flags, "tag": tag, "value": value}, _writer())


def meaning(type_: str, values: Iterable[str], own: Mapping[str, Spelling] | None = None) -> frozenset[str] | None:
    """Return the meaning of values, so that equal meanings compare equal. None if a value cannot be read.

    `own` has a provider's readers for the types that it spells differently. Stored digests contain the results, so
    equal content must always give the same text.
    """
    read_value = (own or {}).get(type_) or _READERS.get(type_)
    if read_value is None:
        return None
    try:
        return frozenset(map(read_value, values))
    except ValueError, dns.exception.DNSException:
        return None


def txt_octets(text: str) -> bytes:
    """Return the octets of all strings joined. How a value is split into strings has no meaning."""
    return b"".join(cast("TXT", dns.rdata.from_text(IN, RdataType.TXT, text)).strings)


def _read_mx(text: str) -> str:
    preference, exchange = text.split()
    return f"{int(preference)} {exchange.lower()}"


def caa_parts(text: str) -> tuple[int, str, bytes]:
    """Return flags, tag in lower case, and value."""
    rdata = cast("CAA", dns.rdata.from_text(IN, RdataType.CAA, text))
    return rdata.flags, rdata.tag.decode("ascii").lower(), rdata.value


def _read_caa(text: str) -> str:
    flags, tag, value = caa_parts(text)
    return f"{flags} {tag} {value.hex()}"


_READERS: Mapping[str, Callable[[str], str]] = MappingProxyType(
    {
        "A": lambda text: ipaddress.IPv4Address(text.strip()).packed.hex(),
        "AAAA": lambda text: ipaddress.IPv6Address(text.strip()).packed.hex(),
        "TXT": lambda text: txt_octets(text).hex(),
        "CNAME": str.lower,
        "MX": _read_mx,
        "CAA": _read_caa,
        "NS": str.lower,
        **{type_.value: partial(generic.meaning, type_) for type_ in RDATA_TYPES},
    }
)


def split_tag(tag: str) -> tuple[str, str]:
    """Return the lower-case name and the value of a record's tag, for comparisons. `name` equals `name:`."""
    name, _, value = tag.partition(":")
    return name.lower(), value
