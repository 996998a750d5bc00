"""Values of the `rdata` body: checks them, and gives their canonical text and their meaning. Pure."""

import re
import struct
from collections.abc import Iterable
from functools import lru_cache
from typing import cast

import dns.exception
import dns.name
import dns.rdata
from dns.rdataclass import IN
from dns.rdtypes.ANY.CERT import CERT
from dns.rdtypes.ANY.LOC import LOC

from libdnsapi.dns.names import is_address, target_name_problem
from libdnsapi.dns.rdata import TYPES

MAX_CHARACTERS = 150_000
"""A DNS message has at most 65,535 octets, and an octet takes two hex digits. Parsing more would only waste time."""
_NAME_FIELDS = ("target", "replacement")
"""The attributes in which dnspython stores a value's DNS name. No record type has more than one."""
_QUOTED = re.compile(r'".*?(?:(?<!\\)(")|$)')
"""Matches a quoted string, even an unclosed one, so that the search does not restart at each quote inside."""
_ESCAPE = re.compile(r"\\(.)")
_UNQUOTED = {
    '"': "has a quote that is not closed",
    ";": 'must not have a comment: remove ";" and what follows, or put the text in quotes',
    "(": "must not have parentheses: write the value on one line without them",
    ")": "must not have parentheses: write the value on one line without them",
    "\\": r"must not have a backslash outside quotes: names have no escapes, and \# is not supported",
}
"""Matches text that dnspython mostly accepts, but silently drops or reinterprets."""


def size_problem(texts: Iterable[str]) -> str | None:
    """Return why the values of one record set are too long together, or None."""
    length = sum(map(len, texts))
    if length <= MAX_CHARACTERS:
        return None
    return (
        f"must have at most {MAX_CHARACTERS:,} characters together, these have {length:,}: more does not fit into a "
        "DNS answer"
    )


def problem(type_: str, text: str) -> str | None:
    """Return why a RecordSet cannot have this value, with an example of the type. None if it can."""
    wrong = _syntax_problem(text) or _value_problem(type_, text)
    row = TYPES[type_]
    return None if wrong is None else f"{wrong}; the form is {row.form!r}; example of {type_}: {row.example}"


@lru_cache(maxsize=1024)
def parse(type_: str, text: str) -> dns.rdata.Rdata:
    """Read a value as a zone file has it. Names are absolute, with or without a final dot. Raises ValueError."""
    try:
        rdata = dns.rdata.from_text(IN, str(type_), text, origin=dns.name.root, relativize=False)
        rdata = _exact_altitude(rdata) if isinstance(rdata, LOC) else rdata
        rdata.to_wire()  # some numbers are checked only now
    except (dns.exception.DNSException, OverflowError, struct.error) as error:
        raise ValueError(str(error)) from None
    return rdata


def text_of(rdata: dns.rdata.Rdata) -> str:
    """Return the canonical text: names in lower case with a final dot, numbers for mnemonics, data without spaces."""
    text = _lowered(rdata).to_text(chunksize=0)
    if isinstance(rdata, CERT):
        return f"{int(rdata.certificate_type)} {rdata.key_tag} {int(rdata.algorithm)} {text.split()[-1]}"
    return text


def canonical(type_: str, text: str) -> str:
    """Return the canonical text of a value. Raises ValueError."""
    return text_of(parse(type_, text))


def meaning(type_: str, text: str) -> str:
    """Return the wire form in hex, with names in lower case. Raises ValueError.

    Stored digests contain the result. Unlike the text form, it cannot change with the library.
    """
    return cast("bytes", _lowered(parse(type_, text)).to_wire()).hex()


def target(rdata: dns.rdata.Rdata) -> str | None:
    """Return the name that a value refers to, in lower case without a final dot. None for the root, or without one."""
    name = next(iter(_names(rdata).values()), dns.name.root)
    return None if name == dns.name.root else name.to_text(omit_final_dot=True).lower()


def _exact_altitude(at: LOC) -> dns.rdata.Rdata:
    """Remove a floating-point error: dnspython reads 1.14m as 113.999… centimetres, and would send 113."""
    sizes = (at.size, at.horizontal_precision, at.vertical_precision)
    return LOC(IN, at.rdtype, at.latitude, at.longitude, round(at.altitude, 3), *sizes)  # type: ignore[no-untyped-call]


def _names(rdata: dns.rdata.Rdata) -> dict[str, dns.name.Name]:
    return {field: name for field in _NAME_FIELDS if isinstance(name := getattr(rdata, field, None), dns.name.Name)}


def _lowered(rdata: dns.rdata.Rdata) -> dns.rdata.Rdata:
    changed = {field: name.canonicalize() for field, name in _names(rdata).items() if not name.to_text().islower()}
    return rdata.replace(**changed) if changed else rdata


def _syntax_problem(text: str) -> str | None:
    if not text.isascii():
        return "must be ASCII: write names in Punycode (xn--...)"
    if not text.isprintable():
        return "must be one line without tabs or control characters; give each record a value of its own"
    outline = text.replace("\\\\", "\\_")  # now a quote is escaped exactly if it follows a backslash
    unquoted = _QUOTED.sub(lambda found: " " if found[1] else '"', outline)
    if wrong := next((message for sign, message in _UNQUOTED.items() if sign in unquoted), None):
        return wrong
    if "@" in unquoted.split():
        return 'must not have "@": write the full name'
    if any(sign not in '"\\' for sign in _ESCAPE.findall(text)):
        return r"may have only the escapes \" and \\"
    return None


def _value_problem(type_: str, text: str) -> str | None:
    try:
        rdata = parse(type_, text)
        written = text_of(rdata)
        # A parameter of SVCB can be unescaped twice, and can so have octets that providers spell in different ways.
        faithful = _syntax_problem(written) is None and parse(type_, written) == _lowered(rdata)
        # A value that cannot be read from the wire, such as a LOC beyond the pole, would stop every zone transfer.
        wire = cast("bytes", rdata.to_wire())
        dns.rdata.from_wire(IN, rdata.rdtype, wire, 0, len(wire))
    except (ValueError, dns.exception.DNSException) as error:
        return f"cannot be read: {str(error).rstrip('.')}"
    name = target(rdata)
    # Real zones have PTR records to names that look like addresses. Nothing connects to the target of a PTR.
    if name and not (type_ == "PTR" and is_address(name)) and (wrong := target_name_problem(name, underscores=True)):
        return f"its target {wrong}"
    return None if faithful else "has data that cannot be written as printable text"
