"""Zones with ExternalDNS's markers, some of which are to be removed."""

from libdnsapi.engine.adapter import RecordKey, RecordSet, Traits
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.conformance._markers import OURS, REQUEST
from libdnsapi.testing.items import DOMAIN
from tests.libdnsapi.testing.setups import STRONG, memory_of, setup_of

Zone = dict[str, str]
"""`NAME TYPE [IDENTIFIER]` and the values, separated by `|`."""


async def written(zone: Zone, traits: Traits = STRONG, **settings: object) -> TestedZone:
    world = await TestedZone.open(setup_of(traits), **settings)
    for text, values in zone.items():
        name, type_, *identifier = text.split()
        key = RecordKey(f"{name}.{DOMAIN}".removeprefix("@."), type_, *identifier)
        quoted = (f'"{value}"' if type_ == "TXT" else value for value in values.split("|"))
        memory_of(world).put(world.zone_id, RecordSet(key, 300, tuple(quoted)))
    await world.annotate(reconcile_request="written")
    await world.run()
    world.forget_calls()
    return world


def marked(count: int) -> Zone:
    return {key: value for n in range(count) for key, value in ((f"n{n} A", "192.0.2.1"), (f"a-n{n} TXT", OURS))}


def short(name: str) -> str:
    return name.removesuffix(DOMAIN).removesuffix(".") or "@"


async def text_names(world: TestedZone) -> set[str]:
    return {short(key.name) for key in await world.standing() if key.type == "TXT"}


def kept(world: TestedZone) -> dict[str, str]:
    return {short(each.name): each.reason for each in world.markers().kept or ()}


async def removing(world: TestedZone, request: str = REQUEST) -> None:
    await world.annotate(remove_markers=request)
    await world.run()
