"""The owner names of one zone in DNS order (RFC 4034, 6.1). All names below a name are next to each other."""

from bisect import bisect_left, insort
from collections.abc import Iterator

_SEPARATOR, _AFTER = "\0", "\1"
"""The first character sorts before every character of a label, the second one right after it."""
SORTED_AT_ONCE = 32
"""Up to this number, new names are inserted one by one. More names, as in a first list, are sorted together."""


class NameOrder:
    """A set of names relative to a zone. A search takes almost the same time in a small and a large zone."""

    def __init__(self) -> None:
        """Create an empty set of names."""
        self._names: list[str] = []
        self._new: list[str] = []

    def __len__(self) -> int:
        """Return the number of names."""
        return len(self._names) + len(self._new)

    def add(self, name: str) -> None:
        """Add a name that is not in the set yet."""
        self._new.append(_reversed(name))

    def remove(self, name: str) -> None:
        """Remove a name that is in the set."""
        del self._ordered()[bisect_left(self._names, _reversed(name))]

    def count_below(self, name: str) -> int:
        """Return the number of names below a name. The name itself does not count."""
        start, end = self._span(name)
        return end - start

    def below(self, name: str) -> Iterator[str]:
        """Yield the names below a name, in DNS order. Do not add or remove names in the meantime."""
        start, end = self._span(name)
        return (_reversed(self._names[index]) for index in range(start, end))

    def _span(self, name: str) -> tuple[int, int]:
        names, above = self._ordered(), _reversed(name)
        return bisect_left(names, above + _SEPARATOR), bisect_left(names, above + _AFTER)

    def _ordered(self) -> list[str]:
        if len(self._new) > SORTED_AT_ONCE:
            self._names.extend(self._new)
            self._names.sort()
        else:
            for name in self._new:
                insort(self._names, name)
        self._new.clear()
        return self._names


def _reversed(name: str) -> str:
    """Reverse the labels of a name, and back. The two forms have different separators."""
    if _SEPARATOR in name:
        return ".".join(reversed(name.split(_SEPARATOR)))
    return _SEPARATOR.join(reversed(name.split(".")))
