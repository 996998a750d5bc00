"""Tells single edits from bulks, such as all routes of a Gateway with a new address.

Single edits go first and get all their Events. A bulk is written zone by zone, so that a zone needs few change calls.
"""

import asyncio
from collections import defaultdict, deque
from collections.abc import Callable, Iterable

from libdnsapi._sources.objects.endpoints import HostKey
from libdnsapi.runtime.backoff import TokenBucket
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.workqueue import WorkQueue

AT_ONCE = 20
"""More host names that change together are a bulk."""
EVENTS_A_SECOND = 0.5
"""How many Events of one reason report the progress of bulks, after the first `AT_ONCE`."""
SINGLES_KEPT = 100


class Bulks:
    """Queues the host names whose objects or pipelines have changed; used from one event loop."""

    def __init__(
        self, queue: WorkQueue[HostKey], in_order: Callable[[Iterable[HostKey]], list[HostKey]], clock: Clock
    ) -> None:
        """Start with no changed host names. `in_order` sorts those of a bulk change. Nothing is queued before `run`."""
        self._queue = queue
        self._in_order = in_order
        self._clock = clock
        self._changed: dict[HostKey, None] = {}
        self._has_changes = asyncio.Event()
        self._singles: deque[HostKey] = deque(maxlen=SINGLES_KEPT)
        self._events: defaultdict[str, TokenBucket] = defaultdict(lambda: TokenBucket(EVENTS_A_SECOND, AT_ONCE))

    def add(self, host: HostKey) -> None:
        """Collect a changed host name, to queue it with all others from the same iteration of the event loop.

        One iteration evaluates all changed objects.
        """
        self._changed[host] = None
        self._has_changes.set()

    async def run(self) -> None:
        """Pass the names on to the queue, until cancelled."""
        while await self._has_changes.wait():
            self._has_changes.clear()
            hosts, self._changed = self._changed, {}
            self._singles = deque((host for host in self._singles if host not in hosts), SINGLES_KEPT)
            if len(hosts) > AT_ONCE:
                for host in self._in_order(hosts):
                    self._queue.add(host)
            else:
                self._singles.extend(hosts)
                for host in hosts:
                    self._queue.add(host, urgent=True)

    def has_backlog(self) -> bool:
        """Return True while many names wait."""
        return len(self._queue) > AT_ONCE

    def is_single(self, host: HostKey) -> bool:
        """Return True if a name's last change was no part of a bulk."""
        return host in self._singles

    def admit_event(self, host: HostKey | None, reason: str) -> bool:
        """Return True if a name gets an Event that only reports progress, and count it."""
        return host in self._singles or self._events[reason].try_take(self._clock.monotonic())
