"""Writes the statuses of RecordSets in the background.

A thousand statuses take seconds, and the next pass over the same unit must not wait for them.

- Each claim has one write at a time, and only its newest status is written.
- Planning sees a claim as if its newest status were written, so nothing is decided or reported twice.
- Few are written at once (`--status-workers`): the ledger needs the API server's processors first.
- Changed conditions go before a mere observedGeneration. That the provider is at work waits for a moment: most often
  the result follows, and one write tells both. In a bulk (`pacing.bulks`) even the first status of a claim waits.

Statuses that wait are lost with the process: every unit starts with a full pass, which decides again.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Protocol

import structlog

from core_controller.zoneunit.indexes.caches import OwnStatuses, observe_claim
from core_controller.zoneunit.pacing.bulks import Bulks
from core_controller.zoneunit.pacing.limits import BULK_END, IN_PROGRESS_DELAY, UNTOLD
from core_controller.zoneunit.plan.actions import EmitEvent, WriteRecordSetStatus
from libdnsapi.api.conditions import Condition, stands
from libdnsapi.api.dns.fields.notices import StatusWarning
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet, RecordSetStatus
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import JsonObject, ObjectKey, ObjectReference
from libdnsapi.runtime.absence import confirm_gone
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import InvalidError, NotFoundError, UndecodableError
from libdnsapi.runtime.events import Event, EventRecorder
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.store import Store

BULK_REASON = "RecordSetsProgress"
"""Reason of the Events on a Zone that report the progress of a bulk of its record sets."""

_KEPT_AS_JSON = RecordSetStatus()

log = structlog.get_logger(__name__)


class StatusQueue(Protocol):
    """The queue of claims whose status is to be written (`runtime.workqueue.WorkQueue`)."""

    def add(self, key: ObjectKey, *, urgent: bool = False) -> None:
        """Queue a claim's status for writing as soon as possible."""
        ...

    def add_after(self, key: ObjectKey, delay: timedelta) -> None:
        """Queue a claim's status for writing after a delay."""
        ...


class PendingStatuses:
    """The newest unwritten status of each claim, as JSON: a bulk has thousands, and models take more memory."""

    def __init__(self) -> None:
        """Start with no pending statuses."""
        self._writes: dict[ObjectKey, tuple[WriteRecordSetStatus, bytes]] = {}

    def __contains__(self, claim: ObjectKey) -> bool:
        """Return whether a claim has a pending write."""
        return claim in self._writes

    def get(self, claim: ObjectKey) -> WriteRecordSetStatus | None:
        """Return the pending write of a claim."""
        found = self._writes.get(claim)
        return replace(found[0], status=RecordSetStatus.model_validate_json(found[1])) if found is not None else None

    def pop(self, claim: ObjectKey) -> None:
        """Drop the pending write of a claim."""
        self._writes.pop(claim, None)

    def put(self, write: WriteRecordSetStatus) -> None:
        """Replace the pending write of a claim."""
        status = write.status.model_dump_json(by_alias=True, exclude_none=True).encode()
        self._writes[write.key] = replace(write, status=_KEPT_AS_JSON), status

    def merged(self, write: WriteRecordSetStatus) -> WriteRecordSetStatus:
        """Return a status write that also has the Events of the same RecordSet's pending write."""
        older = self._writes.get(write.key)
        return write if older is None else _after(older[0], write)

    def put_back(self, write: WriteRecordSetStatus) -> None:
        """Queue a failed status write again, or add its events to a newer write for the same RecordSet."""
        newer = self.get(write.key)
        self.put(write if newer is None else _after(write, newer))


def _after(older: WriteRecordSetStatus, newer: WriteRecordSetStatus) -> WriteRecordSetStatus:
    """Return the newer status write with the Events of the older one, if both are for the same RecordSet."""
    if older.uid != newer.uid:
        return newer
    return replace(
        newer,
        urgent=older.urgent or newer.urgent,
        passing=older.passing and newer.passing,
        under_way=older.under_way and newer.under_way,
        events=(*older.events, *newer.events),
    )


