"""What `core_controller.followers` has found about each follower. The passes of both Zones put it into statuses."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from enum import IntEnum, auto
from heapq import nsmallest
from typing import NamedTuple

from core_controller.zoneunit.snapshot import CopyProgress
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.followers import MAX_EXAMPLES
from libdnsapi.rules.warnings.advice import Advice

_TURNED_OFF = CopyProgress(frozen="Followers are turned off. Set the chart value core.followers.enabled.")
_ANSWERS_DIFFER = "Some resolvers ask a follower that does not give this answer ({}). Follow the warning NotCopied."


class DifferenceKind(IntEnum):
    """The kinds of difference, the most urgent first."""

    OUTDATED = auto()
    """A change cannot be copied, and the old copy still answers."""
    NOT_COPIED = auto()
    NO_ORIGINAL = auto()
    OTHER = auto()
    UNDER_WAY = auto()


class Difference(NamedTuple):
    """A record set that is not the same in both zones."""

    kind: DifferenceKind
    record: str
    """The relative name, the type and any set identifier."""
    cause: str
    original: ObjectKey | None = None
    """The leader's RecordSet that gets the warning."""
    warning: str = ""
    is_certain: bool = True
    """False if clients may get the same values from both zones."""


@dataclass(slots=True)
class Comparison:
    """The result for each owner name of one follower."""

    zone: tuple[str, int] = ("", 0)
    """The uid and generation of the follower that `progress` is about."""
    progress: CopyProgress | None = None
    is_complete: bool = False
    """True once every name has a result."""
    is_serving: bool = False
    """True if resolvers ask the follower as well as the leader."""
    completed: dict[str, frozenset[ObjectKey]] = field(default_factory=dict)
    """The leader's completed deletions that the copies have had their turn for, by name."""
    _equal: dict[str, int] = field(default_factory=dict)
    _total: int = 0
    _differing: dict[str, tuple[datetime, tuple[Difference, ...]]] = field(default_factory=dict)
    """The names in the order in which they began to differ."""

    @property
    def is_frozen(self) -> bool:
        """True if the last report said that nothing is copied or compared."""
        return self.progress is not None and bool(self.progress.frozen)

    def put(self, name: str, equal: int, differences: tuple[Difference, ...], now: datetime) -> None:
        """Replace the result of a name."""
        self._total += equal - self._equal.pop(name, 0)
        if equal:
            self._equal[name] = equal
        if differences:
            self._differing[name] = (self._differing.get(name, (now,))[0], differences)
        else:
            self._differing.pop(name, None)

    def at(self, name: str) -> tuple[Difference, ...]:
        """Return the differences at a name."""
        return self._differing[name][1] if name in self._differing else ()

    def warnings(self, claim: RecordSet) -> Iterator[Advice]:
        """Yield the warnings for one of the leader's RecordSets."""
        for difference in self.at(claim.spec.name):
            if difference.warning and difference.original == claim.key:
                yield Advice(WarningReason.NOT_COPIED, difference.warning)
                if self.is_serving and difference.is_certain:
                    yield Advice(WarningReason.ANSWERS_DIFFER, _ANSWERS_DIFFER.format(difference.cause))

    def names(self) -> list[str]:
        """Return the names that have a result."""
        return [*self._equal, *self._differing]

    def of_kind(self, *kinds: DifferenceKind) -> Iterator[tuple[str, Difference]]:
        """Yield the differences of these kinds with their names."""
        for name, (_, differences) in self._differing.items():
            for difference in differences:
                if difference.kind in kinds:
                    yield name, difference

    @property
    def since(self) -> datetime | None:
        """When the oldest difference began."""
        return next((since for since, _ in self._differing.values()), None)

    def summary(self) -> CopyProgress:
        """Count the results."""
        found = [difference for _, difference in self.of_kind(*DifferenceKind)]
        first = nsmallest(MAX_EXAMPLES, found, key=lambda difference: (difference.kind, difference.record))
        is_under_way = not self.is_complete or any(difference.kind is DifferenceKind.UNDER_WAY for difference in found)
        examples = tuple(f"{difference.record}: {difference.cause}" for difference in first)
        return CopyProgress(self._total, len(found), examples, is_under_way)


@dataclass(slots=True)
class Comparisons:
    """The comparisons of all followers."""

    is_enabled: bool = False
    by_follower: dict[ObjectKey, Comparison] = field(default_factory=dict)

    def progress(self, zone: Zone) -> CopyProgress | None:
        """Return how far a follower is, or None if that is not known yet."""
        if not self.is_enabled:
            return _TURNED_OFF
        found = self.by_follower.get(zone.key)
        return found.progress if found and found.zone == (zone.metadata.uid, zone.metadata.generation) else None

    def awaits(self, name: str, completed: set[ObjectKey], followers: Iterable[ObjectKey]) -> bool:
        """Return True if completed deletions must stay in a leader's ledger. A crash would lose them as evidence."""
        if not self.is_enabled:
            return False
        for key in followers:
            comparison = self.by_follower.get(key) or Comparison()
            if comparison.is_frozen:
                continue  # It deletes no copies, so it would keep the item in the ledger for as long as that lasts.
            if not completed.issubset(comparison.completed.get(name, ())):
                return True
        return False

    def warnings(self, claim: RecordSet, followers: Iterable[ObjectKey]) -> tuple[Advice, ...] | None:
        """Return why these followers lack a RecordSet's record, or None if that is not known yet."""
        warnings: list[Advice] = []
        for key in followers:
            comparison = self.by_follower.get(key) or Comparison()
            if self.is_enabled and not comparison.is_complete and comparison.progress is None:
                return None
            # Results from before a freeze are not renewed, and a restart would lose them.
            if comparison.is_complete or not comparison.is_frozen:
                warnings += comparison.warnings(claim)
        return tuple(warnings)
