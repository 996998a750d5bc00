"""The controller for classes: gather, plan, write."""

from dataclasses import dataclass

from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.cluster.status import StatusWriter
from libdnsapi.engine.zoneclass.gather import ClassGatherer
from libdnsapi.engine.zoneclass.plan import plan
from libdnsapi.runtime.reconciler import Result


@dataclass(frozen=True, slots=True)
class ZoneClassReconciler:
    """Keeps the Accepted condition of our classes up to date. It never changes the classes of other controllers."""

    gatherer: ClassGatherer
    writer: StatusWriter[ZoneClass]

    async def reconcile(self, key: ObjectKey) -> Result:
        """Decide about one class. An unchanged class causes no write."""
        snapshot = await self.gatherer.snapshot(key)
        if snapshot is None:
            return Result()
        decided = plan(snapshot)
        if decided.status is not None:
            await self.writer.write(snapshot.zone_class, decided.status, decided.told)
        return Result(requeue_after=decided.requeue_after)
