"""Finds the records that ExternalDNS's markers are about, without knowing their prefix or suffix.

The engine and `kubectl dns import` share it. A name can have several readings, and then each counts: a record that is
wrongly taken for marked only needs a confirmation, but one that is missed gets two writers.
"""

import re
from collections import Counter
from collections.abc import Container, Iterable, Iterator
from dataclasses import dataclass

from libdnsapi.rules.ownership.markers import MARKED_TYPES

_TYPE_WORDS = frozenset(type_.lower() for type_ in MARKED_TYPES)
_WILDCARD_WORDS = frozenset({"wildcard", "wild", "star", "asterisk", "any", "all"})
"""The usual values of --txt-wildcard-replacement. With another word, the marker looks like that of a deleted host."""
_PREFIX_WORDS = frozenset({"txt", "edns", "extdns", "externaldns", "dns", "owner", "prefix", "registry"})


@dataclass(frozen=True, slots=True)
class MarkerReading:
    """One way to read a marker's name. `txt.a-www.example.com` is about `www.example.com`, with the type A."""

    marker: str
    name: str
    types: frozenset[str]
    """The record types in the rest of the marker's name."""

    def covers(self, type_: str, *, is_alias: bool) -> bool:
        """Return True if the marker is about this type of record at `name`."""
        if (self.marker, "TXT") == (self.name, type_):
            return False
        if type_ in self.types:
            return True
        # "txt" is also a popular prefix, so it does not show that the marker has a type.
        if self.types <= {"TXT"}:
            return type_ in {"A", "CNAME"} or (is_alias and type_ == "AAAA")
        return is_alias and "CNAME" in self.types


def read_markers(markers: Iterable[str], names: Container[str]) -> list[MarkerReading]:
    """Return the readings of these markers' names. `names` are the zone's names that have other records."""
    readings: list[MarkerReading] = []
    unclear = []
    for marker in markers:
        found = read_plain_marker(marker, names) or _read_label(marker, 0, names)
        readings += found
        if not found:
            unclear.append(marker)

    # These have a prefix with a dot, or their records are gone.
    first_labels = Counter(marker.partition(".")[0] for marker in unclear)
    for marker in unclear:
        first_label = marker.partition(".")[0]
        has_prefix = first_labels[first_label] > 1 or _looks_like_prefix(first_label)
        readings += _read_after_dot(marker, names, has_prefix=has_prefix)
    return readings


def read_plain_marker(marker: str, names: Container[str]) -> list[MarkerReading]:
    """Return the readings without a prefix or suffix: the record's own name, and that name after a type."""
    readings = []
    if marker in names:
        readings.append(MarkerReading(marker, marker, frozenset()))
    word, _, name = marker.partition("-")
    if word in _TYPE_WORDS and name in names:
        readings.append(MarkerReading(marker, name, frozenset({word.upper()})))
    return readings


def _read_after_dot(marker: str, names: Container[str], *, has_prefix: bool) -> list[MarkerReading]:
    """Return the readings in which the first labels belong to the prefix."""
    for depth in range(1, marker.count(".")):
        readings = _read_label(marker, depth, names)
        if not has_prefix:
            # Otherwise the left-over marker of "gone.shop" would count for "shop".
            readings = [reading for reading in readings if not marker.endswith(f".{reading.name}")]
        if readings:
            return readings
    return []


def _read_label(marker: str, depth: int, names: Container[str]) -> list[MarkerReading]:
    """Return the readings in which the record's first label is a part of the marker's label at this depth."""
    labels = marker.split(".")
    label = labels[depth]
    parent = ".".join(labels[depth + 1 :])

    parts = list(_list_parts(label))
    found = {(start, end): f"{label[start:end]}.{parent}" for start, end in parts}
    found = {part: name for part, name in found.items() if name in names}
    if not found and f"*.{parent}" in names:
        found = {(start, end): f"*.{parent}" for start, end in parts if label[start:end] in _WILDCARD_WORDS}

    readings = []
    for start, end in _choose_parts(label, list(found)):
        affixes = ".".join([*labels[:depth], label[:start], label[end:]])
        readings.append(MarkerReading(marker, found[start, end], _find_types(affixes)))
    return readings


def _list_parts(label: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each part of a label that hyphens, underscores or its ends delimit."""
    gaps = [place for place, letter in enumerate(label) if letter in "-_"]
    for start in (0, *(gap + 1 for gap in gaps)):
        for end in (*gaps, len(label)):
            is_own_type = end < len(label) and label[start:end] in _TYPE_WORDS
            if start < end and not is_own_type:
                yield start, end


def _choose_parts(label: str, parts: list[tuple[int, int]]) -> list[tuple[int, int]]:
    """Return the likeliest parts. `edns-a-my-app` is about `my-app`, also if the zone has `app` and `edns`."""
    longest = [part for part in parts if not any(_is_inside(part, other) for other in parts)]
    after_type = [part for part in longest if _split_words(label[: part[0]].removesuffix("-"))[-1] in _TYPE_WORDS]
    return after_type or longest


def _is_inside(part: tuple[int, int], other: tuple[int, int]) -> bool:
    return part != other and other[0] <= part[0] and part[1] <= other[1]


def _find_types(affixes: str) -> frozenset[str]:
    words = _split_words(affixes)
    types = _TYPE_WORDS.intersection(words)
    if not types:
        # A prefix needs no delimiter, as in "k8scname-www". Shorter types also end ordinary words, such as "edns".
        types = frozenset(type_ for type_ in ("aaaa", "cname") if f"{type_}-" in affixes)
    # Beside another type, "txt" is a part of the prefix or suffix.
    return frozenset(type_.upper() for type_ in types - {"txt"} or types)


def _looks_like_prefix(label: str) -> bool:
    """Return True for a first label that is unlikely to be a host's, with or without a type before it."""
    words = _split_words(label)
    has_no_host = "" in words or words[-1] in _TYPE_WORDS
    return has_no_host or words[-1] in _PREFIX_WORDS


def _split_words(text: str) -> list[str]:
    return re.split(r"[-_.]", text)
