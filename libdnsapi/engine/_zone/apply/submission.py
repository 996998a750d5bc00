"""Sends a batch whose intent is already stored, and handles the answer.

If the provider refuses the batch, the wrong record sets are removed and the rest is sent again. The stored intent
covers these further calls, so they need no write to the ledger. After a call without an answer, nothing more is sent
until the names have been read. With `Traits.bulk`, that is so after each failure.
"""

from collections import deque
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.apply.active_passive import confirm_role
from libdnsapi.engine._zone.apply.rejections import after_put_backs, note_refused_change
from libdnsapi.engine._zone.memory.zone import ZoneMemory
from libdnsapi.engine._zone.model.actions import Notice, SubmitChanges
from libdnsapi.engine._zone.model.capacity import count_growth, needs_room
from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.marker_survey import is_marker
from libdnsapi.engine._zone.model.state import Answer, PendingChange, Stage, UnitState
from libdnsapi.engine._zone.plan.evidence.fingerprints import with_ids
from libdnsapi.engine._zone.plan.evidence.markers import marker_at
from libdnsapi.engine._zone.plan.evidence.stored_changes import without_replaced
from libdnsapi.engine._zone.plan.names.dnssec_delegations import without_orphans
from libdnsapi.engine._zone.plan.sending.choice import intent
from libdnsapi.engine._zone.plan.sending.deletions import counted, unconfirmed
from libdnsapi.engine._zone.plan.sending.refused_batches import (
    Isolation,
    all_wait,
    denied,
    give_up,
    is_denied,
    isolate,
    over_quota,
)
from libdnsapi.engine._zone.plan.sending.unanswered_deletions import after_call
from libdnsapi.engine._zone.plan.sending.written import Call, event_sentences, set_changes
from libdnsapi.engine.adapter import Completed, Dialect, Guard, Priority, Service
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.engine.failures import consequence
from libdnsapi.engine.zone_settings import ZoneUnitSettings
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
    items: Mapping[ObjectKey, Item] = field(default_factory=dict, kw_only=True)
    """The unit's items, for Events."""
    calls: list[Call] = field(default_factory=list, kw_only=True)
    """The calls that changed something, or may have."""

    async def run(self, service: Service, state: UnitState) -> UnitState:
        """Send everything that can be sent. Return the state with the changes that are pending now."""
        ref = intent(self.action.batch, self.now).ref
        others = [change for change in state.pending_record_set_changes if change.ref != ref]
        atomic = self.dialect.traits.atomic
        is_one_call = atomic or self.dialect.traits.bulk
        queue = deque[Batch]([self.action.batch] if is_one_call else [(group,) for group in self.action.batch])
        self.memory.batch_sent((group.name for group in self.action.batch), self.now)
        while queue and self._is_young() and await self._send(queue.popleft(), queue, service, state):
            if queue and not await self._may_go_on(queue[0], service):
                for batch in queue if atomic else ():
                    self._note_all(all_wait(batch, (), self.dialect))
                break
        self._follow_targets()
        removals = unconfirmed(self.accepted, state.deletion_guard)
        guard = counted(state.deletion_guard, self.now, removals, self.action.managed)
        unanswered = [group for call in self.calls if not call.confirmed for group in call.batch]
        guard = after_call(guard, self.accepted, unanswered, self.now)
        for answer, groups in ((Answer.REFUSED_AFTER_A_PART, self.partly), (Answer.COMPLETE, self.answered)):
            if groups:
                self.sent.append(self._change(groups, answer.value))
        if self.dialect.traits.reads_pending:
            others = without_replaced(others, self.sent)
        return state.with_changes((*others, *self.sent)).model_copy(update={"deletion_guard": guard})

    def _follow_targets(self) -> None:
        """Schedule a read of aliases whose targets we deleted, and a retry of refused ones whose targets we created."""
        changes = [(change, call) for call in self.calls for group in call.batch for change in set_changes(group)]
        deleted = {change.key.name for change, _ in changes if change.new is None}
        self.memory.content.names_in_doubt(item.name for item in self._aliases_to(deleted, self.items.values()))
        created = {change.key.name for change, call in changes if change.old is None and call.confirmed}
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

    async def _as_read(self, batch: Batch, service: Service) -> Batch:
        """Return the part of the batch that can be sent.

        Markers, and names that the provider's guard does not protect, are read right before the change. If they have
        changed since the plan, the change is left out and gets a new decision.
        """
        is_guarded = self.dialect.traits.guard is Guard.CONTENT
        unguarded = {group.name for group in batch if not is_guarded or _begins_group(group)}
        markers = {marker for group in batch for marker in group.markers}
        names = unguarded.union(marker.key.name for marker in markers)
        if not names:
            return batch
        size = len(self.memory.content.records or ()) if is_guarded else len(names)
        if self.memory.content.lists is None:
            found = await service.look_up(self.action.zone_id, names, size, lambda: True, Priority.USER)
        else:
            found = await self.memory.content.lists.before_write(service, self.action.zone_id, names)
        changed = {marker for marker in markers if marker_at(marker.key, found) != marker}
        fresh = tuple(
            group
            for group in batch
            if changed.isdisjoint(group.markers)
            and (group.name not in unguarded or set(found.get(group.name, ())) == {*group.before, *group.beside})
        )
        self.memory.content.names_in_doubt(unguarded - {group.name for group in fresh})
        self.memory.content.names_in_doubt(marker.key.name for marker in changed)
        return fresh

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
            batch = await self._as_read(without_orphans(batch), service)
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
            if consequence(error).maybe_applied or (self._may_be_partly_applied(error) and not error.wrote_nothing):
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
        if not error.wrote_nothing:
            self._note_partly(batch, error)
        return True

    def _may_be_partly_applied(self, error: ServiceError) -> bool:
        traits = self.dialect.traits
        is_refusal = error.failure in _REFUSALS and not is_denied(error)
        has_begun = traits.bulk or error.wrote_a_part
        return not traits.atomic and (is_refusal or (has_begun and not consequence(error).maybe_applied))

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
        note = (
            f"{f'Change {change_id}' if change_id else 'A change'} was submitted to {words.zone} {self.action.zone_id}."
        )
        for group in batch:
            contents = event_sentences(group, self.items, self.dialect)
            for key in (affected.key for affected in group.affected if not is_marker(affected.key)):
                text = note + contents.get(key, "")
                self.notices.append(
                    Notice(
                        "RecordSet", key, f"{words.event}RecordSetChangeSubmitted", text, words.change, progress=True
                    )
                )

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
        if batch and consequence(error).maybe_applied:
            self.sent.append(intent(batch, self.now))
        self.memory.backoffs.writing.note(error, self.now, self.settings)
        return False

    def _bulk_failed(self, batch: Batch, error: ServiceError) -> None:
        """Note which record sets may have failed a batch. The next round reads the result and sends the rest."""
        now, names = self.clock.now(), {group.name for group in batch}
        if not error.wrote_nothing:
            self._note_partly(batch, error)
        if consequence(error).maybe_applied:  # slow lists may have made the call much later than its intent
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
        queue.extendleft(reversed(isolation.batches))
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


def _begins_group(group: ChangeGroup) -> bool:
    """Return True if a change creates the first record sets with set identifiers at a name and type.

    The provider's conditional writes do not notice if somebody else has created such a group since our last read.
    """
    known = {record_set.key.type for record_set in (*group.before, *group.beside)}
    return any(record_set.key.set_identifier and record_set.key.type not in known for record_set in group.after)
