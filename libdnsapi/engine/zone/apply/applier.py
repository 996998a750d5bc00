"""Carries out a plan: finalizers, status, then the actions in order, then their results in the state."""

import asyncio
from collections.abc import Iterable
from contextlib import nullcontext
from dataclasses import replace
from functools import partial

from libdnsapi.engine.adapter import Service
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.apply.active_passive import change_active_record, change_receipt_pages, confirm_role
from libdnsapi.engine.zone.apply.inuse import UseKeeper
from libdnsapi.engine.zone.apply.live_checks import LiveChecks
from libdnsapi.engine.zone.apply.notices import ClaimEvents, ProgressLimit, outside_bulks
from libdnsapi.engine.zone.apply.submission import Submission
from libdnsapi.engine.zone.apply.tags import change_tags
from libdnsapi.engine.zone.apply.writes import LedgerWriter
from libdnsapi.engine.zone.apply.zone_calls import change_apex, change_network, create_zone, delete_zone
from libdnsapi.engine.zone.history.recorder import HistoryRecorder
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.actions import (
    ChangeActiveRecord,
    ChangeApex,
    ChangeNetwork,
    ChangeReceiptPages,
    ChangeTags,
    CreateProviderZone,
    DeleteProviderZone,
    Notice,
    Plan,
    ProviderCall,
    Release,
    StatusPlan,
    SubmitChanges,
)
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import PendingChange, UnitState
from libdnsapi.engine.zone.plan.sending.holds import items_of
from libdnsapi.engine.zone.plan.sending.pacing import answer_can_wait, batch_can_wait, is_bulk, status_can_wait
from libdnsapi.runtime.backoff import Random
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import KubernetesError, TooLargeError


