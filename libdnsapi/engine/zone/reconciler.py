"""Reconciles one zone in rounds of gather, observe, plan and apply, until nothing is left to do now."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from libdnsapi.api.dns.identity import IdentityKind
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect, Service, ServiceSource
from libdnsapi.engine.budget.callers import Caller, DeferredError
from libdnsapi.engine.cluster.parameters import ParametersSource
from libdnsapi.engine.cluster.scope import Unserved, serves_all
from libdnsapi.engine.cluster.status import Recorder
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.names import ControllerNames
from libdnsapi.engine.zone.apply.active_passive_replacement import remember_replacement
from libdnsapi.engine.zone.apply.applier import Applier
from libdnsapi.engine.zone.apply.dnssec import SigningCalls
from libdnsapi.engine.zone.apply.inuse import UseKeeper
from libdnsapi.engine.zone.apply.live_checks import LiveChecks
from libdnsapi.engine.zone.apply.notices import ClaimEvents
from libdnsapi.engine.zone.apply.writes import LedgerWriter
from libdnsapi.engine.zone.gather.gatherer import Gatherer
from libdnsapi.engine.zone.gather.removed_kinds import with_removals
from libdnsapi.engine.zone.gather.stores import BY_UNIT, Stores
from libdnsapi.engine.zone.history.recorder import HistoryRecorder
from libdnsapi.engine.zone.inventory.writer import InventoryWriter
from libdnsapi.engine.zone.memory.content import ZoneContent
from libdnsapi.engine.zone.memory.lookup import ZoneLookup
from libdnsapi.engine.zone.memory.two_lists import TwoLists
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.metrics import ZoneMetrics
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.ledger import LedgerReader, unit_state
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.work import circumstances_of
from libdnsapi.engine.zone.observe.dangling import DanglingRecords
from libdnsapi.engine.zone.observe.invalidation import invalidate
from libdnsapi.engine.zone.observe.observer import Observer
from libdnsapi.engine.zone.observe.stale_reads import confirmations, were_read
from libdnsapi.engine.zone.plan.cleanup import needs_provider
from libdnsapi.engine.zone.plan.planner import make_plan
from libdnsapi.engine.zone.plan.sending.choice import allowance, submit
from libdnsapi.engine.zone.plan.sending.pacing import is_imminent
from libdnsapi.engine.zone.plan.sending.zone_size import with_batch_counted
from libdnsapi.engine.zone.plan.zone.acceptance import Extent, accept, in_scope
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import Random
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.store import Change

MAX_ROUNDS = 25
SOON = timedelta(seconds=1)
LEAST_WAIT = timedelta(milliseconds=50)


def _no_queue(_: ObjectKey) -> None:
    """Do nothing. Without a queue, each call waits for its budget."""


@dataclass(frozen=True, slots=True)
class Dependencies:
    """The parts that the reconciler uses."""

    dialect: Dialect
    names: ControllerNames
    identities: IdentityKind[Any]
    kubernetes: Kubernetes
    stores: Stores
    services: ServiceSource[Any]
    parameters: ParametersSource
    recorder: Recorder
    clock: Clock
    random: Random
    metrics: ZoneMetrics = field(default_factory=ZoneMetrics)
    history: HistoryRecorder | None = field(default=None, kw_only=True)
    inventory: InventoryWriter | None = field(default=None, kw_only=True)
    signing: SigningCalls | None = field(default=None, kw_only=True)
    unserved: Unserved = field(default=serves_all, kw_only=True)
    enqueue: Callable[[ObjectKey], None] = field(default=_no_queue, kw_only=True)
    """Queues a unit: when a name that its records point to has changed, or when its turn in a budget has come."""


class ZoneUnitReconciler:
    """Keeps a zone and its record sets in the state that the ledger describes. Its keys are those of ZoneUnits.

    Enqueue a unit after a change of the unit, its slices, its class, the class's identity or Provider, or the labels of
    its namespace, and after the deletion of one of its RecordSets.
    """

    def __init__(self, means: Dependencies, settings: ZoneUnitSettings) -> None:
        """Start without memory of any zone."""
        self._kubernetes = means.kubernetes
        self._stores = means.stores
        self._services = means.services
        self._clock = means.clock
        self._dialect = means.dialect
        self._metrics = means.metrics
        reader = LedgerReader(means.dialect, means.names.unit_finalizer)
        kind = means.identities.resource.kind
        self._gatherer = Gatherer(means.stores, means.parameters, reader, kind, settings, unserved=means.unserved)
        self._observer = Observer(means.random, self._gatherer.is_outdated)
        self._writer = LedgerWriter(means.kubernetes, means.stores, means.names.unit_finalizer)
        keeper = UseKeeper(means.kubernetes, means.stores, means.names, means.identities, settings.controller_name)
        self._live_checks = LiveChecks(means.kubernetes, means.stores)
        board = ClaimEvents(means.recorder, means.stores)
        self._applier = Applier(
            self._writer, self._live_checks, keeper, board, means.clock, means.random, history=means.history
        )
        self._history = means.history
        self._inventory = means.inventory
        self._signing = means.signing or SigningCalls(_no_queue, _no_queue, means.clock, settings)
        self._dangling = DanglingRecords(means.stores, means.enqueue)
        self._memories: dict[ObjectKey, ZoneMemory] = {}
        self._enqueue = means.enqueue
        self._callers: dict[ObjectKey, Caller] = {}
        self._asking: dict[ObjectKey, tuple[Service, str]] = {}
        means.stores.units.add_listener(self._note_edits)
        means.stores.slices.add_listener(self._note_edits)

    async def reconcile(self, key: ObjectKey) -> Result:
        """Do everything that is possible now for one unit. The result says when to try again without an event."""
        wake = None if self._enqueue is _no_queue else partial(self._enqueue, key)
        caller = self._callers.setdefault(key, Caller(str(key), wake))
        for _ in range(MAX_ROUNDS):
            unit = self._stores.units.get(key)
            if unit is None:
                return await self._forget(key)
            try:
                with caller.round():
                    plan, progress = await self._round(unit)
            except DeferredError:
                return Result()
            except NotFoundError:
                if key in self._stores.units:
                    raise  # no event would queue the unit again
                return Result()
            if plan is None:
                return Result()
            if not progress:
                return Result(requeue_after=_wait(plan.wake_at, self._clock.now()))
        return Result(requeue_after=SOON)

    def hurry(self, key: ObjectKey) -> None:
        """Note that a new change of this unit waits, and give its current reads the priority of user changes."""
        if key in self._memories:
            self._memories[key].ledger_cache.change_arrived()
        if key in self._asking:
            service, zone_id = self._asking[key]
            self._callers[key].urgent = True
            service.hurry(zone_id)

    def _note_edits(self, change: Change[ZoneUnit] | Change[ZoneUnitSlice]) -> None:
        """Let a running round know of edits that it has not planned."""
        ledger = change.new
        if ledger is None:
            return
        unit = ledger.unit_key if isinstance(ledger, ZoneUnitSlice) else ledger.key
        if unit in self._memories:
            self._memories[unit].ledger_cache.note_version(ledger)

    async def _round(self, unit: ZoneUnit) -> tuple[Plan | None, bool]:
        memory = self._memory(unit)
        self._signing.cancel(unit.key)
        snapshot = await self._gather(unit, memory, self._clock.now())
        if not in_scope(snapshot):
            self._dangling.note_unserved(snapshot)
            self._metrics.forget(unit.key)
            return None, False
        if _identity_is_looked_at_again(snapshot):
            return None, False
        if snapshot.foreign and await self._live_checks.renew(snapshot.foreign):
            snapshot = await self._gather(unit, memory, self._clock.now())
        if _waits_for_core(snapshot):
            self._metrics.note_unmarked_restore(unit.key)
            del self._memories[unit.key]  # after a restore of etcd, it is about another ledger with this uid
            return None, False
        service = self._service(snapshot, memory)
        observation = await self._observe(snapshot, memory, service)
        snapshot = await self._newest(snapshot, memory)
        observation = self._dangling.observe(snapshot, observation, memory)
        observation = replace(observation, signing=self._signing.sights.get(unit.key))
        plan = make_plan(snapshot, observation)
        since = memory.ledger_cache.imminent_since or snapshot.now
        memory.planned(snapshot, plan)
        if self._inventory is not None and not snapshot.foreign:
            left_over = plan.receipts.left_over if plan.receipts else frozenset()
            self._inventory.note(snapshot.unit, memory.content.unowned, memory.comparison.request, left_over)
        next_check = self._dangling.find_next_check(unit.key)
        plan = replace(plan, wake_at=earliest(plan.wake_at, memory.content.rereads.due_at, next_check))
        if plan.waiting is not None and service is not None:
            allowed = allowance(service.allowance, plan.waiting)
            if is_imminent(plan, allowed, snapshot.now - since):
                memory.ledger_cache.batch_imminent(since)
                return replace(plan, wake_at=snapshot.now + allowed.wait), False
            plan = with_batch_counted(snapshot, submit(plan, plan.waiting, allowed, snapshot.now))
        self._metrics.note(snapshot, observation, plan)
        role = plan.status.state.find_role(unit.metadata.uid)
        await remember_replacement(self._kubernetes, self._stores.providers, snapshot, role)
        progress = await self._applier.apply(snapshot, plan, memory, service)
        self._request_signing(snapshot, plan, observation, service)
        return plan, progress

    def _request_signing(
        self, snapshot: ZoneSnapshot, plan: Plan, observation: Observation, service: Service | None
    ) -> None:
        """Pass the plan's call on, unless the ZoneUnit has changed meanwhile. Another round then follows."""
        key = snapshot.unit.key
        if plan.signing is None or service is None or (unit := self._stores.units.get(key)) is None:
            return
        if (unit.spec.zone, unit.metadata.annotations) == (snapshot.unit.spec.zone, snapshot.unit.metadata.annotations):
            self._signing.request(key, plan.signing, service, observation.signing)

    async def _gather(self, unit: ZoneUnit, memory: ZoneMemory, now: datetime) -> ZoneSnapshot:
        snapshot = await self._gatherer.gather(unit, memory, now)
        return await with_removals(self._kubernetes, snapshot, self._stores.zones.digest(snapshot.zone_key))

    async def _newest(self, snapshot: ZoneSnapshot, memory: ZoneMemory) -> ZoneSnapshot:
        """Return the latest snapshot after the observation, which may have taken a while.

        If the change affects the observation itself, return the old snapshot. The next round then starts again.
        """
        unit, now = self._stores.units.get(snapshot.unit.key), self._clock.now()
        if unit is None or not self._gatherer.is_outdated(snapshot, memory):
            return replace(snapshot, now=now)
        newest = await self._gather(unit, memory, now)
        is_read = were_read(newest, snapshot, memory.content.records or {})
        return newest if is_read and _basis(newest) == _basis(snapshot) else replace(snapshot, now=now)

    def _memory(self, unit: ZoneUnit) -> ZoneMemory:
        known = self._memories.get(unit.key)
        if known is None or known.uid != unit.metadata.uid:
            tried_at = self._clock.now() if unit_state(unit).zone_token else None
            lists = TwoLists(self._dialect, self._clock) if self._dialect.traits.best_effort else None
            known = self._memories[unit.key] = ZoneMemory(
                unit.metadata.uid, lookup=ZoneLookup(tried_at=tried_at), content=ZoneContent(lists=lists)
            )
        return known

    def _service(self, snapshot: ZoneSnapshot, memory: ZoneMemory) -> Service | None:
        """Return the service for the unit's identity. None if the provider cannot be asked or is not needed."""
        if snapshot.identity is None or accept(snapshot).service is Extent.NOTHING or not needs_provider(snapshot):
            return None
        try:
            return self._services.service(snapshot.identity, cleanup=snapshot.is_ending)
        except ServiceError as error:
            if not memory.backoffs.reading.rests(snapshot.now):
                memory.backoffs.reading.note(error, snapshot.now, snapshot.settings)
            return None

    async def _observe(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service | None) -> Observation:
        invalidate(snapshot, memory)
        self._dangling.schedule_reads(snapshot.unit.key, memory)
        if service is None:
            return memory.unasked(snapshot.now)
        self._asking[snapshot.unit.key] = (service, memory.zone_id)
        try:
            return await self._observer.observe(snapshot, memory, service)
        finally:
            del self._asking[snapshot.unit.key]

    async def _forget(self, key: ObjectKey) -> Result:
        """Forget a deleted unit, and remove our finalizer from its slices that are being deleted."""
        self._memories.pop(key, None)
        self._callers.pop(key, None)
        self._dangling.forget(key)
        self._signing.forget(key)
        self._gatherer.relatives.forget(key)
        if self._history is not None:
            self._history.forget(key)
        if self._inventory is not None:
            self._inventory.forget(key)
        self._metrics.forget(key)
        for slice_key in self._stores.slices.by_index(BY_UNIT, str(key)):
            ledger_slice = self._stores.slices.get(slice_key)
            if ledger_slice is not None and ledger_slice.metadata.deleting:
                await self._writer.release_slice(slice_key)
        return Result()


