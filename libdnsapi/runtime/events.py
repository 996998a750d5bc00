"""Emits Events (events.k8s.io/v1) in the background, so that the caller never waits.

- `emit` neither blocks nor raises. If the queue is full, the Event is dropped and counted.
- A Warning that was dropped so, or that the API server refused, is tried again each minute for an hour. It keeps its
  time. Most senders emit a Warning only once, when its cause appears.
- An Event that equals one from the last six minutes is added to a series. The first repetition is written at once,
  later ones at most once a minute.
- `emit_if_it_stays` waits some seconds and emits the Event only if it is still true.
- An Event that has waited long behind others is dropped if its `applies` says that it is no longer true.
- Each object can have 25 new Normal Events at once, and then one every five minutes. Each reason of its Warnings has
  the same limit, so that no cause hides another. All objects together have a limit per second.
"""

import asyncio
from collections import OrderedDict, deque
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from hashlib import blake2b
from typing import Literal

import structlog

from libdnsapi.api.meta import JsonObject, ObjectKey, ObjectReference, ResourceType
from libdnsapi.api.printable import printable
from libdnsapi.runtime.backoff import Backoff, TokenBucket
from libdnsapi.runtime.clock import Clock, bounded, micro_time
from libdnsapi.runtime.errors import (
    AlreadyExistsError,
    KubernetesError,
    NotFoundError,
    ThrottledError,
    UnavailableError,
    describe,
)
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.metrics import Metrics

EVENTS = ResourceType("events.k8s.io", "v1", "Event", "events")
NOTE_BYTES = 1024
NAME_LENGTH = 253
INSTANCE_LENGTH = 128
SERIES_END = timedelta(minutes=6)
PATIENCE = timedelta(seconds=10)
"""How long an object may be missing before that is reported. Objects that are applied together arrive one by one."""
LONG_WAIT = timedelta(seconds=1)
"""An Event that has waited this long is behind many others, which often have the same cause and end together."""
LIFETIME = timedelta(hours=1)
"""By default, the API server deletes an Event after this time."""
ATTEMPTS = 4
PAUSES = Backoff(timedelta(seconds=0.5), timedelta(seconds=10), jitter=0)

log = structlog.get_logger(__name__)


@dataclass(frozen=True, slots=True)
class Event:
    """An Event about an object.

    `reason` is machine-readable, `action` is what the controller was doing. Both have at most 128 characters. `note` is
    for people; its first 1,024 bytes are used.
    """

    regarding: ObjectReference
    type: Literal["Normal", "Warning"]
    reason: str
    note: str
    action: str
    related: ObjectReference | None = None
    applies: Callable[[], bool] | None = field(default=None, compare=False, repr=False)
    """Says whether the Event is still true. It is asked only if the Event has waited in the queue for `LONG_WAIT`."""
    is_paced: bool = field(default=False, compare=False, repr=False, kw_only=True)
    """True if its sender limits how often it comes. The limit for each object then does not apply."""


@dataclass(frozen=True, slots=True)
class EventLimits:
    """The limits for the number of Events."""

    queued: int = 1000
    object_burst: int = 25
    object_rate: float = 1 / 300
    burst: int = 100
    rate: float = 20.0
    known: int = 4096
    series_period: timedelta = timedelta(seconds=60)


@dataclass(frozen=True, slots=True)
class Reporter:
    """The sender of Events: the controller's name (such as `dns.appthrust.io/core`) and this process."""

    controller: str
    instance: str


@dataclass(frozen=True, slots=True)
class _Patient:
    """An Event that is emitted at a later time, on the monotonic clock, if it is still true."""

    due: float
    event: Event
    stands: Callable[[], bool]


@dataclass(frozen=True, slots=True)
class _Unwritten:
    """A Warning that has not reached the API server. `expires_at` is on the monotonic clock."""

    event: Event
    moment: datetime
    expires_at: float


@dataclass(slots=True)
class _Series:
    """An Event that exists at the API server, and how often it was repeated."""

    key: ObjectKey
    seen_at: float
    written_at: float
    last: datetime
    count: int = 1
    written: int = 1


