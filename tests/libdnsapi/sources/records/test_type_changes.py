"""A name keeps its record while its type changes, however long that takes, and also on the way back."""

from collections.abc import AsyncIterator
from datetime import timedelta

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime.events import EVENTS
from libdnsapi.testing.kubernetes import Fault, refused
from tests.libdnsapi.sources.records.type_changes import ADDRESS, CDN, HOST, put, warnings
from tests.sources_controller.one_name import OneName
from tests.sources_controller.services import ELB, endpoint, named, service
from tests.sources_controller.world import DNS_ENDPOINTS, SERVICES, Document, World

pytestmark = pytest.mark.spec("ROUTE-LC-013")

BOTH = service(named(), {"ip": "192.0.2.7"}, {"ip": "2001:db8::7"})
CHANGES = {
    # the kind, the object before and after, the types before and after
    "alias to CNAME": (SERVICES, service(named(), {"hostname": ELB}), HOST, ["A"], ["CNAME"]),
    "A and AAAA to CNAME": (SERVICES, BOTH, HOST, ["A", "AAAA"], ["CNAME"]),
    "CNAME to A and AAAA": (SERVICES, HOST, BOTH, ["CNAME"], ["A", "AAAA"]),
    "CNAME to TXT": (DNS_ENDPOINTS, endpoint("CNAME", CDN), endpoint("TXT", "text"), ["CNAME"], ["TXT"]),
}
every_change = pytest.mark.parametrize(("kind", "before", "after", "old", "new"), CHANGES.values(), ids=CHANGES)


@pytest.fixture
async def name() -> AsyncIterator[OneName]:
    world = World(source=["service", "crd"])
    world.install(DNS_ENDPOINTS)
    world.zone("example.com")
    world.cluster_provider("main", "example-com")
    await world.start()
    yield OneName(world)
    await world.stop()


async def block(name: OneName) -> None:
    """Publish an address, then ask for a CNAME that conflicts with somebody else's record."""
    await put(name, ADDRESS)
    name.blocked = {"CNAME"}
    await put(name, HOST)
    assert (name.types(deleting=True), name.types()) == (["A"], ["CNAME"])


async def restart(world: World) -> None:
    await world.stop()
    await world.start()


@every_change
async def test_the_old_record_stays_until_the_provider_takes_the_new_one(
    name: OneName, kind: ResourceType, before: Document, after: Document, old: list[str], new: list[str]
) -> None:
    await put(name, before, kind)
    name.blocked = set(new)
    await put(name, after, kind)
    assert sorted(name.answers) == old

    name.blocked = set()
    await name.run()

    assert (sorted(name.answers), name.types(), name.types(deleting=True), name.gaps) == (new, new, [], 0)


@every_change
async def test_the_old_record_stays_until_the_zone_allows_the_new_type(
    name: OneName, kind: ResourceType, before: Document, after: Document, old: list[str], new: list[str]
) -> None:
    await put(name, before, kind)
    name.refused = set(new)
    await put(name, after, kind)
    assert sorted(name.answers) == old
    assert {reason for reason, _ in await warnings(name.world)} == {"NotAllowedByZone"}

    name.refused = set()
    await name.run()

    assert (sorted(name.answers), name.types(), name.gaps) == (new, new, 0)


@pytest.mark.slow
@every_change
async def test_going_back_from_a_blocked_change_leaves_no_gap_and_nothing_behind(
    name: OneName, kind: ResourceType, before: Document, after: Document, old: list[str], new: list[str]
) -> None:
    await put(name, before, kind)
    answers = name.answers
    name.blocked = set(new)

    for _ in range(2):
        await put(name, after, kind)
        assert name.types(deleting=True) == old
        await put(name, before, kind)
        assert (name.answers, name.types(), name.types(deleting=True), name.gaps) == (answers, old, [], 0)


@pytest.mark.parametrize(("type_", "answers"), [("AAAA", ["A"]), ("A", ["CNAME"])])
async def test_a_cname_gives_way_to_addresses_only_if_the_ipv4_ones_are_allowed(
    name: OneName, type_: str, answers: list[str]
) -> None:
    await put(name, HOST)
    name.refused = {type_}

    await put(name, BOTH)

    assert (list(name.answers), name.gaps) == (answers, 0)


