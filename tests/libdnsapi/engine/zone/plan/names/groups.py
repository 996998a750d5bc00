"""Members of a group, and the batches that publish them."""

from datetime import timedelta

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from route53_controller.aws.api import ChangeAction, RecordSetChange
from route53_controller.dialect import ROUTE53
from tests.libdnsapi.engine.zone.world import DOMAIN, World, a

CONFLICT, PROGRAMMED, DEFERRED = "False ProviderConflict", "True Programmed", "False ProviderChangeDeferred"


def member(name: str, options: JsonObject | None = None, **more: object) -> JsonObject:
    return a("www", claim=name, setIdentifier=name, options=options or {"weight": 1}, **more)


async def publish(world: World, *items: JsonObject) -> list[list[str]]:
    """Return the batches that this causes, with `-` for a deletion and `+` for a creation."""
    before = len(world.route53.batches)
    await world.set_items(*items)
    await world.run(settled=timedelta(seconds=20))
    return [[told(change) for change in changes] for _, changes in world.route53.batches[before:]]


def told(change: RecordSetChange) -> str:
    return f"{'+' if change.action is ChangeAction.CREATE else '-'}{change.record_set.key.set_identifier or 'simple'}"


async def published(*items: JsonObject) -> World:
    world = World()
    await publish(world, *items)
    return world


def stranger_puts(world: World, item: JsonObject) -> None:
    world.route53.put(world.zone_id, ROUTE53.desired(RecordSetItem.model_validate(item), DOMAIN))


def standing(world: World) -> set[str]:
    return {key.set_identifier or "simple" for key in world.route53.records(world.zone_id)}


def refuse(world: World, name: str, text: str) -> None:
    world.route53.refuse = lambda change: text if told(change) == f"+{name}" else ""
