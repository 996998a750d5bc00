"""The Route 53 controller takes over what an earlier version stored: marks, digests and changes in flight."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import RecordKey, RecordSet
from tests.golden.scenes import LEDGER_KINDS, scene
from tests.golden.worlds import fill_route53
from tests.libdnsapi.engine.zone.world import World

SECOND = ObjectKey("dns", "second")
LATE = ("late-0", "late-1", "late-2")
"""Created by the call that was under way, which also edited host-3 and deleted host-4."""
REFUSED = {"taken"}


def taken_over(name: str) -> World:
    """Return the world with a controller that has not looked at anything yet."""
    world, recorded = World(), scene(name)
    world.clock.jump(recorded.recorded_at - world.clock.now())
    for resource, document in recorded.objects:
        world.kubernetes.seed(resource, document)
    world.sync()
    fill_route53(world.route53, recorded)
    return world


def marks(world: World) -> dict[str, JsonObject]:
    """Return what is stored of each record set that is ours."""
    objects = [world.kubernetes.read(kind, key) or {} for kind in LEDGER_KINDS for key in world.kubernetes.keys(kind)]
    entries = [entry for one in objects for entry in one.get("status", {}).get("recordSets", ())]
    return {entry["recordSetName"]: entry["provider"]["state"] for entry in entries if "provider" in entry}


def done(world: World) -> list[tuple[str, str]]:
    """Return what change calls did, by action and name."""
    return sorted(
        (change.action.value, change.record_set.key.name.removesuffix(".example.com"))
        for _, changes in world.route53.batches
        for change in changes
    )


def not_programmed(world: World) -> set[str]:
    return {name for name, word in world.all_programmed().items() if word != "True Programmed"}


def told(world: World) -> dict[str, JsonObject]:
    """Return what the ZoneUnit's status says of each record set."""
    return {status.record_set_name: status.to_json() for status in world.unit.status.record_sets}


async def test_what_is_settled_is_left_alone() -> None:
    world = taken_over("settled")
    before, verdicts, words = marks(world), world.all_programmed(), told(world)

    await world.run()

    assert not done(world)
    assert set(world.kubernetes.writes().values()) <= {1}, "no more than new words for what is wrong"
    assert world.all_programmed() == verdicts
    assert {name for name, said in told(world).items() if said != words[name]} <= REFUSED
    world.kubernetes.requests.clear()
    world.start()
    await world.run()
    assert not world.kubernetes.writes(), "another start has nothing to say"
    assert not world.events
    assert len(before) == 15
    assert marks(world) == before


async def test_what_is_settled_stays_so_through_drift_checks() -> None:
    world = taken_over("settled")
    verdicts, words = world.all_programmed(), told(world)
    await world.pass_time(2 * world.settings.drift_interval)
    assert set(world.kubernetes.writes().values()) <= {1}, "no more than new words for what is wrong"
    assert {name for name, said in told(world).items() if said != words[name]} <= REFUSED
    world.kubernetes.requests.clear()

    for _ in range(3):
        await world.pass_time(2 * world.settings.drift_interval)

    assert not done(world)
    assert world.all_programmed() == verdicts
    assert not world.kubernetes.writes(), "another check has nothing to say"


async def test_a_record_set_is_still_ours_to_change_and_to_delete() -> None:
    world = taken_over("settled")
    unit = world.unit.to_json()
    items = [dict(item) for item in unit["spec"]["recordSets"]]
    items[0] |= {"ttl": 60, "observedGeneration": 2}
    items[1] |= {"deletionRequested": True}

    await world.set_items(*items)
    await world.run()

    first, second = items[0]["name"], items[1]["name"]
    assert done(world) == sorted([("CREATE", first), ("DELETE", first), ("DELETE", second)])


async def test_a_call_that_was_under_way_and_arrived_is_not_made_again() -> None:
    world = taken_over("in-flight")
    world.route53.remove(world.zone_id, RecordKey("host-4.example.com", "A"))
    made = [("host-3", 60, "192.0.2.1"), *((name, 300, "192.0.2.1") for name in LATE)]
    for name, ttl, value in made:
        world.route53.put(world.zone_id, RecordSet(RecordKey(f"{name}.example.com", "A"), ttl, (value,)))

    await world.run()
    await world.pass_time(timedelta(minutes=1))

    assert not done(world)
    assert not_programmed(world) == REFUSED | {"host-2", "host-4"}
    assert {*LATE, "host-3", "new-0", "new-1", "new-2"} <= marks(world).keys()


async def test_a_call_that_was_under_way_and_never_arrived_is_made_once() -> None:
    world = taken_over("in-flight")

    await world.run()
    await world.pass_time(timedelta(minutes=1))

    edited = [("CREATE", "host-3"), ("DELETE", "host-3"), ("DELETE", "host-4")]
    assert done(world) == sorted([*edited, *(("CREATE", name) for name in LATE)])
    assert not_programmed(world) == REFUSED | {"host-2", "host-4"}


async def test_changes_that_route53_had_taken_are_asked_about_and_wait_for_their_end() -> None:
    world = taken_over("in-flight")
    world.route53.auto_insync = False

    for _ in range(20):
        await world.step()
        world.clock.jump(timedelta(seconds=10))

    assert world.route53.calls["GetChange"]
    assert {"host-1", "new-0", "new-1", "new-2"} <= not_programmed(world)
    assert not {name for _, name in done(world)} & {"host-1", "host-2", "new-0", "new-1", "new-2"}


async def test_a_hosted_zone_that_was_being_made_is_not_made_again() -> None:
    world = taken_over("in-flight")
    for _ in range(5):
        await world.reconciler.reconcile(SECOND)
        world.sync()
        world.clock.jump(timedelta(minutes=1))
    unit = world.kubernetes.read(ZONE_UNITS, SECOND) or {}
    assert not world.route53.calls["CreateHostedZone"]
    assert [one["status"] for one in unit["status"]["zone"]["conditions"]] == ["True", "True"]


@pytest.mark.parametrize("name", ["settled", "in-flight", "put-off"])
async def test_a_second_start_says_nothing_more(name: str) -> None:
    world = taken_over(name)
    await world.run()
    await world.pass_time(timedelta(minutes=2))
    world.quiet()
    world.start()

    await world.run()

    assert not world.kubernetes.writes()
    assert not world.events


async def test_what_was_put_off_is_made_once() -> None:
    world = taken_over("put-off")
    waiting = {name for name, word in world.all_programmed().items() if word.endswith("ProviderChangeDeferred")}
    assert waiting

    await world.run()
    await world.pass_time(timedelta(minutes=1))

    assert done(world) == [("CREATE", name) for name in sorted(waiting)]
    assert not_programmed(world) == REFUSED | {"host-2"}
