"""A class has one zone type: its Zones create and adopt only hosted zones of that type."""

from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import InvalidPayloadError, Network
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.zone.plan.zone.provider_zone import recreation_token
from route53_controller.dialect import ROUTE53
from tests.libdnsapi.engine.zone.private import ALLOWED, ONE, THEIRS, TWO, WRONG, PrivateWorld
from tests.libdnsapi.engine.zone.world import DOMAIN, World, a, leaving, unit_document


async def test_a_private_zone_is_created_with_the_first_vpc_of_its_own_account() -> None:
    world = PrivateWorld(THEIRS, TWO, ONE)
    await world.set_items(a("www"))
    await world.run()
    assert (world.hosted.zone.private, world.hosted.vpcs) == (True, [TWO, ONE])
    assert world.route53.calls["AssociateVPCWithHostedZone"] == 1
    assert world.shown["visibility"] == "Private"
    assert "nameServers" not in world.shown
    vpcs = [{"id": vpc.id, "region": vpc.region} for vpc in (ONE, TWO)]
    assert world.shown["provider"] == {"data": {"hostedZoneID": world.zone_id, "vpcs": vpcs}}
    assert world.programmed("www") == "True Programmed"


async def test_a_public_zone_stores_nothing_new() -> None:
    world = World()
    await world.run()
    stored = str(world.unit.status.to_json())
    assert not [word for word in ("visibility", "private", "networks", "vpcs") if word in stored]


async def test_the_visibility_is_known_before_the_provider_can_be_asked_and_stays_without_the_class() -> None:
    world = PrivateWorld(ONE)
    world.put_identity(ready="False")
    await world.run()
    assert (world.shown["visibility"], world.route53.zones) == ("Private", {})
    world.put_identity()
    await world.run()
    world.put_class({}, identityRef={"name": "missing"})
    await world.run()
    assert world.shown["visibility"] == "Private"


@pytest.mark.parametrize("vpcs", [(), (THEIRS,)])
async def test_a_private_class_without_a_vpc_of_its_own_creates_nothing(vpcs: tuple[Network, ...]) -> None:
    world = PrivateWorld(*vpcs)
    await world.run()
    assert world.said("Accepted").startswith("False DeniedByPolicy: The ZoneClass names no VPC of its own account")
    assert world.route53.zones == {}


def test_vpcs_without_the_zone_type_never_mean_a_public_zone() -> None:
    with pytest.raises(InvalidPayloadError, match="only when zoneType is Private"):
        ROUTE53.policy({"vpcs": [{"id": ONE.id, "region": ONE.region}]})


@pytest.mark.parametrize("namespaces", [{"from": "All"}, {"from": "Selector", "selector": {}}])
async def test_a_private_class_for_other_namespaces_needs_domain_names(namespaces: JsonObject) -> None:
    world = PrivateWorld()
    parameters: JsonObject = {"zoneType": "Private", "vpcs": [{"id": ONE.id, "region": ONE.region}]}
    world.put_class(parameters, allowedZones={"namespaces": namespaces})
    await world.run()
    assert "needs allowedZones.domainNames" in world.said("Accepted")
    assert world.route53.zones == {}


async def test_a_wrong_first_vpc_is_named_and_can_be_corrected() -> None:
    world = PrivateWorld(WRONG)
    await world.step()
    assert world.said().startswith("False ProviderInvalidRequest: The hosted zone could not be created with VPC vpc-w")
    world.list_vpcs(ONE)
    await world.pass_time(timedelta(minutes=1))
    assert [zone.vpcs for zone in world.route53.zones.values()] == [[ONE]]
    assert world.condition().is_true


@pytest.mark.parametrize("private_class", [True, False])
async def test_a_zone_of_the_other_type_is_not_adopted(private_class: bool) -> None:
    world = PrivateWorld(ONE)
    if not private_class:
        world.put_class({})
    await world.adopt([] if private_class else [ONE])
    await world.set_items(a("www"))
    await world.run()
    assert world.condition().reason == "ExternalResourceMismatch"
    assert f"Use a ZoneClass for {'public' if private_class else 'private'} zones" in world.said()
    assert world.writes() == set()


async def test_a_zone_of_another_aws_service_is_not_adopted() -> None:
    world = PrivateWorld(ONE, TWO)
    zone = await world.adopt([ONE])
    zone.zone = replace(zone.zone, linked_service="servicediscovery.amazonaws.com")
    await world.run()
    assert world.condition().reason == "ExternalResourceMismatch"
    assert "belongs to the AWS service servicediscovery.amazonaws.com" in world.said()
    assert world.writes() == set()


