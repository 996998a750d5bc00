"""The delegation to a deleted child Zone goes before the child's hosted zone."""

import random

import orjson
import pytest

from core_controller.zoneunit.snapshot import LedgerLimits
from e2e.repetitions import repeated
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.api.names import (
    ALLOW_RETAIN_ANNOTATION,
    DELETION_POLICY_ANNOTATION,
    END_DELAY_ANNOTATION,
    IGNORE_DELEGATIONS_ANNOTATION,
    PAUSED_ANNOTATION,
)
from libdnsapi.runtime.errors import ConflictError
from libdnsapi.testing.faults import Fault, refused
from tests.core_controller.zoneunit.families import (
    CHILD,
    FIRST,
    NS,
    SECOND,
    UNRESOLVED,
    assign,
    child,
    delegated,
    delegation,
    has_hosted_zone,
    is_published,
    parent,
    prepared,
    servers,
    warnings,
)
from tests.core_controller.zoneunit.objects import ALL_TYPES, ZONE, allow, provider, record_set, renamed, zone
from tests.core_controller.zoneunit.reading import PROGRAMMED, items, message, words
from tests.core_controller.zoneunit.world import World

INSIDE = ObjectKey("team", "www")


def inside() -> tuple[ResourceType, JsonObject]:
    return record_set("www", "team", zoneRef={"name": CHILD.name})


async def annotate(world: World, resource: ResourceType, key: ObjectKey, name: str, value: str = "true") -> None:
    await world.edit(resource, key, {"metadata": {"annotations": {name: value}}})


def waits_for(world: World) -> str:
    found = world.condition(world.zone(CHILD), "Programmed")
    return found.message if found is not None else ""


def is_gone(world: World, key: ObjectKey = CHILD) -> bool:
    return world.api.read(ZONES, key) is None and world.api.read(ZONE_UNITS, key) is None


async def test_the_record_goes_first_and_the_record_set_waits_for_a_new_child() -> None:
    world = await delegated()
    world.provider.ignored.add(ZONE)
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (items(world), has_hosted_zone(world)) == ({NS.name: "leaving"}, True)
    assert waits_for(world).startswith(f"The Zone waits until RecordSet {NS} has withdrawn its delegation.")
    assert words(world, NS) == {"Accepted": UNRESOLVED, "Programmed": ("False", "ProviderChangePending")}
    world.provider.ignored.clear()
    await world.settle()
    claim = world.record_set(NS)
    assert (is_gone(world), is_published(world), items(world)) == (True, False, {})
    assert words(world, NS) == {"Accepted": UNRESOLVED}
    assert (claim.metadata.finalizers, claim.status.delegation, claim.status.name_servers) == ((), None, None)
    assert not [event for event in world.recorder.events if event.reason == "DelegationOutdated"]
    assign(world, SECOND)
    world.put(child())
    await world.settle()
    assert (servers(world), words(world, NS)) == (SECOND, PROGRAMMED)


async def test_a_deleted_child_stays_delegated_while_it_has_record_sets() -> None:
    world = await delegated(inside())
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (servers(world), words(world, NS)) == (FIRST, PROGRAMMED)
    await world.delete(RECORD_SETS, INSIDE)
    await world.settle()
    assert (is_gone(world), is_published(world)) == (True, False)


async def test_a_deleted_child_stays_delegated_until_its_provider_has_seen_the_deletion() -> None:
    world = await delegated()
    world.provider.ignored.add(CHILD)
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (is_published(world), "whether other clusters use the zone" in waits_for(world)) == (True, True)
    world.provider.ignored.clear()
    await world.settle()
    assert (is_gone(world), is_published(world)) == (True, False)


async def test_a_child_that_core_refuses_waits_for_no_new_answer_of_its_provider() -> None:
    world = await delegated()
    for key in world.api.keys(ZONE_CLASSES):
        await world.edit(ZONE_CLASSES, key, {"spec": {"allowedZones": {"domainNames": ["other.test"]}}})
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (is_gone(world), is_published(world)) == (True, False)


async def test_a_deleted_child_gets_no_new_delegation() -> None:
    world = prepared()
    world.put(parent(), child(), inside())
    await world.settle()
    await world.delete(ZONES, CHILD)
    world.put(delegation())
    await world.settle()
    assert (items(world), message(world, NS)) == ({}, f"Zone {CHILD} of spec.ns.fromZone is being deleted.")