class Applier:
    """Carries out the plans of one controller."""

    def __init__(  # noqa: PLR0913 — each is a part that it needs
        self,
        writer: LedgerWriter,
        live_checks: LiveChecks,
        keeper: UseKeeper,
        board: ClaimEvents,
        clock: Clock,
        random: Random,
        *,
        history: HistoryRecorder | None,
    ) -> None:
        """Create an applier for zone plans. Without `history`, its writes are not recorded in the zone's history."""
        self._writer = writer
        self._live_checks = live_checks
        self._keeper = keeper
        self._board = board
        self._progress = ProgressLimit()
        self._clock = clock
        self._random = random
        self._history = history

    async def apply(self, snapshot: ZoneSnapshot, plan: Plan, memory: ZoneMemory, service: Service | None) -> bool:
        """Carry out one plan. Return True if something was done, because then another round is due.

        If the live ledger no longer matches the plan, nothing is done, and the next round plans with the new data. A
        failed provider call is stored in `memory` and not raised. Raises KubernetesError if the ledger cannot be
        written; in that case nothing was sent without a stored intent.
        """
        if self._history is not None and not snapshot.unserved:
            self._history.planned(snapshot, plan)
        if not await self._live_checks.stand(snapshot, plan, memory):
            return True

        # A bulk needs requests for each of its slices. Until its intent is stored, an edit can still go first.
        batch = _find_batch(plan)
        if _give_way_to_edit(batch, memory):
            return True
        releases = any(isinstance(action, Release) for action in plan.actions)
        uses_provider = plan.writes_outside or plan.status.state.has_external
        if uses_provider and not releases:
            await self._hold(snapshot, plan)
        if _give_way_to_edit(batch, memory):
            return True

        if service is not None and batch is not None:
            wrote = await self._send(snapshot, plan, batch, memory, service)
        else:
            wrote = await self._write_and_act(snapshot, plan, memory, service)
        await self._release_empty(snapshot)
        if releases:
            return False
        return wrote or bool(plan.actions) or plan.again

    async def _write_and_act(
        self, snapshot: ZoneSnapshot, plan: Plan, memory: ZoneMemory, service: Service | None
    ) -> bool:
        """Write the status, carry out the actions, emit Events, then store the results.

        Return True if the status was written.
        """
        wrote = not status_can_wait(snapshot, plan) and await self._write_status(snapshot, plan)
        memory.state_stored(plan.status.state, snapshot.items)
        state, notices = await self._act(snapshot, plan, memory, service)
        self._post(snapshot, (*plan.notices, *notices))
        if state == plan.status.state:
            return wrote

        answered = replace(plan.status, state=state)
        if any(isinstance(action, DeleteProviderZone) for action in plan.actions):
            # Only this answer tells our own deletion from a zone that is hidden for a while.
            await self._store_answer(snapshot, plan.status, answered, memory)
        else:
            # Other answers may take an intent back. In memory, they would hide that intent when it is stored again.
            await self._writer.write_unit(snapshot, answered)
        return wrote

    async def _write_status(self, snapshot: ZoneSnapshot, plan: Plan) -> bool:
        """Write changed statuses, slices first. Return True if anything was written.

        The ZoneUnit's state may drop a finished change only after the slices show its result. If the ZoneUnit cannot be
        written, the Events about the slices are emitted now, because the next round sees no difference.

        A hold is stored first: after a crash, no RecordSet may say "held" while the guard has forgotten it.
        """
        if not set(plan.status.state.deletion_guard.held) <= set(snapshot.state.deletion_guard.held):
            await self._writer.write_unit(snapshot, _beside(plan.status, plan.status.state, _over(snapshot, plan)))
        wrote = await self._writer.write_slices(snapshot, plan.status)
        try:
            return await self._writer.write_unit(snapshot, plan.status) or wrote
        except KubernetesError:
            if wrote:
                self._post(snapshot, plan.notices)
            raise

    async def _send(
        self, snapshot: ZoneSnapshot, plan: Plan, batch: SubmitChanges, memory: ZoneMemory, service: Service
    ) -> bool:
        """Send a batch if the budgets still allow it. Otherwise do nothing, and the next round plans again."""
        if not service.reserve(batch.zone_id, sum(len(group.record_sets) for group in batch.batch)):
            return False
        if is_bulk(batch.batch):
            memory.ledger_cache.bulk_sent()
        try:
            await self._store_and_send(snapshot, plan, memory, service)
        finally:
            service.give_back(batch.zone_id)
        return True

    async def _store_and_send(self, snapshot: ZoneSnapshot, plan: Plan, memory: ZoneMemory, service: Service) -> None:
        """Store the intent, then send the batch and write the slices at the same time.

        Finished changes stay in the state until the slices show their results. If one half fails, its error is raised
        after both have ended. Events are emitted before that, because the next round sees no difference in what was
        written.
        """
        if self._history is not None:
            plan = self._history.stamped(snapshot, plan)
        over = _over(snapshot, plan)
        with_intent = _beside(plan.status, plan.status.state, over)
        try:
            await self._writer.write_unit(snapshot, with_intent)
        except TooLargeError:
            error = ServiceError(Failure.LEDGER_FULL, "the ZoneUnit is too large to store the change")
            memory.backoffs.writing.note(error, snapshot.now, snapshot.settings)
            return
        memory.state_stored(with_intent.state, snapshot.items)
        sent, written = await asyncio.gather(
            self._act(snapshot, plan, memory, service),
            self._writer.write_slices(snapshot, plan.status),
            return_exceptions=True,
        )
        self._post(snapshot, plan.notices)
        if isinstance(sent, BaseException):
            raise sent
        state, notices = sent
        self._post(snapshot, notices)
        if isinstance(written, BaseException):
            await self._store_answer(snapshot, with_intent, _beside(plan.status, state, over), memory)
            raise written
        if memory.ledger_cache.unplanned and answer_can_wait(with_intent.state, state):
            memory.ledger_cache.answer_deferred(with_intent.state, state)
        else:
            await self._store_answer(snapshot, with_intent, replace(plan.status, state=state), memory)

    async def _store_answer(
        self, snapshot: ZoneSnapshot, stored: StatusPlan, answered: StatusPlan, memory: ZoneMemory
    ) -> None:
        """Store the provider's answer. If that fails, the next round has it from memory."""
        try:
            await self._writer.write_unit(snapshot, answered)
        except KubernetesError:
            memory.ledger_cache.answer_deferred(stored.state, answered.state)
            raise

    def _post(self, snapshot: ZoneSnapshot, notices: Iterable[Notice]) -> None:
        for notice in self._progress.within(outside_bulks(notices), self._clock.now()):
            self._board.post(notice, snapshot.zone_key)

    async def _act(
        self, snapshot: ZoneSnapshot, plan: Plan, memory: ZoneMemory, service: Service | None
    ) -> tuple[UnitState, list[Notice]]:
        """Carry out the actions, records first. Return the state with the results, and the Events to emit."""
        state = plan.status.state
        notices: list[Notice] = []
        for action in sorted(plan.actions, key=lambda action: isinstance(action, ChangeNetwork | ChangeApex)):
            if isinstance(action, Release):
                await self._release(snapshot)
            elif service is not None:
                state, more = await self._perform(action, snapshot, state, memory, service)
                notices.extend(more)
        return state, notices

    async def _hold(self, snapshot: ZoneSnapshot, plan: Plan) -> None:
        """Before the first write to the provider, put finalizers on all objects that the cleanup will need."""
        await self._keeper.hold(snapshot)
        places = {snapshot.unit.key}
        for key, result in plan.status.items.items():
            if result.mark is not None:
                places.update(snapshot.items[key].places)
        for action in plan.actions:
            if isinstance(action, SubmitChanges):
                for item in items_of(action.batch, snapshot):
                    places.update(item.places)
        await self._writer.hold(snapshot, places)

    async def _release_empty(self, snapshot: ZoneSnapshot) -> None:
        """Remove our finalizer from slices that are being deleted and contain no items."""
        keys = []
        for ledger_object in snapshot.objects.values():
            empty = not ledger_object.items and not ledger_object.foreign
            if ledger_object.deleting and ledger_object.held and empty and ledger_object.key != snapshot.unit.key:
                keys.append(ledger_object.key)
        await self._writer.release_slices(keys)

    async def _may_write(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> bool:
        try:
            return await confirm_role(memory, service, self._clock, snapshot.settings)
        except ServiceError as error:
            memory.content.active_record.doubt()
            memory.backoffs.reading.note(error, self._clock.now(), snapshot.settings)
            return False

    async def _perform(
        self, action: ProviderCall, snapshot: ZoneSnapshot, state: UnitState, memory: ZoneMemory, service: Service
    ) -> tuple[UnitState, list[Notice]]:
        may_write = partial(self._may_write, snapshot, memory, service)
        match action:
            case CreateProviderZone():
                return await create_zone(action, snapshot, state, memory, service, self._random)
            case ChangeTags():
                return await change_tags(action, snapshot, state, memory, service, may_write)
            case ChangeNetwork():
                return await change_network(action, snapshot, state, memory, service, may_write), []
            case ChangeApex():
                current = replace(snapshot, now=self._clock.now())
                return await change_apex(action, current, state, memory, service, may_write)
            case ChangeActiveRecord():
                if await may_write():
                    await change_active_record(action, snapshot, memory, service)
                return state, []
            case ChangeReceiptPages():
                await change_receipt_pages(action, snapshot, memory, service, may_write)
                return state, []
            case SubmitChanges():
                return await self._submit(action, snapshot, state, memory, service)
            case DeleteProviderZone():
                return await delete_zone(action, snapshot, state, memory, service, may_write)

    async def _release(self, snapshot: ZoneSnapshot) -> None:
        """Store the history, then remove our finalizers. Once the ledger is gone, lost entries cannot be noticed."""
        if self._history is not None:
            await self._history.flush(snapshot.unit.key)
        await self._writer.release(snapshot)

    async def _submit(
        self, action: SubmitChanges, snapshot: ZoneSnapshot, state: UnitState, memory: ZoneMemory, service: Service
    ) -> tuple[UnitState, list[Notice]]:
        submission = Submission(
            action, memory, snapshot.settings, snapshot.dialect, snapshot.now, self._clock, items=snapshot.items
        )
        with self._history.recording(snapshot, submission.calls) if self._history else nullcontext():
            return await submission.run(service, state), submission.notices


def _find_batch(plan: Plan) -> SubmitChanges | None:
    return next((action for action in plan.actions if isinstance(action, SubmitChanges)), None)


def _give_way_to_edit(batch: SubmitChanges | None, memory: ZoneMemory) -> bool:
    """Put off a bulk if an edit has arrived since it was planned. Return True if it was put off."""
    if batch is None or not batch_can_wait(batch.batch):
        return False
    return memory.ledger_cache.give_way()


def _over(snapshot: ZoneSnapshot, plan: Plan) -> tuple[PendingChange, ...]:
    """Return the finished changes that the plan removes from the ZoneUnit's stored state.

    Until the items' status is written, only they prove ownership.
    """
    kept = plan.status.state.pending_record_set_changes
    return tuple(change for change in snapshot.state.pending_record_set_changes if change not in kept)


def _beside(status: StatusPlan, state: UnitState, over: tuple[PendingChange, ...]) -> StatusPlan:
    """Return the status with these finished changes added back to its state."""
    return replace(status, state=state.with_changes((*over, *state.pending_record_set_changes)))
