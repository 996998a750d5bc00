"""Runs one process: starts and stops caches, controllers, leader election, Events and health checks in order.

Start: the health server, a look at the lease, then the caches and all other permanent parts. When the caches are
complete, the process waits for the lease. As the leader it lists everything once more, unless nobody else has led since
the look at the lease. Then the controllers start.

Stop, after SIGTERM, SIGINT or the failure of a part: take no more keys, let running reconciles finish within the grace
time, write the Events, release the lease and close the connections. After a failure, `run` returns 1.

A restore of etcd under running controllers is such a failure. What they remember is about writes that are undone, and
resource versions and generations will be used again. A new process remembers nothing.
"""

import asyncio
import signal
import socket
import uuid
from collections.abc import Awaitable, Callable, Hashable, Iterable, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Protocol

import structlog

from libdnsapi.api.meta import KubernetesObject, ObjectKey, ResourceType
from libdnsapi.runtime._cluster_clock import ClusterClock
from libdnsapi.runtime.backoff import Backoff
from libdnsapi.runtime.clock import Clock, SystemClock, bounded
from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.errors import DnsapiError
from libdnsapi.runtime.events import EventRecorder, Reporter
from libdnsapi.runtime.health import HealthServer, write_ports
from libdnsapi.runtime.indexer import Indexers, Trim
from libdnsapi.runtime.informer import CacheView, Informer, SummaryInformer
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.leader import Candidate, LeaderElector, LeadershipLostError, LeaseView
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.reconciler import Reconciler
from libdnsapi.runtime.reflector import PAGE
from libdnsapi.runtime.settings import RuntimeSettings
from libdnsapi.runtime.store import PARSED_OBJECTS
from libdnsapi.runtime.summary_store import Digest
from libdnsapi.runtime.tasks import Part, PartDiedError, Parts, begin, cancel
from libdnsapi.runtime.workqueue import QueueView, WorkQueue

FLUSH_LIMIT = timedelta(seconds=5)
_OTHER_LISTS_LIMIT = timedelta(seconds=30)

log = structlog.get_logger(__name__)


class _Cache(Protocol):
    """An informer of any kind."""

    name: str
    synced: asyncio.Event
    installed: bool

    @property
    def stuck(self) -> bool: ...
    def __len__(self) -> int: ...
    def view(self) -> CacheView: ...
    async def catch_up(self, *, trust_watch: bool = False) -> None: ...
    async def run(self) -> None: ...


class _Loop(Protocol):
    """A controller with any type of key."""

    name: str

    async def run(self) -> None: ...
    def queue_view(self, limit: int) -> QueueView: ...
    def stop(self) -> None: ...


