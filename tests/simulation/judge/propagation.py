"""Promise 6 while changes propagate: nothing is reported as done before the newest change of its record set is."""

from collections.abc import Iterator
from math import inf

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import PREPARATION, Claim, Document, Objects, condition
from tests.simulation.judge.ownership import content
from tests.simulation.judge.writes import Finding, KeyWrite
from tests.simulation.world.records import at

USUAL = 60
"""Seconds in which a change usually reaches all name servers."""


class Propagation:
    """Nobody can ask about a change whose answer was lost. If a read shows it, it gets the usual time."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._newest: dict[tuple[str, ...], KeyWrite] = {}
        self._applied_at: dict[tuple[str, ...], float] = {}
        self._stored: set[str] = set()
        self._reported: dict[Claim, object] = {}

    def written(self, part: KeyWrite) -> None:
        self._newest[part.key], self._applied_at[part.key] = part, self._objects.now

    def zone_gone(self) -> None:
        self._newest.clear()

    def stored(self, changes: list[Document]) -> None:
        self._stored.update(each["id"] for each in changes)

    def entry_changed(self, claim: Claim, entry: Document) -> Iterator[Finding]:
        """Look at an entry in the ledger when it begins to say that its item is done."""
        said = condition(entry, "Programmed")
        is_deleted = bool(entry.get("deletionCompleted"))
        done = "deleted" if is_deleted else said["status"] == "True" and said["observedGeneration"]
        if not entry or done == self._reported.get(claim):
            return
        self._reported[claim] = done
        part = self._newest.get(claim.key)
        # A RecordSet that came after another one's write, and never had the record, leaves nothing pending.
        if is_deleted and part and part.added and claim.placed_at > part.write.sent_at and not claim.was_programmed:
            return
        if done and part and not claim.is_passive and self._is_pending(part):
            is_about_it = not part.added if is_deleted else content(part.added) in claim.contents
            is_just_sent = part.write.sent_at >= self._objects.now - PREPARATION
            if is_about_it or not Excuse.REPORT_AFTER_NEXT_CALL.covers(is_just_sent):
                state = "deleted" if is_deleted else "Programmed"
                yield "The status is true", f"{claim} is {state}, but the newest change of {claim.key} is pending"

    def _is_pending(self, part: KeyWrite) -> bool:
        write, network, now = part.write, self._objects.network, self._objects.now
        is_answered = str(write.in_sync_at) in self._stored or network.worked(write.sent_at, now)
        is_in_ledger = any(claim.gone_at == inf and claim.retains_since == inf for claim in part.writers or part.owners)
        is_shown = at(part.ownership.shown, part.key) == at(write.after, part.key)
        claims = (*self._objects.at(part.key.name), *self._objects.former)
        may_be_retained = any(each.key == part.key and each.retains_since < inf for each in claims)
        must_wait = is_shown and not may_be_retained and now < self._applied_at[part.key] + USUAL
        is_unknown = not (is_answered or must_wait) or now <= network.late_until + 1
        return now < write.in_sync_at and is_in_ledger and not Excuse.PROPAGATES_UNANSWERED.covers(is_unknown)
