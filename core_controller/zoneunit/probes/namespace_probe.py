"""Finds the namespaces in which no RecordSet can come back, because the API server cannot call somebody's webhook."""

import asyncio
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime

from core_controller.zoneunit.indexes.unwritable import is_refusal
from core_controller.zoneunit.plan.deletion.outages import PROBE_PERIOD
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import NAMESPACES, JsonObject, ObjectKey
from libdnsapi.runtime.admission import find_obstacle, lacks_right, unreachable_webhook
from libdnsapi.runtime.clock import Clock, bounded
from libdnsapi.runtime.definitions import read_definition
from libdnsapi.runtime.errors import DnsapiError, NotFoundError
from libdnsapi.runtime.isolation import SLOW_AFTER, SLOW_IN_ALL
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.tasks import cancel

UNNAMED = "(name unknown)"
"""Stands for a webhook whose timeout is longer than that of our request."""


@dataclass(slots=True)
class _Watch:
    zone: Zone
    key: ObjectKey
    until: datetime
    trusted_until: float = 0
    waiting: set[tuple[ObjectKey, str]] = field(default_factory=set)
    """The units and names whose pass did not wait for the answer."""


class NamespaceProbe:
    """Makes dry runs in the namespaces whose records are due soon. No pass waits for one that hangs."""

    def __init__(
        self,
        client: Kubernetes,
        clock: Clock,
        changed: Callable[[], None],
        mark: Callable[[ObjectKey, Iterable[str]], None],
        *,
        may_create: bool = True,
    ) -> None:
        """Start without outages. `changed` is called when one begins or ends, and `mark` asks for a pass.

        `may_create` says whether core has been given the right to create RecordSets.
        """
        self._client = client
        self._clock = clock
        self._changed = changed
        self._mark = mark
        self._may_create = may_create
        self._watches: dict[str, _Watch] = {}
        self._running: dict[str, asyncio.Task[None]] = {}
        self._room = asyncio.Semaphore(SLOW_IN_ALL)
        self.unreachable: dict[str, str] = {}
        """The webhook that cannot be called, by namespace."""

    def watch(self, zone: Zone, item: RecordSetItem) -> None:
        """Ask regularly in an item's namespace until it is due."""
        until = item.deletion_due_at or self._clock.now()
        watch = self._watches.setdefault(item.key.namespace, _Watch(zone, item.key, until))
        watch.zone = zone
        watch.key = item.key
        watch.until = max(until, watch.until)

    async def find_unanswered(self, zone: Zone, due: Sequence[RecordSetItem]) -> frozenset[str]:
        """Ask in the namespaces of these items, and return those without a current answer."""
        for item in due:
            self.watch(zone, item)
        now = self._clock.monotonic()
        watches = {item.key.namespace: self._watches[item.key.namespace] for item in due}

        # A known outage needs no new answer, because it keeps the records anyway.
        stale = [name for name, watch in watches.items() if watch.trusted_until <= now and name not in self.unreachable]
        if tasks := self._start_probes(stale):
            with suppress(TimeoutError):  # slow ones go on
                await bounded(self._clock, SLOW_AFTER, asyncio.wait(tasks))

        # A late answer causes a new pass over these names.
        unanswered = frozenset(name for name in stale if watches[name].trusted_until <= now)
        for item in due:
            if item.key.namespace in unanswered:
                watches[item.key.namespace].waiting.add((zone.key, item.name))
        return unanswered

    async def run(self) -> None:
        """Ask regularly until cancelled. Many namespaces take turns."""
        try:
            while True:
                await self._clock.sleep(PROBE_PERIOD)
                for name in self._choose_next():
                    self._watches[name] = self._watches.pop(name)
                    self._start_probes([name])
        finally:
            await cancel(set(self._running.values()))

    def _choose_next(self) -> list[str]:
        """Return the namespaces whose turn it is, and forget those that no longer matter."""
        needed = []
        for name, watch in list(self._watches.items()):
            if name in self.unreachable or name in self._running or watch.until > self._clock.now():
                needed.append(name)
            elif watch.trusted_until < self._clock.monotonic():
                del self._watches[name]
        return needed[: SLOW_IN_ALL // 2]

    def _start_probes(self, namespaces: Iterable[str]) -> list[asyncio.Task[None]]:
        new = {name: asyncio.create_task(self._probe(name)) for name in namespaces if name not in self._running}
        self._running |= new
        return [*new.values()]

    async def _probe(self, namespace: str) -> None:
        watch = self._watches[namespace]
        try:
            async with self._room:
                webhook = await self._find_webhook(watch)
                # One lost answer is no outage, which would postpone the deletions by minutes.
                if webhook == UNNAMED and namespace not in self.unreachable:
                    webhook = await self._find_webhook(watch)
        finally:
            del self._running[namespace]
        if webhook is None:
            return
        # A late answer must last until the next pass has been through the barrier again.
        watch.trusted_until = self._clock.monotonic() + (3 * PROBE_PERIOD.total_seconds() if watch.waiting else 1)
        if webhook != self.unreachable.pop(namespace, ""):
            self._changed()
        if webhook:
            self.unreachable[namespace] = webhook
        for unit, name in sorted(watch.waiting):
            self._mark(unit, (name,))
        watch.waiting.clear()

    async def _find_webhook(self, watch: _Watch) -> str | None:
        """Return the unreachable webhook, "" if there is none, and None if that is unknown.

        A RecordSet that still terminates needs an update before it can be created again. A refusal is no outage.
        """
        for request in (self._try_update, self._try_creation):
            started = self._clock.now()
            try:
                await request(watch)
            except DnsapiError as error:
                if lacks_right(error):  # the request has not reached admission
                    return None
                if not (is_refusal(error) or find_obstacle(error)):
                    has_hung = self._clock.now() - started >= PROBE_PERIOD
                    return unreachable_webhook(error) or (UNNAMED if has_hung else None)
        return ""

    async def _try_update(self, watch: _Watch) -> None:
        with suppress(NotFoundError):  # most often, the RecordSet is gone already
            await self._client.merge_patch(RECORD_SETS, watch.key, {}, dry_run=True)

    async def _try_creation(self, watch: _Watch) -> None:
        """Create a RecordSet in a dry run. A 404 is raised unless the namespace or the kind is really gone."""
        if not self._may_create:
            return
        namespace = watch.key.namespace
        try:
            await self._client.create(RECORD_SETS, namespace, _make_sample(watch), dry_run=True)
        except NotFoundError:
            has_namespace = bool(await self._client.named(NAMESPACES, namespace))
            if has_namespace and not (await read_definition(self._client, RECORD_SETS)).is_removed:
                raise


def _make_sample(watch: _Watch) -> JsonObject:
    """Return a RecordSet that fits the schema, which the API server checks before it calls validating webhooks."""
    place: JsonObject = {"zoneRef": watch.zone.key._asdict(), "provider": watch.zone.spec.provider.to_json()}
    record: JsonObject = {"name": "dry-run", "type": "A", "ttl": 300, "a": {"addresses": ["192.0.2.1"]}}
    return {"metadata": {"name": watch.key.name}, "spec": place | record}
