"""ExternalDNS's TXT markers: where the markers of a record are, and which owner they name."""

import re
from collections.abc import Iterable

from libdnsapi.api.dns.fields.adoption import MarkerSettings

TYPE_TEMPLATE = "%{record_type}"
_HERITAGE, _OWNER = "heritage=external-dns", "external-dns/owner="
_RESOURCE = re.compile(r"external-dns/resource=[^/]+/(?P<namespace>[^/]+)/[^/]+")
MARKED_TYPES = ("A", "AAAA", "CNAME", "NS", "MX", "PTR", "SRV", "NAPTR", "TXT", "DNAME")
_TYPE_PREFIXES = tuple(f"{type_.lower()}-" for type_ in MARKED_TYPES)


def owner_of(value: str) -> str | None:
    """Return the owner id in one TXT value, "" for a marker without one, or None if the value is no marker."""
    labels = _read_labels(value)
    if _HERITAGE not in labels:
        return None
    return next((label.removeprefix(_OWNER) for label in reversed(labels) if label.startswith(_OWNER)), "")


def owners_in(values: Iterable[str]) -> frozenset[str]:
    """Return the owner ids that the markers among these TXT values name."""
    return frozenset(owner for owner in map(owner_of, values) if owner is not None)


def namespaces_in(values: Iterable[str]) -> frozenset[str]:
    """Return the namespaces of the objects that these markers were written for. Old markers and a Node's name none."""
    namespaces: set[str] = set()
    for labels in map(_read_labels, values):
        if _HERITAGE in labels:
            namespaces.update(found["namespace"] for found in map(_RESOURCE.fullmatch, labels) if found)
    return frozenset(namespaces)


def _read_labels(value: str) -> list[str]:
    """Split a marker. Providers show it with or without quotes, some twice, and a long one as several strings."""
    return value.replace('" "', "").replace('""', "").strip('\\"').split(",")


def marker_names(name: str, type_: str, settings: MarkerSettings, *, alias: bool = False) -> tuple[str, ...]:
    """Return the names where a record's marker can be. ExternalDNS reads the first one that has a marker.

    Since v0.12 the name contains the record's type. An alias counted as a CNAME for long, so one marker served its A
    and its AAAA record. Before v0.12, one marker without a type served all types but AAAA.
    """
    first, dot, rest = name.partition(".")
    prefix, suffix = (settings.txt_prefix or "").lower(), (settings.txt_suffix or "").lower()
    label = (settings.txt_wildcard_replacement or first).lower() if first == "*" else first
    has_template = TYPE_TEMPLATE in prefix + suffix

    def named(word: str) -> str:
        middle = f"{word}-{label}" if word and not has_template else label
        return f"{prefix}{middle}{suffix}{dot}{rest}".replace(TYPE_TEMPLATE, word)

    words = [type_.lower()]
    if alias and type_ in {"A", "AAAA"}:
        words.append("cname")
    # Without a type, the marker of "a-team" would be the one that belongs to the A record of "team".
    if (alias or type_ != "AAAA") and not label.startswith(_TYPE_PREFIXES):
        words.append("")
    return tuple(map(named, words))
