"""A zone with other people's records, and the warnings that they cause."""

from datetime import timedelta

from libdnsapi.engine.adapter import Guard, RecordKey, RecordSet, Traits
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.items import DOMAIN
from libdnsapi.testing.memory import MemoryDialect, MemoryProvider

DRIFT = timedelta(minutes=15)
TRAITS = Traits(guard=Guard.CONTENT, atomic=True, grants_zones=True)


def theirs(name: str, type_: str, target: str = "elsewhere.example.net.") -> RecordSet:
    return RecordSet(RecordKey(f"{name}.{DOMAIN}".lstrip("."), type_), 300, (target,))


async def zone_with(*record_sets: RecordSet) -> tuple[TestedZone, MemoryProvider]:
    memory = MemoryProvider(TRAITS)
    zone = memory.add_zone(DOMAIN)
    for record_set in record_sets:
        memory.put(zone.id, record_set)
    return await TestedZone.open(ProviderSetup(MemoryDialect(TRAITS), memory)), memory


def warned(world: TestedZone) -> dict[str, str]:
    found = ((entry, warning) for entry in world.item_statuses() for warning in entry.warnings or ())
    return {entry.record_set_name: f"{warning.reason}: {warning.message}" for entry, warning in found}
