"""Remembers which pending changes of a zone are complete, and when to ask about the others."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta

from libdnsapi.engine.zone.memory.floods import Floods
from libdnsapi.engine.zone.model.snapshot import earliest
from libdnsapi.engine.zone.model.state import ZONE_CHANGE, UnitState
from libdnsapi.engine.zone.settings import ZoneUnitSettings


@dataclass(slots=True)
class Polling:
    """The state of polling a zone's pending changes. It is reset if the unit gets another provider zone."""

    settled: dict[str, frozenset[str]] = field(default_factory=dict)
    """Changes that are complete at the provider, with the names that must be read again."""
    ask_at: datetime | None = None
    """When to ask about the oldest pending change. None: now, if there is one."""
    took: timedelta | None = None
    """The shortest time after which a change was found complete, since the zone last had no pending change."""
    decided_at: dict[str, datetime] = field(default_factory=dict)
    """For changes without an answer: when the provider has certainly applied or dropped them."""
    gives_way_since: datetime | None = None
    """When a due poll first had to wait for edits."""
    late_since: datetime | None = None
    """When the controller began to postpone a due poll, or the read that follows the poll."""
    had_turn: bool = False
    """True if overdue polls were already made ahead of the next batch."""
    floods: Floods = field(default_factory=Floods)

    def went_first(self) -> None:
        """Note that overdue polls were made ahead of the next batch."""
        self.had_turn = True

    def round_ended(self, now: datetime, unread: set[str]) -> None:
        """Note whether polls and reads have caught up with the changes."""
        is_due = self.ask_at is not None and self.ask_at <= now
        is_late = is_due or not all(map(unread.isdisjoint, self.settled.values()))
        self.late_since = (self.late_since or now) if is_late else None

    def give_way(self, now: datetime) -> datetime:
        """Postpone the poll of pending changes in favour of an edit. Return when it was first postponed."""
        self.gives_way_since = self.gives_way_since or now
        return self.gives_way_since

    def asked(self) -> None:
        """Note that a poll was made, so that it no longer counts as postponed."""
        self.gives_way_since = None

    def began(self, *, pending: bool) -> None:
        """Clear the poll timer when a poll begins. With no pending change, forget how long earlier ones took."""
        self.ask_at = None
        if not pending:
            self.took = None

    def poll_again(self, at: datetime) -> None:
        """Ask about pending changes at this time, or earlier."""
        self.ask_at = earliest(self.ask_at, at)

    def zone_change_accepted(self, now: datetime, settings: ZoneUnitSettings) -> None:
        """Schedule the first poll for the creation or deletion of the zone."""
        self.settled.pop(ZONE_CHANGE, None)
        self.ask_at = now + settings.change_poll_first

    def answer_missing(self, ref: str, over_at: datetime) -> datetime:
        """Note a change without an answer, and return when it can no longer take effect.

        The first time given is kept.
        """
        return self.decided_at.setdefault(ref, over_at)

    def answer_not_needed(self, ref: str) -> None:
        """Stop waiting for the answer to a change."""
        self.decided_at.pop(ref, None)

    def batch_accepted(self, change_id: str, now: datetime, settings: ZoneUnitSettings) -> None:
        """Schedule the first poll for a batch. Without a change id, it is complete."""
        self.ask_at = (self.ask_at or now + settings.change_poll_first) if change_id else now
        self.had_turn = False

    def settle(self, ref: str, names: frozenset[str]) -> None:
        """Note that a change of these names is complete."""
        self.settled[ref] = names
        self.decided_at.pop(ref, None)

    def note_duration(self, age: timedelta) -> None:
        """Note that a change was found complete after this time."""
        self.took = min(age, self.took or age)

    def keep_only(self, state: UnitState) -> None:
        """Forget the changes that are no longer stored."""
        refs = {change.ref for change in state.pending_record_set_changes}
        if state.pending_zone_change is not None:
            refs.add(ZONE_CHANGE)
        self.settled = {ref: names for ref, names in self.settled.items() if ref in refs}
        self.decided_at = {ref: at for ref, at in self.decided_at.items() if ref in refs}
