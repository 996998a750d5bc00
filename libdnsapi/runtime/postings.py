"""One index of a store: which keys have which value.

Most values have only one key. A set for a single key needs 216 bytes, so a single key is stored directly.
"""

import sys
from collections.abc import Iterable

from libdnsapi.api.meta import ObjectKey

Values = str | tuple[str, ...]
"""An object's values in one index: a single value directly, several as a tuple."""


def compact_values(values: Iterable[str]) -> Values:
    """Return the values in the smallest form. Equal texts share one object."""
    shared = tuple(map(sys.intern, values))
    return shared[0] if len(shared) == 1 else shared


class Postings:
    """Maps each value to the keys that have it."""

    def __init__(self) -> None:
        """Create an empty index."""
        self._keys: dict[str, ObjectKey | set[ObjectKey]] = {}

    def keys(self, value: str) -> list[ObjectKey]:
        """Return the keys that have this value, unsorted."""
        found = self._keys.get(value)
        if found is None:
            return []
        return list(found) if isinstance(found, set) else [found]

    def count(self, value: str) -> int:
        """Return how many keys have this value."""
        found = self._keys.get(value)
        return len(found) if isinstance(found, set) else int(found is not None)

    def values(self) -> list[str]:
        """Return all values that at least one key has."""
        return list(self._keys)

    def move(self, key: ObjectKey, old: Values, new: Values) -> None:
        """Remove a key from its old values and add it to the new ones."""
        before, after = _set(old), _set(new)
        for value in before - after:
            self._remove(value, key)
        for value in after - before:
            self._add(value, key)

    def _add(self, value: str, key: ObjectKey) -> None:
        found = self._keys.get(value)
        if found is None:
            self._keys[value] = key
        elif isinstance(found, set):
            found.add(key)
        else:
            self._keys[value] = {found, key}

    def _remove(self, value: str, key: ObjectKey) -> None:
        found = self._keys.get(value)
        if isinstance(found, set):
            found.discard(key)
            if len(found) == 1:
                self._keys[value] = found.pop()
        elif found == key:
            del self._keys[value]


def _set(values: Values) -> set[str]:
    return {values} if isinstance(values, str) else set(values)
