"""Sends a batch whose intent is already stored, and handles the answer.

If the provider refuses the batch, the wrong record sets are removed and the rest is sent again. The stored intent
covers these further calls, so they need no write to the ledger. After a call without an answer, nothing more is sent
until the names have been read. With `Traits.bulk`, that is so after each failure.
"""

from collections import deque
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from itertools import chain

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Completed, Dialect, Service
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.engine.failures import consequence_of
from libdnsapi.engine.zone.apply.active_passive import confirm_role
from libdnsapi.engine.zone.apply.last_read import select_unchanged
from libdnsapi.engine.zone.apply.rejections import after_put_backs, note_refused_change
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.actions import Notice, SubmitChanges
from libdnsapi.engine.zone.model.capacity import count_growth, needs_room
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_survey import is_marker
from libdnsapi.engine.zone.model.state import Answer, DeletionGuard, PendingChange, Stage, UnitState
from libdnsapi.engine.zone.plan.evidence.fingerprints import with_ids
from libdnsapi.engine.zone.plan.evidence.stored_changes import without_replaced
from libdnsapi.engine.zone.plan.names.dnssec_delegations import without_orphans
from libdnsapi.engine.zone.plan.sending.choice import intent
from libdnsapi.engine.zone.plan.sending.deletions import counted, unconfirmed
from libdnsapi.engine.zone.plan.sending.refused_batches import (
    Isolation,
    all_wait,
    denied,
    give_up,
    is_denied,
    isolate,
    leave_out_stale_names,
    over_quota,
)
from libdnsapi.engine.zone.plan.sending.unanswered_deletions import after_call
from libdnsapi.engine.zone.plan.sending.written import Call, event_sentences, set_changes
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.clock import Clock

SHORTEST = timedelta(milliseconds=10)
LATEST = timedelta(seconds=10)
"""How long after the intent was stored the parts of a refused batch may still be sent.

Another process that finds the intent relies on this.
"""
MAX_REFUSALS = 30
"""After this number of refused calls in one submission, the remaining refused batches wait."""
MAX_DENIALS = 10
"""After this number of denied calls without a success, the rest waits, if at least one denied part has been found."""
_REFUSALS = frozenset(
    {
        Failure.BATCH_REFUSED,
        Failure.INVALID_REQUEST,
        Failure.LIMIT_EXCEEDED,
    }
)
Batch = tuple[ChangeGroup, ...]


