"""Chooses the names to read between two comparisons, because an item waits for somebody else to change them."""

from collections.abc import Container
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.unsettled import matching
from libdnsapi.engine.zone.plan.sending.active_passive_acme_tokens import list_names_above_tokens

RECHECK_INTERVAL, RECHECK_PAUSE = timedelta(minutes=1), timedelta(seconds=5)
_CONFLICTS = {Reason.PROVIDER_CONFLICT, Reason.EXTERNAL_RESOURCE_MISMATCH, Reason.EXTERNAL_RESOURCE_NOT_MARKED}


@dataclass(slots=True)
class Rechecks:
    """All names of a zone are read together, so that they share calls."""

    read_at: datetime | None = None
    unread: frozenset[str] = frozenset()
    _edited: dict[ObjectKey, datetime] = field(default_factory=dict)

    def note_edits(self, snapshot: ZoneSnapshot) -> None:
        """Remember new and edited passive items. The active cluster may apply the same commit a little later."""
        oldest = snapshot.now - snapshot.settings.drift_interval
        self._edited = {key: at for key, at in self._edited.items() if at > oldest}
        self._edited.update(
            (item.key, snapshot.now) for item in matching(snapshot.unsettled_items, _is_new_and_passive)
        )

    def choose_names(self, snapshot: ZoneSnapshot, repeated: Container[ObjectKey]) -> frozenset[str]:
        """Return the names to read. An interrupted read is finished first. `repeated` writes have their own reads."""
        names = {item.name for item in matching(snapshot.unsettled_items, _is_in_conflict) if item.key not in repeated}
        for item in filter(None, map(snapshot.unsettled_items.get, self._edited)):
            if item.facts.programmed is None or item.facts.programmed.cause != WaitCause.PASSIVE_EQUAL:
                names.add(item.name)
        return self.unread & names or frozenset(names | list_names_above_tokens(snapshot))

    def schedule(self, at: datetime | None, unread: frozenset[str] = frozenset()) -> None:
        """Set the time of the next read, and the names that the last one did not reach."""
        self.read_at, self.unread = at, unread


def _is_in_conflict(item: Item) -> bool:
    programmed = item.facts.programmed
    if programmed is None or programmed.cause == WaitCause.UNMANAGED_NAME:  # its obstacle is at other names
        return False
    # `Rereads` has a faster schedule for tokens.
    return programmed.reason in _CONFLICTS and not (item.preview or item.has_tokens)


def _is_new_and_passive(item: Item) -> bool:
    return item.passive and item.facts.observed_generation != item.generation