class Manager:
    """The parts of one process. Add the parts with the methods of this class, then call `run` once."""

    def __init__(
        self,
        name: str,
        client: Kubernetes,
        settings: RuntimeSettings,
        *,
        clock: Clock | None = None,
        metrics: Metrics | None = None,
        on_synced: Callable[[], None] = lambda: None,
    ) -> None:
        """Set up the metrics, Event recorder and health server of a process.

        `name` is the name of the lease and the sender of Events. `on_synced` is called when all caches are complete.
        `clock` is the node's; the parts get the cluster's time from `self.clock`.
        """
        self.name = name
        self.client = client
        self.settings = settings
        node = clock or SystemClock()
        self.clock = ClusterClock(node, client.server_date)
        self.metrics = metrics or Metrics()
        self.metrics.started.set(node.now().timestamp())
        self.identity = f"{socket.gethostname()}_{uuid.uuid4()}"
        self.recorder = EventRecorder(client, Reporter(name, self.identity), self.clock, metrics=self.metrics)
        self.health = HealthServer(self.metrics.registry, settings.health_host, settings.health_port)
        self.health.add_readiness("shutdown", self._shutdown_problem)
        self.health.add_readiness("lease", self._lease_problem)
        self.health.add_readiness("other-caches", self._others_problem)
        self._on_synced = on_synced
        self._informers: list[_Cache] = []
        self._others: list[_Cache] = []
        self._elector: LeaderElector | None = None
        self._controllers: list[_Loop] = []
        self._runnables: list[tuple[str, Callable[[], Awaitable[None]], bool]] = []
        self._closers: list[Callable[[], Awaitable[None]]] = [self.health.stop]
        self._flushes: list[Callable[[], Awaitable[None]]] = []
        self._wait_checks: list[Callable[[], bool]] = []
        self._parts = Parts()
        self._leads = False
        self._restored = asyncio.Event()

    def informer[T: KubernetesObject](  # noqa: PLR0913 — independent options by keyword, each with a default
        self,
        resource: ResourceType,
        model: type[T],
        *,
        namespace: str = "",
        label_selector: str = "",
        metadata_only: bool = False,
        indexers: Indexers[T] | None = None,
        trim: Trim | None = None,
        optional: bool = False,
        parsed: int = PARSED_OBJECTS,
        page: int = PAGE,
        name: str = "",
    ) -> Informer[T]:
        """Add a cache for a kind. Informer describes the options."""
        informer = Informer(
            self.client,
            resource,
            model,
            namespace=namespace,
            label_selector=label_selector,
            metadata_only=metadata_only,
            indexers=indexers,
            trim=trim,
            optional=optional,
            parsed=parsed,
            page=page,
            name=name,
            clock=self.clock,
            metrics=self.metrics,
        )
        informer.store.on_restore(self._restored.set)
        self._wait_for(informer)
        return informer

    def roster[T: KubernetesObject, D](
        self,
        resource: ResourceType,
        model: type[T],
        digest: Digest[T, D],
        *,
        metadata_only: bool = False,
        trim: Trim | None = None,
        optional: bool = False,
    ) -> SummaryInformer[T, D]:
        """Add a cache that stores only a summary of each object. SummaryInformer describes the options."""
        informer = SummaryInformer(
            self.client,
            resource,
            model,
            digest,
            metadata_only=metadata_only,
            trim=trim,
            optional=optional,
            clock=self.clock,
            metrics=self.metrics,
        )
        informer.store.on_restore(self._restored.set)
        self._wait_for(informer)
        return informer

    def show(self, cache: _Cache) -> None:
        """Show a cache that the manager does not run itself on the debug page.

        If the cache becomes silent after its first list, the process is not ready. The start does not wait for this
        cache, because its kind or the right to read it may be missing.
        """
        self._others.append(cache)

    def hide(self, cache: _Cache) -> None:
        """Forget a cache that was shown and no longer runs."""
        if cache in self._others:
            self._others.remove(cache)

    def confirm_leadership(self) -> None:
        """Raise LeadershipLostError if the lease was not renewed in time but the work still runs.

        A process that was frozen first continues with its next step and is cancelled only later. Call this right before
        every action that no resource version protects.
        """
        if self._elector is not None and not self._elector.may_work:
            raise LeadershipLostError("the lease was not renewed in time, so the request was not sent")

    def now(self) -> datetime:
        """Return the current time."""
        return self.clock.now()

    def _resumed_at(self) -> datetime | None:
        """Return when this process ended a time without a leader, if it did."""
        return None if self._elector is None else self._elector.resumed_at

    def lease_view(self) -> LeaseView | None:
        """Return the state of the lease, or None if this process does not need one (yet)."""
        return None if self._elector is None else self._elector.view()

    def queue_views(self, limit: int) -> Mapping[str, QueueView]:
        """Return the queues by controller. Each list has at most `limit` keys."""
        return {controller.name: controller.queue_view(limit) for controller in self._controllers}

    def cache_views(self) -> Iterable[CacheView]:
        """Return the state of all caches, including those that other parts run."""
        return [informer.view() for informer in (*self._informers, *self._others)]

    def queue(self, name: str, *, backoff: Backoff | None = None, changes_first: bool = False) -> WorkQueue[ObjectKey]:
        """Create the queue for the controller with this name. Mappers add keys to it."""
        return WorkQueue(name, self.clock, backoff=backoff, metrics=self.metrics, changes_first=changes_first)

    def controller[K: Hashable](
        self, name: str, reconciler: Reconciler[K], queue: WorkQueue[K], *, workers: int = 1
    ) -> Controller[K]:
        """Add a controller. It runs only while this process is the leader."""
        controller = Controller(name, reconciler, queue, self.clock, workers=workers, metrics=self.metrics)
        self._controllers.append(controller)
        return controller

    def runnable(self, name: str, run: Callable[[], Awaitable[None]], *, leading: bool = False) -> None:
        """Add a function that runs until the end of the process, or with `leading` only while this process leads."""
        self._runnables.append((name, run, leading))

    def keep_time_while(self, has_waits: Callable[[], bool]) -> None:
        """Follow no step of the API server's date while this function finds a stored wait that still runs."""
        self._wait_checks.append(has_waits)

    def before_handover(self, flush: Callable[[], Awaitable[None]]) -> None:
        """Call this function in an orderly stop, after the controllers have ended and before the lease is free."""
        self._flushes.append(flush)

    def at_end(self, close: Callable[[], Awaitable[None]]) -> None:
        """Call this function at the end, when all parts have stopped. The last one added is called first."""
        self._closers.append(close)

    def stop(self) -> None:
        """Begin the orderly stop. Further calls have no effect."""
        self._parts.stop()

    async def run(self) -> int:
        """Run until a signal, `stop` or the failure of a part. Return the exit status."""
        self._catch_signals()
        await self.health.start()
        if self.settings.ports_file is not None:
            write_ports(self.settings.ports_file, {"health": self.health.port})
        await self._stand()
        always = self._start_always()
        leadership = asyncio.create_task(self._contend(), name="leadership")
        try:
            failed = await self._parts.watch_over({*always, leadership})
            self.stop()
            failed |= await self._end_leadership(leadership)
        finally:
            await cancel({*always, leadership})
            for close in reversed(self._closers):
                await close()
        log.info("stopped", failed=failed)
        return 1 if failed else 0

    def _wait_for(self, informer: _Cache) -> None:
        self._informers.append(informer)
        self.health.add_readiness(f"informer-{informer.name}", lambda: _cache_problem(informer))

    def _start_always(self) -> set[Part]:
        always = {begin(f"informer-{informer.name}", informer.run()) for informer in self._informers}
        always.add(begin("events", self.recorder.run()))
        if self._controllers:  # all replicas of the webhook would end at once, and it has no waits
            always.add(begin("date", self._fail_at_new_date()))
        return always | {begin(name, run()) for name, run, leading in self._runnables if not leading}

    async def _fail_at_new_date(self) -> None:
        """End the process when the API server has a new date, because the times in its memory would not fit that."""
        await self.clock.wait_for_lasting_step(lambda: any(has_waits() for has_waits in self._wait_checks))
        raise DnsapiError("the API server has a new date, so this process must start again")

    async def _stand(self) -> None:
        """Prepare the leader election, if it is on, and look at the lease before the first list."""
        if not self.settings.leader_elect:
            return
        candidate, times = Candidate(self.settings.lease_of(self.name), self.identity), self.settings.lease_times
        self._elector = LeaderElector(self.client, candidate, self.clock, times=times, metrics=self.metrics)
        await self._elector.look()

    async def _contend(self) -> None:
        """Wait until the caches are complete and, if necessary, for the lease. Then lead."""
        for informer in self._informers:
            await informer.synced.wait()
        log.info("caches are full", objects={informer.name: len(informer) for informer in self._informers})
        self._on_synced()
        if self._elector is None:
            await self._lead()
        else:
            await self._elector.run(self._lead)

    async def _lead(self) -> None:
        """Run the controllers until the process must stop. Raise an error if one of them fails."""
        self._leads = True
        if not await self._catch_up():
            return
        parts = {begin(controller.name, controller.run()) for controller in self._controllers}
        parts |= {begin(name, run()) for name, run, leading in self._runnables if leading}
        try:
            if parts:
                await self._fail_at_restore(parts)
            if await self._parts.watch_over(parts):
                raise PartDiedError
            await self._finish(parts)
        finally:
            await cancel(parts)
        await asyncio.gather(self.recorder.flush(FLUSH_LIMIT), *(flush() for flush in self._flushes))

    async def _fail_at_restore(self, parts: set[Part]) -> None:
        """Wait until the process must stop or a part ends. Raise an error if etcd is restored before that."""
        self._restored.clear()
        restored = asyncio.create_task(self._restored.wait())
        try:
            await self._parts.first_end({*parts, restored})
        finally:
            restored.cancel()
        if self._restored.is_set():
            raise DnsapiError("the API server has gone back to an earlier state, so this process must start again")

    async def _catch_up(self) -> bool:
        """Update all caches to the state that the previous leader left. Return False if the process must stop.

        Each watch has its own delay, so one cache may be newer than another, and decisions based on both would be
        wrong. If nobody else has led since before the first list, no update is needed.
        """
        if self._elector is None or self._elector.unheld_since_look:
            return True
        catching = begin("catch-up", self._update_caches(trust_watch=not self._elector.lost_contact))
        try:
            await self._parts.first_end({catching})
        finally:
            await cancel({catching})
        if not catching.cancelled():
            catching.result()
        return not self._parts.stopping

    async def _update_caches(self, *, trust_watch: bool) -> None:
        updates = [informer.catch_up(trust_watch=trust_watch) for informer in self._informers]
        # A cache without a first list has nothing old to show.
        others = [cache for cache in self._others if cache.synced.is_set()]
        await asyncio.gather(*updates, *(self._update_other_cache(cache, trust_watch=trust_watch) for cache in others))

    async def _update_other_cache(self, cache: _Cache, *, trust_watch: bool) -> None:
        """Update a cache whose kind may not be readable any more. A missing right must not block the start."""
        try:
            await bounded(self.clock, _OTHER_LISTS_LIMIT, cache.catch_up(trust_watch=trust_watch))
        except TimeoutError:
            log.warning("leading with a cache that could not be listed again", resource=cache.name)

    async def _finish(self, parts: set[Part]) -> None:
        """Take no more keys, and let running reconciles finish within the grace time."""
        for controller in self._controllers:
            controller.stop()
        finishing = [part for part in parts if part.get_name() in {controller.name for controller in self._controllers}]
        if not finishing:
            return
        try:
            await bounded(self.clock, self.settings.shutdown_grace, asyncio.wait(finishing))
        except TimeoutError:
            log.warning("running reconciles are cancelled", grace=self.settings.shutdown_grace.total_seconds())

    async def _end_leadership(self, leadership: Part) -> bool:
        """Wait until the leader's work has ended, or stop waiting for the lease. Return True after a failure."""
        if not self._leads:
            leadership.cancel()
        await asyncio.wait({leadership})
        return not leadership.cancelled() and self._parts.report(leadership)

    def _catch_signals(self) -> None:
        loop = asyncio.get_running_loop()
        for number in (signal.SIGTERM, signal.SIGINT):
            with suppress(ValueError, RuntimeError, NotImplementedError):  # not on the main thread
                loop.add_signal_handler(number, self.stop)

    def _shutdown_problem(self) -> str:
        return "stopping" if self._parts.stopping else ""

    def _others_problem(self) -> str:
        stuck = sorted({cache.name for cache in self._others if cache.synced.is_set() and cache.stuck})
        return f"no sign of life from the API server: {', '.join(stuck)}" if stuck else ""

    def _lease_problem(self) -> str:
        overdue = self._elector is not None and self._elector.overdue
        return "not renewed in time: the work is being stopped" if overdue else ""


def _cache_problem(informer: _Cache) -> str:
    if not informer.synced.is_set():
        return "not complete yet" if informer.installed else "the API server does not know the kind: install its CRD"
    return "no sign of life from the API server" if informer.stuck else ""
