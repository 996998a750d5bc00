"""Watches kinds that may or may not be installed. A watch runs while the cluster serves its kind.

A kind is *seen* if its store has a complete list and it is still served. Only a seen kind can cause deletions.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from contextvars import Context
from datetime import datetime
from typing import Any

from libdnsapi.api.meta import KubernetesObject, ResourceType
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.store import Change
from libdnsapi.sources.objects.installed import KindTable
from libdnsapi.sources.objects.watches import Watch, WatchedKind
from sources_controller.objects.removals import RemovalCheck

type Listener[T: KubernetesObject] = Callable[[Change[T]], None]


class Tasks:
    """The background tasks of one component. They all end when its `run` ends."""

    def __init__(self) -> None:
        """Start with no background tasks."""
        self._tasks: set[asyncio.Task[None]] = set()

    def start(self, name: str, work: Awaitable[None]) -> asyncio.Task[None]:
        """Run a task until it ends or is cancelled. Its log lines do not carry the context of the calling reconcile."""
        task = asyncio.create_task(_awaited(work), name=name, context=Context())
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def run(self) -> None:
        """Wait to be cancelled, then end all tasks."""
        try:
            await asyncio.Event().wait()
        finally:
            for task in list(self._tasks):
                task.cancel()
            await asyncio.gather(*self._tasks, return_exceptions=True)


class ClusterWatch[T: KubernetesObject](Watch[T]):
    """The watch of one kind. It has no informer while the kind is not served."""

    def __init__(self, kind: WatchedKind[T], manager: Manager, tasks: Tasks) -> None:
        """Prepare the watch. It starts with `follow`."""
        super().__init__(kind)
        self._table = KindTable()
        self._manager = manager
        self._tasks = tasks
        self._informer: Informer[T] | None = None
        self._task: asyncio.Task[None] | None = None
        self._had_definition = False
        self._removals = RemovalCheck(manager.client)
        self._listeners: list[Listener[T]] = [self._removals.note]
        self._seen_listeners: list[Callable[[], None]] = []

    @property
    def installed_at(self) -> datetime | None:
        """When the kind's CRD was created. None without one."""
        return self._table.installed_at.get((self.kind.group, self.kind.plural))

    @property
    def seen(self) -> bool:
        """Whether the store has all objects of the kind."""
        if self._informer is None or self.resource is None:
            return False
        return self._informer.synced.is_set() and self._informer.installed

    @property
    def cache(self) -> Informer[T] | None:
        """The informer, while the kind is seen."""
        return self._informer if self.seen else None

    @property
    def settled(self) -> bool:
        """Whether the cache has all objects of the kind, or the cluster does not serve the kind."""
        return self.resource is None or self.seen or self._tried_in_vain

    @property
    def _is_aggregated(self) -> bool:
        """Return True if the kind may be aggregated.

        A kind that has had a CRD never counts as aggregated, because deleting that CRD must delete no records.
        """
        return bool(self.kind.aggregated_version) and not self._had_definition

    @property
    def _tried_in_vain(self) -> bool:
        return self._is_aggregated and self._informer is not None and not self._informer.installed

    async def confirm_installed(self) -> None:
        """Raise ConflictError if objects may be missing only because the kind's CRD was deleted."""
        if self._had_definition:
            await self._removals.confirm(f"{self.kind.plural}.{self.kind.group}", self.installed_at)

    def add_listener(self, listener: Listener[T]) -> None:
        """Register a listener for all changes, also across informers. Call it before `follow`."""
        self._listeners.append(listener)

    def on_seen(self, tell: Callable[[], None]) -> None:
        """Register a listener for when the kind is completely listed, and for when its cache is dropped."""
        self._seen_listeners.append(tell)

    def follow(self, table: KindTable) -> None:
        """Watch the kind in the version that the cluster prefers. Stop while it is not served."""
        kind = self.kind
        self._had_definition |= (kind.group, kind.plural) in table.defined
        self._table = table
        resource = table.resolve(kind.group, kind.plural)
        if self._is_aggregated:
            resource = ResourceType(kind.group, kind.aggregated_version, kind.kind, kind.plural)
        if resource == self.resource:
            return
        self.resource = resource
        if self._task is not None:
            self._task.cancel()
        if resource is not None:
            self._start(resource)
        else:
            self._drop_cache()

    def _drop_cache(self) -> None:
        """Forget the objects of a kind that is no longer served. Their records stay, because the kind is not seen.

        The watch ends as soon as its CRD is being deleted, so it does not show the objects' deletions.
        """
        self._informer = self._task = self.store = None
        self._tell_seen()

    def _start(self, resource: ResourceType) -> None:
        informer = Informer(
            self._manager.client,
            resource,
            self.kind.model,
            indexers=self.kind.indexers,
            trim=self.kind.trim,
            optional=True,
            packed=True,
            clock=self._manager.clock,
            metrics=self._manager.metrics,
        )
        for listener in self._listeners:
            informer.add_listener(listener)
        self._informer, self.store = informer, informer.store
        self._task = self._tasks.start(f"watch-{resource.plural}", self._run(informer))

    async def _run(self, informer: Informer[T]) -> None:
        informer.on_seen(self._tell_seen)
        self._manager.show(informer)
        try:
            await informer.run()
        finally:
            self._manager.hide(informer)

    def _tell_seen(self) -> None:
        for tell in self._seen_listeners:
            tell()


def all_settled(watches: Iterable[Watch[Any]]) -> bool:
    """Whether each watched kind is either completely listed or not served by the cluster."""
    return all(watch.settled for watch in watches)


def list_caches(watches: Iterable[Watch[Any]]) -> list[Informer[Any]]:
    """Return the informers of the kinds that are seen."""
    return [watch.cache for watch in watches if isinstance(watch, ClusterWatch) and watch.cache is not None]


async def _awaited(work: Awaitable[None]) -> None:
    await work
