"""What people do to the claims of a world: annotations, quotas, forced deletions and single steps."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from tests.core_controller.zoneunit.objects import ZONE, Body, allow, namespace, zone
from tests.core_controller.zoneunit.world import World

REFUSED = {"Accepted": ("False", "QuotaExceeded")}


def annotation(**annotations: str | None) -> JsonObject:
    """Return what metadata holds of annotations of our group, underscores standing for hyphens."""
    return {"annotations": {f"dns.appthrust.io/{name.replace('_', '-')}": v for name, v in annotations.items()}}


async def annotate(world: World, key: ObjectKey, **annotations: str | None) -> None:
    resource = ZONES if key == ZONE else RECORD_SETS
    await world.edit(resource, key, {"metadata": annotation(**annotations)})
    await world.settle()


async def with_a_team(world: World, *claims: Body) -> World:
    """Return a world with a Zone that admits the namespace team, and claims that are programmed."""
    world.put(namespace("team", dns="yes"), zone(allowedRecordSets=[allow()]), *claims)
    await world.settle()
    return world


async def step(world: World, *, provide: bool) -> None:
    await world.sync()
    await world.reconcile()
    if provide:
        await world.provide()


def quota(name: str = "teams", **limits: int) -> JsonObject:
    return {"name": name, "namespaces": {"selector": {"matchLabels": {"limited": "yes"}}}, **limits}


async def forced(world: World, resource: ResourceType, key: ObjectKey) -> None:
    """Take a claim away past its finalizer, as people do who are in a hurry; time passes."""
    await world.settle()
    await world.edit(resource, key, {"metadata": {"finalizers": []}})
    await world.delete(resource, key)
    await world.settle()
