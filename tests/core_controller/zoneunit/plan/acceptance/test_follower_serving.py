"""Zones that serve together: their apexes, their delegation, and the way out. The tests play the copier."""

from datetime import timedelta

import pytest

from core_controller.zoneunit.snapshot import CopyProgress
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, IGNORE_DELEGATIONS_ANNOTATION
from libdnsapi.api.status.followers import ORIGINAL_ANNOTATION, copy_name
from tests.core_controller.zoneunit.families import (
    CHILD,
    FIRST,
    SECOND,
    assign,
    child,
    delegation,
    has_hosted_zone,
    servers,
)
from tests.core_controller.zoneunit.objects import ZONE, record_set, renamed, zone
from tests.core_controller.zoneunit.plan.acceptance.followers import (
    APEX_TTL,
    FOLLOWER,
    OTHER,
    STANDBY,
    THIRD,
    follower,
    settled,
)

BOTH = tuple(sorted(FIRST + SECOND))
FORCED: JsonObject = {"metadata": {"annotations": {IGNORE_DELEGATIONS_ANNOTATION: "true"}}}


@pytest.mark.spec("CORE-FO-020")
async def test_servers_are_added_when_equal_delegated_when_reported_and_kept_when_behind() -> None:
    world = await settled(delegation())
    world.put(follower())
    for differing, dead, state, published in (
        (1, set(), "Behind", ((), (), FIRST)),
        (0, {CHILD}, "Equal", (SECOND, FIRST, FIRST)),
        (0, set(), "Serving", (SECOND, FIRST, BOTH)),
        (1, set(), "Behind", (SECOND, FIRST, BOTH)),
    ):
        world.progress, world.provider.ignored = CopyProgress(differing=differing), dead
        await world.settle()
        assert (world.following.state, world.published) == (state, published)
        assert world.following.name_servers == (BOTH if BOTH in published else None)


async def test_a_restart_writes_nothing() -> None:
    world = await settled(follower(), delegation(to=FOLLOWER))
    before = sum(world.api.writes().values())
    world.restart()
    await world.settle()
    assert (sum(world.api.writes().values()), servers(world)) == (before, BOTH)


@pytest.mark.parametrize("dead", [{CHILD}, {FOLLOWER}, {CHILD, FOLLOWER}])
async def test_lost_statuses_remove_no_server(dead: set[ObjectKey]) -> None:
    world = await settled(follower(), delegation())
    for kind in (ZONES, ZONE_UNITS):
        for key in (CHILD, FOLLOWER):
            await world.api.replace(kind, key, world.api.read(kind, key) | {"status": {}}, subresource="status")
    world.progress, world.provider.ignored = CopyProgress(is_under_way=True), dead
    world.restart()
    await world.settle()
    assert world.published == (SECOND, FIRST, BOTH)


async def test_a_stale_standby_removes_no_server() -> None:
    world = await settled(follower(), delegation())
    await world.edit(ZONES, FOLLOWER, STANDBY)
    await world.sync()
    await world.edit(ZONES, FOLLOWER, {"spec": {"follows": {"serve": "Together"}}})
    await world.reconcile()
    assert world.published == (SECOND, FIRST, BOTH)


async def test_the_servers_of_a_missing_follower_stay_until_the_owner_removes_them() -> None:
    world = await settled(follower(), delegation())
    await world.edit(ZONES, FOLLOWER, {"metadata": {"finalizers": None}})
    await world.change(FOLLOWER, None)
    assert (world.published, world.warnings(CHILD)) == ((SECOND, FIRST, BOTH), ["DelegationOutdated"])
    await world.change(CHILD, FORCED)
    assert (world.added(CHILD), servers(world), world.warnings(CHILD)) == ((), FIRST, [])


@pytest.mark.parametrize(("patch", "ttl", "end"), [(STANDBY, 300, "Equal"), ({"spec": {"follows": None}}, 7200, None)])
async def test_leaving_lasts_for_the_longer_ttl_of_apex_and_delegation(
    patch: JsonObject, ttl: int, end: str | None
) -> None:
    world = await settled(follower(), delegation(ttl=ttl))
    await world.change(FOLLOWER, patch)
    world.restart()
    await world.wait(max(APEX_TTL, timedelta(seconds=ttl)) - timedelta(minutes=1))
    assert (world.following.state, world.following.name_servers, world.published) == ("Leaving", None, ((), (), FIRST))
    await world.wait(world.later[FOLLOWER])
    assert (world.following and world.following.state) == end
    assert world.unit(CHILD).spec.zone.serving_zones is None


@pytest.mark.parametrize("deleted", [FOLLOWER, CHILD])
@pytest.mark.spec("CORE-FO-021")
async def test_a_deletion_waits_until_leaving_is_over(deleted: ObjectKey) -> None:
    world = await settled(follower(), delegation())
    await world.change(deleted, None)
    assert (world.following.state, world.unit(deleted).metadata.deleting) == ("Leaving", False)
    await world.wait(APEX_TTL)
    assert world.api.read(ZONES, deleted) is None
    assert servers(world) == (FIRST if deleted == FOLLOWER else None)


