"""Ledger items of several types, and edits of a zone's ledger and records."""

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordKey, RecordSet
from tests.libdnsapi.engine.zone.world import DOMAIN, UNIT, World, item

WWW = "www.example.com"
CONFLICT, PROGRAMMED = "False ProviderConflict", "True Programmed"
ADOPTS: JsonObject = {"enabled": True}


def alias(name: str, type_: str, target: str, zone_id: str, claim: str) -> JsonObject:
    options = {"alias": {"dnsName": f"{target}.{DOMAIN}.", "hostedZoneID": zone_id, "evaluateTargetHealth": False}}
    return item(name, type_, claim=claim, options=options)


def txt(name: str, *values: str, **more: object) -> JsonObject:
    return item(name, "TXT", ttl=300, txt={"values": list(values)}, claim="txt", **more)


async def protect(world: World) -> None:
    await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"protection": {}}}})
    await world.run()


async def publish(world: World, *items: JsonObject) -> None:
    await world.set_items(*items)
    await world.run()


def edit_by_hand(world: World, address: str) -> None:
    world.route53.put(world.zone_id, RecordSet(RecordKey(WWW, "A"), 300, (address,)))
