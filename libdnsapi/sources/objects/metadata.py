"""The labels and annotations of a source object, reduced to what a pipeline's selectors can match. Pure."""

import sys
from bisect import bisect_left
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Self

from libdnsapi.api.kubernetes.selectors import LABEL_MAX_LENGTH

_LONG = "\0"
"""A placeholder for values that are too long for a selector. No selector can match it."""


@dataclass(frozen=True, slots=True)
class SourceMetadata:
    """Sorted pairs of key and value. All endpoints of an object share one instance."""

    labels: tuple[tuple[str, str], ...] = ()
    annotations: tuple[tuple[str, str], ...] = ()
    _hash: int = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        """Compute the hash once. Each endpoint of the object needs it, and both can be many thousands."""
        object.__setattr__(self, "_hash", hash((self.labels, self.annotations)))

    def __hash__(self) -> int:
        """Return the stored hash."""
        return self._hash

    def pick_labels(self, keys: Iterable[str]) -> dict[str, str]:
        """Return the labels with these keys, without reading the others."""
        return _pick(self.labels, keys)

    def pick_annotations(self, keys: Iterable[str]) -> dict[str, str]:
        """Return the annotations with these keys, without reading the others."""
        return _pick(self.annotations, keys)

    @classmethod
    def read(cls, labels: Mapping[str, str], annotations: Mapping[str, str]) -> Self:
        """Store the metadata compactly.

        Annotations can contain whole documents, and many objects have the same keys.
        """
        return cls(_pairs(labels), _pairs(annotations))


def _pick(pairs: tuple[tuple[str, str], ...], keys: Iterable[str]) -> dict[str, str]:
    picked = {}
    for key in keys:
        place = bisect_left(pairs, (key, ""))
        if place < len(pairs) and pairs[place][0] == key:
            picked[key] = pairs[place][1]
    return picked


def _pairs(values: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    return tuple(
        sorted((sys.intern(key), value if len(value) <= LABEL_MAX_LENGTH else _LONG) for key, value in values.items())
    )
