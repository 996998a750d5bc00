"""A zone at the provider in memory, whose controller keeps a history."""

from datetime import timedelta

from libdnsapi.api.dns.history_pages import entries_of, gaps_of
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES, ZoneHistory
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.engine.zone.history.limits import HistorySettings
from libdnsapi.engine.zone.history.recorder import HistoryRecorder
from libdnsapi.engine.zone.history.writer import ALL, HistoryWriter
from libdnsapi.engine.zone.reconciler import Dependencies, ZoneUnitReconciler
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.interceptor import Interceptor
from libdnsapi.testing.items import DOMAIN, UNIT
from libdnsapi.testing.memory import MemoryDialect, MemoryProvider
from libdnsapi.testing.world import PlainParameters, ZoneWorld


class HistoryWorld(ZoneWorld):
    """The history is stored only by `store`, so a `start` before that is a crash."""

    def __init__(
        self, guard: Guard = Guard.CONTENT, server: Kubernetes | None = None, *, atomic: bool = True, **history: object
    ) -> None:
        """With a `server`, the pages are there."""
        self._server = server
        traits = Traits(guard, atomic=atomic, grants_zones=True)
        self.history = HistorySettings("controller", **history)
        self.provider = MemoryProvider(traits)
        self.provider.add_zone(DOMAIN)
        super().__init__(MemoryDialect(traits), Interceptor(self.provider), identity={"account": "memory"})

    def start(self) -> None:
        queue, exists = WorkQueue("history", self.clock), lambda key: bool(self.stores.units.version(key))
        self.writer = HistoryWriter(
            self._server or self.kubernetes, queue, self.clock, self.dialect, self.history, exists
        )
        parts = (self.dialect, self.names, self.identities, self.kubernetes, self.stores, self.services)
        recorder = HistoryRecorder(self.writer, self.stores, self.history)
        means = Dependencies(*parts, PlainParameters(self.dialect), self, self.clock, lambda: 0.0, history=recorder)
        self.reconciler = ZoneUnitReconciler(means, self.settings)

    async def publish(self, *items: JsonObject, store: bool = True) -> None:
        await self.set_items(*items)
        await self.pass_time(timedelta(seconds=10))
        if store:
            await self.store()

    async def store(self) -> timedelta | None:
        """Run the history's controller. Return when it wants to run again."""
        listed = await self.writer.reconcile(ALL)
        return listed.requeue_after or (await self.writer.reconcile(UNIT)).requeue_after

    @property
    def pages(self) -> list[JsonObject]:
        return [self.kubernetes.read(ZONE_HISTORIES, key) for key in self.kubernetes.keys(ZONE_HISTORIES)]

    @property
    def entries(self) -> list[JsonObject]:
        """All entries, from pages that fit their model."""
        for page in self.pages:
            ZoneHistory.model_validate(page)
        return [entry for entry, _ in entries_of(self.pages)]

    @property
    def gaps(self) -> list[str]:
        return [gap["reason"] for gap in gaps_of(self.pages)]

    @property
    def history_writes(self) -> int:
        return sum(count for (_, plural), count in self.kubernetes.writes().items() if plural == "zonehistories")


def told(world: HistoryWorld) -> list[tuple[object, ...]]:
    return [(entry["cause"], entry.get("old"), entry.get("new")) for entry in world.entries]
