"""Protected zones whose deletions wait, are due or are held."""

from collections.abc import Iterable
from datetime import timedelta

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.items import UNIT, a, leaving
from libdnsapi.testing.world import ZoneWorld
from tests.libdnsapi.testing.setups import setup_of

TERMINATING: JsonObject = {
    "metadata": {"name": "app", "deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["k"]}
}
OVER_A_DAY = timedelta(hours=25)
TWELVE = [a(f"n{number}") for number in range(12)]


async def protect(world: ZoneWorld, *, on: bool = True) -> None:
    await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"protection": {} if on else None}}})


async def play(world: ZoneWorld, *items: JsonObject) -> None:
    await world.set_items(*items)
    await world.run()


async def zone_with(*items: JsonObject, age: timedelta = OVER_A_DAY, **settings: int) -> TestedZone:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.CONTENT, atomic=True)), deletes=False, **settings)
    await protect(world)
    await play(world, *items)
    await world.pass_time(age)
    return world


def waiting(world: ZoneWorld, items: Iterable[JsonObject], **more: str) -> list[JsonObject]:
    now = world.clock.now().isoformat()
    return [{**item, "allowed": False, "deletionDueAt": now, "waitingSince": now, **more} for item in items]


def due(world: ZoneWorld, items: Iterable[JsonObject], **more: str) -> list[JsonObject]:
    return list(map(leaving, waiting(world, items, **more)))


def held(world: ZoneWorld) -> int:
    found = world.held_deletions()
    return found.count if found else 0
