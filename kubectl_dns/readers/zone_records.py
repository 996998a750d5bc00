"""Reads the name and the value of one record of a zone file."""

import re
from collections.abc import Iterable

import dns.exception
import dns.name
import dns.rdata
from dns.rdataclass import IN

from kubectl_dns.objects.names import LONGEST_NAME
from kubectl_dns.readers.found import ALIAS, ImportedRecordSet
from kubectl_dns.readers.values import record_set
from kubectl_dns.readers.zone_lines import RecordFields, bare
from libdnsapi.dns import generic
from libdnsapi.dns.rdata import TYPES, is_generic, is_text

_CODEC = dns.name.IDNA_2008_Practical
_STRING = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"|(?:[^"\\]+|\\.)+', re.DOTALL)
_ALWAYS_CHECKED = frozenset({"A", "AAAA", "CNAME", "MX", "NS"})
"""Types whose invalid values are always an error. For other types, dnspython can be stricter than servers."""
_AS_NUMBER = re.compile(r"\d{1,3}([,' \u2019]?\d{3}){3}([.,]0+)?|\d{1,3}(\.\d{3}){3},0+|\d([.,]\d+)?[Ee]\+?\d+")
"""An IPv4 address that was read as a number, in the forms in which spreadsheets save that."""


def name_of(word: str, origin: dns.name.Name) -> dns.name.Name:
    """Return the full name that a word stands for. Raises ValueError."""
    try:
        if len(word) <= LONGEST_NAME:
            return dns.name.from_text(bare(word), origin, _CODEC)
    except dns.exception.DNSException, ValueError, LookupError:
        pass
    raise ValueError(f"{word[:80].rstrip('.')} is not a domain name")


def refuse_number(type_: str, value: str) -> None:
    """Raise ValueError for an address that a spreadsheet has made a number. It may be rounded, so nobody guesses."""
    if type_ == "A" and _AS_NUMBER.fullmatch(value):
        raise ValueError(
            f"`{value[:80]}` is a number, not an address: a spreadsheet has probably read its dots as thousands "
            "separators; enter the address again, as text"
        )


def record(owner: dns.name.Name, fields: RecordFields, ttl: int | None, origin: dns.name.Name) -> ImportedRecordSet:
    """Return a record as a set with one value. Raises ValueError for a value that no server would load."""
    name = owner.to_text(omit_final_dot=True)
    type_ = fields.type
    values = []
    left = ""
    if fields.class_ != "IN":
        left = f"its class is {fields.class_}, not IN"
    elif is_text(type_) and fields.values[:1] != [r"\#"]:  # some tools write strings of any length
        values = [_strings(fields.values)] if fields.values else []
    elif type_ in TYPES or type_ == ALIAS:
        try:
            values = [_value("CNAME" if type_ == ALIAS else type_, " ".join(fields.values), origin)]
        except (dns.exception.DNSException, ValueError) as error:
            refuse_number(type_, " ".join(fields.values))
            if type_ in _ALWAYS_CHECKED:
                raise ValueError(f"`{' '.join(fields.values)[:80]}` is not a value of type {type_}") from error
            left = f"a value cannot be read: {str(error).rstrip('.')}"
    return record_set(name, type_, values, ttl=ttl, left=left)


def _strings(words: Iterable[str]) -> str:
    """Return the strings of a text, each in quotes."""
    strings = []
    for word in words:
        strings += _STRING.findall(word)
    return " ".join(string if string.startswith('"') else f'"{string}"' for string in strings)


def _value(type_: str, text: str, origin: dns.name.Name) -> str:
    """Return a value with full names."""
    rdata = dns.rdata.from_text(IN, type_, text, origin, relativize=False, idna_codec=_CODEC)
    return generic.text_of(rdata) if is_generic(type_) else rdata.to_text()
