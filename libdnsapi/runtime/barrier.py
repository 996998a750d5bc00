"""Delays a deletion until the caches have every object that existed when it was first planned.

A watch can be behind without any sign, so a cache may lack the object that still wants a name. The comparison with the
API server runs in the background, and all waiting deletions share it. No reconcile waits for it.
"""

# ruff: noqa: SLF001 — the caches are public classes, and what only the barrier needs is no part of their interface

import asyncio
from collections.abc import Callable, Collection, Hashable, Iterable
from dataclasses import dataclass
from datetime import timedelta
from math import inf
from typing import Any

import structlog

from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.runtime._lists import Scope, complete_list
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.definitions import read_definition
from libdnsapi.runtime.errors import ConflictError, KubernetesError, NotFoundError, describe
from libdnsapi.runtime.informer import Fed, Follower
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.reflector import PAGE

VALID_FOR = timedelta(seconds=5)
"""How long a comparison counts after its first use. A hand-over takes several reconciles."""
LONGEST_PAUSE = timedelta(seconds=5)
"""The longest pause between two comparisons, and the pause after one that failed."""

log = structlog.get_logger(__name__)


class Deferred(Result):
    """A deletion was put off. It may be the step that failed before, so the pause between retries keeps growing."""


@dataclass(slots=True)
class _Request:
    deletions: object
    is_compared: bool = False
    expires_at: float = inf


class Barrier[K: Hashable]:
    """The planned deletions by key. Use it from one event loop."""

    def __init__(self, caches: Callable[[], Iterable[Follower[Any]]], wake: Callable[[K], None], clock: Clock) -> None:
        """Start with no deletions. `wake` queues a key whose deletions must be planned again."""
        self._caches = caches
        self._wake = wake
        self._clock = clock
        self._requests: dict[K, _Request] = {}
        self._has_news = asyncio.Event()
        self._comparing_since: dict[Follower[Any], float] = {}
        """The caches whose comparison has not succeeded yet."""

    def allows(self, key: K, deletions: object) -> bool:
        """Return True if the caches were compared since a key's plans have had these deletions. If not, ask for that.

        Call it for every plan, right after reading the caches. Empty `deletions` end the key's request.
        """
        request, now = self._requests.pop(key, None), self._clock.monotonic()
        if not deletions:
            return True
        if request is None or request.deletions != deletions or request.expires_at <= now:
            request = _Request(deletions)
            self._has_news.set()
        elif request.is_compared:
            request.expires_at = min(request.expires_at, now + VALID_FOR.total_seconds())
        self._requests[key] = request
        return request.is_compared

    def list_late_caches(self, limit: timedelta) -> list[Follower[Any]]:
        """Return the caches for which deletions have waited at least this long."""
        latest_start = self._clock.monotonic() - limit.total_seconds()
        return [cache for cache, since in self._comparing_since.items() if since <= latest_start]

    async def run(self) -> None:
        """Compare the caches whenever deletions wait, until cancelled."""
        while await self._has_news.wait():
            self._has_news.clear()
            pause = await self._compare_all()
            await self._clock.sleep(pause)

    async def _compare_all(self) -> timedelta:
        """Wake the waiting deletions if all caches can be compared. Return the length of the next pause."""
        started = self._clock.monotonic()
        waiting = {key: request for key, request in self._requests.items() if not request.is_compared}
        caches = list(self._caches()) if waiting else []
        self._comparing_since = {cache: self._comparing_since.get(cache, started) for cache in caches}
        if waiting and not all(await asyncio.gather(*map(self._compare, caches))):
            self._has_news.set()
            return LONGEST_PAUSE
        for key, request in waiting.items():
            request.is_compared = True
            self._wake(key)
        # A stream of deletions must not keep the API server busy with lists.
        return min(timedelta(seconds=self._clock.monotonic() - started), LONGEST_PAUSE)

    async def _compare(self, cache: Follower[Any]) -> bool:
        try:
            await await_existing(cache)
        except KubernetesError as error:
            log.warning("deletions wait because a kind cannot be listed", resource=cache.name, error=describe(error))
            return False
        self._comparing_since.pop(cache, None)
        return True


async def fetch_missing(client: Kubernetes, resource: ResourceType, cache: Fed, keys: Collection[ObjectKey]) -> bool:
    """Return True if one of these objects exists, and store it in a cache of metadata. The right to list is enough.

    A caller that knows which objects could prevent its deletion needs no barrier.
    """
    for namespace in sorted({key.namespace for key in keys}):
        scope = Scope(namespace=namespace, label_selector="", metadata_only=True)
        try:
            listed = await complete_list(client, resource, cache.lean, scope, PAGE)
        except NotFoundError:
            if (await read_definition(client, resource)).is_removed:
                return False  # the objects went with their CRD
            raise
        if found := next((item for item in listed.items if item.key in keys), None):
            cache.update(found)
            return True
    return False


def confirm_listed(cache: Follower[Any]) -> None:
    """Raise ConflictError from an outage until the cache's next list. Call it before a write that rests on the cache.

    Each cache lists again at its own time, and this one may be the first to show that etcd was restored.
    """
    if cache.installed and cache._reflector._predates_outage:
        raise ConflictError(409, "Conflict", f"{cache.name} have not been listed since the outage")


async def await_existing(cache: Follower[Any]) -> None:
    """Wait until the cache lacks no object or edit from before this call. Raises KubernetesError."""
    try:
        await cache._reflector._await_existing(cache.store.version, is_large=len(cache) > cache._large)
    except NotFoundError:
        # The watch of a kind ends with its CRD. While it goes on, the 404 may be false.
        if cache.installed or not cache.optional:
            raise
