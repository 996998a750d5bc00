"""The labels and annotations of a source object, reduced to what a pipeline's selectors can match. Pure."""

import sys
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Self

from libdnsapi.api._labels import PART_MAX_LENGTH

_LONG = "\0"
"""A placeholder for values that are too long for a selector. No selector can match it."""


@dataclass(frozen=True, slots=True)
class SourceMetadata:
    """Sorted pairs of key and value. All endpoints of an object share one instance."""

    labels: tuple[tuple[str, str], ...] = ()
    annotations: tuple[tuple[str, str], ...] = ()

    @classmethod
    def read(cls, labels: Mapping[str, str], annotations: Mapping[str, str]) -> Self:
        """Store the metadata compactly.

        Annotations can contain whole documents, and many objects have the same keys.
        """
        return cls(_pairs(labels), _pairs(annotations))


def _pairs(values: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    return tuple(
        sorted((sys.intern(key), value if len(value) <= PART_MAX_LENGTH else _LONG) for key, value in values.items())
    )
