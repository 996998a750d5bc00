"""Finds out whether a watch has delivered all changes so far. The watch itself gives no sign when it is behind."""

from collections.abc import Callable
from contextlib import aclosing
from dataclasses import dataclass
from datetime import timedelta
from math import inf

from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.runtime._lists import Scope, complete_list
from libdnsapi.runtime.clock import Clock, bounded
from libdnsapi.runtime.errors import KubernetesError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.rest import RawObject, number

_PROBE_LIFETIME = timedelta(seconds=3)
"""The API server sends a bookmark two seconds before a watch ends."""
_PROBE_LIMIT = timedelta(seconds=10)
_PROBE_PAUSE = timedelta(minutes=10)
"""How long deletions use lists after a probe has failed. With an old etcd or no watch cache, almost all probes fail."""
_LAG_LIMIT = timedelta(minutes=1)
"""How long a deletion waits for a watch. A list at any sign of lag would add load to a busy process."""
_LAG_POLL = timedelta(seconds=0.1)


@dataclass(slots=True)
class WatchLag:
    """Compares one watch with the API server."""

    client: Kubernetes
    resource: ResourceType
    scope: Scope
    clock: Clock
    watched_version: Callable[[], int]
    _next_probe_at: float = -inf

    async def wait_for_watch(self, cached_version: Callable[[ObjectKey], int], page: int, *, is_large: bool) -> bool:
        """Return True when the watch has delivered all objects that exist now, or False if that takes too long.

        A list of metadata shows how far the watch must get. For a large kind a bookmark is cheaper, but no server has
        to send one.
        """
        needed = None
        if is_large and self.clock.monotonic() >= self._next_probe_at:
            needed = await self.find_last_change()
            if needed is None:
                self._next_probe_at = self.clock.monotonic() + _PROBE_PAUSE.total_seconds()
        if needed is None:
            scope: Scope = {**self.scope, "metadata_only": True}
            found = await complete_list(self.client, self.resource, _drop_content, scope, page)
            needed = max((item.version for item in found.items if cached_version(item.key) < item.version), default=0)
        return await self.wait_for_version(needed, _LAG_LIMIT)

    async def wait_for_version(
        self, needed: int, limit: timedelta, gives_up: Callable[[], bool] = lambda: False
    ) -> bool:
        """Return True when the watch has reached a version. Return False after `limit`, or when `gives_up` says so."""
        deadline = self.clock.monotonic() + limit.total_seconds()
        while self.watched_version() < needed:
            if self.clock.monotonic() >= deadline or gives_up():
                return False
            await self.clock.sleep(_LAG_POLL)
        return True

    async def find_last_change(self) -> int | None:
        """Return the version that the watch must have reached by now, or None if the server does not prove one.

        A second, short watch shows what the first must have had. Its bookmark says that there is nothing more.
        """
        try:
            return await bounded(self.clock, _PROBE_LIMIT, self._probe())
        except KubernetesError, TimeoutError:
            return None

    async def _probe(self) -> int | None:
        known = self.watched_version()
        target = number(await self.client.newest_version(self.resource, namespace=self.scope["namespace"]))
        if not 0 < known <= target:
            return None
        reached = last_change = self.watched_version()
        if reached < target:
            stream = self.client.watch(
                self.resource, resource_version=str(reached), lifetime=_PROBE_LIFETIME, **self.scope
            )
            async with aclosing(stream) as events:
                async for event in events:
                    reached = event.object.version
                    if event.type != "BOOKMARK" and reached <= target:
                        last_change = reached
                    elif reached >= target:
                        break
        return last_change if reached >= target else None


def _drop_content(found: RawObject) -> RawObject:
    return found._replace(raw=b"")
