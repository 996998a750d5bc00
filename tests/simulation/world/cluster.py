"""The API server, and the connection of one process to it."""

import asyncio
from collections import defaultdict
from collections.abc import AsyncGenerator, Callable
from copy import deepcopy
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import Any

from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.dns.zoneinventory import ZONE_INVENTORIES
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.runtime._watch_lag import _PROBE_LIFETIME
from libdnsapi.runtime.errors import GoneError, UnavailableError
from libdnsapi.runtime.kubernetes import EventType, WatchEvent
from libdnsapi.testing.faults import WRITES, Fault
from libdnsapi.testing.kubernetes import FakeKubernetes
from libdnsapi.testing.objects import listed
from tests.simulation.world.network import Network, Route

WATCH_DELAY = 0.005
BOOKMARK_DELAY = 1
Watcher = Callable[[str, EventType, JsonObject], None]
"""Gets the kind, what happened and the object."""

REFUSED = (0, "Disconnected", "the connection was refused")


@dataclass(frozen=True)
class Snapshot:
    """All objects with their resource versions, as etcd saves them."""

    revision: int
    objects: dict[ResourceType, dict[ObjectKey, JsonObject]]


class ApiServer(FakeKubernetes):
    """Keeps the changes of each kind apart, so that hours of watching cost nothing."""

    def __post_init__(self) -> None:
        super().__post_init__()
        self.changes: dict[ResourceType, list[tuple[int, EventType, JsonObject]]] = defaultdict(list)
        self.changed: dict[ResourceType, asyncio.Event] = defaultdict(asyncio.Event)
        self.watchers: list[Watcher] = []
        self.ledger_written: Callable[[JsonObject | None, JsonObject], None] = lambda _old, _new: None
        self.stops = 0
        self.writer = ""
        """The process whose write the watchers are told of. Empty for a person."""
        self._outage = Fault(UnavailableError(*REFUSED), times=0)

    def snapshot(self) -> Snapshot:
        return Snapshot(self._version, deepcopy(self._objects))

    def stop(self) -> None:
        """Break all watches, and answer no request."""
        self.stops += 1
        self._outage = self.fail(Fault(UnavailableError(*REFUSED), times=10**9))
        for resource in [*self.changed]:
            self.changed.pop(resource).set()

    def start_from(self, snapshot: Snapshot, *, raises_revision: bool) -> None:
        """With a raised revision, all earlier watches have expired. Without, they wait for their version."""
        self._version = self._version + 1000 if raises_revision else snapshot.revision
        self._objects = deepcopy(snapshot.objects)
        self.compact()
        self.changes.clear()
        self._outage.times = 0

    def check_watch(self, version: int) -> None:
        if self._outage.times:
            raise UnavailableError(*REFUSED)
        if version < self._compacted:
            raise GoneError(410, "Expired", "too old resource version")

    def replay(self, resource: ResourceType, start: int) -> list[tuple[EventType, JsonObject]]:
        """Return a kind's changes after a version, and a bookmark which says that there are no more."""
        news = [(kind, document) for version, kind, document in self.changes[resource] if version > start]
        return [*news, ("BOOKMARK", {"metadata": {"resourceVersion": str(self._version)}})]

    def drop(self, resource: ResourceType, key: ObjectKey) -> JsonObject:
        """End a deletion that began before the object had a finalizer. The caller tells the watchers."""
        self._version += 1
        last = self._objects[resource].pop(key)
        last = {**last, "metadata": {**last["metadata"], "resourceVersion": str(self._version)}}
        self._send("DELETED", resource, last)
        return last

    def _send(self, kind: EventType, resource: ResourceType, new: JsonObject) -> None:
        self.changes[resource].append((self._version, kind, new))
        self.changed.pop(resource, asyncio.Event()).set()

    def _tell(self, kind: EventType, resource: ResourceType, old: JsonObject | None, new: JsonObject) -> None:
        self._send(kind, resource, new)
        if resource.kind in {"ZoneUnit", "ZoneUnitSlice"}:
            self.ledger_written(old, new)
        for watcher in self.watchers:
            watcher(resource.kind, kind, new)


