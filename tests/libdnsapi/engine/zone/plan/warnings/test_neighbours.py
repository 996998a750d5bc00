"""A name below somebody else's delegation or DNAME gets a warning, at any provider."""

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.testing.items import DOMAIN, a, item, leaving, rdata, txt
from tests.libdnsapi.engine.zone.plan.warnings.neighbours import DRIFT, theirs, warned, zone_with


@pytest.mark.parametrize(
    ("cut", "ours", "hidden"),
    [
        (theirs("old", "DNAME"), a("a.b.old"), True),
        (theirs("old", "DNAME"), a("old"), False),
        (theirs("old", "DNAME"), a("bold"), False),
        (theirs("", "DNAME"), a("www"), True),
        (theirs("", "DNAME"), a("@"), False),
        (theirs("", "NS"), a("www"), False),
        (theirs("sub", "NS"), a("*.sub"), True),
        (theirs("sub", "NS"), a("sub"), True),
        (theirs("sub", "NS"), rdata("sub", "DS", f"1 13 2 {'ab' * 32}"), False),
        (theirs("sub", "NS", f"ns.sub.{DOMAIN}."), txt("ns.sub"), True),
    ],
)
async def test_only_names_that_resolvers_do_not_see_get_the_warning(
    cut: RecordSet, ours: JsonObject, hidden: bool
) -> None:
    world, _ = await zone_with(cut)
    await world.set_items(ours)
    await world.run()
    world.check_programmed(ours)
    named = [
        text.startswith("HiddenByDelegation: ") and f": {cut.key.name} " in text for text in warned(world).values()
    ]
    assert named == [True] * hidden


async def test_glue_gets_no_warning() -> None:
    world, memory = await zone_with()
    await world.set_items(a("ns.sub"))  # a team's new record would wait at the target of that delegation
    await world.run()
    memory.put(world.zone_id, theirs("sub", "NS", f"NS.sub.{DOMAIN}."))
    await world.pass_time(DRIFT)
    world.check_programmed(a("ns.sub"))
    assert warned(world) == {}


async def test_the_warning_comes_and_goes_with_the_dname_and_costs_no_write_meanwhile() -> None:
    world, memory = await zone_with()
    await world.set_items(a("www.old"), a("www"))
    await world.run()
    memory.put(world.zone_id, theirs("old", "DNAME"))
    await world.pass_time(DRIFT)
    assert list(warned(world)) == ["www.old"]

    world.forget_calls()
    world.start()
    await world.pass_time(DRIFT)
    assert not world.kubernetes.writes()

    edited = a("www.old", "192.0.2.2", generation=2)
    await world.set_items(edited, a("www"))
    await world.run()
    assert list(warned(world)) == ["www.old"]

    memory.remove(world.zone_id, theirs("old", "DNAME").key)
    await world.pass_time(DRIFT)
    assert warned(world) == {}
    world.check_programmed(edited, a("www"))


async def test_a_delegation_of_the_same_zone_is_left_to_core() -> None:
    world, _ = await zone_with()
    delegation = item("sub", "NS", content={"ttl": 300, "ns": {"nameServers": ["ns.example.net"]}})
    await world.set_items(delegation, a("www.sub"))
    await world.run()
    await world.pass_time(DRIFT)
    assert warned(world) == {}
    await world.set_items(leaving(delegation), a("www.sub"))
    await world.run()
    assert warned(world) == {}
