"""A delegation with `ns.fromZone` has the name servers of its child Zone."""

from itertools import permutations

import pytest

from core_controller.zoneunit.snapshot import LedgerLimits
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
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
    is_published,
    parent,
    prepared,
    servers,
    warnings,
)
from tests.core_controller.zoneunit.objects import ALL_TYPES, ZONE, Body, allow, condition, provider, record_set, zone
from tests.core_controller.zoneunit.reading import PROGRAMMED, items, message, words
from tests.core_controller.zoneunit.world import World

PENDING = ("False", "ProviderChangePending")
OF_PLATFORM = ObjectKey("platform", NS.name)
ACCEPTED = condition("Accepted", "True", "Accepted")
FAILURES: dict[str, JsonObject] = {
    "not accepted": {"conditions": [condition("Accepted", "False", "InvalidAdoption")]},
    "lost": {"conditions": [ACCEPTED, condition("Programmed", "False", "ExternalResourceNotFound")]},
}


@pytest.mark.parametrize("bodies", list(permutations([parent(), child(), delegation()])))
async def test_any_order_of_applying_resolves(bodies: tuple[Body, ...]) -> None:
    world = prepared()
    for body in bodies:
        world.put(body)
        await world.settle()
    status = world.record_set(NS).status
    assert (servers(world), status.name_servers, status.delegation) == (FIRST, FIRST, "Served")
    assert words(world, NS) == PROGRAMMED
    assert not [event for event in world.recorder.events if event.reason == "DelegationOutdated"]


async def test_the_delegation_waits_until_the_child_has_name_servers() -> None:
    world = prepared()
    world.provider.ignored.add(CHILD)
    world.put(parent(), child(), delegation())
    await world.settle()
    assert words(world, NS) == {"Accepted": UNRESOLVED}
    assert message(world, NS) == f"Waiting for the name servers of Zone {CHILD}; see its status."
    assert world.record_set(NS).status.zone is not None
    assert not items(world)


@pytest.mark.parametrize("limits", [LedgerLimits(), LedgerLimits(inline=0)], ids=["in the unit", "in a slice"])
@pytest.mark.parametrize("crash", [False, True], ids=["running", "with a crash before the status is written"])
async def test_new_name_servers_are_programmed_only_when_the_provider_has_them(
    limits: LedgerLimits, *, crash: bool
) -> None:
    world = prepared(World(limits))
    world.put(parent(), child(), delegation())
    await world.settle()
    world.provider.ignored.add(ZONE)
    assign(world, SECOND)
    await world.provide()
    await world.sync()
    for key in (CHILD, ZONE):
        await world.reconciler.reconcile(key)
    assert servers(world) == SECOND
    if crash:
        world.restart()
    await world.settle()
    assert words(world, NS)["Programmed"] == PENDING
    assert NS not in world.status_queue.delayed
    world.provider.ignored.clear()
    await world.settle()
    assert (words(world, NS), world.record_set(NS).status.name_servers) == (PROGRAMMED, SECOND)
    assert not [event for event in world.recorder.events if event.reason == "DelegationOutdated"]


async def test_a_change_of_a_neighbour_leaves_the_delegation_programmed() -> None:
    world = await delegated()
    world.provider.ignored.add(ZONE)
    world.put(record_set("www"))
    await world.settle()
    world.restart()
    await world.settle()
    assert words(world, NS) == PROGRAMMED


async def test_new_name_servers_have_only_their_own_name_decided_again() -> None:
    world = await delegated(record_set("www"), record_set("api"))
    assign(world, SECOND)
    await world.provide()
    await world.sync()
    await world.reconciler.reconcile(CHILD)
    changed = world.dirty.take(ZONE)
    assert (list(changed.names), changed.everything) == (["team"], False)


async def test_a_settled_delegation_costs_no_request_after_a_restart() -> None:
    world = await delegated()
    world.restart()
    await world.sync()
    before = len(world.api.requests)
    await world.reconcile()
    assert world.api.requests[before:] == []


