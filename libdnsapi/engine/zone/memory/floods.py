"""Remembers which complete batches are not verified yet, because more of the same flood may follow.

Verifying a batch costs a read and a write of each of its slices, which would slow down the rest of the flood. Nothing
here is needed for safety: the batches stay in the stored state, and a new process verifies them at once.
"""

from collections.abc import Container, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

from libdnsapi.engine.budget.pacing_limits import FLOOD, FLOOD_END, LONGEST_UNVERIFIED, SMALL


class UnverifiedBatch(NamedTuple):
    """A batch that the provider has completed, and whose names were not read since."""

    names: frozenset[str]
    namespaces: frozenset[str]
    noted_at: datetime


class _Series(NamedTuple):
    """The large batches of one namespace that have followed each other closely."""

    size: int
    ends_at: datetime


@dataclass(slots=True)
class Floods:
    """The unverified batches of one zone. All times are from this process's clock."""

    batches: dict[str, UnverifiedBatch] = field(default_factory=dict)
    """By the `ref` of their changes, the oldest first."""
    look_at: datetime | None = None
    """When to look at them again."""
    _series: dict[str, _Series] = field(default_factory=dict)

    @property
    def names(self) -> set[str]:
        """The names whose read is put off."""
        return set[str]().union(*(batch.names for batch in self.batches.values()))

    def note_batch(self, ref: str, names: frozenset[str], sizes: Mapping[str, int], now: datetime) -> None:
        """Count a complete batch, and keep it if all its namespaces flood the zone. `sizes` are their shares of it."""
        self._series = {namespace: series for namespace, series in self._series.items() if series.ends_at > now}
        flooding = set()
        for namespace, size in sizes.items():
            if size <= SMALL:
                continue  # or single edits could keep a flood going forever
            earlier = self._series.get(namespace)
            total = size + (earlier.size if earlier else 0)
            self._series[namespace] = _Series(total, now + FLOOD_END)
            if total > FLOOD:
                flooding.add(namespace)
        if flooding and flooding == sizes.keys():
            self.batches[ref] = UnverifiedBatch(names, frozenset(flooding), now)

    def find_latest(self, ref: str) -> datetime:
        """Return when a batch is verified whatever else happens."""
        return self.batches[ref].noted_at + LONGEST_UNVERIFIED

    def find_due(self, ref: str) -> datetime:
        """Return when a batch is verified unless more of its flood follows."""
        batch = self.batches[ref]
        ends = [self._series[name].ends_at if name in self._series else batch.noted_at for name in batch.namespaces]
        return min(*ends, self.find_latest(ref))

    def release(self, ref: str) -> None:
        """Note that a batch is verified now."""
        del self.batches[ref]

    def schedule(self, at: datetime | None) -> None:
        """Set when to look at the batches again."""
        self.look_at = at

    def keep_only(self, refs: Container[str]) -> None:
        """Forget the batches that are no longer stored."""
        self.batches = {ref: batch for ref, batch in self.batches.items() if ref in refs}
