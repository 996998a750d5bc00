"""How far a write has come. All transitions are here. Pure.

The phase is computed in each plan and never stored: one plan may take several steps, and an old read may take one back.

A change is *over* when its name was read after its end. It ends when the provider calls it complete, or, without an
answer, when the call can no longer arrive (`unconfirmed_wait`). Until then nothing more is sent for the record set.
If changes propagate, a read can stand in for the answer (`lost_answers`); the write is then pending again.
"""

from dataclasses import dataclass, replace
from enum import Enum, auto

from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import NOTHING, UNKNOWN, Answer, PendingChange
from libdnsapi.engine.zone.plan.evidence import fingerprints


class Phase(Enum):
    """How far one stored change of a record set has come."""

    UNANSWERED = auto()
    """The intent is stored, and the call may still arrive."""
    PENDING = auto()
    """The provider has answered, but the write has not finished."""
    LISTED = auto()
    """The write is pending, and reads already show it. The next change may follow."""
    LAGGING = auto()
    """The write was accepted and has finished, but reads still show the earlier state."""
    APPLIED = auto()
    """The provider accepted the write, and the write has finished."""
    UNPROVEN = auto()
    """The write ended unconfirmed. It proves ownership only of its own content, and is repeated if that is missing."""
    IGNORED = auto()
    """The provider accepted the write but did not apply it. It proves ownership only of its own content."""


OPEN = frozenset({Phase.UNANSWERED, Phase.PENDING, Phase.LISTED, Phase.LAGGING})
"""The phases of a write in which its item is neither Programmed nor deleted."""
CERTAIN = frozenset({Phase.LISTED, Phase.APPLIED})
"""The phases in which a write counts as applied."""


@dataclass(frozen=True, slots=True)
class Write:
    """One item's part of a stored change. `content` is the digest of what it writes, or "" if it deletes."""

    change: PendingChange
    content: str
    phase: Phase
    prints: frozenset[bytes] = frozenset()
    """The fingerprints of the old and the new content. Set once the write has finished."""
    may_appear: bool = False
    """True if the write has finished and may still appear in reads. Such a write stays in the ledger."""
    shows_values: bool = False
    """With `Traits.adjusts_ttl`: True if reads show the written values, perhaps with another TTL."""

    @property
    def deletes(self) -> bool:
        """True if the item has no record set afterwards."""
        return not self.content


@dataclass(frozen=True, slots=True)
class Progress:
    """Derives the phases of one item's writes from the last read."""

    item: Item
    observed: RecordSet | None
    snapshot: ZoneSnapshot
    observation: Observation

    def of(self, change: PendingChange, *, is_last: bool) -> Write:
        """Return the item's write within a stored change. Reads can confirm only the item's last write."""
        stored = change.contents[self.item.hash]
        dialect = self.snapshot.dialect
        # Older format: UNKNOWN stands for a change that was stored with names only, as other implementations do.
        content = {NOTHING: "", UNKNOWN: self.item.digest}.get(stored, stored.hex())
        if change.ref not in self.observation.settled:
            return Write(change, content, self._until_over(change, content))
        is_proven = change.answer.accepts and (is_last or not dialect.traits.best_effort)
        prints = fingerprints.stored(change, self.item, content, dialect)
        write = Write(change, content, Phase.APPLIED if is_proven else Phase.UNPROVEN, prints)
        if is_last and self._shows_earlier_state(content, prints):
            return self._not_shown(write)
        return replace(write, shows_values=True) if is_last and self._shows_values(write) else write

    def _until_over(self, change: PendingChange, content: str) -> Phase:
        if change.answer is Answer.NONE:
            return Phase.UNANSWERED
        if not self.snapshot.dialect.traits.reads_pending or not change.answer.accepts:
            return Phase.PENDING
        is_missing = self._shows_earlier_state(content, change.fingerprints_of(self.item.hash))
        return Phase.PENDING if is_missing and not self._seems_altered() else Phase.LISTED

    def _not_shown(self, write: Write) -> Write:
        is_ignored = self._is_ignored(write.change)
        is_given_up = is_ignored or self._seems_altered()
        write = replace(write, may_appear=self._may_appear(write.change, is_given_up=is_given_up))
        if is_ignored:
            return replace(write, phase=Phase.IGNORED)
        is_awaited = write.phase is Phase.APPLIED and write.may_appear and not is_given_up
        return replace(write, phase=Phase.LAGGING) if is_awaited else write

    def _is_ignored(self, change: PendingChange) -> bool:
        """Return True if we stop waiting for a change that the provider has accepted but does not show.

        A deleted item waits for its creation as long as reads can lag. Nobody would remove a record that appears later.
        """
        if not self.snapshot.dialect.traits.best_effort or not change.answer.accepts:
            return False
        age = abs(self.snapshot.now - change.submitted_at)
        settings = self.snapshot.settings
        if self.item.leaving and self.observed is None:
            return age >= settings.read_lag
        return age >= settings.unconfirmed_wait or self._is_repeat()

    def _is_repeat(self) -> bool:
        return self.item.key in (self.observation.repeats or ())

    def _seems_altered(self) -> bool:
        """Return True if the provider seems to alter our writes: it showed other content after the last one too.

        Lagging reads look the same.
        """
        is_there = self.item.facts.mark is not None and self.observed is not None
        return is_there and self._is_repeat() and not self.snapshot.dialect.traits.best_effort

    def _may_appear(self, change: PendingChange, *, is_given_up: bool) -> bool:
        """Return True if reads may still lag behind a change.

        A change that nobody waits for is not read again and again, so only a comparison can end that time.
        """
        read_at = self.observation.compared_at
        lag = self.snapshot.settings.read_lag
        is_unread = is_given_up and read_at is not None and read_at < change.submitted_at + lag
        return is_unread or abs(self.snapshot.now - change.submitted_at) < lag

    def _shows_earlier_state(self, content: str, prints: frozenset[bytes]) -> bool:
        """Return True if reads show the state before a change. Any other content is somebody else's later edit."""
        observed = self.observed
        dialect = self.snapshot.dialect
        if observed is None:
            return bool(content)
        if dialect.traits.adjusts_ttl and fingerprints.has_written_values(observed, prints, dialect):
            return False
        if not content and fingerprints.has_old_values(observed, prints, dialect):
            return True
        digest = dialect.digest(observed)
        if not prints or digest == content:
            return False

        # Reads can lag behind several changes. The mark has the content from before the first, but not its ids.
        mark = self.item.facts.mark
        is_as_marked = mark is not None and mark.digest == digest and not fingerprints.has_ids(observed)
        return is_as_marked or fingerprints.is_before(observed, prints, dialect)

    def _shows_values(self, write: Write) -> bool:
        """Return True if a provider that adjusts TTLs has applied a write.

        If only the TTL changed, a read cannot prove that, so the provider must have accepted the write.
        """
        observed = self.observed
        dialect = self.snapshot.dialect
        if observed is None or not dialect.traits.adjusts_ttl:
            return False
        is_new = write.change.answer.accepts or fingerprints.replaced(dialect.digest(observed)) not in write.prints
        return is_new and fingerprints.has_written_values(observed, write.prints, dialect)
