"""Ledgers whose items stand in slices."""

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from tests.libdnsapi.engine.zone.world import SETTINGS, UNIT, World, a, slice_document

SLICE = ObjectKey(UNIT.namespace, "example-com-000")
PER_SLICE = 100


async def with_slice(*items: JsonObject, settings: ZoneUnitSettings = SETTINGS) -> World:
    world = World(settings=settings)
    await world.run()
    document = slice_document(SLICE.name)
    document["spec"]["recordSets"] = list(items)  # type: ignore[index,call-overload]
    world.put(ZONE_UNIT_SLICES, document)
    return world


async def fill(world: World, count: int) -> None:
    """Place so many items in slices."""
    for start in range(0, count, PER_SLICE):
        document = slice_document(f"example-com-{start // PER_SLICE:03d}")
        document["spec"]["recordSets"] = slice_items(start, min(count, start + PER_SLICE))  # type: ignore[index,call-overload]
        world.kubernetes.seed(ZONE_UNIT_SLICES, document)
    world.sync()


def slice_items(start: int, end: int) -> list[JsonObject]:
    return [a(f"n{number:05d}", f"192.0.2.{number % 250}") for number in range(start, end)]