async def test_name_servers_are_published_in_the_spelling_of_a_record_set() -> None:
    world = prepared()
    assign(world, ("B.first.example.net.", "a.first.example.net"))
    world.put(parent(), child(), delegation())
    await world.settle()
    assert servers(world) == FIRST


async def test_an_edit_to_plain_name_servers_and_back_keeps_the_record() -> None:
    world = await delegated()
    plain: JsonObject = {"fromZone": None, "nameServers": list(FIRST)}
    followed: JsonObject = {"fromZone": {"name": CHILD.name}, "nameServers": None}
    for body, shown in ((plain, None), (followed, FIRST)):
        await world.edit(RECORD_SETS, NS, {"spec": {"ns": body}})
        await world.settle()
        assert (servers(world), world.record_set(NS).status.name_servers) == (FIRST, shown)
        assert words(world, NS) == PROGRAMMED
    assert not world.provider.deleted


@pytest.mark.parametrize("failure", FAILURES.values(), ids=FAILURES.keys())
async def test_a_failing_child_changes_nothing(failure: JsonObject) -> None:
    world = await delegated()
    world.provider.zones[CHILD] |= failure
    await world.settle()
    assert (servers(world), words(world, NS)) == (FIRST, PROGRAMMED)
    world.provider.zones[CHILD]["nameServers"] = list(SECOND)
    await world.settle()
    assert (servers(world), words(world, NS)["Accepted"]) == (FIRST, UNRESOLVED)


@pytest.mark.parametrize("failure", FAILURES.values(), ids=FAILURES.keys())
async def test_a_failing_child_gets_no_new_delegation(failure: JsonObject) -> None:
    world = prepared()
    world.provider.zones[CHILD] |= failure
    world.put(parent(), child(), delegation())
    await world.settle()
    assert (servers(world), words(world, NS)) == (None, {"Accepted": UNRESOLVED})


@pytest.mark.parametrize(
    ("spec", "dangles"),
    [({}, True), ({"ns": {"nameServers": list(FIRST)}}, True), ({"ns": {"nameServers": list(SECOND)}}, False)],
    ids=["fromZone", "its name servers", "other name servers"],
)
async def test_a_delegation_has_a_warning_while_its_hosted_zone_is_gone(spec: JsonObject, dangles: bool) -> None:
    world = prepared()
    world.put(parent(), child(), delegation("platform", **spec))
    await world.settle()
    before = world.record_set(OF_PLATFORM).status
    world.provider.zones[CHILD] |= FAILURES["lost"]
    await world.settle()
    status = world.record_set(OF_PLATFORM).status
    texts = " ".join(warning.message for warning in status.warnings or ())
    assert ("take over" in texts, status.delegation == "Abandoned", CHILD.name in texts) == (dangles, dangles, False)

    assign(world, FIRST)
    await world.settle()
    status = world.record_set(OF_PLATFORM).status
    assert (status.warnings, status.delegation) == (before.warnings, before.delegation)


async def test_a_child_that_was_released_leaves_the_record_and_a_warning() -> None:
    world = await delegated()
    for resource in (ZONES, ZONE_UNITS):
        await world.edit(resource, CHILD, {"metadata": {"finalizers": None}})
        await world.delete(resource, CHILD)
    await world.settle()
    await world.edit(RECORD_SETS, NS, {"spec": {"ttl": 60}})
    await world.settle()
    assert (servers(world), is_published(world)) == (FIRST, True)
    assert (warnings(world), world.record_set(NS).status.delegation) == (["DelegationOutdated"], "Abandoned")
    assert message(world, NS).endswith("The current delegation stays published.")


async def test_a_child_that_the_cache_does_not_show_changes_nothing() -> None:
    world = await delegated()
    world.restart()
    await world.sync()
    world.caches.zones.forget(CHILD)
    for _ in range(3):
        await world.reconcile()
    assert (servers(world), words(world, NS)["Accepted"]) == (FIRST, UNRESOLVED)


async def test_of_two_zones_of_one_domain_the_named_one_counts() -> None:
    other = ObjectKey("team", "another")
    world = await delegated(child(other))
    assert not warnings(world)
    assign(world, SECOND, other)
    await world.edit(RECORD_SETS, NS, {"spec": {"ns": {"fromZone": {"name": other.name}}}})
    await world.settle()
    assert (servers(world), warnings(world)) == (SECOND, [])


