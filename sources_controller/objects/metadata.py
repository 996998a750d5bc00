"""The labels and annotations of a source object, as far as a pipeline's selectors can tell them apart. Pure."""

import sys
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Self

from libdnsapi.api._labels import PART_MAX_LENGTH

_LONG = "\0"
"""Replaces values that are too long for a selector. No selector can name it either."""


@dataclass(frozen=True, slots=True)
class SourceMetadata:
    """Sorted pairs of key and value. All endpoints of an object share one instance."""

    labels: tuple[tuple[str, str], ...] = ()
    annotations: tuple[tuple[str, str], ...] = ()

    @classmethod
    def read(cls, labels: Mapping[str, str], annotations: Mapping[str, str]) -> Self:
        """Keep little: annotations can hold whole documents, and many objects have the same keys."""
        return cls(_pairs(labels), _pairs(annotations))


def _pairs(values: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    return tuple(
        sorted((sys.intern(key), value if len(value) <= PART_MAX_LENGTH else _LONG) for key, value in values.items())
    )