class Connection:
    """One process's `Kubernetes`: writes go over the network, and watches can stall and expire."""

    def __init__(self, server: ApiServer, network: Network, route: Route) -> None:
        self._server = server
        self._network = network
        self._route = route
        self.server_date = server.server_date  # no request, so nothing intercepts it
        self.stalled_until: dict[str, float] = {}
        """By kind: the time before which its watch delivers nothing."""
        self.held: dict[str, asyncio.Event] = {}
        """By kind: the event before which its watch delivers nothing."""
        self.expires_at: dict[str, float] = {}
        """By kind: the end of a stall after which the server has forgotten the changes that wait."""

    def __getattr__(self, verb: str) -> Any:  # noqa: ANN401 — any method of the server
        method = getattr(self._server, verb)
        send = partial(self._write, method) if verb in WRITES else method
        return partial(self._intercepted, verb, send) if self._network.intercept else send

    async def _intercepted(
        self, verb: str, send: Callable[..., Any], resource: ResourceType, *args: object, **kwargs: object
    ) -> object:
        words = [f"{self._route}:", verb, resource.plural]
        if subresource := kwargs.get("subresource"):
            words[-1] += f"/{subresource}"
        if kwargs.get("dry_run"):
            words.append("(dry run)")
        return await self._network.intercept(" ".join(words), partial(send, resource, *args, **kwargs))

    async def _write(self, method: Callable[..., Any], resource: ResourceType, *args: object, **kwargs: Any) -> object:  # noqa: ANN401 — the options of any write
        """A dry run changes nothing, so accidents wait for the next real write."""
        dry_run = kwargs.get("dry_run", False)
        policy = self._network.admission.policies.get(getattr(args[0], "namespace", args[0]))
        is_reached = policy and (isinstance(args[0], str) or self._server.read(resource, args[0]))
        if is_reached and resource.kind == "RecordSet" and method.__name__ in policy.verbs:
            args = args[0], await policy.admit(args[1])

        async def request() -> object:
            self._network.admission.check(self._route, resource, args[-1], dry_run=dry_run)
            self._server.writer = self._route
            try:
                return await method(resource, *args, **kwargs)
            finally:
                self._server.writer = ""

        route = "history" if resource == ZONE_HISTORIES else self._route
        # No decision depends on an inventory, so accidents are not spent on its requests.
        return await (request() if dry_run or resource == ZONE_INVENTORIES else self._network.send(route, request))

    async def watch(
        self,
        resource: ResourceType,
        *,
        resource_version: str,
        lifetime: timedelta,
        metadata_only: bool = False,
        **_: object,
    ) -> AsyncGenerator[WatchEvent]:
        if self._network.intercept:
            await self._network.intercept(f"{self._route}: watch {resource.plural}", partial(asyncio.sleep, 0))
        start, stops = int(resource_version), self._server.stops
        self._server.check_watch(start)
        if lifetime == _PROBE_LIFETIME:  # a new stream, which the stall of an older one does not hold up
            await asyncio.sleep(BOOKMARK_DELAY)
            for kind, document in self._server.replay(resource, start):
                yield WatchEvent(kind, listed(document, metadata_only=metadata_only))
            return
        changes = self._server.changes[resource]
        position = sum(version <= start for version, _, _ in changes)
        while True:
            if position == len(changes):
                await self._server.changed[resource].wait()
            if resource.kind in self.held:
                await self.held[resource.kind].wait()
            stall = self.stalled_until.get(resource.kind, 0) - self._network.clock.monotonic()
            expires = self.expires_at.get(resource.kind, 0) > self._network.clock.monotonic()
            await asyncio.sleep(round(max(WATCH_DELAY, stall), 6))
            if stops != self._server.stops:
                raise UnavailableError(*REFUSED)
            if expires:
                self._network.counts["expired watches"] += 1
                raise GoneError(410, "Expired", "too old resource version")
            news, position = [each for each in changes[position:] if each[0] > start], len(changes)
            for _, kind, document in news:
                yield WatchEvent(kind, listed(document, metadata_only=metadata_only))
