"""Finds the owner names that a pass must decide about, out of perhaps ten thousand.

A name is settled if its last decision needed no action and its data has not changed since: neither the ledger objects
with its items, nor its records at the provider. Losing this information only costs one pass over all names.
"""

from collections.abc import Iterable

from libdnsapi.engine.zone.model.items import LedgerObject
from libdnsapi.engine.zone.model.ledger import Objects


class Attention:
    """Remembers the last decision about a zone's record sets: its input, and the names that were not settled."""

    def __init__(self) -> None:
        """Start with no earlier plan, so that all names of the zone count as changed."""
        self._objects: Objects | None = None
        self._open: frozenset[str] = frozenset()
        self._fresh: set[str] | None = None

    def forget(self) -> None:
        """Treat all names as changed, because the zone was read completely or the rules for it have changed."""
        self._objects, self._fresh = None, None

    def note_read(self, names: Iterable[str]) -> None:
        """Note that record sets of these names were read again."""
        if self._fresh is not None:
            self._fresh.update(names)

    @property
    def fresh(self) -> frozenset[str] | None:
        """The names that were read since the last decision. None: all."""
        return None if self._fresh is None else frozenset(self._fresh)

    def open_names(self, objects: Objects) -> frozenset[str] | None:
        """Return the names that were not settled or whose items have changed. None: all."""
        known = self._objects
        if known is None:
            return None
        changed = [key for key in {**known, **objects} if known.get(key) is not objects.get(key)]
        return self._open.union(*(_differing(known.get(key), objects.get(key)) for key in changed))

    def note_decided(self, objects: Objects, open_names: frozenset[str] | None) -> None:
        """Remember the ledger objects that the last plan used. `open_names` are the names that still need work.

        None: there was no decision about records.
        """
        if open_names is not None:
            self._objects, self._open, self._fresh = objects, open_names, set()


def _differing(old: LedgerObject | None, new: LedgerObject | None) -> Iterable[str]:
    """Return the names whose items differ between two versions of a ledger object."""
    before, after = (old.by_name if old else {}), (new.by_name if new else {})
    return [name for name in {**before, **after} if before.get(name) != after.get(name)]
