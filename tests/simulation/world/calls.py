"""One cluster's calls to a zone at the provider."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from math import inf, nextafter

from libdnsapi.engine.errors import Failure, ServiceError
from tests.simulation.world.network import Network
from tests.simulation.world.records import Key, Records
from tests.simulation.world.zone import Log, Write, Zone


@dataclass(frozen=True)
class Calls:
    """They go over the cluster's own network, and into its own log."""

    zone: Zone
    network: Network

    @property
    def log(self) -> Log:
        return self.zone.logs[self.network]

    async def ask[T](self, answer: Callable[[], T]) -> T:
        """Make a call that changes nothing."""
        await self.network.budget.acquire()
        return await self.network.send("read", self._request(answer, is_read=True))

    async def tell[T](self, act: Callable[[], T]) -> T:
        """Make a call that changes something."""
        return await self.network.send("write", self._request(act))

    async def change(
        self,
        edit: Callable[[Records], object],
        deletes: Sequence[Key],
        creates: Sequence[Key],
        *,
        atomic: bool = True,
        began: float | None = None,
    ) -> Write:
        """Make a call that edits a copy of the records. If `edit` raises, an atomic call changes nothing.

        `began` is the time of the first call, if one change takes several.
        """
        zone = self.zone
        sent = Write(True, zone.now if began is None else began, {}, {}, frozenset(creates))
        zone.last_written = (*creates, *deletes, zone.last_written)[0]

        def act() -> Write:
            in_sync_at = zone.now + next(zone.propagation)
            while in_sync_at in zone.change_ids:
                in_sync_at = nextafter(in_sync_at, inf)
            zone.change_ids.add(in_sync_at)
            write = replace(sent, before=zone.records, after=dict(zone.records), in_sync_at=in_sync_at)
            try:
                edit(write.after)
            except Exception:
                existing = {record.key for record in write.before.values()}
                zone.collided_at |= dict.fromkeys(existing.intersection(creates), zone.now)
                if not atomic:
                    zone.store(write, self.log)
                raise
            if zone.check_size:
                zone.check_size(write)
            zone.store(write, self.log)
            return write

        return await self.tell(act)

    def _request[T](self, function: Callable[[], T], *, is_read: bool = False) -> Callable[[], Awaitable[T]]:
        async def call() -> T:
            if self.zone.is_hidden and not (is_read and self.zone.empty_until == self.zone.hidden_until):
                raise ServiceError(Failure.NO_SUCH_ZONE, "no such zone")
            return function()

        return call
