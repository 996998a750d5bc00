"""What is known about the room in a zone that was full. A refusal does not say how much is left. Pure."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import Dialect, Guard
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.unsettled import matching

SHORTEST_PAUSE = timedelta(seconds=7)
"""The time without new records after each refusal. It keeps refused calls below ten a minute."""
TRIAL_PAUSE = timedelta(seconds=30)
"""The time between two trials while nothing suggests that there is room."""
EARLY_TRIALS, LATE_PAUSE = 10, timedelta(minutes=2)
"""Later trials are rarer, because each writes the ledger, and a zone can be full for days."""


@dataclass(frozen=True, slots=True)
class ZoneCapacity:
    """The last refusal of a full zone, and what followed."""

    refused_at: datetime
    failed_trials: int
    """How many changes in a row were refused although nothing else in their batch needed room."""
    size: int = 0
    """How much the next batch may add: all that was deleted or added since. Each success therefore doubles it."""

    @property
    def opens_at(self) -> datetime:
        """When new records may be sent again."""
        return self.refused_at + (self._trial_pause if self.failed_trials and not self.size else SHORTEST_PAUSE)

    @property
    def ends_at(self) -> datetime:
        """When batches have their usual size again, unless another is refused."""
        return self.refused_at + self._trial_pause + TRIAL_PAUSE

    @property
    def _trial_pause(self) -> timedelta:
        return TRIAL_PAUSE if self.failed_trials <= EARLY_TRIALS else LATE_PAUSE


def count_growth(group: ChangeGroup, dialect: Dialect) -> int:
    """Return how much a change adds to the zone. A provider that stores single records counts each value."""
    if dialect.traits.guard is Guard.PRESENCE:
        added = sum(len(record_set.values) for record_set in group.after)
        removed = sum(len(record_set.values) for record_set in group.before)
        return added - removed
    return len(group.after) - len(group.before)


def needs_room(group: ChangeGroup, state: UnitState, dialect: Dialect) -> bool:
    """Return True if a change waits in a full zone. A replacement that has begun does not: its name may be empty."""
    return count_growth(group, dialect) > 0 and all(old.name != group.name for old in state.replaced_records)


def waits_for_room(item: Item) -> bool:
    """Return True if the item's status says that the zone has no room for its current generation."""
    programmed = item.facts.programmed
    return programmed is not None and programmed.cause == WaitCause.ROOM and programmed.generation == item.generation


def find_waiting_for_room(snapshot: ZoneSnapshot, results: Mapping[ObjectKey, RecordOutcome]) -> Iterator[ObjectKey]:
    """Yield the items that wait for room once these results are stored."""
    causes = {key: result.programmed.cause for key, result in results.items() if result.programmed}
    yield from (item.key for item in matching(snapshot.unsettled_items, waits_for_room) if item.key not in causes)
    yield from (key for key, cause in causes.items() if cause == WaitCause.ROOM)
