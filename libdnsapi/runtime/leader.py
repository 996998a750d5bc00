"""Elects one leader at a time with a Lease (coordination.k8s.io/v1).

A leader that cannot renew its lease stops before another process can start. It cancels its work when the start of its
last successful renewal is `renew_deadline` ago. Another process waits until it has seen no renewal for
`lease_duration`. Both use monotonic clocks, so the system times may differ. The dates in the Lease are for other
readers, such as `kubectl dns check`, so they are estimates of the true date.

Each request has a timeout of half of `renew_deadline`, as in client-go, and no renewal outlasts that deadline. When
the work fails or ends, the lease is released.
"""

import asyncio
import random as system_random
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta

import structlog

from libdnsapi.api.kubernetes.leader_version import annotations_of
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.runtime import rest
from libdnsapi.runtime.backoff import Random
from libdnsapi.runtime.clock import ProcessClock, bounded, micro_time
from libdnsapi.runtime.errors import (
    AlreadyExistsError,
    ConflictError,
    DnsapiError,
    KubernetesError,
    NotFoundError,
    describe,
)
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.metrics import Metrics

LEASES = ResourceType("coordination.k8s.io", "v1", "Lease", "leases")
JITTER = 1.2
RELEASED_SECONDS = 1
_LOOKS_PER_PERIOD = 4
"""How often a standby reads a held lease in one `retry_period`. Nothing is published until it sees the release."""

log = structlog.get_logger(__name__)


class LeadershipLostError(DnsapiError):
    """The lease could not be renewed in time, or another process holds it. The work was cancelled."""


@dataclass(frozen=True, slots=True)
class LeaseTimes:
    """Lease timing as in client-go. Required: `lease_duration` > `renew_deadline` > 1.2 times `retry_period`."""

    lease_duration: timedelta = timedelta(seconds=15)
    renew_deadline: timedelta = timedelta(seconds=10)
    retry_period: timedelta = timedelta(seconds=2)

    def __post_init__(self) -> None:
        """Refuse times with which two processes could lead at once."""
        if not self.lease_duration > self.renew_deadline > JITTER * self.retry_period:
            raise ValueError(
                "the lease duration must exceed the renew deadline, which must exceed 1.2 times the retry period"
            )


@dataclass(frozen=True, slots=True)
class Candidate:
    """A process that wants the lease. Its identity must be unique, also among earlier processes."""

    lease: ObjectKey
    identity: str


@dataclass(frozen=True, slots=True)
class LeaseView:
    """The state of a lease at one moment, as this process knows it."""

    lease: str
    holder: str
    leading: bool
    renewed_seconds: float | None
    """The time since our last successful renewal began. None without one."""
    overdue: bool


