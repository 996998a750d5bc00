"""Tells single edits from bulks, such as all routes of a Gateway with a new address.

Single edits go first and get all their Events. A bulk is written zone by zone, so that a zone needs few change calls.

A slow machine must not turn a bulk into single edits, which cost more writes. It evaluates few objects in one iteration
of the event loop, so the names of objects that changed together are counted over all iterations.
"""

import asyncio
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterable

from libdnsapi.runtime.backoff import TokenBucket
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.sources.objects.endpoints import HostKey, SourceKey

AT_ONCE = 20
"""More host names that change together are a bulk."""
EVENTS_A_SECOND = 0.5
"""How many Events of one reason report the progress of bulks, after the first `AT_ONCE`."""
SINGLES_KEPT = 100


class Bulks:
    """Queues changed objects, and the host names whose objects or pipelines have changed; used from one event loop."""

    def __init__(
        self,
        *,
        objects: WorkQueue[SourceKey],
        hosts: WorkQueue[HostKey],
        count_parked: Callable[[], int],
        in_order: Callable[[Iterable[HostKey]], list[HostKey]],
        clock: Clock,
    ) -> None:
        """Start with no changes. No name is queued before `run`.

        `count_parked` counts the names that wait outside their queue, because the writes of their namespace are slow.
        `in_order` sorts the names of a bulk.
        """
        self._objects = objects
        self._hosts = hosts
        self._count_parked = count_parked
        self._in_order = in_order
        self._clock = clock
        self._changed_objects: dict[SourceKey, None] = {}
        self._changed_hosts: dict[HostKey, SourceKey | None] = {}
        """Each name with the object that changed it. None stands for a pipeline."""
        self._has_changes = asyncio.Event()
        self._single_objects: deque[SourceKey] = deque(maxlen=SINGLES_KEPT)
        self._singles: deque[HostKey] = deque(maxlen=SINGLES_KEPT)
        self._names_so_far = 0
        """How many names the objects that changed together have changed, since no object waited."""
        self._unwritten: set[HostKey] = set()
        """The names that came with a bulk or met a backlog, and still wait for their turn."""
        self._events: defaultdict[str, TokenBucket] = defaultdict(lambda: TokenBucket(EVENTS_A_SECOND, AT_ONCE))

    def add_object(self, source: SourceKey) -> None:
        """Queue an object for its evaluation, and collect it with all others from the same iteration of the event loop.

        No object is urgent. If one that gives up a name overtook one that asks for it, the record would be deleted.
        """
        self._end_count_if_idle()
        self._objects.add(source)
        self._changed_objects[source] = None
        self._has_changes.set()

    def add(self, host: HostKey, source: SourceKey | None = None) -> None:
        """Collect a changed host name, to queue it with all others from the same iteration of the event loop."""
        self._changed_hosts[host] = source
        self._has_changes.set()

    async def run(self) -> None:
        """Pass the names on to the queue, until cancelled."""
        while await self._has_changes.wait():
            self._has_changes.clear()
            self._note_single_objects()
            self._queue_hosts()
            self._end_count_if_idle()

    def _note_single_objects(self) -> None:
        changed = self._changed_objects
        self._changed_objects = {}
        self._single_objects = deque((source for source in self._single_objects if source not in changed), SINGLES_KEPT)
        if len(changed) <= AT_ONCE:
            self._single_objects.extend(changed)

    def _queue_hosts(self) -> None:
        changed = self._changed_hosts
        self._changed_hosts = {}
        self._singles = deque((host for host in self._singles if host not in changed), SINGLES_KEPT)
        bulk = self._select_bulk(changed)
        # Single edits that come faster than they are written are a bulk for core, too.
        self._unwritten.update(changed if self.has_backlog() else bulk)
        for host in self._in_order(host for host in changed if host in bulk):
            self._hosts.add(host)
        for host in changed:
            if host not in bulk:
                self._singles.append(host)
                self._hosts.add(host, urgent=True)

    def _select_bulk(self, changed: dict[HostKey, SourceKey | None]) -> set[HostKey]:
        """Count the names of one iteration, and return those that are part of a bulk."""
        single_objects = set(self._single_objects)
        of_many_objects = {host for host, source in changed.items() if source and source not in single_objects}
        others = changed.keys() - of_many_objects

        bulk: set[HostKey] = set()
        self._names_so_far += len(of_many_objects)
        if self._names_so_far > AT_ONCE:
            bulk |= of_many_objects
        # One object or one pipeline can have many names too. They all come in one iteration.
        counts = Counter(changed[host] for host in others)
        of_large_objects = {host for host in others if counts[changed[host]] > AT_ONCE}
        bulk |= of_large_objects
        # A single edit often arrives during the evaluation of a large object, and must not wait behind its names.
        if len(others) - len(of_large_objects) > AT_ONCE:
            bulk |= others
        return bulk

    def _end_count_if_idle(self) -> None:
        # `pending` includes the object that a worker has taken, but it is slow for a long queue.
        if not self._objects and not self._objects.pending:
            self._names_so_far = 0

    def has_backlog(self) -> bool:
        """Return True while much work waits, wherever it does."""
        return len(self._objects) + len(self._hosts) + self._count_parked() > AT_ONCE

    def is_in_bulk(self, host: HostKey) -> bool:
        """Return True if a name came with much other work, and has not had its turn. By now it may be the last one."""
        return host in self._unwritten

    def note_turn(self, host: HostKey) -> None:
        """Note that a name's plan is carried out now."""
        self._unwritten.discard(host)
        if not self._unwritten:
            self._unwritten = set()  # a set never gives its memory back

    def is_single(self, host: HostKey) -> bool:
        """Return True if a name's last change was no part of a bulk."""
        return host in self._singles

    def admit_event(self, host: HostKey | None, reason: str) -> bool:
        """Return True if a name gets an Event that only reports progress, and count it."""
        return host in self._singles or self._events[reason].try_take(self._clock.monotonic())
