"""Names and values as zone files write them (RFC 1035, section 5). Escapes keep each one a single field."""

import ipaddress

import dns.exception
import dns.name

from libdnsapi.api.providers.azure.resources import ALIAS_TO
from libdnsapi.dns import generic, quoting
from libdnsapi.dns.rdata import ROOT, TYPES, Converters, Field, Value, is_generic
from libdnsapi.dns.rdata import reader as rdata_reader
from libdnsapi.dns.rdata import writer as rdata_writer
from libdnsapi.dns.shown_values import ALIAS


def name(text: str) -> str:
    """Return a name with escapes and a final dot. Raises ValueError if DNS cannot hold it."""
    labels = () if text == ROOT else text.encode().split(b".")
    try:
        return dns.name.Name((*labels, b"")).to_text()
    except dns.exception.DNSException as error:
        raise ValueError(text) from error


def _ipv6(text: str) -> str:
    if ipaddress.IPv6Address(text).scope_id is not None:
        raise ValueError(text)
    return text


_READER: Converters = {
    **rdata_reader(name=name, unquote=quoting.from_display, strict=True),
    Field.IPV4: lambda text: str(ipaddress.IPv4Address(text)),
    Field.IPV6: _ipv6,
}
_WRITER = rdata_writer(string=quoting.zone_string, strings=quoting.zone_strings)


def parsed(type_: str, text: str) -> Value:
    """Parse a record value into its form in a RecordSet's spec, but with DNS names in zone-file syntax.

    Raises ValueError if it is no value of this type.
    """
    if text.startswith((ALIAS, ALIAS_TO)) or type_ not in TYPES:
        raise ValueError(text)
    return TYPES[type_].read(text, _READER, exact=True)


def rdata(type_: str, text: str) -> str:
    """Return a value of a ClaimedRecord with escapes. Raises ValueError if it is no value of this type."""
    if is_generic(type_):
        if generic.problem(type_, text):
            raise ValueError(text)
        return generic.canonical(type_, text)
    value = parsed(type_, text)
    return TYPES[type_].write(value, _WRITER)
