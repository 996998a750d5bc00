"""Lists records in another spelling with the same meaning. Pure.

Cloudflare does not document whether it keeps the spelling of `data`, so a client must not rely on it.
"""

import re

from pydantic import JsonValue

from e2e.emulators.cloudflare.records import Record

_PARAMETER = re.compile(r'(?:"(?:[^"\\]|\\.)*"|\S)+')
_NEEDLESS_QUOTES = re.compile(r'^([\w-]+=)"([\w,.:]+)"$')


def respelled(record: Record) -> Record:
    """Return a record with floats, and with other case, final dots, quotes and order of parameters."""
    found = record | {name: _field(name, record[name]) for name in ("ttl", "priority") if name in record}
    if record["type"] == "PTR":
        return found | {"content": _field("target", record["content"])}
    if record["type"] != "CAA" and isinstance(data := record.get("data"), dict):
        return found | {"data": {name: _field(name, value) for name, value in data.items()}}
    return found


def _field(name: str, value: JsonValue) -> JsonValue:
    match name, value:
        case _, int():
            return float(value)
        case "target" | "replacement", str() if value != ".":
            return (value[:-1] if value.endswith(".") else f"{value}.").swapcase()
        case "digest" | "certificate" | "fingerprint", str():
            return value.swapcase()
        case "value", str():
            return " ".join(_NEEDLESS_QUOTES.sub(r"\1\2", each) for each in reversed(_PARAMETER.findall(value)))
        case _:
            return value
