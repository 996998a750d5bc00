"""Executes a plan with one write for each action, and stores each response in the caches.

The ledger is written in stages, and statuses come last: no status reports a ledger write that failed. Within a stage,
one failure does not hold up the others. Finalizers are written at the same time as the ledger.
"""

import asyncio
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import assert_never

import structlog

from core_controller.zoneunit.indexes.caches import CoreCaches, observe_claim
from core_controller.zoneunit.pacing.finalizers import FinalizerWrites
from core_controller.zoneunit.pacing.limits import CONCURRENT_WRITES, FEW_WRITES, FINALIZERS_IN_A_ROW
from core_controller.zoneunit.plan.actions import (
    Action,
    CreateUnit,
    DeleteLedger,
    SetFinalizers,
    UnitPlan,
    WriteRecordSetStatus,
    WriteZoneStatus,
)
from core_controller.zoneunit.plan.deletion.revocations import first_edits
from core_controller.zoneunit.probes.live_checks import LiveChecks
from core_controller.zoneunit.writers.refusals import Failure, PartlyFailedError, concerned, divided, ledger_failed
from core_controller.zoneunit.writers.statuses import ClaimStatuses, emit
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.ledger.edits import UNTRACKED, EditLedger
from libdnsapi.ledger.ledgers import Ledgers
from libdnsapi.runtime.absence import unless_gone
from libdnsapi.runtime.admission import lacks_right
from libdnsapi.runtime.errors import ConflictError, DnsapiError, InvalidError, NotFoundError
from libdnsapi.runtime.events import EventRecorder
from libdnsapi.runtime.kubernetes import Kubernetes

LEDGER_STAGES: tuple[type, ...] = (CreateUnit, EditLedger, DeleteLedger)
STATUSES = (WriteZoneStatus, WriteRecordSetStatus)
Postpone = Callable[[Sequence[SetFinalizers]], bool]

log = structlog.get_logger(__name__)


