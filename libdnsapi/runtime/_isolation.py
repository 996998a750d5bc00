"""Keeps a namespace whose admission hangs or refuses from using up the workers and requests of the others."""

import asyncio
from collections import OrderedDict
from collections.abc import Callable, Collection, Hashable
from contextlib import suppress
from datetime import timedelta
from itertools import islice
from typing import Generic, Protocol, TypeVar

from libdnsapi.runtime._barrier import Deferred
from libdnsapi.runtime.clock import Clock, bounded
from libdnsapi.runtime.reconciler import Reconciler, Result
from libdnsapi.runtime.workers import worker_released


class _Namespaced(Hashable, Protocol):
    @property
    def namespace(self) -> str: ...


K = TypeVar("K", bound=_Namespaced)

SLOW_AFTER = timedelta(seconds=0.25)
"""The longest that others wait for a request of one namespace."""
SLOW_IN_A_NAMESPACE = 4
SLOW_IN_ALL = 16
"""Limits for the slow requests of one sort. Together they must leave connections for the Lease."""
TRIAL_PERIOD = timedelta(seconds=15)


async def wait_briefly(clock: Clock, tasks: Collection[asyncio.Task[None]]) -> None:
    """Wait until these tasks have ended, or are slow. Slow ones go on."""
    with suppress(TimeoutError):
        await bounded(clock, SLOW_AFTER, asyncio.wait(tasks))


class IsolatingReconciler(Generic[K]):
    """Frees the worker of a slow reconcile. If a namespace has several, its other keys wait outside the queue."""

    def __init__(
        self,
        inner: Reconciler[K],
        enqueue: Callable[[K], None],
        clock: Clock,
        is_urgent: Callable[[K], bool] = lambda _: False,
    ) -> None:
        """Wrap a reconciler. `enqueue` adds a key to its queue. An urgent key waits first in its namespace."""
        self._is_urgent = is_urgent
        self._inner, self._enqueue, self._clock = inner, enqueue, clock
        self._slow: set[K] = set()
        self._waiting: dict[str, OrderedDict[K, None]] = {}
        self._room = asyncio.Semaphore(SLOW_IN_ALL)

    async def reconcile(self, key: K) -> Result:
        """Reconcile a key now, or when its namespace has room."""
        if self._is_full(key.namespace):
            self._waiting.setdefault(key.namespace, OrderedDict())[key] = None
            if self._is_urgent(key):
                self._waiting[key.namespace].move_to_end(key, last=False)
            return Deferred()
        alarm = asyncio.create_task(self._free_worker(key))
        try:
            return await self._inner.reconcile(key)
        finally:
            alarm.cancel()
            count = 1 if key in self._slow else 2  # quick answers bring the full pace back
            self._slow.discard(key)
            self._wake_keys(key.namespace, count)

    def _is_full(self, namespace: str) -> bool:
        return sum(key.namespace == namespace for key in self._slow) >= SLOW_IN_A_NAMESPACE

    async def _free_worker(self, key: K) -> None:
        await self._clock.sleep(SLOW_AFTER)
        self._slow.add(key)
        async with self._room, worker_released():
            await asyncio.Future()

    def _wake_keys(self, namespace: str, count: int) -> None:
        if (waiting := self._waiting.get(namespace)) and not self._is_full(namespace):
            for key in list(islice(waiting, count)):
                del waiting[key]
                self._enqueue(key)
            if not waiting:
                del self._waiting[namespace]


class Trials(Generic[K]):
    """Retries one refused key of each group now and then, in turn. If that is not refused again, all follow."""

    def __init__(self, retry: Callable[[K], None], clock: Clock, running: Collection[K] = ()) -> None:
        """Start without refusals. `running` has the keys whose request has no answer yet."""
        self._retry, self._clock, self._running = retry, clock, running
        self._refused: dict[Hashable, dict[K, None]] = {}
        self._tried: dict[Hashable, K] = {}

    def note_refusal(self, group: Hashable, key: K) -> None:
        """Remember that a key was refused."""
        self._refused.setdefault(group, {})[key] = None

    def retry_next(self) -> None:
        """Give each group its turn."""
        for group, keys in list(self._refused.items()):
            if self._tried.get(group) in self._running:
                continue
            tried = self._tried.pop(group, None)
            if tried is None or tried in keys:
                key = self._tried[group] = next(iter(keys))
                del keys[key]
                self._retry(key)
            else:
                for key in self._refused.pop(group):
                    self._retry(key)

    async def run(self) -> None:
        """Retry regularly, until cancelled."""
        while True:
            await self._clock.sleep(TRIAL_PERIOD)
            self.retry_next()
