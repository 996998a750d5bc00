"""Writes the provider's part of the ledger: its status and our finalizer."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from functools import partial

from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.budget.pacing_limits import CONCURRENT_WRITES
from libdnsapi.engine.zone.gather.stores import Stores
from libdnsapi.engine.zone.model.actions import StatusPlan
from libdnsapi.engine.zone.model.items import LedgerObject
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.render import slice_status, unit_status
from libdnsapi.engine.zone.plan.sending.pacing import generation_can_wait
from libdnsapi.ledger.ledgers import Ledgers
from libdnsapi.runtime.errors import NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes


class LedgerWriter:
    """Writes the status and finalizers of ZoneUnits and slices."""

    def __init__(self, kubernetes: Kubernetes, stores: Stores, finalizer: str) -> None:
        """Create a writer for ZoneUnits and slices. `finalizer` is our finalizer on these objects."""
        self._finalizer = finalizer
        self._ledgers = Ledgers(kubernetes, stores.units, stores.slices)

    async def write_slices(self, snapshot: ZoneSnapshot, plan: StatusPlan) -> bool:
        """Write the changed statuses of slices, a few at a time. After all tries, raise the first error.

        A slice with only minor changes is not written yet, and neither is a slice of a bulk. A slice that is
        written gets all its changes.
        """
        slices = _select_due_slices(snapshot, plan)
        return await _write_all(partial(self._write_slice, ledger_slice, plan, snapshot) for ledger_slice in slices)

    async def write_unit(self, snapshot: ZoneSnapshot, plan: StatusPlan) -> bool:
        """Write the ZoneUnit's status if it differs."""
        generation = snapshot.objects[snapshot.unit.key].generation

        def render(unit: ZoneUnit) -> JsonObject:
            return unit_status(unit, plan, generation, snapshot.now)

        return await self._ledgers.units.report(snapshot.unit.key, render, snapshot.unit.metadata.uid)

    async def _write_slice(self, ledger_object: LedgerObject, plan: StatusPlan, snapshot: ZoneSnapshot) -> bool:
        # What this plan drops is still stored until the ZoneUnit is written.
        changes = (*snapshot.state.pending_record_set_changes, *plan.state.pending_record_set_changes)

        def render(live: ZoneUnitSlice) -> JsonObject:
            return slice_status(live, plan.items, ledger_object.generation, snapshot.now, changes)

        try:
            return await self._ledgers.slices.report(ledger_object.key, render)
        except NotFoundError:
            return False

    async def hold(self, snapshot: ZoneSnapshot, places: Iterable[ObjectKey]) -> None:
        """Add our finalizer to ledger objects that lack it. An object that is being deleted cannot get one."""
        lacking = [
            ledger_object.key
            for ledger_object in map(snapshot.objects.get, places)
            if ledger_object and not (ledger_object.held or ledger_object.deleting)
        ]
        if snapshot.unit.key in lacking:
            lacking.remove(snapshot.unit.key)
            await self._ledgers.units.edit_finalizers(snapshot.unit.key, self._with_finalizer)
        await _write_all(partial(self._ledgers.slices.edit_finalizers, key, self._with_finalizer) for key in lacking)

    async def release(self, snapshot: ZoneSnapshot) -> None:
        """Remove our finalizer from the slices, and last from the ZoneUnit."""
        held = (key for key, ledger_object in snapshot.objects.items() if ledger_object.held)
        await self.release_slices(key for key in held if key != snapshot.unit.key)
        if snapshot.objects[snapshot.unit.key].held:
            await self._ledgers.units.edit_finalizers(snapshot.unit.key, self._without_finalizer)

    async def release_slices(self, keys: Iterable[ObjectKey]) -> None:
        """Remove our finalizer from slices, a few at a time. After all tries, raise the first error."""
        await _write_all(partial(self.release_slice, key) for key in keys)

    async def release_slice(self, key: ObjectKey) -> None:
        """Remove our finalizer from a slice."""
        await self._ledgers.slices.edit_finalizers(key, self._without_finalizer)

    def _with_finalizer(self, finalizers: tuple[str, ...]) -> tuple[str, ...]:
        return finalizers if self._finalizer in finalizers else (*finalizers, self._finalizer)

    def _without_finalizer(self, finalizers: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(finalizer for finalizer in finalizers if finalizer != self._finalizer)


def _select_due_slices(snapshot: ZoneSnapshot, plan: StatusPlan) -> list[LedgerObject]:
    """Return the slices whose status must be written in this round."""
    with_news: set[ObjectKey] = set()
    with_minor_news: set[ObjectKey] = set()
    for key, result in plan.items.items():
        if result.minor:
            with_minor_news.update(snapshot.items[key].places)
        else:
            with_news.update(snapshot.items[key].places)

    due = []
    for ledger_object in snapshot.objects.values():
        if ledger_object.key == snapshot.unit.key:
            continue
        if ledger_object.stale or ledger_object.key in with_news:
            due.append(ledger_object)
        elif ledger_object.generation != ledger_object.observed_generation:
            # If results follow soon, their write reports the generation too.
            can_wait = ledger_object.key in with_minor_news or generation_can_wait(ledger_object, plan.in_bulk)
            if not can_wait:
                due.append(ledger_object)
    return due


async def _write_all(writes: Iterable[Callable[[], Awaitable[bool | None]]]) -> bool:
    """Make a few writes at a time. After all tries, raise the first error, or return True if any result is True."""
    slots = asyncio.Semaphore(CONCURRENT_WRITES)

    async def write_in_turn(write: Callable[[], Awaitable[bool | None]]) -> bool | None:
        async with slots:
            return await write()

    results = await asyncio.gather(*map(write_in_turn, writes), return_exceptions=True)
    for result in results:
        if isinstance(result, BaseException):
            raise result
    return any(results)
