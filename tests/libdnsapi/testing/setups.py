"""Providers in memory with chosen traits, set up for the conformance suite."""

from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import DOMAIN
from libdnsapi.testing.memory import MemoryDialect, MemoryProvider

STRONG = Traits(
    guard=Guard.CONTENT,
    atomic=True,
    propagates=True,
    batch_load=(100,),
    creates_zones=True,
    tags_zones=True,
    stores_tokens=True,
)


def setup_of(traits: Traits) -> ProviderSetup:
    """Return a provider that promises this, with an empty zone unless it creates them."""
    memory = MemoryProvider(traits)
    adoption = None
    if not traits.creates_zones:
        zone = memory.add_zone(DOMAIN)
        adoption = None if traits.grants_zones else {"id": zone.id}

    async def put(zone_id, record_set):  # noqa: ANN001, ANN202
        memory.put(zone_id, record_set)

    async def remove(zone_id, key):  # noqa: ANN001, ANN202
        memory.remove(zone_id, key)

    return ProviderSetup(
        MemoryDialect(traits),
        memory,
        parameters={"create": traits.creates_zones},
        deleting={"create": True, "delete": True} if traits.creates_zones else None,
        adoption=adoption,
        put_record_set=put,
        remove_record_set=remove,
        types=("A", "CNAME", "NS", "DS", "SRV"),
    )


def memory_of(world: TestedZone) -> MemoryProvider:
    memory = world.provider.service
    assert isinstance(memory, MemoryProvider)
    return memory
