"""octoDNS's zone files in YAML: a mapping from names to records."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from kubectl_dns.errors import CommandError
from kubectl_dns.imports.found import FieldError, Found, Read, each, record_set
from libdnsapi.dns._rdata import TYPES, Field

DEFAULT_TTL = 3600
"""octoDNS's own, unless the provider is configured otherwise."""
_OLD_NAMES = {"preference": "priority", "exchange": "value"}
"""The members of a value have the same names in octoDNS as in a body. Older files have these."""
_DEFAULTS = {"flags": 0}


def read(document: Mapping[str, Any], domain: str) -> Read:
    """Read one zone; octoDNS has its domain in the file's name alone."""
    if not domain:
        raise CommandError("an octoDNS file has its domain in its name: name it example.com.yaml, or give --domain")
    return Read("octoDNS", list(_records(document, domain)), domain)


def _records(document: Mapping[str, Any], domain: str) -> Iterator[Found]:
    for name, records in document.items():
        full = f"{name}.{domain}" if name not in ("", "@") else domain
        yield from each(records if isinstance(records, list) else [records], partial(_found, full), f"{full}, ")


def _found(name: str, one: Mapping[str, Any]) -> Found:
    type_ = str(one.get("type", "")).upper()
    listed = one.get("values", one.get("value", []))
    left = next((f"it has {kind}" for kind in ("dynamic", "geo") if kind in one), "")
    values = [_value(type_, value) for value in (listed if isinstance(listed, list) else [listed]) if type_ in TYPES]
    return record_set(name, type_, values, ttl=one.get("ttl", DEFAULT_TTL), text=_text, left=left)


def _value(type_: str, value: object) -> str:
    """Write a value as a zone file has it."""
    fields = TYPES[type_].fields
    if isinstance(fields, Field) or not isinstance(value, Mapping):
        return _single(value)
    members = _DEFAULTS | {name: value[old] for name, old in _OLD_NAMES.items() if old in value} | dict(value)
    return " ".join(map(_single, [members[name] for name in fields]))


def _single(value: object) -> str:
    if not isinstance(value, str | int | float):
        raise FieldError("a list or an object in place of one value; if it is a text, write it in quotes")
    return str(value)


def _text(value: str) -> str:
    r"""OctoDNS escapes semicolons, and may have chunks such as `"one" "two"`."""
    bare = value[1:-1] if value.startswith('"') else value
    return bare.replace('" "', "").replace("\\;", ";")
