"""Remembers what has changed in a zone for the records that point to its names, above all which types have gone.

A name that was never seen proves nothing: somebody may have created it since the last comparison.
"""

from collections.abc import Iterable, Mapping
from itertools import islice

from libdnsapi.dns.targets import CUTS
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.hosts import Parents

KEPT = 1000
"""How many losses of a zone are kept after a comparison. A warning that is already set does not need them."""
Records = Mapping[str, tuple[RecordSet, ...]]


class Losses:
    """The lost types by name, and the names whose answers may have changed."""

    def __init__(self) -> None:
        """Start with no lost record types."""
        self.types: dict[str, frozenset[str]] = {}
        self.parents = Parents()
        self._changed: set[str] = set()

    def note_read(self, known: Records, found: Records) -> None:
        """Note the record types that appeared or disappeared at the names that were just read."""
        for name, record_sets in found.items():
            if record_sets == known.get(name, ()):
                continue
            old, new = ({record_set.key.type for record_set in side} for side in (known.get(name, ()), record_sets))
            self._changed.add(name)  # with the same types, a CNAME or alias may lead elsewhere
            if not CUTS.isdisjoint(old ^ new):
                self._changed.add(f"*.{name}")
            if bool(old) != bool(new):
                # Each name that begins or ceases to exist changes which wildcard answers below it.
                for changed in (name, *self.parents.note_name(name, has_records=bool(new))):
                    self._changed.update((changed, f"*.{changed}"))
            if old - new:
                self.add(name, old - new)

    def note_list(self, known: Records | None, found: Records) -> None:
        """Note the record types that appeared or disappeared between two listings of the whole zone."""
        self.types = dict(islice(self.types.items(), max(len(self.types) - KEPT, 0), None))
        if known is None:
            self.parents = Parents(found)
        else:
            self.note_read(known, {**dict.fromkeys(known, ()), **found})

    def add(self, name: str, types: Iterable[str]) -> None:
        """Remember that a DNS name used to have these record types."""
        self.types[name] = self.types.pop(name, frozenset()).union(types)

    def take_changed(self) -> set[str]:
        """Return the names that changed since the last call. A wildcard stands for all names that it covers."""
        changed, self._changed = self._changed, set()
        return changed