class CoreApplier:
    """Writes claims' finalizers, Zones' statuses and the ledger's specs."""

    def __init__(
        self,
        client: Kubernetes,
        caches: CoreCaches,
        recorder: EventRecorder,
        statuses: ClaimStatuses,
        finalizers: FinalizerWrites,
        permit: Callable[[], None] = lambda: None,
    ) -> None:
        """Store the clients. `statuses` writes the statuses of RecordSets. `permit` raises if the lease is lost."""
        self._permit = permit
        self._client = client
        self._caches = caches
        self._ledgers = Ledgers(client, caches.units, caches.slices)
        self.live_checks = LiveChecks(client, caches, self._ledgers)
        self._recorder = recorder
        self._statuses = statuses
        self._finalizers = finalizers
        self._few = asyncio.Semaphore(CONCURRENT_WRITES)
        self._many = asyncio.Semaphore(CONCURRENT_WRITES)

    async def apply(self, unit: ObjectKey, plan: UnitPlan, postpone: Postpone = lambda _: False) -> None:
        """Execute a plan. Statuses of RecordSets are only queued. Objects that no longer exist are skipped.

        Between groups of finalizers it offers the rest to `postpone`, which returns True to leave it to a later pass.

        Raises PartlyFailedError for finalizers, ledger objects and statuses that could not be written, or
        LedgerRefusedError if the API server refused them. After a ConflictError the cache has the live object, so the
        next pass plans with it.
        """
        await self.live_checks.confirm(unit, plan)
        unsafe = await self._unsafe_releases(unit, plan)
        late: list[Failure] = [(release, _unseen(release)) for release in unsafe]
        finalizers = [action for action in plan.actions if isinstance(action, SetFinalizers) and action not in unsafe]
        # These are the finalizers of other claims than those that enter the ledger now.
        with self._expecting(plan):
            failures, unset = await asyncio.gather(
                self._write_ledger(unit, plan), self._write_finalizers(unit, finalizers, postpone)
            )
        late.extend(unset)
        if failures:
            raise ledger_failed(unit, [*failures, *late])
        late += await self._stage(unit, [action for action in plan.actions if isinstance(action, STATUSES)])
        if late:
            raise PartlyFailedError(late[0][1], concerned(late), has_statuses=True)

    async def write_statuses(self, unit: ObjectKey, plan: UnitPlan) -> None:
        """Write only the statuses of a plan; raises the first error."""
        for _, error in await self._stage(unit, [action for action in plan.actions if isinstance(action, STATUSES)]):
            raise error

    @contextmanager
    def _expecting(self, plan: UnitPlan) -> Iterator[None]:
        """Remember the plan's final items during their write, so that cache listeners recognise core's own writes."""
        edits = [action for action in plan.actions if isinstance(action, EditLedger)]
        for edit in edits:
            self._caches.own_items[edit.ref] = {
                item.key: item.model_dump(mode="json", by_alias=True, exclude_none=True)
                for item in edit.upserts
                if item.key in plan.final
            }
        try:
            yield
        finally:
            for edit in edits:
                self._caches.own_items.pop(edit.ref, None)

    async def _unsafe_releases(self, unit: ObjectKey, plan: UnitPlan) -> tuple[SetFinalizers, ...]:
        """Return finalizer removals that are unsafe: the live ledger still has the item, or the Zone its ledger.

        The plan found neither in the caches, which may be old; then the record set or the hosted zone would be left
        behind. Such claims are few: they got a finalizer and then no item.
        """
        releases = [action for action in plan.actions if isinstance(action, SetFinalizers) and action.unplaced]
        claims = frozenset(action.key for action in releases if action.resource is RECORD_SETS)
        in_ledger = await self._ledgers.having(unit, claims)
        releases_zone = len(claims) < len(releases)
        has_ledger = releases_zone and await self._ledgers.exists(unit)

        unsafe = []
        for action in releases:
            is_unsafe = action.key in in_ledger if action.resource is RECORD_SETS else has_ledger
            if is_unsafe:
                unsafe.append(action)
        return tuple(unsafe)

    async def _write_finalizers(
        self, unit: ObjectKey, finalizers: Sequence[SetFinalizers], postpone: Postpone
    ) -> list[Failure]:
        failures: list[Failure] = []
        finalizers = self._finalizers.drop_waiting(finalizers)
        for start in range(0, len(finalizers), FINALIZERS_IN_A_ROW):
            # Some must have succeeded, or failing ones could keep all others waiting.
            if start > len(failures) and postpone(finalizers[start:]):
                break
            failures += await self._stage(unit, finalizers[start : start + FINALIZERS_IN_A_ROW])
        return failures

    async def _write_ledger(self, unit: ObjectKey, plan: UnitPlan) -> list[Failure]:
        """Write the ledger in its stages; return the failures of the first stage that had any."""
        stages = ([action for action in plan.actions if isinstance(action, stage)] for stage in LEDGER_STAGES)
        for actions in (first_edits(plan), *stages):
            failures = await self._stage(unit, actions)
            if failures := await self._without_refused(unit, failures):
                return failures
        return []

    async def _without_refused(self, unit: ObjectKey, failures: Sequence[Failure]) -> list[Failure]:
        """Repeat refused edits without the items that the API server refuses. Return the remaining failures."""
        left: list[Failure] = []
        for action, error in failures:
            division = divided(action, error)
            for part in division.again:
                left += await self._without_refused(unit, await self._stage(unit, [part]))
            if division.refused is not None:
                left.append((division.refused, error))
        return left

    async def _stage(self, unit: ObjectKey, actions: Sequence[Action]) -> list[Failure]:
        """Carry out actions at the same time; return those that failed."""
        requests = sum(not isinstance(action, WriteRecordSetStatus) for action in actions)
        slots = self._few if requests <= FEW_WRITES else self._many
        writes = (self._guarded(unit, action, slots) for action in actions)
        results = await asyncio.gather(*writes, return_exceptions=True)
        for result in results:
            if isinstance(result, BaseException) and not isinstance(result, DnsapiError):
                raise result
        paired = zip(actions, results, strict=True)
        return [(action, result) for action, result in paired if isinstance(result, DnsapiError)]

    async def _guarded(self, unit: ObjectKey, action: Action, slots: asyncio.Semaphore) -> None:
        async with slots:
            try:
                await self._do(unit, action)
            except NotFoundError as error:
                if isinstance(action, CreateUnit | EditLedger):
                    raise  # statuses depend on these
                log.debug("object is gone", action=type(action).__name__, error=str(error))

    async def _do(self, unit: ObjectKey, action: Action) -> None:
        match action:
            case SetFinalizers() if action.resource is RECORD_SETS:
                await self._finalizers.write(action, lambda: self._set_finalizers_unless_gone(action))
            case SetFinalizers():
                await self._set_finalizers_unless_gone(action)
            case CreateUnit():
                await self._ledgers.create(action.metadata, action.spec)
            case EditLedger():
                await self._edit(unit, action)
            case DeleteLedger():
                await self._ledgers.delete(action.ref, action.uid, action.resource_version)
            case WriteZoneStatus():
                async with unless_gone(self._client, ZONES, action.key):
                    await self._write_status(action)
                    emit(self._recorder, action.events, self._caches.zones)
            case WriteRecordSetStatus():
                self._statuses.put(action)
            case _:
                assert_never(action)

    async def _set_finalizers_unless_gone(self, action: SetFinalizers) -> None:
        async with unless_gone(self._client, action.resource, action.key):
            await self._set_finalizers(action)

    async def _set_finalizers(self, action: SetFinalizers) -> None:
        patch: JsonObject = {
            "metadata": {
                "uid": action.uid,
                "resourceVersion": action.resource_version,
                "finalizers": list(action.finalizers),
                **({"annotations": dict(action.annotations)} if action.annotations else {}),
                **({"managedFields": list(UNTRACKED)} if action.untracked else {}),
            }
        }
        store = self._caches.zones if action.resource is ZONES else self._caches.record_sets
        try:
            store.observe(await self._client.merge_patch(action.resource, action.key, patch))
        except ConflictError:
            live = await self._client.get(action.resource, action.key)
            if action.resource is ZONES:
                store.observe(live)
            else:
                observe_claim(self._caches.record_sets, action.key, live)
            raise
        except DnsapiError as error:
            self._caches.unwritable.note(action.resource, action.key, error, action.uid)
            if lacks_right(error) and self._caches.unwritable.reason(action.resource, action.key, action.uid) is None:
                # A refused write waits for its trial, which takes longer than a record waits for its successor.
                raise ConflictError(409, "Conflict", str(error)) from error
            raise
        self._caches.unwritable.clear(action.resource, (action.key,))
        emit(self._recorder, action.events, self._caches.record_sets)

    async def _edit(self, unit: ObjectKey, action: EditLedger) -> None:
        """Write a ledger edit. Remember the RecordSets for which it failed, so that others do not wait for them."""
        placed = [item.key for item in action.upserts if not item.is_leaving]
        self._permit()  # the next leader may have released a claim that this edit still places
        try:
            await self._ledgers.edit(unit, action)
        except DnsapiError as error:
            for key in placed:
                self._caches.unwritable.note(RECORD_SETS, key, error)
            raise
        self._caches.unwritable.clear(RECORD_SETS, placed)

    async def _write_status(self, action: WriteZoneStatus) -> None:
        """Replace the whole status of this Zone; another Zone of the same name has another uid."""
        document = action.status.model_dump(mode="json", by_alias=True, exclude_none=True)
        patch: list[JsonObject] = [
            {"op": "test", "path": "/metadata/uid", "value": action.uid},
            {"op": "add", "path": "/status", "value": document},
        ]
        zones = self._caches.zones
        try:
            zones.observe(await self._client.json_patch(ZONES, action.key, patch, subresource="status"))
        except InvalidError as error:
            zones.observe(await self._client.get(ZONES, action.key))
            zone = zones.get(action.key)
            if zone is not None and zone.metadata.uid == action.uid:
                raise
            raise ConflictError(409, "Conflict", f"Zone {action.key} was replaced by another one") from error


def _unseen(release: SetFinalizers) -> ConflictError:
    what = "an item" if release.resource is RECORD_SETS else "a ledger"
    return ConflictError(
        409, "Conflict", f"{release.resource.kind} {release.key} has {what} that the cache did not show"
    )