@pytest.mark.parametrize("dead", [CHILD, ZONE])
async def test_an_annotation_ends_the_wait_for_a_dead_provider(dead: ObjectKey) -> None:
    world = await settled(follower(), delegation())
    world.provider.ignored = {dead}
    await world.change(FOLLOWER, None)
    await world.wait(2 * APEX_TTL)
    assert IGNORE_DELEGATIONS_ANNOTATION in world.following.message
    await world.change(FOLLOWER, FORCED)
    assert (world.api.read(ZONES, FOLLOWER), world.added(CHILD), world.warnings(CHILD)) == (None, (), [])


async def test_each_of_several_followers_lists_the_others_and_leaves_alone() -> None:
    world = await settled(follower(), follower(OTHER), delegation())
    assert (world.added(OTHER), set(servers(world))) == (BOTH, {*BOTH, *THIRD})
    assert world.following.name_servers == servers(world)
    await world.change(OTHER, None)
    await world.wait(APEX_TTL)
    assert (world.following.name_servers, world.published) == (BOTH, (SECOND, FIRST, BOTH))
    assert world.api.read(ZONES, OTHER) is None


async def test_new_name_servers_of_a_follower_replace_its_old_ones() -> None:
    world = await settled(follower(), delegation())
    assign(world, THIRD, FOLLOWER)
    await world.settle()
    assert world.published == (THIRD, FIRST, tuple(sorted(FIRST + THIRD)))


@pytest.mark.parametrize(
    ("domain", "report", "words"),
    [
        ("example.org", {}, "one domain"),
        ("team.example.com", {"visibility": "Private"}, "is private"),
        ("team.example.com", {"dnssec": {"state": "Ready"}}, "signed"),
    ],
)
async def test_core_does_not_begin_what_admission_would_refuse(domain: str, report: JsonObject, words: str) -> None:
    world = await settled(delegation())
    world.provider.zones[FOLLOWER] |= report
    world.put(follower(domain=domain))
    await world.settle()
    assert (world.following.state, world.published) == ("Equal", ((), (), FIRST))
    assert words in world.following.message


@pytest.mark.parametrize("key", [CHILD, FOLLOWER])
@pytest.mark.spec("CORE-FO-022")
async def test_signing_begins_only_after_leaving(key: ObjectKey) -> None:
    world = await settled(follower())
    await world.change(key, {"spec": {"dnssec": {"state": "Signed"}}})
    assert (world.added(CHILD), world.warnings(key)) == (SECOND, ["SigningStalled"])
    await world.change(FOLLOWER, STANDBY)
    assert world.unit(key).spec.zone.dnssec.state is None
    await world.wait(APEX_TTL)
    assert world.unit(key).spec.zone.dnssec.state == "Signed"


@pytest.mark.parametrize(
    ("follows", "delegated", "warned"),
    [
        (False, BOTH, []),
        (False, FIRST, [FOLLOWER]),
        (False, BOTH + THIRD, [CHILD, FOLLOWER]),
        (True, FIRST, []),
        (True, SECOND, []),
        (True, THIRD, [CHILD]),
    ],
)
async def test_a_delegation_may_name_both_zones(
    follows: bool, delegated: tuple[str, ...], warned: list[ObjectKey]
) -> None:
    world = await settled()
    report = {"domainName": "team.example.com", "delegatedAt": "team.example.com", "nameServers": [*delegated]}
    world.provider.zones[ZONE]["childZones"] = [report]
    world.put(follower(serve="Standby") if follows else child(FOLLOWER))
    await world.settle()
    assert [key for key in (CHILD, FOLLOWER) if "NotDelegated" in world.warnings(key)] == warned


@pytest.mark.parametrize("is_withdrawn", [True, False])
async def test_a_deleted_child_waits_for_the_copy_of_a_withdrawn_delegation(is_withdrawn: bool) -> None:
    spare, fixed = ObjectKey(ZONE.namespace, "spare"), {"nameServers": [*FIRST]}
    key = ObjectKey(ZONE.namespace, copy_name(spare.name, "team", "NS"))
    copy = renamed(record_set("team", type="NS", a=None, ns=fixed, zoneRef={"name": spare.name}), key.name)
    copy[1]["metadata"]["annotations"] = {
        ORIGINAL_ANNOTATION: "team/delegation",
        DELETION_POLICY_ANNOTATION: "Immediate",
    }
    original = delegation() if is_withdrawn else delegation(ns=fixed)
    world = await settled(zone(spare, protection={}, follows={"name": ZONE.name}), original, copy)
    await world.change(CHILD, None)
    assert has_hosted_zone(world) is is_withdrawn
    await world.delete(RECORD_SETS, key)
    await world.settle()
    await world.wait(timedelta(minutes=1))
    assert not has_hosted_zone(world)
