"""A follower's state follows from what the providers report of both zones."""

import pytest

from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.core_controller.zoneunit.families import CHILD, FIRST, SECOND, assign
from tests.core_controller.zoneunit.plan.acceptance.followers import (
    APEX_TTL,
    FOLLOWER,
    STANDBY,
    Providers,
    follower,
    settled,
)

SIGNED: JsonObject = {"answers": {"signed": True}}
WATCHED: JsonObject = {"dnssec": {"state": "Ready", "keys": ["257 3 13 AAAA"]}}


async def reported(key: ObjectKey, report: JsonObject, **spec: str) -> Providers:
    world = await settled()
    world.provider.zones[key] |= report
    world.put(follower(**spec))
    await world.settle()
    return world


@pytest.mark.parametrize("report", [SIGNED, WATCHED])
@pytest.mark.parametrize(("domain", "warnings"), [("team.example.com", ["UnsignedFollower"]), ("example.org", [])])
async def test_the_unsigned_follower_of_a_signed_domain_is_warned(
    report: JsonObject, domain: str, warnings: list[str]
) -> None:
    world = await reported(CHILD, report, serve="Standby", domain=domain)
    assert (world.following.state, world.warnings(FOLLOWER)) == ("Equal", warnings)


@pytest.mark.parametrize(
    ("report", "has_other_keys"), [({"visibility": "Private"}, False), (SIGNED, True), (WATCHED, False)]
)
async def test_a_private_or_signed_follower_is_not_warned(report: JsonObject, has_other_keys: bool) -> None:
    world = await reported(CHILD, WATCHED, serve="Standby")
    world.provider.zones[FOLLOWER] |= report
    await world.settle()
    assert (world.warnings(FOLLOWER), "other keys" in str(world.following.message)) == ([], has_other_keys)


@pytest.mark.parametrize("key", [CHILD, FOLLOWER])
@pytest.mark.parametrize(("report", "words"), [(SIGNED, "is signed"), ({"answers": {}}, "is read")])
async def test_together_begins_only_when_both_are_seen_unsigned(key: ObjectKey, report: JsonObject, words: str) -> None:
    world = await reported(key, report)
    assert (world.added(CHILD), world.added(FOLLOWER)) == ((), ())
    assert f"{key} {words}" in world.following.message
    world.provider.zones[key]["answers"] = {"signed": False}
    await world.settle()
    assert world.following.state == "Serving"


async def test_together_waits_for_the_address_of_a_server_inside_the_zone() -> None:
    world = await reported(FOLLOWER, {"nameServers": ["ns1.team.example.com"]})
    assert (world.following.state, world.added(CHILD), world.added(FOLLOWER)) == ("Behind", (), ())
    assert "address of the name server ns1.team.example.com" in world.following.message


@pytest.mark.parametrize(
    ("own", "primaries", "is_clear"),
    [
        ((FIRST, SECOND), (None, None), True),
        ((FIRST, FIRST + SECOND), (None, None), True),
        ((FIRST + SECOND, SECOND), (None, None), True),
        ((FIRST + SECOND,) * 2, (FIRST[0], SECOND[0]), True),
        ((FIRST + SECOND,) * 2, (FIRST[0], FIRST[0]), False),
    ],
)
async def test_leaving_lasts_while_an_apex_has_servers_from_a_lost_ledger(
    own: tuple[tuple[str, ...], ...], primaries: tuple[str | None, ...], is_clear: bool
) -> None:
    world = await settled()
    for key, servers, primary in zip((CHILD, FOLLOWER), own, primaries, strict=True):
        assign(world, servers, key)
        world.provider.zones[key]["answers"] = {"signed": False, "nameServers": [*FIRST, *SECOND], "primary": primary}
    world.put(follower())
    await world.settle()
    await world.change(FOLLOWER, STANDBY)
    await world.wait(2 * APEX_TTL)
    assert (world.following.state, world.following.until) == ("Leaving", None)
    at_leader = world.following.message.partition(f"of Zone {CHILD} ")[0]
    assert (SECOND[0] in at_leader, FIRST[0] not in at_leader) == (True, is_clear)


async def test_a_standby_says_that_its_leader_lists_it() -> None:
    world = await reported(CHILD, {"answers": {"nameServers": [*FIRST, SECOND[0]]}}, serve="Standby")
    assert f"Remove {SECOND[0]} from the apex NS of Zone {CHILD}" in world.following.message


async def test_a_standby_says_that_the_leaders_signing_is_unknown() -> None:
    world = await reported(CHILD, {"answers": {"nameServers": [*FIRST]}}, serve="Standby")
    assert "no DS" in world.following.message


async def test_each_new_state_has_an_event() -> None:
    world = await settled(follower())
    await world.change(FOLLOWER, STANDBY)
    await world.wait(APEX_TTL)
    said = [one.note for one in world.recorder.events if one.reason == "FollowerStateChanged"]
    assert said[-3:] == [f"The follower is {state}; see status.following." for state in ("Serving", "Leaving", "Equal")]
