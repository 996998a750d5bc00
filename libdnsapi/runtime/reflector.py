"""Keeps a cache equal to the API server: lists once, then watches, and lists again when necessary.

The function `step` defines the states and their order. After each failure, and after each stream that ends within a
second, there is a pause. It grows with each further failure, but not with a stream that lasted until its connection
broke. After a 429, it is at least as long as the server asks for.

A list changes the cache only when all of it has arrived. A silent stream is closed half a minute after its
lifetime, so a proxy that drops a stream without a word delays a change by at most two minutes.

After an outage, the reflector lists again, because the server's storage may have been restored from a backup. A watch
would not show that: the server accepts a version that it has not reached yet, or has reached again with other changes.
After a stream that broke, ended early or said nothing, the reflector only checks that the version has not gone back.
If watches keep failing at one version, it lists again: the server may be unable to send the next event.
"""

import asyncio
import random as system_random
from collections.abc import AsyncGenerator, Callable
from contextlib import AbstractContextManager, aclosing
from dataclasses import dataclass
from datetime import timedelta
from enum import Enum, auto
from typing import Protocol

import structlog

from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.runtime._cache_series import CacheSeries
from libdnsapi.runtime._lists import Scope, complete_list
from libdnsapi.runtime._watch_lag import WatchLag
from libdnsapi.runtime.backoff import Backoff, Random
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import (
    GoneError,
    KubernetesError,
    NotFoundError,
    ThrottledError,
    UnavailableError,
    describe,
)
from libdnsapi.runtime.kubernetes import Kubernetes, WatchEvent
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.rest import RawObject, number

PAGE = 500
SHORT_STREAM = 1.0
STUCK_MARGIN = timedelta(seconds=290)
"""With a stream's lifetime, this is how long a process stays ready while the API server is down."""
_UNHEARD_LIMIT = timedelta(seconds=270)
"""If streams last and then break without a word for this long, the next step is a list. It comes before `stuck`."""
OUTAGE = 2
"""After this number of failures in a row, a server that does not answer may come back from a backup."""
BROKEN_WATCHES = 6
"""After this number of watches that failed without progress, the next step is a list."""
_LATE_EVENTS_LIMIT = timedelta(seconds=5)
"""How long a new leader waits for the watch of a large kind before it lists that kind again."""
PAUSES = Backoff(timedelta(seconds=0.8), timedelta(seconds=30), jitter=1.0)

log = structlog.get_logger(__name__)


class State(Enum):
    """The reflector's stage in its cycle of list and watch."""

    EMPTY = auto()
    """There is no resource version to watch from. The next step is a list."""
    LISTED = auto()
    """There is a resource version. The next step is a watch."""
    WATCHING = auto()
    """There is an open stream that has sent something."""


class Outcome(Enum):
    """The result of a list or watch, or an event during a watch."""

    LIST_COMPLETE = auto()
    STREAM_SPOKE = auto()
    STREAM_ENDED = auto()
    EXPIRED = auto()
    FAILED = auto()


_NEXT = {
    Outcome.LIST_COMPLETE: State.LISTED,
    Outcome.STREAM_SPOKE: State.WATCHING,
    Outcome.STREAM_ENDED: State.LISTED,
    Outcome.EXPIRED: State.EMPTY,
}


def step(state: State, outcome: Outcome) -> State:
    """Return the state after an outcome.

    After a failure, the stream is lost but the resource version is still valid.
    """
    if outcome is Outcome.FAILED:
        return State.EMPTY if state is State.EMPTY else State.LISTED
    return _NEXT[outcome]


class Sink(Protocol):
    """The receiver of the objects. All calls come from one event loop."""

    def lean(self, found: RawObject) -> RawObject:
        """Trim a listed object before `replace` stores the whole list.

        It should be small, because it waits for all other pages.
        """
        ...

    def listing(self) -> AbstractContextManager[None]:
        """Tell the receiver that a list is being read while this context is open."""
        ...

    async def replace(self, objects: list[RawObject], version: int, *, rewound: bool) -> None:
        """Replace the content by a complete list."""
        ...

    def put(self, found: RawObject) -> None:
        """Store an added or modified object."""
        ...

    def remove(self, found: RawObject) -> None:
        """Remove an object. `found` is its last state."""
        ...

    def missing(self) -> None:
        """Note that the API server does not know this kind. Stored objects stay."""
        ...


@dataclass(frozen=True, slots=True)
class Selection:
    """Which objects to list and watch."""

    resource: ResourceType
    namespace: str = ""
    label_selector: str = ""
    metadata_only: bool = False
    page: int = PAGE
    """The most objects in a page. A page is parsed as a whole, which for a moment needs ten times its size."""
    alias: str = ""
    """Replaces `name`, for a second cache of the same kind."""

    @property
    def name(self) -> str:
        """The kind, and the namespace if there is one, for metrics and logs."""
        return self.alias or ".".join(filter(None, (self.resource.plural, self.namespace)))


