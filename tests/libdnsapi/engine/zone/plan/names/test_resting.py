"""A refused name rests, and gets a decision when what it depends on changes."""

from collections.abc import Awaitable, Callable

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.testing.items import ns, txt
from tests.libdnsapi.engine.zone.strangers import by_hand, pointer, zone_with
from tests.libdnsapi.engine.zone.world import UNIT, World, a, cname, leaving

MARKED: JsonObject = {"enabled": True, "marker": {"txtOwnerId": "old"}}


def marker(name: str, owner: str) -> RecordSet:
    return by_hand(name, "TXT", f'"heritage=external-dns,external-dns/owner={owner}"')


def of_team_b(item: JsonObject) -> JsonObject:
    return {**item, "recordSetNamespace": "team-b"}


def memory_of(world: World) -> ZoneMemory:
    return world.reconciler._memories[UNIT]


Step = Callable[[World], Awaitable[None]]


def stranger_writes(*record_sets: RecordSet, removes: tuple[RecordSet, ...] = ()) -> Step:
    """Only the changed names are read, because a comparison would decide about all names."""

    async def step(world: World) -> None:
        for record_set in removes:
            world.route53.remove(world.zone_id, record_set.key)
        world.route53.put(world.zone_id, *record_sets)
        memory_of(world).content.names_in_doubt(record_set.key.name for record_set in (*record_sets, *removes))

    return step


def team_adds(item: JsonObject) -> Step:
    async def step(world: World) -> None:
        await world.set_items(*(known.to_json() for known in world.unit.spec.record_sets), item)

    return step


async def team_deletes_the_first(world: World) -> None:
    first, *others = (known.to_json() for known in world.unit.spec.record_sets)
    await world.set_items(leaving(first), *others)


async def owner_confirms(world: World) -> None:
    status = world.item_status("www")
    assert status is not None
    assert status.adoptable is not None
    await world.annotate(confirm_adoptions=status.adoptable.token)


async def owner_gives_the_name_away(world: World) -> None:
    await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"namePatterns": ["www"]}}})


TO_WWW, WILDCARD, BELOW = pointer("shop", "www"), by_hand("*"), by_hand("host.www")
DEEP = a("www.team", claim="www")
WAKERS: dict[str, tuple[list[RecordSet], list[JsonObject], Step]] = {
    "the pointer goes": ([TO_WWW], [a("www")], stranger_writes(removes=(TO_WWW,))),
    "the pointer turns away": ([TO_WWW], [a("www")], stranger_writes(pointer("shop", "else"))),
    "a second pointer comes": ([TO_WWW], [a("www")], stranger_writes(pointer("blog", "www"))),
    "a team deletes its pointer": (
        [],
        [of_team_b(cname("shop", "www.example.com")), a("www")],
        team_deletes_the_first,
    ),
    "the harm is confirmed": ([TO_WWW], [a("www")], owner_confirms),
    "a rule spells the name out": ([TO_WWW], [a("www")], owner_gives_the_name_away),
    "the hidden record goes": ([BELOW], [ns("www", claim="www")], stranger_writes(removes=(BELOW,))),
    "a team wants a hidden name": ([BELOW], [ns("www", claim="www")], team_adds(of_team_b(txt("new.www")))),
    "the wildcard goes": ([WILDCARD], [DEEP], stranger_writes(removes=(WILDCARD,))),
    "the parent gets an address": ([WILDCARD], [DEEP], team_adds(a("team"))),
    "a sibling ends the wildcard": ([WILDCARD], [DEEP], stranger_writes(by_hand("other.team"))),
    "a marker comes": ([by_hand("www")], [a("www")], stranger_writes(marker("a-www", "other"))),
    "the marker gets another owner": (
        [by_hand("www"), marker("a-www", "other")],
        [a("www", adoption=MARKED)],
        stranger_writes(marker("a-www", "old")),
    ),
    "a delegation comes above": (
        [by_hand("www.team")],
        [DEEP],
        stranger_writes(by_hand("team", "NS", "ns.example.net.")),
    ),
}


@pytest.mark.parametrize("change", WAKERS)
async def test_a_resting_name_follows_what_it_depends_on(change: str) -> None:
    record_sets, items, step = WAKERS[change]
    world = await zone_with(*record_sets)
    for item in items:
        await team_adds(item)(world)
        await world.run()
    before = world.item_status("www")
    assert any(name.startswith("www.") for name in memory_of(world).content.resting.rests)

    await step(world)
    await world.run()
    after = world.item_status("www")
    assert after != before

    world.start()  # a new process decides about all names
    await world.run()
    assert world.item_status("www") == after
