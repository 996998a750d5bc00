"""Members that ExternalDNS wrote, their markers, and items that take them over."""

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.testing.conformance._markers import OURS, THEIRS
from route53_controller.aws.shapes import record_set
from tests.libdnsapi.engine.zone.strangers import zone_with
from tests.libdnsapi.engine.zone.world import World, a

TAKES_OVER: JsonObject = {
    "enabled": True,
    "whenMissing": "Create",
    "whenDifferent": "Overwrite",
    "marker": {"txtOwnerId": "prod"},
}
PREVIEW: JsonObject = {**TAKES_OVER, "preview": True}
PROGRAMMED, NOT_MARKED, CONFLICT = "True Programmed", "False ExternalResourceNotMarked", "False ProviderConflict"


def listed(name: str, type_: str, value: str, identifier: str, **policy: object) -> RecordSet:
    routing = {"SetIdentifier": identifier, **(policy or {"Weight": 10})} if identifier else {}
    content = {"TTL": 300, "ResourceRecords": [{"Value": value}]}
    return record_set({"Name": f"{name}.example.com.", "Type": type_, **content, **routing})


def record(identifier: str, **policy: object) -> RecordSet:
    return listed("shop", "A", "192.0.2.1", identifier, **policy)


def marker(identifier: str, text: str = OURS, name: str = "a-shop", **policy: object) -> RecordSet:
    return listed(name, "TXT", f'"{text}"', identifier, **policy)


def member(identifier: str, adoption: JsonObject = TAKES_OVER, generation: int = 1, **options: object) -> JsonObject:
    routing = {"setIdentifier": identifier, "options": options or {"weight": 10}}
    return a("shop", claim=identifier, generation=generation, adoption=adoption, **routing)


BLUE, GREEN = (record("blue"), marker("blue")), (record("green"), marker("green", THEIRS))


async def written(*there: RecordSet, shared: bool = False) -> World:
    world = await zone_with(*there)
    if shared:
        await world.route53.change_tags(world.zone_id, {SHARED_TAG: "true"}, ())
        await world.annotate(reconcile_request="shared")
        await world.run()
    world.route53.batches.clear()
    return world


async def asking(world: World, *items: JsonObject) -> None:
    await world.set_items(*items)
    await world.run()


def standing(world: World) -> set[RecordSet]:
    return {each for each in world.route53.records(world.zone_id).values() if each.key.type in {"A", "TXT"}}