class ClaimStatuses:
    """Writes the newest status of each claim; a reconciler, keyed by claim."""

    def __init__(
        self,
        client: Kubernetes,
        claims: Store[RecordSet],
        own_statuses: OwnStatuses,
        queue: StatusQueue,
        recorder: EventRecorder,
        clock: Clock,
    ) -> None:
        """Start with no statuses to write."""
        self._client = client
        self._claims = claims
        self._own_statuses = own_statuses
        self._queue = queue
        self._recorder = recorder
        self._clock = clock
        self._bulks = Bulks()
        self._pending = PendingStatuses()
        self._writing: dict[ObjectKey, WriteRecordSetStatus] = {}
        self._due_at: dict[ObjectKey, float] = {}
        """When "in progress" is due in a bulk. The queue may still have one earlier timer, from the last change."""

    def put(self, write: WriteRecordSetStatus) -> None:
        """Queue a status, replacing an older pending one. Its events are emitted after the write."""
        is_first = write.key not in self._pending
        newest = self._pending.merged(write)
        if not newest.under_way:
            self._due_at.pop(write.key, None)
        if newest.zone is not None and (delay := self._bulk_delay(newest, newest.zone)) is not None:
            newest = replace(newest, events=tuple(event for event in newest.events if event.warning))
            if is_first and newest.under_way:
                self._due_at[write.key] = self._clock.monotonic() + delay.total_seconds()
            self._queue.add_after(write.key, delay)
        elif newest.passing:
            self._queue.add_after(write.key, IN_PROGRESS_DELAY)
        else:
            self._queue.add(write.key, urgent=newest.urgent)
        self._pending.put(newest)

    def _bulk_delay(self, write: WriteRecordSetStatus, zone: ObjectReference) -> timedelta | None:
        """Return how long the status of a claim in a bulk waits; None for a claim that is in none."""
        key, now = ObjectKey(zone.namespace, zone.name), self._clock.monotonic()
        if write.under_way:
            return UNTOLD if self._bulks.joined(key, write.key, now) else None
        return self._bulks.hold(key, write.key, now) if self._leaves_bulk(write) else None

    def _leaves_bulk(self, write: WriteRecordSetStatus) -> bool:
        """Note that a claim has its result. Return True if it was in a bulk."""
        if write.zone is None:
            return False
        zone = ObjectKey(write.zone.namespace, write.zone.name)
        if not self._bulks.left(zone, write.key):
            return False
        if progress := self._bulks.progress(zone, self._clock.monotonic()):
            self._recorder.emit(Event(write.zone, "Normal", BULK_REASON, progress, "Reconcile"))
        return True

    def _further_delay(self, write: WriteRecordSetStatus) -> timedelta | None:
        """Return how much longer a status waits for its bulk; None if it is due."""
        now = self._clock.monotonic()
        if (left := self._due_at.pop(write.key, now) - now) > 0:
            return timedelta(seconds=left)
        return BULK_END if self._is_held(write) else None

    def _is_held(self, write: WriteRecordSetStatus) -> bool:
        """Return True if a status waits for the end of a bulk change. At the end, queue the others that waited."""
        if write.zone is None:
            return False
        zone = ObjectKey(write.zone.namespace, write.zone.name)
        others = self._bulks.look(zone, write.key, self._clock.monotonic())
        for other in others or ():
            self._queue.add(other)
        return others is None

    def newest(self, claim: RecordSet) -> RecordSet:
        """Return a claim with the status that was decided last."""
        write = self._pending.get(claim.key) or self._writing.get(claim.key)
        if write is None or write.uid != claim.metadata.uid:
            return claim
        return claim.model_copy(update={"status": write.status})

    def is_urgent(self, key: ObjectKey) -> bool:
        """Return True if a RecordSet has a pending status that goes before the others."""
        pending = self._pending.get(key)
        return pending is not None and pending.urgent

    async def reconcile(self, key: ObjectKey) -> Result:
        """Write a claim's pending status. If the write fails, raise its error and keep the status pending."""
        write = self._pending.get(key)
        if write is not None and (delay := self._further_delay(write)) is not None:
            return Result(requeue_after=delay)
        self._pending.pop(key)
        if write is not None and write.under_way and self._is_replaced(write):
            self._leaves_bulk(write)
            write = None
        if write is None:
            return Result()
        self._writing[key] = write
        try:
            await self._write(write)
        except BaseException as error:
            if isinstance(error, InvalidError) and self._is_replaced(write):
                log.debug("the object was replaced by another with the same name", key=str(key), error=str(error))
                return Result()
            self._pending.put_back(write)
            raise
        finally:
            del self._writing[key]
        return Result()

    def _is_replaced(self, write: WriteRecordSetStatus) -> bool:
        """Return whether the claim of a status is gone, or another one has its name."""
        with suppress(UndecodableError):
            claim = self._claims.get(write.key)
            return claim is None or claim.metadata.uid != write.uid
        return False

    async def _write(self, write: WriteRecordSetStatus) -> None:
        """Replace the whole status of this RecordSet; another one of the same name has another uid."""
        status = self._with_seen_times(write)
        self._own_statuses.expect(write.key, status)
        document = status.model_dump(mode="json", by_alias=True, exclude_none=True)
        patch: list[JsonObject] = [
            {"op": "test", "path": "/metadata/uid", "value": write.uid},
            {"op": "add", "path": "/status", "value": document},
        ]
        try:
            answer = await self._client.json_patch(RECORD_SETS, write.key, patch, subresource="status")
        except NotFoundError as error:
            if not self._is_replaced(write):
                await confirm_gone(self._client, RECORD_SETS, write.key)
            log.debug("claim is gone", key=str(write.key), error=str(error))
            return
        observe_claim(self._claims, write.key, answer)
        emit(self._recorder, write.events, self._claims)

    def _with_seen_times(self, write: WriteRecordSetStatus) -> RecordSetStatus:
        """Keep the stored transition time of each condition whose stored status does not change.

        A condition may have changed and changed back between two writes.
        """
        claim = self._claims.fitting(write.key)
        if claim is None or claim.metadata.uid != write.uid:
            return write.status
        before = {condition.type: condition for condition in claim.status.conditions}
        kept = tuple(_as_long_as(before.get(condition.type), condition) for condition in write.status.conditions)
        return write.status.model_copy(update={"conditions": kept})


def _as_long_as(before: Condition | None, condition: Condition) -> Condition:
    if before is None or before.status != condition.status:
        return condition
    return condition.model_copy(update={"last_transition_time": before.last_transition_time})


def emit[C: (Zone, RecordSet)](recorder: EventRecorder, events: Sequence[EmitEvent], claims: Store[C]) -> None:
    """Emit Events. A delayed Event is emitted only if its object still has the condition by then."""
    for event in events:
        written = Event(
            regarding=event.regarding,
            type="Warning" if event.warning else "Normal",
            reason=event.reason,
            note=event.message,
            action="Reconcile",
            related=event.related,
        )
        if event.waits_for is None:
            recorder.emit(written)
        else:
            recorder.emit_if_it_stays(written, partial(_still_has, claims, event.regarding, event.waits_for))


def _still_has[C: (Zone, RecordSet)](
    claims: Store[C], regarding: ObjectReference, cause: Condition | StatusWarning
) -> bool:
    claim = claims.fitting(ObjectKey(regarding.namespace, regarding.name))
    if claim is None or claim.metadata.uid != regarding.uid:
        return False
    if isinstance(cause, StatusWarning):
        return cause in (claim.status.warnings or ())
    return stands(claim.status.conditions, cause)
