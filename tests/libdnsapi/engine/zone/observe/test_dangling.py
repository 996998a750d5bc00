"""A record set whose target gives no answer has a warning, at any provider."""

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.testing.items import DOMAIN, a, cname, item, leaving, txt, unit_document
from tests.libdnsapi.engine.zone.observe.referrers import HOST, OTHER, REFERRERS, TARGET, WWW, dangling
from tests.libdnsapi.engine.zone.plan.warnings.neighbours import DRIFT, theirs, warned, zone_with
from tests.libdnsapi.engine.zone.world import World


@pytest.mark.parametrize("www", REFERRERS.values(), ids=REFERRERS)
async def test_the_warning_lasts_from_the_deletion_of_the_target_to_its_return(www: JsonObject) -> None:
    world, _ = await zone_with()
    assert not await dangling(world, www, TARGET)
    assert await dangling(world, www, leaving(TARGET)) == ["www"]
    assert (HOST in warned(world)["www"], "example.net" in warned(world)["www"]) == (True, False)
    await dangling(world, www)

    world.start()
    version = world.unit.metadata.resource_version
    await world.run()
    assert world.unit.metadata.resource_version == version
    www = {**www, "ttl": 60, "observedGeneration": 2}
    assert await dangling(world, www) == ["www"]
    world.check_programmed(www)
    assert not await dangling(world, www, TARGET)


@pytest.mark.parametrize(
    ("before", "after", "dangles"),
    [
        ([TARGET], [], False),
        ([TARGET], [leaving(TARGET), cname("host.sub", claim="new")], False),
        ([TARGET, a("*")], [leaving(TARGET), a("*")], False),
        ([TARGET, a("*"), a("sub")], [leaving(TARGET), a("*"), a("sub")], True),
        ([a("*.sub")], [leaving(a("*.sub"))], True),
        ([TARGET], [leaving(TARGET), txt("host.sub", claim="text")], True),
    ],
    ids=["retained", "another type", "a wildcard answers", "a hidden wildcard", "the wildcard goes", "only text stays"],
)
async def test_what_a_resolver_gets_decides(before: list[JsonObject], after: list[JsonObject], dangles: bool) -> None:
    world, _ = await zone_with()
    await dangling(world, WWW, *before)
    assert await dangling(world, WWW, *after) == ["www"] * dangles


async def test_the_records_and_delegations_of_strangers_count() -> None:
    world, memory = await zone_with()
    memory.put(world.zone_id, theirs("host.sub", "A", "192.0.2.1"))
    assert not await dangling(world, WWW)
    await world.pass_time(DRIFT)
    assert not warned(world)
    memory.remove(world.zone_id, RecordKey(HOST, "A"))
    await world.pass_time(DRIFT)
    assert list(warned(world)) == ["www"]
    memory.put(world.zone_id, theirs("sub", "NS"))
    await world.pass_time(DRIFT)
    assert not warned(world)


async def test_another_target_ends_the_warning() -> None:
    world, _ = await zone_with()
    await dangling(world, WWW, TARGET)
    assert await dangling(world, WWW, leaving(TARGET))
    assert not await dangling(world, cname("www", f"new.{DOMAIN}", generation=2), a("new"))


async def test_a_deletion_just_before_a_restart_is_noticed() -> None:
    world, memory = await zone_with()
    await dangling(world, WWW, TARGET)
    memory.remove(world.zone_id, RecordKey(HOST, "A"))
    world.start()
    assert await dangling(world, WWW, leaving(TARGET)) == ["www"]


async def test_a_target_in_another_zone_counts_and_that_zone_is_not_named() -> None:
    world, memory = await zone_with(theirs("sub", "NS"))
    zone, host = memory.add_zone(f"sub.{DOMAIN}"), RecordSet(RecordKey(HOST, "A"), 300, ("192.0.2.1",))
    world.put(ZONE_UNITS, unit_document(world.provider_name, key=OTHER, domain=zone.domain))

    async def after_comparison() -> list[str]:
        await world.pass_time(DRIFT)
        await world.reconciler.reconcile(OTHER)
        return await dangling(world, WWW)

    memory.put(zone.id, host)
    assert not await after_comparison()
    memory.remove(zone.id, host.key)
    assert await after_comparison() == ["www"]
    assert OTHER.name not in warned(world)["www"]
    world.start()
    assert await dangling(world, WWW) == await after_comparison() == ["www"]
    memory.put(zone.id, host)
    assert not await after_comparison()


async def test_an_alias_needs_a_target_of_its_own_type() -> None:
    world, ipv6 = World(), item("host.sub", "AAAA", claim="ipv6", ttl=300, aaaa={"addresses": ["2001:db8::1"]})
    await world.run()
    alias = {"dnsName": f"{HOST}.", "hostedZoneID": world.zone_id, "evaluateTargetHealth": False}
    www = item("www", "A", options={"alias": alias})
    assert not await dangling(world, www, TARGET, ipv6)
    assert await dangling(world, www, leaving(TARGET), ipv6) == ["www"]