@dataclass(slots=True)
class Submission:
    """Sends one batch to the provider, and collects the results."""

    action: SubmitChanges
    memory: ZoneMemory
    settings: ZoneUnitSettings
    dialect: Dialect
    now: datetime
    clock: Clock
    sent: list[PendingChange] = field(default_factory=list)
    notices: list[Notice] = field(default_factory=list)
    accepted: list[ChangeGroup] = field(default_factory=list)
    answered: list[ChangeGroup] = field(default_factory=list)
    """Changes that were complete when the provider answered."""
    partly: list[ChangeGroup] = field(default_factory=list)
    """Refused changes that may have been applied in part."""
    refusals: int = 0
    denied_alone: bool = False
    """True if the provider denied a part that was sent alone."""
    items: Mapping[ObjectKey, Item] = field(kw_only=True)
    """The unit's items, for Events."""
    calls: list[Call] = field(default_factory=list, kw_only=True)
    """The calls that changed something, or may have."""

    async def run(self, service: Service, state: UnitState) -> UnitState:
        """Send everything that can be sent. Return the state with the changes that are pending now."""
        self.memory.batch_sent((group.name for group in self.action.batch), self.now)
        await self._send_all(service, state)
        self._follow_targets()
        guard = self._count_deletions(state.deletion_guard)

        if self.partly:
            self.sent.append(self._change(self.partly, Answer.REFUSED_AFTER_A_PART.value))
        if self.answered:
            self.sent.append(self._change(self.answered, Answer.COMPLETE.value))
        # What was really sent takes the place of the stored intent.
        ref = intent(self.action.batch, self.now).ref
        others = [change for change in state.pending_record_set_changes if change.ref != ref]
        if self.dialect.traits.reads_pending:
            others = without_replaced(others, self.sent)
        return state.with_changes((*others, *self.sent)).model_copy(update={"deletion_guard": guard})

    async def _send_all(self, service: Service, state: UnitState) -> None:
        """Make calls until nothing is left, a failure ends the submission, or the intent is too old."""
        traits = self.dialect.traits
        if traits.atomic or traits.bulk:
            queue = deque[Batch]([self.action.batch])
        else:
            queue = deque[Batch]((group,) for group in self.action.batch)

        while queue and self._is_young():
            if not await self._send(queue.popleft(), queue, service, state):
                return
            if queue and not await self._may_go_on(queue[0], service):
                if traits.atomic:  # the queue then has only parts of a refused batch
                    for batch in queue:
                        self._note_all(all_wait(batch, (), self.dialect))
                return

    def _count_deletions(self, guard: DeletionGuard) -> DeletionGuard:
        """Return the deletion guard with the deletions that the provider has accepted, or may have applied."""
        guard = counted(guard, self.now, unconfirmed(self.accepted, guard), self.action.managed)
        unanswered: list[ChangeGroup] = []
        for call in self.calls:
            if not call.confirmed:
                unanswered.extend(call.batch)
        return after_call(guard, self.accepted, unanswered, self.now)

    def _follow_targets(self) -> None:
        """Schedule a read of aliases whose targets we deleted, and a retry of refused ones whose targets we created."""
        deleted = set()
        created = set()
        for call in self.calls:
            for change in chain.from_iterable(map(set_changes, call.batch)):
                if change.new is None:
                    deleted.add(change.key.name)
                if change.old is None and call.confirmed:
                    created.add(change.key.name)
        self.memory.content.names_in_doubt(item.name for item in self._aliases_to(deleted, self.items.values()))

        rejections = self.memory.attempts.rejections()
        waiting = [self.items[key] for key, rejection in rejections.items() if rejection.retry_at and key in self.items]
        for item in self._aliases_to(created, waiting):
            self.memory.attempts.item_refused(item.key, replace(rejections[item.key], retry_at=self.calls[0].time))

    def _aliases_to(self, names: Collection[str], items: Iterable[Item]) -> Iterator[Item]:
        """Yield the items that refer to one of these names."""
        for item in items if names else ():
            desired = item.desired
            if desired and not desired.values and any(name in names for name in self.dialect.targets(desired)):
                yield item

    def _change(self, groups: Sequence[ChangeGroup], change_id: str) -> PendingChange:
        return intent(groups, self.now).model_copy(update={"id": change_id, "status": Stage.PENDING})

    async def _may_go_on(self, batch: Batch, service: Service) -> bool:
        """Wait until the budgets allow the next part of a refused batch. Return False if its intent becomes too old."""
        changes = sum(len(group.record_sets) for group in batch)
        while not service.reserve(self.action.zone_id, changes):
            wait = service.allowance(self.action.zone_id, changes).wait
            if self.clock.now() + wait - self.now >= LATEST:
                return False
            await self.clock.sleep(max(wait, SHORTEST))
        return self._is_young()

    def _is_young(self) -> bool:
        return self.clock.now() - self.now < LATEST

    async def _send(self, batch: Batch, queue: deque[Batch], service: Service, state: UnitState) -> bool:
        """Send one batch. Return True if the submission can continue."""
        try:
            batch = without_orphans(batch)
            batch = await select_unchanged(batch, self.action.zone_id, self.memory.content, service, self.dialect)
            if batch and not await confirm_role(self.memory, service, self.clock, self.settings):
                return False
        except ServiceError as error:
            return self._failed((), error, queue)
        if not batch:
            return True
        began = self.clock.now()
        self.memory.call_began(batch)
        try:
            change_id = await service.submit(self.action.zone_id, [group.change for group in batch])
        except ServiceError as error:
            if consequence_of(error).maybe_applied or self._may_be_partly_applied(error):
                self.calls.append(Call(began, batch, confirmed=False))
            return not self._note_full_zone(batch, error, state) and self._failed(batch, error, queue)
        self.calls.append(Call(began, batch, confirmed=True))
        self._accepted(batch, change_id)
        return True

    def _note_full_zone(self, batch: Batch, error: ServiceError, state: UnitState) -> bool:
        """Return True if a batch failed for lack of room. No record is at fault, and the next plan sends what fits."""
        growing = [part for group in batch if needs_room(group, state, self.dialect) for part in group.parts]
        if not (growing and error.zone_is_full and error.failure is Failure.LIMIT_EXCEEDED):
            return False
        self.memory.attempts.note_full_zone(self.clock.now(), was_trial=len(growing) == 1)
        self._note_partly(batch, error)
        return True

    def _may_be_partly_applied(self, error: ServiceError) -> bool:
        if error.wrote_nothing:
            return False  # Or else a stranger's equal record, for which the call was refused, would count as ours.
        traits = self.dialect.traits
        is_refusal = error.failure in _REFUSALS and not is_denied(error)
        has_begun = traits.bulk or error.wrote_a_part
        return not traits.atomic and (is_refusal or (has_begun and not consequence_of(error).maybe_applied))

    def _accepted(self, batch: Batch, change_id: str) -> None:
        if isinstance(change_id, Completed):
            batch = tuple(with_ids(group, change_id) for group in batch)
        if change_id:
            self.sent.append(self._change(batch, change_id))
        else:
            self.answered.extend(batch)
        undone = after_put_backs(batch, self.memory, self.now)
        self.memory.batch_accepted(batch, change_id, self.now, self.settings)
        self.memory.attempts.note_growth(count_growth(group, self.dialect) for group in batch)
        for key, rejection in undone.items():
            self.memory.attempts.item_refused(key, rejection)
        if self.dialect.traits.reads_pending:
            self.memory.content.batch_listed(batch)
        self.accepted.extend(batch)
        words = self.dialect.words
        subject = f"Change {change_id}" if change_id else "A change"
        note = f"{subject} was submitted to {words.zone} {self.action.zone_id}."
        for group in batch:
            contents = event_sentences(group, self.items, self.dialect)
            keys = [affected.key for affected in group.affected if not is_marker(affected.key)]
            for key in keys:
                text = note + contents.get(key, "")
                notice = Notice(
                    "RecordSet", key, f"{words.event}RecordSetChangeSubmitted", text, words.change, progress=True
                )
                self.notices.append(notice)

    def _failed(self, batch: Batch, error: ServiceError, queue: deque[Batch]) -> bool:
        if batch and self.dialect.traits.bulk and not self.dialect.traits.atomic:
            self._bulk_failed(batch, error)
            if error.failure in _REFUSALS or is_denied(error):
                return False
        elif batch and (error.failure in _REFUSALS or is_denied(error)):
            return self._refused(batch, error, queue)
        else:
            self._note_partly(batch, error)
        if error.failure is Failure.NO_SUCH_ZONE:
            self.memory.lookup.zone_in_doubt()
            return False
        if batch and consequence_of(error).maybe_applied:
            self.sent.append(intent(batch, self.now))
        self.memory.backoffs.writing.note(error, self.now, self.settings)
        return False

    def _bulk_failed(self, batch: Batch, error: ServiceError) -> None:
        """Note which record sets may have failed a batch. The next round reads the result and sends the rest."""
        now, names = self.clock.now(), {group.name for group in batch}
        self._note_partly(batch, error)
        if consequence_of(error).maybe_applied:  # slow lists may have made the call much later than its intent
            self.memory.polling.answer_missing(intent(batch, self.now).ref, now + self.settings.unconfirmed_wait)
        named = [refusal for refusal in error.refusals if refusal.name in names]
        if named and (isolation := isolate(batch, named, self.dialect)).offences:
            self._note_all(isolation)
        elif error.failure in _REFUSALS or is_denied(error) or error.failure is Failure.UNKNOWN_OUTCOME:
            self.memory.attempts.bulk_failed(batch, error, now, self.settings)

    def _note_partly(self, batch: Batch, error: ServiceError) -> None:
        if self._may_be_partly_applied(error):
            self.partly.extend(batch)
            self.memory.content.names_changed(group.name for group in batch)

    def _refused(self, batch: Batch, error: ServiceError, queue: deque[Batch]) -> bool:
        self.refusals += 1
        self._note_partly(batch, error)
        isolation = self._isolation(batch, error, queue)
        self._note_all(over_quota(isolation) if error.failure is Failure.LIMIT_EXCEEDED else isolation)
        remaining = leave_out_stale_names((*isolation.batches, *queue), isolation.offences)
        queue.clear()
        queue.extend(remaining)
        return not (error.wrote_a_part and batch[0].bound)  # the name may be empty, so it is read first

    def _note_all(self, isolation: Isolation) -> None:
        for refused_change in isolation.offences:
            note_refused_change(refused_change, self.memory, self.now, self.settings)

    def _isolation(self, batch: Batch, error: ServiceError, queue: deque[Batch]) -> Isolation:
        """Return which groups to remove from a refused batch, and what to send next.

        The provider may deny these credentials some names, or all of them.
        """
        if is_denied(error):
            return denied(self._denial(batch, queue), error)
        if self.refusals > MAX_REFUSALS:
            return give_up(batch, error.refusals, self.dialect)
        return isolate(batch, error.refusals or (Refusal("", "", Cause.OTHER, error.message),), self.dialect)

    def _denial(self, batch: Batch, queue: deque[Batch]) -> Isolation:
        """Bisect a batch that the credentials do not permit. After finding a denied part, try the furthest part.

        Each submission therefore finds at least one denied record set, and a block of denied ones does not delay the
        others.
        """
        found = isolate(batch, (), self.dialect) if self.refusals <= MAX_REFUSALS else all_wait(batch, (), self.dialect)
        self.denied_alone |= not found.batches
        if not self.accepted and self.denied_alone and self.refusals >= MAX_DENIALS:
            waiting = [group for other in (*found.batches, *queue) for group in other]
            queue.clear()
            return Isolation((*found.offences, *all_wait(waiting, (), self.dialect).offences), ())
        if not self.accepted and not found.batches:
            queue.rotate()
        return found
