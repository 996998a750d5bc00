"""A followed zone reports the record sets that no item owns."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone import reconciler
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.planner import make_plan
from libdnsapi.testing.world import ZoneWorld
from tests.libdnsapi.engine.zone.world import UNIT, World, a, cname, leaving, unit_document

MARKER = '"heritage=external-dns,external-dns/owner=old"'
LEGACY = RecordSet(RecordKey("legacy.example.com", "A"), 300, ("192.0.2.1",))


async def follow(world: ZoneWorld, *, followed: bool | None = True) -> None:
    await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"followed": followed}}})
    await world.run()


async def followed_with(*record_sets: RecordSet) -> World:
    world = World()
    await world.run()
    world.route53.put(world.zone_id, *record_sets)
    await follow(world)
    return world


def report(world: ZoneWorld) -> tuple[object, ...] | None:
    assert world.unit.status.zone is not None
    found = world.unit.status.zone.unmanaged
    return None if found is None else (found.count, *(found.examples or ()))


@pytest.mark.parametrize(
    ("key", "values", "expected"),
    [
        (RecordKey("example.com", "MX"), ("1 mail.example.net.",), (1, "@ MX")),
        (RecordKey("sub.example.com", "NS"), ("ns.example.net.",), (1, "sub NS")),
        (RecordKey("a-www.example.com", "TXT"), (MARKER,), (0,)),
        (RecordKey("www.example.com", "TXT"), (MARKER, '"other"'), (1, "www TXT")),
    ],
)
async def test_the_first_report_is_from_a_new_list(key: RecordKey, values: tuple[str, ...], expected: object) -> None:
    world = await followed_with(RecordSet(key, 300, values))
    assert report(world) == expected
    await follow(world, followed=None)
    assert report(world) is None


async def test_a_record_counts_until_it_is_adopted_and_again_when_it_is_retained() -> None:
    world = await followed_with(LEGACY)
    await world.annotate(allow_adoption="true")
    adopting = a("legacy", generation=2, adoption={"enabled": True})
    for items, expected in (([a("legacy")], (1, "legacy A")), ([adopting], (0,)), ([], (1, "legacy A"))):
        await world.set_items(*items)
        await world.run()
        assert report(world) == expected


async def test_our_own_changes_never_make_a_new_report(monkeypatch: pytest.MonkeyPatch) -> None:
    world = await followed_with(LEGACY)

    def checked(snapshot: ZoneSnapshot, observation: Observation) -> Plan:
        plan = make_plan(snapshot, observation)
        assert observation.fresh is not None
        assert plan.status.unowned is observation.unowned
        return plan

    monkeypatch.setattr(reconciler, "make_plan", checked)
    heir = cname("www", "example.net", claim="heir")
    for items in ([a("www")], [leaving(a("www")), heir], [leaving(heir)], []):
        await world.set_items(*items)
        await world.run()
    assert report(world) == (1, "legacy A")


async def test_a_restart_writes_nothing_and_an_outage_keeps_the_report() -> None:
    world = await followed_with(LEGACY)
    world.quiet()
    world.start()
    await world.run()
    assert not world.kubernetes.writes()
    world.start()
    world.accounts.unavailable.add(world.identity_key)
    await world.pass_time(timedelta(minutes=1))
    assert "Secret is gone" in world.zone_message()
    assert report(world) == (1, "legacy A")


async def test_a_follower_in_the_same_account_is_not_offered_the_zone_of_its_leader() -> None:
    world, follower = await followed_with(), UNIT._replace(name="follower")
    world.put(ZONE_UNITS, unit_document(key=follower))
    await world.reconciler.reconcile(follower)
    status = world.stores.units.get(follower).status.zone
    assert status.adoptable is None
    assert f"Zone {UNIT} manages it" in str(status.conditions)
