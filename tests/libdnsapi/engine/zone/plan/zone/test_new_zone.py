"""A hosted zone that somebody has created anew, and statuses that have lost their evidence."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.runtime.definitions import DEFINITIONS
from libdnsapi.runtime.errors import ForbiddenError
from libdnsapi.testing.faults import Fault, refused
from tests.fakes.route53 import FakeRoute53
from tests.libdnsapi.engine.zone.world import DOMAIN, UNIT, World, a, leaving


async def adopt(world: World, zone_id: str) -> None:
    await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"adoption": {"hostedZoneId": zone_id}}}})
    await world.run()


@pytest.fixture
async def world() -> World:
    world = World()
    world.route53.add_zone(DOMAIN, "ZOLD")
    await adopt(world, "ZOLD")
    await world.set_items(a("www"), a("api"), a("old"))
    await world.run()
    return world


async def test_a_new_zone_is_adopted_without_any_right_from_the_old_one(world: World) -> None:
    copies = [each for key, each in world.route53.records("ZOLD").items() if not key.name.startswith("api")]
    del world.route53.zones["ZOLD"]
    world.route53.add_zone(DOMAIN, "ZNEW")
    world.route53.put("ZNEW", *copies)
    await world.set_items(a("www"), a("api"), leaving(a("old")))
    await world.run()

    await adopt(world, "ZNEW")
    assert (world.zone_id, world.zone_condition()) == ("ZNEW", "True Programmed")
    assert (world.programmed("www"), world.programmed("api")) == ("False ProviderConflict", "True Programmed")
    assert world.item_status("old").deletion_completed
    assert world.values("old.example.com") == ("192.0.2.1",)
    assert "ZOLD" not in str(world.unit.to_json())
    await world.annotate(allow_adoption="true")

    await world.set_items(a("www", generation=2, adoption={"enabled": True}), a("api"))
    await world.run()
    assert world.programmed("www") == "True Programmed"


@pytest.mark.parametrize("wrong", ["ZTYPO", "ZOTHERDOMAIN"])
async def test_a_wrong_id_gives_nothing_up(world: World, wrong: str) -> None:
    hidden = world.route53.zones.pop("ZOLD")
    world.route53.add_zone("example.org", "ZOTHERDOMAIN")
    await adopt(world, wrong)
    assert (world.zone_id, world.zone_condition()) == ("ZOLD", "False ExternalResourceNotFound")
    assert wrong in world.zone_message()

    world.route53.zones["ZOLD"] = hidden
    await adopt(world, "ZOLD")
    assert world.programmed("www") == "True Programmed"


async def test_a_new_id_waits_until_the_old_zone_is_gone(world: World) -> None:
    world.route53.add_zone(DOMAIN, "ZNEW")
    await adopt(world, "ZNEW")
    assert world.zone_condition("Accepted") == "False ManagedResourceMismatch"
    assert world.programmed("www") == "Unknown Reconciling"

    del world.route53.zones["ZOLD"]
    await world.pass_time(timedelta(minutes=11))
    assert (world.zone_id, world.programmed("www")) == ("ZNEW", "True Programmed")


async def test_another_account_proves_nothing(world: World) -> None:
    theirs = world.accounts.default = FakeRoute53(account_id="210987654321")
    theirs.add_zone(DOMAIN, "ZNEW")
    world.put_identity(accountID=theirs.account_id)
    await adopt(world, "ZNEW")
    assert world.zone_condition() == world.programmed("www") == "Unknown Reconciling"
    assert (world.zone_id, theirs.records("ZNEW")) == ("ZOLD", {})


async def test_a_zone_that_its_class_refuses_still_shows_drift(world: World) -> None:
    world.put_class({"tags": {"appthrust.io/managed-by": "me"}})
    world.route53.remove("ZOLD", next(key for key in world.route53.records("ZOLD") if key.name.startswith("www")))
    await world.pass_time(timedelta(minutes=15))
    assert world.accepted("www") == "False ZoneNotAccepted"
    assert (world.programmed("www"), world.programmed("api")) == ("False ProviderChangeDeferred", "True Programmed")


async def test_a_zone_is_deleted_only_once_the_crds_can_be_read() -> None:
    world = World(parameters={"zoneDeletionPolicy": "Delete"})
    await world.run()
    fault = world.kubernetes.fail(Fault(error=refused(403, "Forbidden"), resource=DEFINITIONS, times=1000))
    await world.delete_unit()
    with pytest.raises(ForbiddenError):
        await world.run()
    assert world.route53.zones

    fault.times = 0
    await world.run()
    assert not world.route53.zones
