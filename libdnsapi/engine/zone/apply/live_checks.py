"""Compares plans with the live ledger before anything is deleted, because the caches may be old.

The caches of ZoneUnits and slices may differ in age. They may show a slice of an earlier ZoneUnit, or an item that was
removed and added again. So a slice that names another ZoneUnit is read before anything waits for it, and an item is
read before its record is deleted or restored at the provider. The same applies to the first change that this process
sends for a ledger object, because the previous leader may have changed more than the caches show. All of this is rare,
and costs less than the writes that follow.
"""

import asyncio
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping
from itertools import chain

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.zone.gather.stores import BY_UNIT, Stores
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.actions import ChangeApex, DeleteProviderZone, Plan, SubmitChanges
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_survey import is_marker
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.cleanup import waits_for_claims
from libdnsapi.engine.zone.plan.sending.holds import items_of
from libdnsapi.engine.zone.plan.sending.zone_namespace import would_begin_hold
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.ledger.ledgers import ItemState, Ledgers
from libdnsapi.runtime.barrier import fetch_missing
from libdnsapi.runtime.kubernetes import Kubernetes

CONCURRENT_LOOKS = 8


class LiveChecks:
    """Checks plans against the live ledger, and updates the caches with the objects that it reads."""

    def __init__(self, kubernetes: Kubernetes, stores: Stores) -> None:
        """Read ledgers from the API server through `kubernetes`, and update the caches in `stores` with them."""
        self._ledgers = Ledgers(kubernetes, stores.units, stores.slices)
        self._kubernetes = kubernetes
        self._stores = stores

    async def renew(self, slices: Iterable[ObjectKey]) -> bool:
        """Read slices. Return True if one of them differs from the cache."""
        news = False
        for key in slices:
            before = self._stores.slices.version(key)
            await self._ledgers.items(LedgerRef(key, is_slice=True))
            news = news or self._stores.slices.version(key) != before
        return news

    async def stand(self, snapshot: ZoneSnapshot, plan: Plan, memory: ZoneMemory) -> bool:
        """Return True if the live ledger still has the items of a plan. If not, the caches are updated."""
        if snapshot.unit.metadata.deleting and not waits_for_claims(snapshot) and await self._finds_claims(snapshot):
            return False
        if await self._finds_namespace_deleted(snapshot, plan):
            return False
        rests_on = _rests_on(snapshot, plan, memory.ledger_cache.checked)
        slots = asyncio.Semaphore(CONCURRENT_LOOKS)

        async def look(place: ObjectKey, keys: set[ObjectKey]) -> bool:
            async with slots:
                return await self._stands(snapshot, place, keys)

        results = await asyncio.gather(*(look(place, keys) for place, keys in rests_on.items()))
        memory.ledger_cache.note_checked(place for place, stands in zip(rests_on, results, strict=True) if stands)
        return all(results) and self._apex_stands(snapshot, plan) and not await self._finds_successors(snapshot, plan)

    async def _finds_claims(self, snapshot: ZoneSnapshot) -> bool:
        """Return True if a deleted ledger is about to be given up only because the cache lacks an item's RecordSet."""
        missing = {key for key, item in snapshot.items.items() if not item.leaving} - snapshot.live_claims
        return await fetch_missing(self._kubernetes, RECORD_SETS, self._stores.record_sets, missing)

    async def _finds_namespace_deleted(self, snapshot: ZoneSnapshot, plan: Plan) -> bool:
        """Return True if a record is about to be deleted only because the cache shows the Zone's namespace as live."""
        if snapshot.namespace_deleting or not would_begin_hold(_find_deleted(snapshot, plan), snapshot):
            return False
        key = ObjectKey("", snapshot.zone_key.namespace)
        for found in await self._kubernetes.named(NAMESPACES, key.name):
            self._stores.namespaces.observe(found.raw)
        namespace = self._stores.namespaces.get(key)
        return namespace is not None and namespace.metadata.deleting

    def _apex_stands(self, snapshot: ZoneSnapshot, plan: Plan) -> bool:
        """Return False if the plan changes the apex NS, and the ZoneUnit now asks for something else."""
        if not any(isinstance(action, ChangeApex) for action in plan.actions):
            return True
        old, new = snapshot.unit, self._stores.units.get(snapshot.unit.key)
        return bool(new and new.spec.zone == old.spec.zone and new.metadata.annotations == old.metadata.annotations)

    async def _finds_successors(self, snapshot: ZoneSnapshot, plan: Plan) -> bool:
        """Return True if a record is about to be deleted only because the caches do not show its successor yet."""
        missing = _find_missing_successors(snapshot, plan)
        if not missing:
            return False

        unit = snapshot.unit.key
        await self._ledgers.having(unit, missing)  # this updates the caches
        slices = self._stores.slices
        for ledger_object in (self._stores.units.get(unit), *map(slices.get, slices.by_index(BY_UNIT, str(unit)))):
            if ledger_object is None:
                continue
            if any(item.key in missing and not item.is_leaving for item in ledger_object.spec.record_sets):
                return True
        return False

    async def _stands(self, snapshot: ZoneSnapshot, place: ObjectKey, keys: set[ObjectKey]) -> bool:
        """Return True if a live ledger object has these items in the planned versions."""
        unit = snapshot.unit
        live = await self._ledgers.items(LedgerRef(place, is_slice=place != unit.key), unit.metadata.uid)
        if live is None:
            return False
        known = {
            item.key: ItemState(item.generation, item.leaving)
            for item in snapshot.objects[place].items
            if item.key in keys
        }
        return known == {key: state for key, state in live.items() if key in keys}