async def test_a_record_set_that_came_back_keeps_its_name_follows_its_object_and_goes_with_it(name: OneName) -> None:
    await block(name)
    await put(name, ADDRESS)
    keys = name.world.api.keys(RECORD_SETS)

    await restart(name.world)
    await put(name, service(named(), {"ip": "192.0.2.8"}))
    assert (name.answers, name.world.api.keys(RECORD_SETS)) == ({"A": ["192.0.2.8"]}, keys)

    await name.world.delete(SERVICES, "apps", "svc")
    await name.run()
    assert name.record_sets() == []


async def test_going_back_and_forth_faster_than_core_follows_leaves_no_gap(name: OneName) -> None:
    await block(name)
    for document in (ADDRESS, HOST) * 6 + (ADDRESS,):
        name.world.put(SERVICES, document)
        await name.world.settle(1)

    await name.run()

    assert (name.types(), name.types(deleting=True), name.gaps) == (["A"], [], 0)


async def test_a_blocked_change_costs_only_its_warnings_for_an_hour(name: OneName) -> None:
    await block(name)
    (successor,) = (one.key.name for one in name.record_sets() if not one.metadata.deleting)
    note = (
        "CNAME a.example.com is not published, so the old A record stays."
        f" RecordSet {successor}: The cause is ProviderConflict."
    )
    assert await warnings(name.world) == [("ProviderConflict", f"a.example.com: {note}")]
    await name.world.settle(30)
    sent = len(name.world.api.requests)

    for _ in range(6):
        await name.world.clock.advance(timedelta(minutes=10))
        await name.world.settle()

    requests = [one for one in name.world.api.requests[sent:] if one.verb not in ("watch", "list", "newest_version")]
    # One Warning is about the old record that stays, and one about its refused successor.
    assert [(request.verb, request.resource.kind) for request in requests] == [("create", "Event")] * 2


async def test_a_new_process_leaves_a_blocked_change_alone_and_says_why_it_is_blocked(name: OneName) -> None:
    await block(name)
    await name.world.stop()
    writes, told = name.world.recordset_writes(), len(await warnings(name.world))

    await name.world.start()

    assert len(await warnings(name.world)) == told + 1
    assert name.world.recordset_writes() == writes


async def test_a_change_that_goes_well_warns_of_nothing(name: OneName) -> None:
    await put(name, ADDRESS)
    await put(name, HOST)

    assert await warnings(name.world) == []
    assert {reason for _, reason in name.world.events()} == {
        "RecordSetCreated",
        "RecordSetProgrammed",
        "RecordSetDeleted",
    }


async def test_a_blocked_successor_follows_its_object_and_its_end_releases_the_old_record(name: OneName) -> None:
    await block(name)
    await put(name, service(named(target="other.example.net")))
    assert name.world.records()["apps/a CNAME"] == ["other.example.net"]
    assert list(name.answers) == ["A"]

    await name.world.delete(SERVICES, "apps", "svc")
    await name.run()

    assert (name.answers, name.record_sets()) == ({}, [])


async def test_a_mistake_in_the_object_does_not_release_the_old_record(name: OneName) -> None:
    await block(name)

    await put(name, service(named(target="not a host")))

    assert list(name.answers) == ["A"]


FAILURES = {
    "quota": (403, "Forbidden"),
    "admission": (422, "Invalid"),
    "webhook down": (500, "InternalError"),
}


@pytest.mark.slow
@pytest.mark.parametrize("going_back", [False, True], ids=["forward", "back"])
@pytest.mark.parametrize("answer", FAILURES.values(), ids=FAILURES)
async def test_nothing_is_deleted_while_the_successor_cannot_be_created(
    name: OneName, answer: tuple[int, str], going_back: bool
) -> None:
    await (block(name) if going_back else put(name, ADDRESS))
    before = name.record_sets()
    fault = name.world.api.fail(Fault(refused(*answer), "create", RECORD_SETS, times=1000))

    await put(name, ADDRESS if going_back else HOST)
    assert name.record_sets() == before

    fault.times = 0
    await restart(name.world)
    await name.run()
    assert (name.types(), name.gaps) == (["A" if going_back else "CNAME"], 0)