@pytest.mark.parametrize("was_private", [True, False])
async def test_an_edit_of_the_zone_type_touches_nothing_until_it_is_undone(was_private: bool) -> None:
    world = PrivateWorld(ONE)

    def set_type(*, private: bool) -> None:
        world.list_vpcs(ONE) if private else world.put_class({})

    set_type(private=was_private)
    await world.set_items(a("www"), a("old"))
    await world.run()
    world.quiet()
    set_type(private=not was_private)
    await world.set_items(a("www", "192.0.2.9", generation=2), leaving(a("old")))
    await world.run()
    assert world.condition().reason == "ExternalResourceMismatch"
    assert (world.writes(), "visibility" in world.shown) == (set(), was_private)
    set_type(private=was_private)
    await world.run()
    assert world.values(f"www.{DOMAIN}") == ("192.0.2.9",)


async def test_a_zone_whose_creation_had_no_answer_is_found_after_an_edit_of_the_type() -> None:
    world = PrivateWorld(ONE)
    world.route53.fail("CreateHostedZone", Failure.UNKNOWN_OUTCOME, applied=True, times=1)
    world.route53.fail("ListHostedZonesByName", Failure.UNAVAILABLE, skip=1)
    await world.step()
    world.put_class({})
    await world.run()
    assert [zone.zone.private for zone in world.route53.zones.values()] == [True]
    assert (world.condition().reason, world.shown["visibility"]) == ("ExternalResourceMismatch", "Private")


@pytest.mark.parametrize(("other_is_private", "reason"), [(False, "Programmed"), (True, "ProviderConflict")])
async def test_only_a_zone_of_the_same_type_is_a_twin(other_is_private: bool, reason: str) -> None:
    world = PrivateWorld(ONE)
    world.route53.add_zone(DOMAIN, private=other_is_private)
    await world.run()
    assert world.condition().reason == reason


@pytest.mark.parametrize(
    ("private", "other_is_private", "zones"), [(True, False, 2), (False, True, 2), (True, True, 1), (False, False, 1)]
)
async def test_two_zones_that_are_created_together_wait_only_for_their_own_type(
    private: bool, other_is_private: bool, zones: int
) -> None:
    world, other = PrivateWorld(ONE), ObjectKey("dns", "another")
    if not private:
        world.put_class({})
    zone_class = world.stores.classes.get(world.unit.spec.zone.zone_class_ref.key)
    assert zone_class is not None
    parameters: JsonObject = {"zoneType": "Private", "vpcs": [{"id": TWO.id, "region": TWO.region}]}
    spec = {**zone_class.spec.to_json(), "parameters": parameters if other_is_private else {}, "allowedZones": ALLOWED}
    world.put(ZONE_CLASSES, {"metadata": {"namespace": "platform", "name": "another"}, "spec": spec})
    world.put(ZONE_UNITS, unit_document(key=other))
    await world.edit(ZONE_UNITS, other, {"spec": {"zone": {"zoneClassRef": {"name": "another"}}}})
    world.route53.fail("CreateHostedZone", Failure.THROTTLED)
    await world.reconciler.reconcile(other)  # it has stored its token, and Route 53 does not list a zone yet
    await world.run()
    assert bool(world.route53.zones) is (zones == 2)
    world.clock.jump(timedelta(minutes=1))
    await world.reconciler.reconcile(other)
    assert len(world.route53.zones) == zones


async def test_a_private_zone_that_vanished_is_created_again_with_its_vpcs_after_a_confirmation() -> None:
    world = PrivateWorld(ONE, TWO)
    await world.run()
    token = recreation_token(world.unit.metadata.uid, world.zone_id)
    world.route53.zones.clear()
    await world.pass_time(timedelta(hours=1))
    assert (world.route53.zones, world.shown["visibility"]) == ({}, "Private")
    await world.annotate(recreate_zone=token)
    await world.run()
    assert (world.hosted.vpcs, world.condition().is_true) == ([ONE, TWO], True)


async def test_a_private_zone_is_deleted_with_its_zone() -> None:
    world = PrivateWorld(ONE, TWO, zoneDeletionPolicy="Delete")
    await world.set_items(a("www"))
    await world.run()
    await world.delete_zone()
    await world.run()
    assert world.route53.zones == {}
