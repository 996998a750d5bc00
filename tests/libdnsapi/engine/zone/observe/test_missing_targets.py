"""A target that never existed gets a warning too. It comes with Programmed, and a second read may end it."""

from datetime import timedelta
from random import Random

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.testing.conformance.provider import TestedZone
from libdnsapi.testing.items import DOMAIN, a, cname, leaving, rdata, txt, unit_document
from tests.libdnsapi.engine.zone.observe.referrers import HOST, OTHER, REFERRERS, TARGET, WWW, dangling
from tests.libdnsapi.engine.zone.plan.warnings.neighbours import DRIFT, theirs, warned, zone_with
from tests.simulation.judge.resolver import Served, resolve
from tests.simulation.world.records import Key, Record

END = f"end.{DOMAIN}"
ZONES = {
    "nothing": ([], ["www"]),
    "a wildcard answers": ([a("*")], []),
    "a name below the target ends the wildcard": ([a("*"), txt("_verify.host.sub")], ["www"]),
    "a name beside the target ends the wildcard": ([a("*"), a("other.sub")], ["www"]),
    "a chain to an address": ([cname("host.sub", END), a("end")], []),
    "a chain to another provider": ([cname("host.sub")], []),
    "a chain to nothing": ([cname("host.sub", END)], ["host.sub", "www"]),
    "a loop": ([cname("host.sub", f"www.{DOMAIN}")], ["host.sub", "www"]),
    "a part of a reverse zone": ([rdata("host.sub", "PTR", "mail.example.net.")], []),
}


async def run_for(world: TestedZone, seconds: int) -> list[str]:
    """Reconcile each second, and return the RecordSets that had a warning at any time."""
    found = set[str]()
    for _ in range(seconds):
        await world.step()
        found.update(warned(world))
        world.clock.jump(timedelta(seconds=1))
    return sorted(found)


@pytest.mark.parametrize(("items", "warned_names"), ZONES.values(), ids=ZONES)
async def test_what_a_resolver_gets_decides(items: list[JsonObject], warned_names: list[str]) -> None:
    world, _ = await zone_with()
    assert sorted(await dangling(world, WWW, *items)) == warned_names


@pytest.mark.parametrize("www", REFERRERS.values(), ids=REFERRERS)
async def test_the_warning_costs_nothing_while_it_lasts_and_ends_with_the_target(www: JsonObject) -> None:
    world, _ = await zone_with()
    assert await dangling(world, www) == ["www"]
    world.forget_calls()
    await run_for(world, 30)
    assert world.service.log == []
    world.start()
    await world.pass_time(DRIFT)
    assert "submit" not in world.service.log
    assert not world.kubernetes.writes()
    assert not await dangling(world, www, TARGET)


async def test_the_warning_comes_with_programmed() -> None:
    world, _ = await zone_with()
    await world.set_items(WWW)
    seen = []
    for _ in range(10):
        await world.step()
        for entry in world.item_statuses():
            is_programmed = any(found.type == "Programmed" and found.is_true for found in entry.conditions)
            seen.append((is_programmed, bool(entry.warnings)))
        world.clock.jump(timedelta(seconds=1))
    assert set(seen) <= {(False, False), (True, True)}
    assert seen[-1] == (True, True)


async def test_a_target_that_comes_with_the_same_batch_causes_no_warning() -> None:
    world, _ = await zone_with()
    await world.set_items(WWW, TARGET)
    assert await run_for(world, 30) == []


async def test_the_warning_lasts_while_the_target_is_on_its_way() -> None:
    async def fail(call: str) -> None:
        if call == "submit":
            raise ServiceError(Failure.UNAVAILABLE, "the provider is down")

    world, _ = await zone_with()
    await world.set_items(WWW)
    await run_for(world, 4)
    world.check_programmed(WWW)
    world.service.before = fail
    await world.set_items(WWW, TARGET)
    await run_for(world, 30)
    assert list(warned(world)) == ["www"]