class EventRecorder:
    """Writes Events in the background. Call `emit` anywhere on the event loop, and run `run` as a task."""

    def __init__(
        self,
        client: Kubernetes,
        reporter: Reporter,
        clock: Clock,
        *,
        limits: EventLimits | None = None,
        metrics: Metrics | None = None,
    ) -> None:
        """Start with an empty queue. Events wait until `run`."""
        self._client = client
        self._reporter = reporter
        self._clock = clock
        self._limits = limits or EventLimits()
        self._outcomes = (metrics or Metrics()).events
        self._queue: asyncio.Queue[tuple[Event, datetime]] = asyncio.Queue(self._limits.queued)
        self._bucket = TokenBucket(self._limits.rate, self._limits.burst)
        self._spam: OrderedDict[bytes, TokenBucket] = OrderedDict()
        self._series: OrderedDict[bytes, _Series] = OrderedDict()
        """The key is a fingerprint, because an Event needs two kilobytes and thousands are stored."""
        self._unwritten: OrderedDict[bytes, _Unwritten] = OrderedDict()
        self._serial = 0
        self._patient: deque[_Patient] = deque(maxlen=self._limits.queued)
        self._put_off = asyncio.Event()

    def emit(self, event: Event) -> None:
        """Queue an Event, or drop it if there are too many. Returns at once and never raises."""
        # A different resource version does not make it a different Event.
        plain = replace(event, regarding=event.regarding.model_copy(update={"resource_version": ""}))
        moment = self._clock.now()
        try:
            self._queue.put_nowait((plain, moment))
        except asyncio.QueueFull:
            self._count("dropped-full")
            self._keep_if_warning(plain, moment)

    def emit_if_it_stays(self, event: Event, stands: Callable[[], bool]) -> None:
        """Emit the Event after the delay `PATIENCE`, if the callback `stands` says that it still applies.

        If too many Events wait, the oldest are dropped. At the end of the process, all of them are dropped.
        """
        if len(self._patient) == self._limits.queued:
            self._count("dropped-full")
        self._patient.append(_Patient(self._clock.monotonic() + PATIENCE.total_seconds(), event, stands))
        self._put_off.set()

    async def run(self) -> None:
        """Write Events until cancelled."""
        beside = [asyncio.create_task(work) for work in (self._sweep_for_ever(), self._tell_the_patient())]
        try:
            while True:
                event, moment = await self._queue.get()
                try:
                    if not self._is_outdated(event, moment):
                        await self._record(event, moment)
                finally:
                    self._queue.task_done()
        finally:
            for task in beside:
                task.cancel()

    async def flush(self, limit: timedelta) -> bool:
        """Wait until all queued Events are written, at most `limit`. Return False on timeout. `run` must be running."""
        try:
            await bounded(self._clock, limit, self._queue.join())
            await bounded(self._clock, limit, self._sweep(everything=True))
        except TimeoutError:
            return False
        return True

    def _is_outdated(self, event: Event, moment: datetime) -> bool:
        """Return True if an Event has ended while it waited. It would mislead, and hold up those that are true."""
        if event.applies is None or self._clock.now() - moment < LONG_WAIT:
            return False
        return not _still_stands(event, event.applies)

    async def _record(self, event: Event, moment: datetime) -> None:
        known = self._series.get(fingerprint(event))
        now = self._clock.monotonic()
        if known is not None and now - known.seen_at < SERIES_END.total_seconds():
            known.count, known.last, known.seen_at = known.count + 1, moment, now
            if known.count == 2 or self._is_due(known):  # noqa: PLR2004 — the first repetition
                await self._repeat(event, known)
        elif event.is_paced or self._spam_filter(event).try_take(now):
            await self._write_new(event, moment)
        else:
            self._count("dropped-rate")

    async def _write_new(self, event: Event, moment: datetime) -> None:
        self._unwritten.pop(fingerprint(event), None)
        if not await self._create(event, moment, ATTEMPTS):
            self._keep_if_warning(event, moment)

    def _keep_if_warning(self, event: Event, moment: datetime) -> None:
        if event.type != "Warning":
            return
        expires_at = self._clock.monotonic() + LIFETIME.total_seconds()
        self._unwritten[fingerprint(event)] = _Unwritten(event, moment, expires_at)
        if len(self._unwritten) > self._limits.known:
            self._unwritten.popitem(last=False)

    async def _retry_unwritten(self) -> None:
        """Try the unwritten Warnings again. A namespace that still refuses costs one request, and delays no other."""
        refusing: set[str] = set()
        for mark, warning in list(self._unwritten.items()):
            event = warning.event
            if self._unwritten.get(mark) is not warning:  # it was emitted again meanwhile
                continue
            has_ended = event.applies is not None and not _still_stands(event, event.applies)
            if has_ended or warning.expires_at <= self._clock.monotonic():
                del self._unwritten[mark]
            elif event.regarding.namespace not in refusing:
                del self._unwritten[mark]
                if not await self._create(event, warning.moment, attempts=1):
                    refusing.add(event.regarding.namespace)
                    # It is the last now, because the refusal may concern only this one.
                    self._unwritten.setdefault(mark, warning)

    async def _create(self, event: Event, moment: datetime, attempts: int) -> bool:
        """Create an Event. Return False if it is still missing, and a later try may help."""
        key = ObjectKey(event.regarding.namespace or "default", self._name(event.regarding.name, moment))
        body = self._body(event, key, moment)
        try:
            written = await self._attempt(lambda: self._client.create(EVENTS, key.namespace, body), attempts)
        except NotFoundError:
            self._count("failed")  # the namespace was deleted, so nobody can read this Event
            return True
        if not written:
            return False
        self._count("created")
        now = self._clock.monotonic()
        mark = fingerprint(event)
        self._series.pop(mark, None)
        self._series[mark] = _Series(key, seen_at=now, written_at=now, last=moment)
        if len(self._series) > self._limits.known:
            self._series.popitem(last=False)
        return True

    async def _repeat(self, event: Event, series: _Series) -> None:
        """Update a repeated Event's count. If the Event is gone (they live for about an hour), start a new series."""
        if not await self._write_series(series):
            self._series.pop(fingerprint(event), None)
            await self._write_new(event, series.last)

    async def _write_series(self, series: _Series) -> bool:
        """Write how often an Event was repeated. Return False if it no longer exists."""
        series.written, series.written_at = series.count, self._clock.monotonic()
        patch: JsonObject = {"series": {"count": series.count, "lastObservedTime": micro_time(series.last)}}
        try:
            if await self._attempt(lambda: self._client.merge_patch(EVENTS, series.key, patch), ATTEMPTS):
                self._count("updated")
        except NotFoundError:
            return False
        return True

    async def _attempt(self, request: Callable[[], Awaitable[bytes]], attempts: int) -> bool:
        """Send a write, with some retries if they can help. Raises NotFoundError. Other failures are only counted."""
        await self._clock.sleep(self._bucket.reserve(self._clock.monotonic()))
        for attempt in range(attempts):
            try:
                await request()
            except NotFoundError:
                raise
            except AlreadyExistsError:  # the answer to an earlier attempt was lost
                return True
            except (ThrottledError, UnavailableError) as error:
                asked = error.retry_after if isinstance(error, ThrottledError) else timedelta()
                await self._clock.sleep(max(asked, PAUSES.delay(attempt, lambda: 0.0)))
            except KubernetesError as error:
                log.debug("event refused", error=describe(error))
                break
            else:
                return True
        self._count("failed")
        return False

    async def _tell_the_patient(self) -> None:
        while True:
            while self._patient:
                left = self._patient[0].due - self._clock.monotonic()
                if left > 0:
                    await self._clock.sleep(timedelta(seconds=left))
                    continue
                first = self._patient.popleft()
                if _still_stands(first.event, first.stands):
                    self.emit(first.event)
            self._put_off.clear()
            await self._put_off.wait()

    async def _sweep_for_ever(self) -> None:
        while True:
            await self._clock.sleep(self._limits.series_period)
            await self._sweep(everything=False)
            await self._retry_unwritten()

    async def _sweep(self, *, everything: bool) -> None:
        """Write the outstanding repetitions, and forget series that have ended."""
        now = self._clock.monotonic()
        for mark, series in list(self._series.items()):
            if series.count > series.written and (everything or self._is_due(series)):
                if not await self._write_series(series):
                    self._series.pop(mark, None)
            elif now - series.seen_at >= SERIES_END.total_seconds():
                self._series.pop(mark, None)

    def _is_due(self, series: _Series) -> bool:
        return self._clock.monotonic() - series.written_at >= self._limits.series_period.total_seconds()

    def _spam_filter(self, event: Event) -> TokenBucket:
        sort = event.reason if event.type == "Warning" else event.type
        mark = fingerprint(event.regarding) + sort.encode()
        bucket = self._spam.get(mark)
        if bucket is None:
            bucket = self._spam[mark] = TokenBucket(self._limits.object_rate, self._limits.object_burst)
        self._spam.move_to_end(mark)
        if len(self._spam) > self._limits.known:
            self._spam.popitem(last=False)
        return bucket

    def _body(self, event: Event, key: ObjectKey, moment: datetime) -> JsonObject:
        body: JsonObject = {
            "metadata": {"name": key.name, "namespace": key.namespace},
            "eventTime": micro_time(moment),
            "type": event.type,
            "reason": event.reason,
            "action": event.action,
            "note": _cut(printable(event.note)),
            "regarding": _reference(event.regarding),
            "reportingController": self._reporter.controller,
            "reportingInstance": self._reporter.instance[:INSTANCE_LENGTH],
        }
        if event.related is not None:
            body["related"] = _reference(event.related)
        return body

    def _name(self, regarding: str, moment: datetime) -> str:
        """Return a unique name for an Event: the object's name, the time and a serial number, in hexadecimal."""
        self._serial = (self._serial + 1) % 1000
        suffix = f".{int(moment.timestamp() * 1_000_000) * 1000 + self._serial:x}"
        return regarding[: NAME_LENGTH - len(suffix)].rstrip(".-") + suffix

    def _count(self, outcome: str) -> None:
        self._outcomes.labels(outcome).inc()


def _still_stands(event: Event, stands: Callable[[], bool]) -> bool:
    """Return True if an Event is still true. If that cannot be decided, return False."""
    try:
        return stands()
    except Exception as error:  # one failing check must not stop the others
        log.debug("event not asked for", reason=event.reason, error=type(error).__name__)
        return False


def fingerprint(told: Event | ObjectReference) -> bytes:
    """Return sixteen bytes that identify an Event or object. Equal ones give equal bytes."""
    return blake2b(repr(told).encode(), digest_size=16).digest()


def _reference(reference: ObjectReference) -> JsonObject:
    written = reference.model_dump(by_alias=True)
    return {name: value for name, value in written.items() if value}


def _cut(note: str) -> str:
    """Return the first 1,024 bytes of the note in UTF-8, without a partial character."""
    encoded = note.encode()
    if len(encoded) <= NOTE_BYTES:
        return note
    return encoded[: NOTE_BYTES - 3].decode(errors="ignore") + "…"