@pytest.mark.slow
@pytest.mark.parametrize("going_back", [False, True], ids=["forward", "back"])
@pytest.mark.parametrize(("verb", "skip"), [("create", 0), ("delete", 0), ("delete", 1), ("create", 1)])
async def test_a_process_that_ends_between_two_writes_leaves_no_gap(
    name: OneName, verb: str, skip: int, going_back: bool
) -> None:
    await put(name, BOTH)
    if going_back:
        name.blocked = {"CNAME"}
        await put(name, HOST)
    fault = name.world.api.fail(Fault(refused(503, "ServiceUnavailable"), verb, RECORD_SETS, times=1000, skip=skip))
    await put(name, BOTH if going_back else HOST)

    await name.world.stop()
    fault.times = 0
    await name.world.start()
    await name.run()

    wanted = ["A", "AAAA"] if going_back else ["CNAME"]
    assert (sorted(name.answers), name.types(), name.types(deleting=True), name.gaps) == (wanted, wanted, [], 0)


@pytest.mark.parametrize("finalizers", [[], ["example.net/backup"]], ids=["gone", "being deleted"])
async def test_a_successor_that_only_the_cache_still_has_does_not_count(name: OneName, finalizers: list[str]) -> None:
    world = name.world
    await put(name, ADDRESS)
    deletions = world.api.fail(Fault(refused(503, "ServiceUnavailable"), "delete", RECORD_SETS, times=1000))
    await put(name, HOST)
    (successor,) = (one.key for one in name.record_sets() if one.spec.type == "CNAME")
    for verb in ("watch", "list"):
        world.api.fail(Fault(refused(503, "ServiceUnavailable"), verb, RECORD_SETS, times=1000))
    world.api.cut_watches()
    await world.settle(1)

    deletions.times = 0
    await world.api.merge_patch(RECORD_SETS, successor, {"metadata": {"finalizers": finalizers}})
    await world.api.delete(RECORD_SETS, successor)
    await world.settle(30)

    assert "A" in name.types()


def entries(*parts: Document) -> Document:
    """Return one DNSEndpoint with the entries of several."""
    return parts[0] | {"spec": {"endpoints": [entry for part in parts for entry in part["spec"]["endpoints"]]}}


BESIDE_A_CNAME = {"TXT": "verify=1", "MX": "10 mail.example.net", "A": "192.0.2.7", "CAA": '0 issue "ca.example.net"'}


@pytest.mark.parametrize("type_", BESIDE_A_CNAME)
@pytest.mark.parametrize("target", [CDN, "new.example.net"])
async def test_an_entry_beside_a_live_cname_is_refused_and_deletes_nothing(
    name: OneName, type_: str, target: str
) -> None:
    await put(name, endpoint("CNAME", CDN), DNS_ENDPOINTS)
    await put(name, entries(endpoint("CNAME", target), endpoint(type_, BESIDE_A_CNAME[type_])), DNS_ENDPOINTS)
    await restart(name.world)
    await name.run()

    assert (sorted(name.answers), name.types(), name.types(deleting=True)) == (["CNAME"], ["CNAME"], [])
    events = [name.world.api.read(EVENTS, key) for key in name.world.api.keys(EVENTS)]
    notes = {event["note"] for event in events if event["reason"] == "RecordTypesConflict"}
    assert [note.partition(":")[0] for note in notes] == ["spec.endpoints[1]"]


async def test_an_annotated_address_beside_a_live_cname_deletes_nothing(name: OneName) -> None:
    await put(name, HOST)
    await put(name, service(named(target=f"{CDN},192.0.2.7")))

    assert (sorted(name.answers), name.types()) == (["CNAME"], ["CNAME"])


async def test_a_name_that_has_switched_does_not_switch_back(name: OneName) -> None:
    await put(name, endpoint("TXT", "verify=1"), DNS_ENDPOINTS)
    await put(name, entries(endpoint("CNAME", CDN), endpoint("TXT", "verify=1")), DNS_ENDPOINTS)

    assert (sorted(name.answers), name.types()) == (["TXT"], ["TXT"])


async def test_the_refused_entry_is_published_once_the_cname_is_removed(name: OneName) -> None:
    await put(name, endpoint("CNAME", CDN), DNS_ENDPOINTS)
    await put(name, entries(endpoint("CNAME", CDN), endpoint("TXT", "verify=1")), DNS_ENDPOINTS)
    await put(name, endpoint("TXT", "verify=1"), DNS_ENDPOINTS)

    assert (sorted(name.answers), name.types()) == (["TXT"], ["TXT"])