@pytest.mark.parametrize("rules", [[], [allow(".*", "A")], [allow("other", "NS")]], ids=["namespace", "type", "name"])
async def test_without_the_parents_permission_nothing_is_delegated(rules: list[JsonObject]) -> None:
    world = prepared()
    world.put(zone(allowedRecordSets=list(rules)), child(), delegation())
    await world.settle()
    assert (words(world, NS), items(world)) == ({"Accepted": ("False", "NotAllowedByZone")}, {})


async def test_the_parents_namespace_may_name_a_child_of_another_namespace() -> None:
    world = prepared()
    world.put(zone(), child(), delegation("platform"))
    await world.settle()
    assert (servers(world), words(world, OF_PLATFORM)) == (FIRST, PROGRAMMED)


async def test_another_namespace_learns_nothing_of_a_zone_and_cannot_delay_its_deletion() -> None:
    theirs = ObjectKey("platform", "team-example-com")
    world = prepared()
    world.put(parent(), delegation(to=theirs))
    await world.settle()
    without = world.record_set(NS).status
    world.put(child(theirs))
    await world.settle()
    assert world.record_set(NS).status == without
    assert words(world, NS) == {"Accepted": ("False", "DeniedByPolicy")}
    assert message(world, NS).startswith("spec.ns.fromZone.namespace: must be this RecordSet's namespace")
    await world.edit(RECORD_SETS, NS, {"metadata": {"finalizers": ["dns.appthrust.io/recordset-finalizer"]}})
    await world.delete(ZONES, theirs)
    await world.sync()
    for _ in range(2):
        await world.reconciler.reconcile(theirs)
    assert world.unit(theirs).metadata.deleting


@pytest.mark.parametrize(
    ("domain", "reported", "told"),
    [
        ("other.example.com", {}, "has the domain other.example.com, but this RecordSet delegates team.example.com."),
        ("eu.team.example.com", {}, "has the domain eu.team.example.com, but"),
        ("team.example.com", {"visibility": "Private"}, "is private and needs no delegation."),
    ],
)
async def test_a_child_must_be_public_and_have_the_domain(domain: str, reported: JsonObject, told: str) -> None:
    world = prepared()
    world.provider.zones[CHILD] |= reported
    world.put(parent(), child(domain=domain), delegation(), delegation("platform"))
    await world.settle()
    assert (words(world, NS), items(world)) == ({"Accepted": ("False", "DeniedByPolicy")}, {})
    assert told in message(world, NS)
    assert message(world, OF_PLATFORM).startswith(f"There is no public Zone {CHILD} for team.example.com.")


async def test_a_followed_delegation_hides_the_names_below_it() -> None:
    world = await delegated(record_set("www.team"))
    assert warnings(world, ObjectKey("platform", "www.team")) == ["HiddenByDelegation"]


@pytest.mark.parametrize("dnssec", [None, {}])
async def test_a_ds_that_can_never_come_names_the_way_that_works(dnssec: JsonObject | None) -> None:
    world = prepared()
    at_azure = {"name": "azure.dns.appthrust.io", "version": "v1alpha1"}
    ds = delegation(type="DS", ns=None, rdata={"fromZone": {"name": CHILD.name}})
    with_ds = provider({"recordSet": {"supportedTypes": ALL_TYPES, "rdataTypes": ["DS"]}})
    world.put(with_ds, zone(allowedRecordSets=[allow(".*", "DS")]), ds)
    world.put(zone(CHILD, domainName="team.example.com", provider=at_azure, dnssec=dnssec))
    await world.settle()
    assert "Write the DS into spec.rdata.values instead" in message(world, NS)
    assert ("remove that Zone's spec.dnssec" in message(world, NS)) is (dnssec is not None)

    world.put(delegation(type="DS", ns=None, rdata={"values": [f"1 13 2 {'ab' * 32}"]}))
    await world.settle()
    assert words(world, NS) == PROGRAMMED
