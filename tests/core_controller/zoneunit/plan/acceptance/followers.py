"""A leader and its followers at a provider that edits the apex NS."""

from datetime import timedelta

from core_controller.zoneunit.indexes.follower_findings import Comparison
from core_controller.zoneunit.snapshot import CopyProgress
from libdnsapi.api.dns.fields.followers import Following
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.core_controller.zoneunit.families import CHILD, SECOND, assign, child, parent, prepared, servers
from tests.core_controller.zoneunit.objects import Body, zone
from tests.core_controller.zoneunit.world import World

FOLLOWER, OTHER = ObjectKey("team", "second"), ObjectKey("team", "third")
THIRD = ("a.third.example.net",)
APEX_TTL = timedelta(hours=1)
STANDBY: JsonObject = {"spec": {"follows": {"serve": "Standby"}}}


class Providers(World):
    """A world whose provider edits the apex NS, and whose timers wait."""

    progress = CopyProgress()

    def restart(self) -> None:
        super().restart()
        self.caches.comparisons.is_enabled = True
        self.queue.add_after = lambda key, delay: self.later.update({key: delay})

    async def provide(self) -> bool:
        for key in set(self.api.keys(ZONE_UNITS)) - self.provider.ignored:
            said = self.provider.zones.setdefault(key, {})
            apex, wanted = said.get("apexServers", {}), self.added(key)
            until = {"cachedUntil": f"{self.clock.now() + APEX_TTL:%Y-%m-%dT%H:%M:%SZ}"}
            is_removed = set(apex.get("added", ())) - set(wanted)
            said |= {
                "unmanaged": {"count": 0},
                "apexServers": apex | {"added": [*wanted]} | (until if is_removed else {}),
            }
        for one in map(self.zone, self.api.keys(ZONES)):
            found = Comparison((one.metadata.uid, one.metadata.generation), self.progress)
            if one.spec.follows and self.caches.comparisons.by_follower.get(one.key) != found:
                self.caches.comparisons.by_follower[one.key] = found
                self.queue.add(one.key)
        return await super().provide() or bool(self.queue.keys)

    def added(self, key: ObjectKey) -> tuple[str, ...]:
        return self.unit(key).spec.zone.additional_name_servers or ()

    @property
    def following(self) -> Following:
        return self.zone(FOLLOWER).status.following

    @property
    def published(self) -> tuple[object, ...]:
        """What the leader and the follower add to their apexes, and the delegation."""
        return self.added(CHILD), self.added(FOLLOWER), servers(self)

    def warnings(self, key: ObjectKey) -> list[str]:
        return [one.reason for one in self.zone(key).status.warnings or ()]

    async def change(self, key: ObjectKey, patch: JsonObject | None) -> None:
        """Edit a Zone, or delete it."""
        await (self.delete(ZONES, key) if patch is None else self.edit(ZONES, key, patch))
        await self.settle()


def follower(key: ObjectKey = FOLLOWER, serve: str = "Together", domain: str = "team.example.com") -> Body:
    return zone(key, domainName=domain, protection={}, follows={"name": CHILD.name, "serve": serve})


async def settled(*more: Body) -> Providers:
    world = Providers()
    prepared(world).put(parent(), child(), *more)
    assign(world, SECOND, FOLLOWER)
    assign(world, THIRD, OTHER)
    await world.settle()
    return world
