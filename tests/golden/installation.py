"""All of today's controllers in a recorded moment with several Zones. They share one API server and one clock."""

from collections.abc import AsyncIterator, Collection
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from prometheus_client import CollectorRegistry

from core_controller.followers.apply import CopyApplier
from core_controller.followers.reconciler import FollowerReconciler
from core_controller.followers.watches import FollowerWatches
from core_controller.grants.reconciler import CLUSTER_ROLES, GrantReconciler
from core_controller.grants.watches import WantedGrants
from core_controller.metrics import CoreMetrics
from core_controller.payloads import Payloads
from core_controller.zoneunit.snapshot import LedgerLimits
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zonegrant import ZONE_GRANTS, ZoneGrant
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.engine.zone.history.writer import ALL
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.store import Store
from libdnsapi.testing.interceptor import WRITES
from libdnsapi.testing.world import new_stores
from tests.core_controller.zoneunit.world import Queue, World
from tests.golden.scenes import Scene, related_scenes
from tests.golden.worlds import STEP, TakenOver, world_of


class Installation(World):
    """Core with followers and grants. `sites` has a provider's controller for each Zone, by the Zone's name."""

    def __init__(self, recorded: Scene) -> None:
        grant = next(one for kind, one in recorded.objects if kind is ZONE_GRANTS)
        (self.grant_owner,) = grant["metadata"]["ownerReferences"]
        self.sites: dict[str, TakenOver] = {}
        super().__init__(LedgerLimits(inline=5, per_slice=5))
        self.clock.jump(recorded.recorded_at - self.clock.now())
        self.provided = False
        role = {"metadata": {key: self.grant_owner[key] for key in ("name", "uid")}}
        self.put(*recorded.objects, (CLUSTER_ROLES, role))

    def restart(self) -> None:
        """Start core's three controllers without any memory."""
        super().restart()
        self.queue.add_after = self.later.__setitem__
        self.caches.comparisons.is_enabled, self.followers, self.grants = True, Queue(), Queue()
        self.copier = FollowerReconciler(
            self.caches,
            Payloads(InterpretingEngine(), self.conversions),
            CopyApplier(self.api, self.caches, lambda: None),
            FollowerWatches(self.caches, self.followers.add).memories,
            self.mappers.queue_names,
            CoreMetrics(CollectorRegistry()),
            self.clock,
        )
        wanted, self.stored_grants = WantedGrants(self.grants.add_after), Store(ZoneGrant)
        self.caches.zones.add_listener(wanted.zone)
        self.caches.namespaces.add_listener(wanted.namespace)
        self.caches.units.add_listener(wanted.unit)
        self.caches.slices.add_listener(wanted.slice)
        self.stored_grants.add_listener(lambda change: self.grants.add(change.key))
        self.granter = GrantReconciler(self.api, wanted, self.stored_grants, self.grant_owner["name"])

    def stores(self) -> list[tuple[ResourceType, Store]]:
        return [*super().stores(), (ZONE_GRANTS, self.stored_grants)]

    def add(self, zone: ObjectKey, site: TakenOver) -> None:
        """Move a provider's controller to this API server and clock."""
        site.kubernetes, site.clock, site.stores = self.api, self.clock, new_stores(site.identities)
        site.unit_key, self.sites[zone.name] = zone, site
        site.settings = ZoneUnitSettings(site.settings.controller_name, site.settings.provider_name)  # without `GUARD`
        site.start()

    async def work(self, rounds: int = 5) -> None:
        """Let each controller have several turns, with some seconds between them."""
        for _ in range(rounds):
            await self.sync()
            for queue, controller in ((self.followers, self.copier), (self.grants, self.granter)):
                keys, queue.keys = queue.keys, {}
                for key in keys:
                    if (await controller.reconcile(key)).requeue_after is not None:
                        queue.add(key)
            await self.wait(STEP)
            for site in self.sites.values():
                site.sync()
                await site.work_once()
        await self.settle()

    async def work_after(self, pause: timedelta, rounds: int = 5) -> None:
        self.clock.jump(pause)
        await self.work(rounds)

    def changes(self) -> dict[str, list[str]]:
        """Return the calls that would change something, by the sites that made any."""
        found = {name: [call for call in site.calls.log if call in WRITES] for name, site in self.sites.items()}
        return {name: calls for name, calls in found.items() if calls}

    def zone_of(self, site: str) -> Zone:
        return self.zone(self.sites[site].unit_key)


@asynccontextmanager
async def installation(name: str, folder: Path, sites: Collection[str]) -> AsyncIterator[Installation]:
    """Take over a moment that `related_scenes` reads. Only the controllers of these sites run."""
    scenes = related_scenes(name)
    found = Installation(next(iter(scenes.values())))
    async with AsyncExitStack() as running:
        for site in filter(sites.__contains__, scenes):
            zone = _find(scenes[site], ZONES.kind, site)
            start_provider = world_of(zone["spec"]["provider"]["name"].partition(".")[0])
            controller = await running.enter_async_context(start_provider(_account(scenes[site], zone), folder))
            found.add(ObjectKey(zone["metadata"]["namespace"], site), controller)
        for site in found.sites.values():
            site.sync()
            await site.writer.reconcile(ALL)
        yield found


def _find(recorded: Scene, kind: str, name: str) -> JsonObject:
    (found,) = (one for _, one in recorded.objects if (one["kind"], one["metadata"]["name"]) == (kind, name))
    return found


def _account(recorded: Scene, zone: JsonObject) -> Scene:
    """Return a scene whose only objects are the class and the identity of a Zone."""
    zone_class = _find(recorded, ZONE_CLASSES.kind, zone["spec"]["zoneClassRef"]["name"])
    identity_name = zone_class["spec"]["identityRef"]["name"]
    account = [(ZONE_CLASSES, zone_class)]
    for kind, found in recorded.objects:
        if kind.kind.endswith("Identity") and found["metadata"]["name"] == identity_name:
            account.append((kind, found))
    return replace(recorded, objects=account)
