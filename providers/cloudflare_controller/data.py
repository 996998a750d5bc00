"""The types whose value Cloudflare splits into the fields of `data`: one table that converts both ways. Pure.

The field names are those of Cloudflare's API schema.
"""

import re
from collections.abc import Callable, Mapping
from types import MappingProxyType
from typing import NamedTuple

from pydantic import JsonValue

from libdnsapi.dns.presentation import quote, unquote
from libdnsapi.provider import JsonObject

ROOT = "."
_WORD = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"|\S+')


class Kind(NamedTuple):
    """How a kind of field is converted between a zone file's text and JSON. `to_text` raises TypeError."""

    to_json: Callable[[str], JsonValue]
    to_text: Callable[[object], str]


def _number(value: object) -> str:
    if isinstance(value, bool) or not isinstance(value, int | float) or value % 1:
        raise TypeError(value)
    return str(int(value))


def _text(value: object) -> str:
    """Return a text. An empty one may be left out, and the root was listed as false (DNSControl/dnscontrol#561)."""
    if value and not isinstance(value, str):
        raise TypeError(value)
    return str(value or "")


def with_dot(value: object) -> str:
    """Return a listed name with a final dot, as canonical text has it."""
    return _text(value).removesuffix(ROOT) + ROOT


def without_dot(name: str) -> str:
    """Return a name without its final dot, unless it is the root."""
    return name.removesuffix(ROOT) or ROOT


NUMBER = Kind(int, _number)
HOST = Kind(without_dot, with_dot)
NAME = Kind(str, with_dot)
STRING = Kind(unquote, lambda value: quote(_text(value)))
"""The string itself, without a zone file's quotes and escapes."""
REST = Kind(str, lambda value: _text(value).strip())
"""The rest of the value, as a zone file has it."""

_BINDING = {"priority": NUMBER, "target": NAME, "value": REST}
FIELDS: Mapping[str, Mapping[str, Kind]] = MappingProxyType(
    {
        "SRV": {"priority": NUMBER, "weight": NUMBER, "port": NUMBER, "target": HOST},
        "DS": {"key_tag": NUMBER, "algorithm": NUMBER, "digest_type": NUMBER, "digest": REST},
        "HTTPS": _BINDING,
        "SVCB": _BINDING,
        "TLSA": {"usage": NUMBER, "selector": NUMBER, "matching_type": NUMBER, "certificate": REST},
        "SSHFP": {"algorithm": NUMBER, "type": NUMBER, "fingerprint": REST},
        "NAPTR": {
            "order": NUMBER,
            "preference": NUMBER,
            "flags": STRING,
            "service": STRING,
            "regex": STRING,
            "replacement": NAME,
        },
    }
)
"""The fields of each type, in the order of a zone file."""


def data_of(type_: str, value: str) -> JsonObject:
    """Return the `data` of a value in canonical text."""
    fields = FIELDS[type_]
    words = [*map(re.Match.span, _WORD.finditer(value)), (len(value), len(value))]
    return {
        name: kind.to_json(value[start:] if kind is REST else value[start:end])
        for (name, kind), (start, end) in zip(fields.items(), words, strict=False)
    }


def value_of(type_: str, data: Mapping[str, object]) -> str | None:
    """Return the `data` of a listed record as a zone file has it. None if it does not have the type's form."""
    try:
        return " ".join([kind.to_text(data.get(name)) for name, kind in FIELDS[type_].items()]).rstrip()
    except TypeError:
        return None