@pytest.mark.parametrize(
    "record_set",
    [
        theirs("host.sub", "A", "192.0.2.1"),
        theirs("*.sub", "A", "192.0.2.1"),
        theirs("sub", "NS"),
        theirs("host.sub", "ALIAS"),
    ],
    ids=["address", "wildcard", "delegation", "computed"],
)
async def test_what_a_stranger_has_created_since_the_last_comparison_ends_the_warning_soon(
    record_set: RecordSet,
) -> None:
    world, memory = await zone_with()
    await dangling(world, a("other"))
    memory.put(world.zone_id, record_set)
    await world.set_items(a("other"), WWW)
    await run_for(world, 6)
    assert await run_for(world, 30) == []


async def test_a_record_that_is_not_published_does_not_dangle() -> None:
    world, _ = await zone_with(theirs("www", "A", "192.0.2.1"))
    assert not await dangling(world, WWW, cname("shop", HOST, adoption={"enabled": True, "preview": True}))


async def test_another_zone_is_read_again_and_ends_the_warning() -> None:
    world, memory = await zone_with(theirs("sub", "NS"))
    zone = memory.add_zone(f"sub.{DOMAIN}")
    world.put(ZONE_UNITS, unit_document(world.provider_name, key=OTHER, domain=zone.domain))
    await world.reconciler.reconcile(OTHER)
    memory.put(zone.id, RecordSet(RecordKey(f"new.{zone.domain}", "A"), 300, ("192.0.2.1",)))
    await world.set_items(WWW, cname("shop", f"new.{zone.domain}"))
    assert await run_for(world, 30) == ["shop", "www"]

    await world.reconciler.reconcile(OTHER)
    assert await run_for(world, 30) == ["www"]

    memory.put(zone.id, RecordSet(RecordKey(HOST, "A"), 300, ("192.0.2.1",)))
    world.clock.jump(DRIFT)
    await world.reconciler.reconcile(OTHER)
    assert await run_for(world, 1) == []


NAMES = ("a", "b", "x.a", "y.a", "z.x.a", "*", "*.a")
TARGETS = ("a", "b", "x.a", "y.a", "z.x.a", "w.b")


def find_unanswered(contents: dict[str, tuple[str, str]]) -> list[str]:
    """Ask the simulation's resolver, which shares no code with the engine."""
    records = {
        name: Record(name, Key(f"{name}.{DOMAIN}", type_), 1, value) for name, (type_, value) in contents.items()
    }
    zones = {DOMAIN: Served((), records)}
    targets = {name: value for name, (type_, value) in contents.items() if type_ == "CNAME"}
    return sorted(name for name, target in targets.items() if not resolve(zones, target, "A").service)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.repetition) for seed in range(1, 6))])
async def test_after_each_change_the_warnings_agree_with_a_resolver(seed: int) -> None:
    world, _ = await zone_with()
    random = Random(seed)  # noqa: S311 — no secret
    items: dict[str, JsonObject] = {}
    contents: dict[str, tuple[str, str]] = {}
    for number in range(40):
        name = random.choice(NAMES)
        claim = f"{name.replace('*', 'wild')}-{number}"
        target = f"{random.choice(TARGETS)}.{DOMAIN}"
        if name in items:
            del contents[name]
            deleted = leaving(items.pop(name))
            await dangling(world, deleted, *items.values())
        else:
            choices = {"A": a(name, claim=claim), "TXT": txt(name, claim=claim), "CNAME": cname(name, target, claim)}
            type_ = random.choice(("A", "TXT", "CNAME", "CNAME"))
            items[name] = choices[type_]
            contents[name] = type_, target
        await dangling(world, *items.values())
        entries = (entry for entry in world.item_statuses() if entry.warnings)
        found = [entry.record_set_name for entry in entries if "DanglingTarget" in str(entry.warnings)]
        names = sorted(claim.partition("-")[0].replace("wild", "*") for claim in found)
        assert names == find_unanswered(contents), contents