class LeaderElector:
    """Waits for a lease, and leads while this process holds it."""

    def __init__(
        self,
        client: Kubernetes,
        candidate: Candidate,
        clock: ProcessClock,
        *,
        times: LeaseTimes | None = None,
        metrics: Metrics | None = None,
        random: Random = system_random.random,
    ) -> None:
        """Set up the leader election. No request is made before `run`."""
        self._client = client
        self._candidate = candidate
        self._clock = clock
        self._times = times or LeaseTimes()
        self._random = random
        self._lease: JsonObject | None = None
        self._seen: tuple[str, str] | None = None
        self._seen_at = 0.0
        self._renewed_at = 0.0
        self._vacant = ""
        self._taken = ""
        self._answered_at = 0.0
        self.lost_contact = False
        """True if the API server was ever away for longer than a leader may work. It may have been restored."""
        self.resumed_at: datetime | None = None
        """When this process took a lease that nobody had renewed for longer than a change of leader takes."""
        self._work: asyncio.Future[None] | None = None
        self._leading = (metrics or Metrics()).leading.labels(candidate.lease.name)
        self._leading.set(0)

    @property
    def overdue(self) -> bool:
        """True if the work still runs although the lease was not renewed in time. It is then being cancelled."""
        return self.working and self._renewal_age > self._times.renew_deadline.total_seconds()

    @property
    def may_work(self) -> bool:
        """True if this process is certainly the leader: its work runs, and the lease was renewed in time."""
        return self.working and not self.overdue

    @property
    def working(self) -> bool:
        """True while the leader's work runs."""
        return self._work is not None and not self._work.done()

    def view(self) -> LeaseView:
        """Return the state of the lease."""
        age = None if self._work is None else self._renewal_age
        return LeaseView(str(self._candidate.lease), self._holder(), self.working, age, self.overdue)

    @property
    def unheld_since_look(self) -> bool:
        """True if nobody else has held the lease since `look`.

        The lease was free then, and it had not changed when we took it.
        """
        return self._vacant != "" and self._taken == self._vacant

    async def look(self) -> None:
        """Read the Lease, and remember its resource version if it has no holder.

        If this happens before the first list and nobody else becomes the leader, no second list is needed. A missing or
        expired lease does not count as free, because its last holder may still be working.
        """
        try:
            lease = await bounded(self._clock, self._request_limit, self._read())
        except (TimeoutError, KubernetesError) as error:
            log.debug("cannot read the lease", lease=str(self._candidate.lease), error=describe(error))
            return
        if lease is not None and not _spec(lease).get("holderIdentity"):
            self._vacant = rest.resource_version(lease)

    @property
    def _renewal_age(self) -> float:
        return self._clock.monotonic() - self._renewed_at

    async def run(self, lead: Callable[[], Awaitable[None]]) -> None:
        """Wait for the lease, run `lead` once while renewing the lease, then release it.

        If the lease is lost, the work is cancelled and LeadershipLostError is raised. An error of `lead` is passed on
        after the release. A cancellation also cancels the work and releases the lease.
        """
        await self._acquire()
        work = self._work = asyncio.ensure_future(lead())
        self._leading.set(1)
        log.info("leading", lease=str(self._candidate.lease))
        lost = True
        try:
            await self._keep(work)
            lost = False
            work.result()
        except asyncio.CancelledError:
            lost = False
            raise
        finally:
            self._leading.set(0)
            await self._stop(work)
            if not lost and work.done():  # else it expires later: nobody may start while this work runs
                await self._release()

    async def _acquire(self) -> None:
        """Try until this process has the lease."""
        self._answered_at = self._clock.monotonic()
        while not await self._try(self._times.renew_deadline):
            has_failed = self._lease is None
            pause = self._times.retry_period if has_failed else self._times.retry_period / _LOOKS_PER_PERIOD
            await self._clock.sleep(pause * (1 + JITTER * self._random()))

    async def _keep(self, work: asyncio.Future[None]) -> None:
        """Renew the lease until the work is done. Raise LeadershipLostError if renewals fail for too long."""
        deadline = self._times.renew_deadline.total_seconds()
        while not work.done():
            left = timedelta(seconds=self._renewed_at + deadline - self._clock.monotonic())
            if left <= timedelta():
                raise LeadershipLostError(f"the lease {self._candidate.lease} could not be renewed in time")
            began = self._clock.monotonic()
            if began > self._renewed_at:
                await self._try(left)
            if self._holder() not in ("", self._candidate.identity):
                raise LeadershipLostError(f"another process holds the lease {self._candidate.lease}")
            spent = timedelta(seconds=self._clock.monotonic() - began)
            await self._pause(work, max(min(left, self._times.retry_period) - spent, timedelta()))

    async def _pause(self, work: asyncio.Future[None], duration: timedelta) -> None:
        alarm = asyncio.ensure_future(self._clock.sleep(duration))
        try:
            await asyncio.wait({work, alarm}, return_when=asyncio.FIRST_COMPLETED)
        finally:
            alarm.cancel()

    async def _stop(self, work: asyncio.Future[None]) -> None:
        """Cancel the work and wait for its end, but only until another process may become the leader."""
        if work.done():
            return
        work.cancel()
        work.add_done_callback(_look_at)
        rest_of_lease = self._times.lease_duration - self._times.renew_deadline
        await self._pause(work, rest_of_lease)
        if not work.done():
            log.error("the work of the previous leadership term does not stop", lease=str(self._candidate.lease))

    @property
    def _request_limit(self) -> timedelta:
        return self._times.renew_deadline / 2

    async def _try(self, limit: timedelta) -> bool:
        """Take or renew the lease if possible. Return False after a failure, which is logged."""
        try:
            return await bounded(self._clock, limit, self._take_or_renew())
        except TimeoutError:
            log.warning("the lease request timed out", lease=str(self._candidate.lease))
        except ConflictError, AlreadyExistsError:
            log.debug("the lease has changed", lease=str(self._candidate.lease))
        except KubernetesError as error:
            log.warning("cannot acquire the lease", lease=str(self._candidate.lease), error=describe(error))
        self._lease = None
        return False

    async def _take_or_renew(self) -> bool:
        if self._lease is None or self._holder() != self._candidate.identity:
            self._lease = await bounded(self._clock, self._request_limit, self._read())
            self._note_answer()
        if self._lease is None:
            await self._write(self._client.create(*self._fresh()))
            return True
        if not self._free(self._lease):
            return False
        found, others = self._lease, self._holder() != self._candidate.identity
        if others:
            self._note_vacancy(found)  # before the write, whose answer may be lost
        await self._write(self._client.replace(LEASES, self._candidate.lease, self._claimed(found)))
        if others:
            self._taken = rest.resource_version(found)
        return True

    def _note_vacancy(self, lease: JsonObject) -> None:
        with suppress(ValueError):
            renewed = datetime.fromisoformat(str(_spec(lease).get("renewTime")))
            # If the date has stepped back since that renewal, only our own count shows the vacancy.
            watched_for = timedelta(seconds=self._clock.monotonic() - self._seen_at)
            vacant_for = max(self._clock.estimate_true_date() - renewed, watched_for)
            # Waits begin at `resumed_at`, so it is a time of the process.
            self.resumed_at = self._clock.now() if vacant_for > 2 * self._times.lease_duration else None

    async def _write(self, request: Awaitable[bytes]) -> None:
        """Write the lease. The term counts from now, because no other process can see the write earlier."""
        began = self._clock.monotonic()
        self._lease = rest.read_object(await bounded(self._clock, self._request_limit, request))
        self._renewed_at = began

    def _note_answer(self) -> None:
        now = self._clock.monotonic()
        self.lost_contact |= now - self._answered_at > self._times.renew_deadline.total_seconds()
        self._answered_at = now

    async def _read(self) -> JsonObject | None:
        try:
            return rest.read_object(await self._client.get(LEASES, self._candidate.lease))
        except NotFoundError:
            return None

    def _free(self, lease: JsonObject) -> bool:
        """Return True if the lease is ours, free or expired."""
        spec = _spec(lease)
        holder = str(spec.get("holderIdentity") or "")
        seen = (holder, str(spec.get("renewTime") or ""))
        if seen != self._seen:
            self._seen, self._seen_at = seen, self._clock.monotonic()
        duration = spec.get("leaseDurationSeconds")
        seconds = duration if isinstance(duration, int) else self._times.lease_duration.total_seconds()
        expired = self._clock.monotonic() >= self._seen_at + seconds
        return holder in ("", self._candidate.identity) or expired

    def _holder(self) -> str:
        return str(_spec(self._lease).get("holderIdentity") or "") if self._lease else ""

    def _fresh(self) -> tuple[ResourceType, str, JsonObject]:
        now = micro_time(self._clock.estimate_true_date())
        lease = self._candidate.lease
        spec: JsonObject = {**self._held(now), "acquireTime": now, "leaseTransitions": 0}
        metadata = self._annotated({"name": lease.name, "namespace": lease.namespace})
        return LEASES, lease.namespace, {"metadata": metadata, "spec": spec}

    def _claimed(self, lease: JsonObject) -> JsonObject:
        now = micro_time(self._clock.estimate_true_date())
        spec: JsonObject = {**_spec(lease), **self._held(now)}
        if self._holder() != self._candidate.identity:
            transitions = spec.get("leaseTransitions")
            spec["acquireTime"] = now
            spec["leaseTransitions"] = (transitions if isinstance(transitions, int) else 0) + 1
        return {**lease, "metadata": self._annotated(lease.get("metadata")), "spec": spec}

    def _annotated(self, metadata: object) -> JsonObject:
        found = metadata if isinstance(metadata, dict) else {}
        return {**found, "annotations": {**found.get("annotations", {}), **annotations_of(self._candidate.identity)}}

    def _held(self, now: str) -> JsonObject:
        return {
            "holderIdentity": self._candidate.identity,
            "leaseDurationSeconds": int(self._times.lease_duration.total_seconds()),
            "renewTime": now,
        }

    async def _release(self) -> None:
        """Release the lease so that another process can lead at once. If this fails, the lease expires later."""
        if self._lease is None or self._holder() != self._candidate.identity:
            return
        spec: JsonObject = {
            **_spec(self._lease),
            "holderIdentity": "",
            "leaseDurationSeconds": RELEASED_SECONDS,
            "renewTime": micro_time(self._clock.estimate_true_date()),
        }
        body: JsonObject = {**self._lease, "spec": spec}
        try:
            await bounded(self._clock, self._request_limit, self._client.replace(LEASES, self._candidate.lease, body))
            log.info("lease released", lease=str(self._candidate.lease))
        except (TimeoutError, KubernetesError) as error:
            log.warning("lease not released", lease=str(self._candidate.lease), error=describe(error))


def _look_at(work: asyncio.Future[None]) -> None:
    """Log an error that the cancelled work raised, because nobody else will read it."""
    error = None if work.cancelled() else work.exception()
    if error is not None:
        log.error("the work of the previous leadership term failed while stopping", error=describe(error))


def _spec(lease: JsonObject | None) -> JsonObject:
    spec = lease.get("spec") if lease else None
    return spec if isinstance(spec, dict) else {}
