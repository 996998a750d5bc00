"""A provider whose targets have final dots reads one without a dot as relative to the zone."""

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.items import DOMAIN, item, leaving
from tests.libdnsapi.engine.bridged.world import COMPARISON, PROGRAMMED, BridgedZone

NAME = f"www.{DOMAIN}"
TYPES = ["A", "TXT", "CNAME", "MX", "NS", "SRV"]
BODIES: dict[str, tuple[JsonObject, str]] = {
    "CNAME": ({"cname": {"target": "lb.example.net"}}, "lb.example.net."),
    "MX": ({"mx": {"records": [{"preference": 10, "exchange": "mx.example.net"}]}}, "10 mx.example.net."),
    "NS": ({"ns": {"nameServers": ["ns.example.net"]}}, "ns.example.net."),
    "SRV": ({"rdata": {"values": ["1 1 5060 sip.example.net."]}}, "1 1 5060 sip.example.net."),
}


def claim(type_: str) -> JsonObject:
    return item("www", type_, content={"ttl": 300, **BODIES[type_][0]})


async def written_without_dot(type_: str) -> BridgedZone:
    """Return a zone as an earlier release left it: the record is ours and Programmed, but has another meaning."""
    world = BridgedZone(TYPES)
    await world.publish(claim(type_))
    world.fake.keeps_dots = True
    world.fake.add_zone(DOMAIN)
    assert world.fake.answers(NAME, type_) == [f"{BODIES[type_][1]}{DOMAIN}."]
    world.start()
    return world


async def check_silence(world: BridgedZone) -> None:
    writes = world.writes
    world.start()
    await world.run_for(3 * COMPARISON)
    assert (world.programmed("www"), world.writes) == (PROGRAMMED, writes)


@pytest.mark.parametrize("type_", BODIES)
async def test_dns_has_the_target_that_was_asked_for(type_: str) -> None:
    world = BridgedZone(TYPES, keeps_dots=True)
    await world.publish(claim(type_))

    assert (world.fake.answers(NAME, type_), world.writes) == ([BODIES[type_][1]], 1)
    await check_silence(world)


@pytest.mark.parametrize("type_", ["CNAME", "MX", "NS"])
async def test_a_record_without_its_dot_is_repaired(type_: str) -> None:
    world = await written_without_dot(type_)
    await world.run_for(COMPARISON)

    assert world.fake.answers(NAME, type_) == [BODIES[type_][1]]
    await check_silence(world)


async def test_it_is_not_programmed_until_the_repair_works() -> None:
    world = await written_without_dot("MX")
    world.fake.ignores_writes = True
    await world.run_for(2 * COMPARISON)

    assert world.programmed("www") == "False ProviderConflict"


async def test_it_is_deleted_with_its_record_set() -> None:
    world = await written_without_dot("MX")
    await world.publish(leaving(claim("MX")))

    assert world.is_deleted("www")
    assert (NAME, "MX") not in world.fake.records


async def test_a_list_that_is_cut_short_does_not_take_the_dots_away() -> None:
    world = BridgedZone(TYPES, keeps_dots=True)
    await world.publish()
    world.fake.unlisted_types = {"NS"}
    await world.publish(claim("MX"))

    assert (world.fake.answers(NAME, "MX"), world.writes) == (["10 mx.example.net."], 1)


@pytest.mark.parametrize(
    ("type_", "targets", "written"),
    [
        ("NS", ["a.example.net.", "b.example.net."], "10 mx.example.net."),
        ("MX", ["10 a.example.net."], "10 mx.example.net."),
        ("CNAME", ["a.example.net."], "10 mx.example.net."),
        ("PTR", ["a.example.net."], "10 mx.example.net."),
        ("NS", ["a.example.net", "b.example.net."], "10 mx.example.net"),
        ("NS", [], "10 mx.example.net"),
        ("MX", ["0 ."], "10 mx.example.net"),
        ("SRV", ["1 1 1 a.example.net."], "10 mx.example.net"),
        ("TXT", ["A sentence."], "10 mx.example.net"),
    ],
)
async def test_only_dots_that_external_dns_would_remove_count(type_: str, targets: list[str], written: str) -> None:
    world = BridgedZone(TYPES, txt="Bare")
    world.fake.put("other.example", type_, targets)
    await world.publish(claim("MX"))

    assert (world.records["www"], world.programmed("www")) == ([written], PROGRAMMED)