@pytest.mark.slow
@pytest.mark.parametrize("seed", repeated(range(40), first=[*range(10), 24, 31]))
async def test_no_delegation_outlives_its_hosted_zone_with_crashes_and_old_caches(seed: int) -> None:
    dice = random.Random(seed)  # noqa: S311 — a seeded test
    world = prepared(World(LedgerLimits(inline=seed % 2)))
    world.put(parent(), child(), delegation())
    deleted_at = dice.randrange(2, 16)
    await world.sync()
    for step in range(36):
        if step == deleted_at:
            await world.delete(ZONES, CHILD)
        if dice.random() < 0.15:
            world.restart()
            await world.sync()
        await world.sync(*dice.sample([ZONES, RECORD_SETS, ZONE_UNITS], dice.randint(1, 3)))
        await world.reconcile()
        if dice.random() < 0.7:
            await world.provide()
        assert has_hosted_zone(world) or not is_published(world)
    await world.settle()
    assert (is_gone(world), is_published(world), items(world)) == (True, False, {})
    assert not world.record_set(NS).metadata.finalizers


@pytest.mark.slow
@pytest.mark.parametrize("rounds", range(1, 7))
async def test_a_withdrawal_ends_although_crashes_lose_every_status(rounds: int) -> None:
    world = await delegated()
    await world.delete(ZONES, CHILD)
    for _ in range(rounds):
        world.restart()
        await world.sync()
        await world.reconciler.reconcile(ZONE)
        await world.provide()
    world.restart()
    await world.settle()
    assert (is_gone(world), world.record_set(NS).metadata.finalizers) == (True, ())


@pytest.mark.parametrize("unseen", [(RECORD_SETS,), (RECORD_SETS, ZONE_UNITS)], ids=["claim", "claim and item"])
@pytest.mark.parametrize(("false_404s", "doubt"), [(0, "has a delegation that the cache did not show"), (1, "got 404")])
async def test_a_delegation_that_the_caches_do_not_show_keeps_the_ledger(
    unseen: tuple[ResourceType, ...], false_404s: int, doubt: str
) -> None:
    world = prepared()
    world.put(parent(), child())
    await world.settle()
    behind = World()
    behind.api = world.api
    behind.restart()
    await behind.sync()
    world.put(delegation())
    await world.settle()
    await world.delete(ZONES, CHILD)
    await behind.sync(*(resource for resource, _ in behind.stores() if resource not in unseen))
    await behind.reconciler.reconcile(CHILD)  # writes the Zone's new generation into the ledger
    world.api.fail(Fault(refused(404, "NotFound"), "get", RECORD_SETS, times=false_404s))
    with pytest.raises(ConflictError, match=doubt):
        await behind.reconciler.reconcile(CHILD)
    assert has_hosted_zone(world)


@pytest.mark.parametrize("is_back", [False, True], ids=["no delegation to it", "no withdrawal from its successor"])
async def test_a_child_that_is_gone_but_still_cached_changes_nothing(*, is_back: bool) -> None:
    world = await delegated()
    if is_back:
        await world.delete(ZONES, CHILD)
    old = orjson.dumps(world.api.read(ZONES, CHILD))
    await world.delete(ZONES, CHILD)
    await world.settle()
    if is_back:
        world.put(child())
        await world.settle()
    world.restart()
    await world.sync(*(resource for resource, _ in world.stores() if resource is not ZONES))
    world.caches.zones.observe(orjson.dumps(world.api.read(ZONES, ZONE)))
    world.caches.zones.observe(old)
    for _ in range(3):
        world.queue.keys.pop(CHILD, None)
        await world.reconcile()
    assert items(world) == ({NS.name: "live"} if is_back else {})


HELD: JsonObject = {"heldDeletions": {"count": 30, "since": "2026-01-01T00:00:00Z", "token": "t"}}


@pytest.mark.parametrize(
    ("paused", "reported", "told"),
    [("true", {}, f"The parent Zone {ZONE} is paused."), ("false", HELD, f"{ZONE} wait for a confirmation.")],
)
async def test_the_child_says_why_its_parent_deletes_nothing(paused: str, reported: JsonObject, told: str) -> None:
    world = await delegated()
    world.provider.cleans = False
    await world.delete(ZONES, CHILD)
    await world.settle()
    world.provider.zones[ZONE] = reported
    await annotate(world, ZONES, ZONE, PAUSED_ANNOTATION, paused)
    await world.settle()
    assert told in waits_for(world)
    assert has_hosted_zone(world)


async def test_the_childs_owner_can_end_the_wait_for_somebody_elses_parent() -> None:
    world = prepared()
    world.put(zone(), child(), delegation("platform"))
    await world.settle()
    world.provider.ignored.add(ZONE)
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert IGNORE_DELEGATIONS_ANNOTATION in waits_for(world)
    await annotate(world, ZONES, CHILD, IGNORE_DELEGATIONS_ANNOTATION)
    await world.settle()
    assert is_gone(world)
    world.provider.ignored.clear()
    await world.settle()
    assert not is_published(world)


EVERYTHING = [(ZONES, ZONE), (ZONES, CHILD), (RECORD_SETS, NS), (RECORD_SETS, INSIDE)]