def _find_deleted(snapshot: ZoneSnapshot, plan: Plan) -> Iterator[Item]:
    """Yield the items whose records a plan's batch deletes."""
    for action in plan.actions:
        if isinstance(action, SubmitChanges):
            removals = (group for group in action.batch if group.gone)
            yield from (item for item in items_of(removals, snapshot) if item.leaving)


def _find_missing_successors(snapshot: ZoneSnapshot, plan: Plan) -> set[ObjectKey]:
    """Return the successors that the items of a plan's batch name, and that the caches lack or show as deleted."""
    missing = set()
    for action in plan.actions:
        if not isinstance(action, SubmitChanges):
            continue
        for item in items_of(action.batch, snapshot):
            if not item.successor:
                continue
            successor = snapshot.items.get(item.successor)
            if successor is None or successor.leaving:
                missing.add(item.successor)
    return missing


def _rests_on(snapshot: ZoneSnapshot, plan: Plan, checked: Container[ObjectKey]) -> Mapping[ObjectKey, set[ObjectKey]]:
    """Return the items to check against the live ledger before the plan runs, by ledger object.

    These are the items to delete or to retain, and all changed items of a ledger object that was not checked yet.
    """
    places = defaultdict[ObjectKey, set[ObjectKey]](set)
    for action in plan.actions:
        match action:
            case SubmitChanges(batch=batch):
                for affected in chain.from_iterable(group.affected for group in batch):
                    if is_marker(affected.key):
                        continue
                    item = snapshot.items[affected.key]
                    is_deletion = not affected.digest
                    for place in item.places:
                        if is_deletion or place not in checked or _may_be_retained(item):
                            places[place].add(affected.key)
            case DeleteProviderZone() | ChangeApex():
                places.setdefault(snapshot.unit.key, set())  # the ZoneUnit itself is read, even without an item
            case _:
                pass
    return places


def _may_be_retained(item: Item) -> bool:
    """Return True if core may have removed the item: its status for this generation shows no pending change."""
    condition = item.facts.programmed
    return (
        condition is not None
        and condition.generation == item.generation
        and condition.reason != Reason.PROVIDER_CHANGE_PENDING
    )