@dataclass(frozen=True, slots=True)
class Pace:
    """The lifetime of streams and the length of pauses. `random` varies both."""

    watch_timeout: timedelta = timedelta(seconds=90)
    backoff: Backoff = PAUSES
    random: Random = system_random.random


class Reflector:
    """One list followed by watches."""

    def __init__(
        self,
        client: Kubernetes,
        selection: Selection,
        sink: Sink,
        clock: Clock,
        *,
        pace: Pace | None = None,
        metrics: Metrics | None = None,
    ) -> None:
        """Start empty. No request is made before `run`."""
        self._client = client
        self._selection = selection
        self._scope = Scope(
            namespace=selection.namespace,
            label_selector=selection.label_selector,
            metadata_only=selection.metadata_only,
        )
        self._sink = sink
        self._clock = clock
        self._pace = pace or Pace()
        self._random = self._pace.random
        self._failures = 0
        self._broken_watches = 0
        """A list does not reset this count, so lists become rare if they do not help."""
        self._is_in_doubt = False
        """True if the server may have been replaced since it confirmed our version."""
        self._predates_outage = False
        """True from an outage until the next list. The cache may show changes that a restore has undone."""
        self._one_list = asyncio.Lock()
        self._stream_is_void = False
        """True if a list has gone back behind the open stream, which then skips the changes in between."""
        self._version = ""
        self._alive_at = clock.monotonic()
        self._lag = WatchLag(client, selection.resource, self._scope, clock, lambda: number(self._version))
        self.state = State.EMPTY
        self._metrics = metrics or Metrics()
        readers = {self._metrics.watch_age_seconds: lambda: clock.monotonic() - self._alive_at}
        self._series = CacheSeries(self._metrics, selection.name, readers)

    @property
    def version(self) -> str:
        """The resource version from which the next watch begins. Empty before the first list."""
        return self._version

    @property
    def age(self) -> timedelta:
        """The time since the API server last sent anything, or since the start."""
        return timedelta(seconds=self._clock.monotonic() - self._alive_at)

    @property
    def stuck(self) -> bool:
        """True if the API server has sent nothing for longer than any timeout."""
        return self.age > self._pace.watch_timeout + STUCK_MARGIN

    async def run(self) -> None:
        """Follow the API server until cancelled."""
        with self._series.running():
            while True:
                pause = await self._turn()
                await self._clock.sleep(pause)

    async def catch_up(self, *, missing_ok: bool) -> None:
        """Wait until the cache shows everything that existed at the time of this call.

        This reads a list while the watch continues. Failures are retried, except for a missing kind if `missing_ok` is
        set.
        """
        failures = 0
        while True:
            try:
                await self._take_list()
            except KubernetesError as error:
                if missing_ok and isinstance(error, NotFoundError):
                    return
                await self._clock.sleep(self._report(error, failures))
                failures += 1
            else:
                return

    async def is_current(self) -> bool:
        """Return True once the watch has provably delivered everything that existed at the time of this call.

        In a busy cluster, the last changes are usually still on their way. A watch that fails is not waited for,
        because the server may come back from a backup.
        """
        last_change = await self._lag.find_last_change()
        if last_change is None:
            return False
        has_arrived = await self._lag.wait_for_version(last_change, _LATE_EVENTS_LIMIT, self._is_failing)
        return has_arrived and not self._is_failing()

    def _is_failing(self) -> bool:
        return self.state is State.EMPTY or self._failures > 0

    async def _await_existing(self, cached_version: Callable[[ObjectKey], int], *, is_large: bool) -> None:
        """Wait until the cache has all objects that existed at the time of this call. Raises KubernetesError."""
        if not await self._lag.wait_for_watch(cached_version, self._selection.page, is_large=is_large):
            log.warning("the watch is behind, so its kind is listed again", resource=self._selection.name)
            await self._take_list()

    async def _turn(self) -> timedelta:
        """List or watch once. Return the length of the next pause."""
        started = self._clock.monotonic()
        try:
            if self._is_in_doubt and self.state is State.LISTED:
                await self._check_server()
            if self.state is State.EMPTY:
                await self._list()
                return timedelta()
            await self._watch_or_give_up()
        except (GoneError, NotFoundError) as error:
            return self._fail(error, Outcome.EXPIRED)
        except KubernetesError as error:
            return self._fail(error, Outcome.FAILED)
        if self._clock.monotonic() - started < SHORT_STREAM:
            self.state = step(self.state, Outcome.STREAM_ENDED)
            return self._pause()
        self._sign_of_life(Outcome.STREAM_ENDED)
        return timedelta()

    async def _check_server(self) -> None:
        """Give up our version if the server has gone back or is down."""
        try:
            if await self._has_gone_back():
                self.state = step(self.state, Outcome.EXPIRED)
        except UnavailableError:
            if self._failures + 1 >= OUTAGE:
                self._predates_outage = True
                self.state = step(self.state, Outcome.EXPIRED)
            raise

    async def _has_gone_back(self) -> bool:
        """Return True if the server's version is older than the last one that it sent."""
        selection = self._selection
        version = await self._client.newest_version(selection.resource, namespace=selection.namespace)
        gone_back = number(version) < number(self._version)
        if gone_back:
            log.warning("the API server returned an older resource version", resource=selection.name)
        return gone_back

    async def _list(self) -> None:
        self._version = await self._take_list()
        self._is_in_doubt = False
        self._sign_of_life(Outcome.LIST_COMPLETE)

    async def _take_list(self) -> str:
        """Store a complete list and return its version.

        If that version is older than ours, the server was restored from a backup.
        """
        resource = self._selection.resource
        async with self._one_list:  # else an older list could be stored after a newer one
            before = number(self._version)  # a watch may change the version in the meantime
            with self._sink.listing():
                found = await complete_list(self._client, resource, self._sink.lean, self._scope, self._selection.page)
                version = found.resource_version
                if rewound := number(version) < before:
                    self._version, self._stream_is_void = version, True
                await self._sink.replace(found.items, number(version), rewound=rewound)
        self._predates_outage = False
        self._series.count(self._metrics.lists)
        return version

    async def _watch_or_give_up(self) -> None:
        """Watch once. Give up a version from which watches keep failing, unless the server is only busy."""
        version = self._version
        started = self._clock.monotonic()
        try:
            await self._watch()
        except ThrottledError, GoneError, NotFoundError:
            raise
        except KubernetesError as error:
            has_lasted = self._clock.monotonic() - started >= SHORT_STREAM
            if has_lasted and error.reason == "Disconnected":  # as a load balancer ends an idle connection
                self._broken_watches = self._failures = 0
                gives_up = self.age > _UNHEARD_LIMIT
            else:
                self._broken_watches = self._broken_watches + 1 if self._version == version else 1
                self._failures = max(self._failures, self._broken_watches - 1)
                gives_up = self._broken_watches % BROKEN_WATCHES == 0
            if gives_up:
                self.state = step(self.state, Outcome.EXPIRED)
            raise
        self._broken_watches = 0

    async def _watch(self) -> None:
        # Vary the lifetime, so that streams that were opened together do not all end at the same time.
        lifetime = self._pace.watch_timeout * (0.8 + 0.2 * self._random())
        ends_at = self._clock.monotonic() + lifetime.total_seconds() - SHORT_STREAM
        self._is_in_doubt, self._stream_is_void = True, False
        async with aclosing(self._stream(lifetime)) as events:
            async for event in events:
                if self._stream_is_void:
                    return
                self._take(event)
                self._sign_of_life(Outcome.STREAM_SPOKE)
        self._is_in_doubt = self.state is not State.WATCHING or self._clock.monotonic() < ends_at

    def _stream(self, lifetime: timedelta) -> AsyncGenerator[WatchEvent]:
        return self._client.watch(
            self._selection.resource, resource_version=self._version, lifetime=lifetime, **self._scope
        )

    def _take(self, event: WatchEvent) -> None:
        match event.type:
            case "ADDED" | "MODIFIED":
                self._sink.put(event.object)
            case "DELETED":
                self._sink.remove(event.object)
            case "BOOKMARK":
                pass
        self._version = event.object.resource_version or self._version

    def _sign_of_life(self, outcome: Outcome) -> None:
        self.state = step(self.state, outcome)
        self._note_answer()
        self._failures = 0

    def _note_answer(self) -> None:
        self._alive_at = self._clock.monotonic()

    def _fail(self, error: KubernetesError, outcome: Outcome) -> timedelta:
        went_silent = self.state is State.WATCHING and error.reason == "Timeout"  # the server's machine may be gone
        self.state = step(self.state, Outcome.EXPIRED if went_silent else outcome)
        self._predates_outage |= went_silent
        if isinstance(error, NotFoundError):
            self._sink.missing()
        if outcome is Outcome.EXPIRED:
            self._series.count(self._metrics.watch_failures, error.reason)
            log.debug("list or watch must restart", resource=self._selection.name, error=describe(error))
            return self._pause()
        self._failures += 1
        return self._report(error, self._failures - 1)

    def _report(self, error: KubernetesError, failures: int) -> timedelta:
        """Report a failure. Return the length of the next pause."""
        self._series.count(self._metrics.watch_failures, error.reason)
        log.warning("list or watch failed", resource=self._selection.name, error=describe(error))
        pause = self._delay(failures)
        return max(pause, error.retry_after) if isinstance(error, ThrottledError) else pause

    def _pause(self) -> timedelta:
        self._failures += 1
        return self._delay(self._failures - 1)

    def _delay(self, failures: int) -> timedelta:
        return min(self._pace.backoff.delay(failures, self._random), self._pace.backoff.limit)
