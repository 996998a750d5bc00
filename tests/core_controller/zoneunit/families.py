"""A parent Zone, a team's child Zone, and the RecordSet that delegates with `ns.fromZone`."""

from pydantic import JsonValue

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey
from tests.core_controller.zoneunit.objects import (
    ZONE,
    Body,
    allow,
    namespace,
    platform,
    record_set,
    renamed,
    zone,
    zone_class,
)
from tests.core_controller.zoneunit.world import World

CHILD = ObjectKey("team", "team-example-com")
NS = ObjectKey("team", "delegation")
FIRST = ("a.first.example.net", "b.first.example.net")
SECOND = ("a.second.example.net", "b.second.example.net")
UNRESOLVED = ("Unknown", "ZoneNotResolved")


def parent() -> Body:
    """Return the parent Zone, which lets the team delegate."""
    return zone(allowedRecordSets=[allow()])


def child(key: ObjectKey = CHILD, domain: str = "team.example.com") -> Body:
    """Return the child Zone."""
    return zone(key, domainName=domain)


def delegation(owner: str = "team", to: ObjectKey = CHILD, **spec: JsonValue) -> Body:
    """Return the RecordSet `delegation` of a namespace."""
    reference: JsonValue = {"name": to.name} if to.namespace == owner else {**to._asdict()}
    wanted: dict[str, JsonValue] = {"type": "NS", "a": None, "ns": {"fromZone": reference}}
    return renamed(record_set("team", owner, **(wanted | spec)), NS.name)


def prepared(world: World | None = None) -> World:
    """Return a world with namespaces and classes, but no Zone yet."""
    world = world or World()
    world.put(*platform(), namespace("team", dns="yes"), zone_class(namespace="team"))
    assign(world, FIRST)
    return world


async def delegated(*more: Body) -> World:
    """Return a world in which the delegation is published."""
    world = prepared()
    world.put(parent(), child(), delegation(), *more)
    await world.settle()
    assert servers(world) == FIRST
    return world


def assign(world: World, names: tuple[str, ...], key: ObjectKey = CHILD) -> None:
    """Have the provider report these name servers for a Zone."""
    world.provider.zones[key] = {"nameServers": list(names)}


def servers(world: World) -> tuple[str, ...] | None:
    """Return the name servers of the parent's live NS item, or None."""
    ledgers = [world.unit(ZONE), *world.slices()] if world.api.read(ZONE_UNITS, ZONE) else []
    found = (item for ledger in ledgers for item in ledger.spec.record_sets if not item.is_leaving)
    return next((item.ns.name_servers for item in found if item.ns is not None), None)


def is_published(world: World) -> bool:
    """Return whether the provider has the NS record."""
    return (ZONE, "team", "NS") in world.provider.external


def has_hosted_zone(world: World) -> bool:
    """Return whether the child has a ledger whose deletion was not requested."""
    return world.api.read(ZONE_UNITS, CHILD) is not None and not world.unit(CHILD).metadata.deleting


def warnings(world: World, key: ObjectKey = NS) -> list[str]:
    """Return the reasons of a RecordSet's warnings."""
    return [warning.reason for warning in world.record_set(key).status.warnings or ()]
