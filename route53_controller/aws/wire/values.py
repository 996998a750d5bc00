"""Writes the values of each record type for Route 53, and reads them for comparisons."""

import ipaddress
from collections.abc import Callable, Hashable, Mapping, Sequence
from functools import partial
from types import MappingProxyType

from libdnsapi.dns.presentation import spell
from libdnsapi.provider import RDATA_TYPES, RecordContent, RecordType
from route53_controller.aws.wire import generic, strings
from route53_controller.aws.wire.names import name_from_wire, name_to_wire

TXT_VALUE_LIMIT = 4000
_UINT16_MAX = 65535
_UINT8_MAX = 255
_PRINTABLE = frozenset(map(chr, range(0x20, 0x7F)))


def write_values(type_: RecordType, content: RecordContent) -> tuple[str, ...]:
    """Return the values of an item's body. Check `text_problem` first: Route 53's escapes are not a zone file's."""
    values = spell(type_, content, name_to_wire)
    return tuple(map(generic.to_wire, values)) if type_ in RDATA_TYPES else values


def _read_txt(value: str) -> Hashable:
    found = strings.read_strings(value)
    if found is None:
        raise ValueError("not quoted strings")
    return "".join(found)


def _read_name(value: str) -> Hashable:
    name = value.strip()
    if not name or any(char.isspace() for char in name):
        raise ValueError("not a name")
    return "." if name == "." else name_from_wire(name.lower())


def _read_mx(value: str) -> Hashable:
    preference, exchange = value.split()
    return _number(preference, _UINT16_MAX), _read_name(exchange)


def _read_caa(value: str) -> Hashable:
    flags, tag, quoted_value = value.split(maxsplit=2)
    found = strings.read_strings(quoted_value)
    if found is None or len(found) != 1:
        raise ValueError("not one quoted string")
    return _number(flags, _UINT8_MAX), tag.lower(), found[0]


def _number(text: str, limit: int) -> int:
    if not (text.isascii() and text.isdigit()) or int(text) > limit:
        raise ValueError("not a number in range")
    return int(text)


_READERS: Mapping[str, Callable[[str], Hashable]] = MappingProxyType(
    {
        "A": ipaddress.IPv4Address,
        "AAAA": ipaddress.IPv6Address,
        "TXT": _read_txt,
        "CNAME": _read_name,
        "MX": _read_mx,
        "CAA": _read_caa,
        "NS": _read_name,
        **{type_.value: partial(generic.meaning, type_.value) for type_ in RDATA_TYPES},
    }
)


def read_values(type_: str, values: Sequence[str]) -> frozenset[Hashable] | None:
    """Parse record values into a set for comparisons. None if the type is unsupported or a value cannot be read.

    A CNAME with a repeated value counts as unreadable, because it must have exactly one.
    """
    read = _READERS.get(type_)
    if read is None or (type_ == RecordType.CNAME and len(values) != 1):
        return None
    try:
        return frozenset(map(read, values))
    except ValueError:
        return None


def text_problem(content: RecordContent) -> str | None:
    """Return why a TXT or CAA text cannot be written, or None.

    Only printable ASCII is allowed, with at most 4,000 characters per value including quotes.
    """
    texts = [
        *(content.txt.values if content.txt else ()),
        *(r.value for r in (content.caa.records if content.caa else ())),
    ]
    if not texts:
        return None
    if any(not _PRINTABLE.issuperset(text) for text in texts):
        return "only printable ASCII characters can be written to Route 53"
    longest = max(map(len, write_values(RecordType.TXT, content)), default=0)
    if longest > TXT_VALUE_LIMIT:
        return f"a TXT value takes {longest} characters with its quotes; Route 53 allows {TXT_VALUE_LIMIT}"
    return None
