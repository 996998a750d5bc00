"""Finds the names below a name without looking at the rest of the zone. Pure."""

from collections.abc import Callable, Iterable, Iterator

from libdnsapi.dns.wildcards import ancestors


class NameTree:
    """A set of DNS names."""

    def __init__(self, names: Iterable[str] = ()) -> None:
        """Start with these names."""
        self._names: set[str] = set()
        self._children: dict[str, set[str]] = {}
        """For each name, those directly below it that are in the set or lead to one that is."""
        for name in names:
            self.add(name)

    def add(self, name: str) -> None:
        """Add a name, unless the set has it."""
        self._names.add(name)
        child = name
        for parent in ancestors(name):
            self._children.setdefault(parent, set()).add(child)
            child = parent

    def discard(self, name: str) -> None:
        """Remove a name, if the set has it."""
        if name not in self._names:
            return
        self._names.remove(name)
        child = name
        for parent in ancestors(name):
            if child in self._names or child in self._children:
                return
            self._children[parent].remove(child)
            if not self._children[parent]:
                del self._children[parent]
            child = parent

    def find_below(self, top: str, stops_at: Callable[[str], bool] = lambda _: False) -> Iterator[str]:
        """Yield the names below `top`, in no order. If `stops_at` is True for one, leave out what is below that."""
        waiting = list(self._children.get(top, ()))
        while waiting:
            name = waiting.pop()
            if name in self._names:
                yield name
            if name in self._children and not stops_at(name):
                waiting.extend(self._children[name])
