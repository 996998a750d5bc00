"""An index from each target to the owner names that point to it, over all zones of the process."""

from collections.abc import Iterator

from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.name_order import NameOrder

Referrer = tuple[ObjectKey, str]
"""A unit and an owner name in it."""


class Referrers:
    """Finds the names that point to a changed target, without a scan of all names."""

    def __init__(self) -> None:
        """Create an empty index of targets."""
        self._targets: dict[ObjectKey, dict[str, tuple[str, ...]]] = {}
        self._by_target: dict[str, set[Referrer]] = {}
        self._order = NameOrder()

    def names(self, unit: ObjectKey) -> list[str]:
        """Return the owner names of a unit that have a target."""
        return list(self._targets.get(unit, ()))

    def put(self, unit: ObjectKey, name: str, targets: set[str]) -> None:
        """Replace the targets of an owner name."""
        known = self._targets.setdefault(unit, {})
        for target in set(known.pop(name, ())) - targets:
            self._by_target[target].remove((unit, name))
            if not self._by_target[target]:
                del self._by_target[target]
                self._order.remove(target)
        for target in targets:
            if target not in self._by_target:
                self._order.add(target)
            self._by_target.setdefault(target, set()).add((unit, name))
        if targets:
            known[name] = tuple(targets)
        elif not known:
            del self._targets[unit]

    def of(self, name: str) -> Iterator[Referrer]:
        """Yield the records that point to a name or, for a wildcard, to any name that it covers."""
        for target in self._order.below(name[2:]) if name.startswith("*.") else (name,):
            yield from self._by_target.get(target, ())
