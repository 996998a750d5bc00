"""Zone files and octoDNS's YAML. Records that a format cannot express become comments."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from kubectl_dns.claims import ClaimedRecord
from kubectl_dns.exports import values
from libdnsapi.api.printable import printable
from libdnsapi.dns import _rdata

HEAD = (
    "{domain}: the records of RecordSets, without what others hold in the zone.",
    "SOA and the domain's own NS come from who serves it.",
)
INVALID = "not a valid record, left out"


def bind(records: Sequence[ClaimedRecord], domain: str) -> Iterator[str]:
    """Yield the lines of a zone file."""
    yield from (_comment(";", line.format(domain=domain)) for line in HEAD)
    yield f"$ORIGIN {values.name(domain)}"
    for one in records:
        if one.alias:
            why = "an alias of the provider, which zone files do not have"
            yield from (_comment(";", f"{one.name}. {one.type} {value}. ({why})") for value in one.values)
        elif (lines := _lines(one)) is not None:
            yield from lines
        else:
            yield from (_comment(";", f"{one.name}. {one.type} {value} ({INVALID})") for value in one.values)


def octodns(records: Sequence[ClaimedRecord], domain: str) -> Iterator[str]:
    """Yield the text of octoDNS's file for the zone."""
    from kubectl_dns import yaml_output  # noqa: PLC0415 — a slow import that the other formats do not need

    yield from (_comment("#", line.format(domain=domain)) for line in HEAD)
    zone: dict[str, list[Mapping[str, Any]]] = {}
    for one in records:
        if one.alias or invalid(one):
            why = "an alias of the provider, left out" if one.alias else INVALID
            yield from (_comment("#", f"{one.name} {one.type} {value} ({why})") for value in one.values)
        else:
            name = one.name.removesuffix(domain).rstrip(".")
            zone.setdefault(name, []).append({"type": one.type, "ttl": one.ttl, **_octodns(one)})
    yield yaml_output.text(zone, sort_keys=True, width=1000).rstrip()


def invalid(one: ClaimedRecord) -> bool:
    """Whether DNS cannot hold a record set. Such an object can be stored while the webhook is off."""
    return not one.alias and _lines(one) is None


def _lines(one: ClaimedRecord) -> list[str] | None:
    try:
        start = f"{values.name(one.name)} {one.ttl} IN {one.type}"
        return [f"{start} {values.rdata(one.type, value)}" for value in one.values] or None
    except ValueError:
        return None


def _comment(sign: str, text: str) -> str:
    return f"{sign} {printable(text)}"


def _octodns_text(text: str) -> str:
    """Return a text as octoDNS reads it: it takes the quotes around a value away, and escapes semicolons."""
    return (f'"{text}"' if text.startswith('"') else text).replace(";", "\\;")


def _octodns(one: ClaimedRecord) -> Mapping[str, Any]:
    """Return the values of a record set. The members of a value have the same names in octoDNS as in a body."""
    listed = [values.parsed(one.type, text) for text in one.values]
    if _rdata.is_text(one.type):
        listed = [_octodns_text(str(text)) for text in listed]
    return {"value": listed[0]} if _rdata.TYPES[one.type].single else {"values": listed}
