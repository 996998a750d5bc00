"""Hosted zones in which other people's record sets stand."""

from libdnsapi.engine.adapter import RecordKey, RecordSet
from tests.libdnsapi.engine.zone.world import World


def by_hand(name: str, type_: str = "A", value: str = "192.0.2.99") -> RecordSet:
    return RecordSet(RecordKey(f"{name}.example.com", type_), ttl=300, values=(value,))


def pointer(name: str, target: str) -> RecordSet:
    return by_hand(name, "CNAME", f"{target}.example.com.")


async def zone_with(*record_sets: RecordSet) -> World:
    """Return a world whose hosted zone has these record sets, which are not ours, and was read again since."""
    world = World()
    await world.run()
    world.route53.put(world.zone_id, *record_sets)
    await world.annotate(reconcile_request="again")
    await world.run()
    return world