@pytest.mark.parametrize(
    "deleted",
    [
        [(ZONES, ZONE), (ZONES, CHILD), (RECORD_SETS, INSIDE)],
        EVERYTHING,
        [(ZONE_UNITS, ZONE), (ZONE_UNITS, CHILD), *EVERYTHING],
        [(ZONE_UNITS, CHILD), (ZONE_UNITS, ZONE), (ZONES, ZONE), (ZONES, CHILD), (RECORD_SETS, INSIDE)],
    ],
    ids=["both Zones", "with the delegation", "as with their namespace", "ledgers, but not the delegation"],
)
async def test_parent_and_child_can_be_deleted_together(deleted: list[tuple[ResourceType, ObjectKey]]) -> None:
    world = await delegated(inside())
    for resource, key in deleted:
        await world.delete(resource, key)
    await world.settle()
    assert (is_gone(world), is_gone(world, ZONE), world.provider.external) == (True, True, {})


async def test_a_delegation_that_the_parent_no_longer_allows_is_withdrawn_too() -> None:
    world = await delegated()
    await world.edit(ZONES, ZONE, {"spec": {"allowedRecordSets": [allow(".*", "A")]}})
    await world.settle()
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (is_gone(world), is_published(world)) == (True, False)


async def test_a_retained_delegation_stays_and_the_child_does_not_wait() -> None:
    world = await delegated()
    await annotate(world, RECORD_SETS, NS, DELETION_POLICY_ANNOTATION, "Retain")
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (words(world, NS)["Accepted"], has_hosted_zone(world)) == (("False", "NotAllowedByZone"), True)
    await annotate(world, ZONES, ZONE, ALLOW_RETAIN_ANNOTATION)
    await world.settle()
    assert (is_gone(world), servers(world), warnings(world)) == (True, FIRST, ["DelegationOutdated"])
    world.put(child())
    await world.settle()
    assert (words(world, NS), warnings(world), world.provider.deleted) == (PROGRAMMED, [], [])


async def test_a_ds_record_set_neither_delays_the_withdrawal_nor_goes_with_it() -> None:
    world = prepared()
    signer = record_set("team", type="DS", a=None, rdata={"values": [f"12345 13 2 {'AB' * 32}"]})
    world.put(provider({"recordSet": {"supportedTypes": ALL_TYPES, "rdataTypes": ["DS"]}}))
    world.put(parent(), child(), delegation(), signer)
    await world.settle()
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (is_gone(world), items(world)) == (True, {"team": "live"})


async def test_a_deleted_delegation_does_not_wait_for_a_successor_once_its_child_ends() -> None:
    world = await delegated()
    world.put(renamed(delegation(to=ObjectKey("team", "missing")), "successor"))
    await world.delete(RECORD_SETS, NS)
    await world.settle()
    assert is_published(world)
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (is_gone(world), is_published(world)) == (True, False)


async def test_the_former_child_waits_until_the_new_one_has_the_delegation() -> None:
    world, new = await delegated(), ObjectKey("team", "new")
    await world.edit(RECORD_SETS, NS, {"spec": {"ns": {"fromZone": {"name": new.name}}}})
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (servers(world), has_hosted_zone(world)) == (FIRST, True)
    assign(world, SECOND, new)
    world.put(child(new))
    await world.settle()
    assert (servers(world), is_gone(world), world.provider.deleted) == (SECOND, True, [])


async def test_name_servers_that_never_came_from_the_child_are_not_withdrawn() -> None:
    world = prepared()
    world.provider.zones[CHILD] = {"nameServers": []}
    world.put(parent(), child(), delegation(ns={"nameServers": list(SECOND)}))
    await world.settle()
    await world.edit(RECORD_SETS, NS, {"spec": {"ns": {"fromZone": {"name": CHILD.name}, "nameServers": None}}})
    await world.delete(ZONES, CHILD)
    await world.settle()
    assert (is_gone(world), servers(world)) == (True, SECOND)


async def test_a_deleted_child_keeps_its_delegation_and_its_ledger_while_a_record_waits() -> None:
    world = await delegated(inside())
    await world.edit(ZONES, CHILD, {"spec": {"protection": {}}})
    await world.delete(RECORD_SETS, INSIDE)
    await world.delete(ZONES, CHILD)
    for _ in range(20):  # this world never settles while a timer runs
        await world.sync()
        await world.reconcile()
        await world.provide()
    assert (is_published(world), has_hosted_zone(world)) == (True, True)
    assert f"kubectl dns confirm {CHILD}" in waits_for(world)

    await annotate(world, ZONES, CHILD, END_DELAY_ANNOTATION, world.clock.now().isoformat())
    await world.settle()
    assert (is_published(world), is_gone(world)) == (False, True)