def _identity_is_looked_at_again(snapshot: ZoneSnapshot) -> bool:
    """Return True while an edited identity is not checked yet. Nothing changes until it is."""
    return snapshot.identity is not None and snapshot.identity.is_looked_at_again and not snapshot.unserved


def _waits_for_core(snapshot: ZoneSnapshot) -> bool:
    """Return True while core has not marked a restored ledger. Even a status write could hide the restore from it."""
    return any(ledger_object.from_backup for ledger_object in snapshot.objects.values())


def _basis(snapshot: ZoneSnapshot) -> tuple[object, ...]:
    """Return the data that decides which zone is observed, and with which identity."""
    metadata, adoption = snapshot.unit.metadata, snapshot.unit.spec.zone.adoption
    permissions = snapshot.allows_adoption, snapshot.permitted_markers
    scope = in_scope(snapshot), permissions, confirmations(snapshot), _waits_for_core(snapshot)
    group = snapshot.group and (snapshot.group, snapshot.zone_generation, snapshot.role_asked_at)
    return metadata.uid, metadata.deleting, scope, group, snapshot.state, adoption, circumstances_of(snapshot)


def _wait(wake_at: datetime | None, now: datetime) -> timedelta | None:
    return None if wake_at is None else max(wake_at - now, LEAST_WAIT)
