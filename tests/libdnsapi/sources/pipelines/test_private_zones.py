"""Public and private Zones side by side: which of them get a name, and which a managed pipeline makes."""

from typing import Any

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.api.names import ALLOW_MARKER_ADOPTION_ANNOTATION
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES
from tests.libdnsapi.sources.pipelines.accounts.managed import SPEC
from tests.libdnsapi.sources.pipelines.deployments import ready, warnings
from tests.libdnsapi.sources.pipelines.filters import listed, started
from tests.libdnsapi.sources.pipelines.zones import HOST, put_zone, used
from tests.sources_controller.one_name import OneName
from tests.sources_controller.services import service
from tests.sources_controller.world import SERVICES, Document, World

OUTSIDE = {"id": "ZOUT", "name": "example.com"}
INSIDE = {"id": "ZIN", "name": "example.com", "private": True}
SECOND = {"id": "ZTWO", "name": "example.com", "private": True}


async def selecting(world: World, zone_type: str | None, zones: str, *, also: str = "") -> None:
    for name in zones.split():
        put_zone(world, name)
    refs = [{"namespace": "dns", "name": name} for name in f"{zones} {also}".split()]
    world.cluster_provider("main", "", zones={"refs": refs}, config={"aws-zone-type": zone_type} if zone_type else {})
    world.put(SERVICES, service({"hostname": HOST, "ttl": "1"}))
    await world.start()


@pytest.mark.parametrize(
    ("zone_type", "zones", "published", "told"),
    [
        (None, "public-parent private-parent", "public-parent private-parent", None),
        ("any", "public-parent private-child", "private-child", "PrivateName"),
        (None, "public-parent private-parent private-child", "private-child", "PrivateName"),
        ("public", "public-parent private-child", "", "PrivateZoneNotUsable"),
        ("private", "public-child private-parent", "private-parent", None),
        ("public", "public-parent old-child", "", "PrivateZoneNotUsable"),
        ("private", "public-parent", "", "NoPipeline"),
        (None, "public-parent private-parent private-parent-2", "public-parent", "AmbiguousZone"),
        (None, "unknown-parent", "unknown-parent", None),
        (None, "public-parent unknown-child", "unknown-child", None),
        (None, "public-parent unknown-parent", "", "AmbiguousZone"),
        (None, "unknown-parent public-child", "public-child", "ZoneVisibilityUnknown"),
        ("private", "unknown-parent", "", "ZoneVisibilityUnknown"),
        ("public", "unknown-parent", "", "ZoneVisibilityUnknown"),
        ("private", "private-parent unknown-child", "", "ZoneVisibilityUnknown"),
    ],
)
async def test_the_longest_domain_of_each_wanted_visibility_gets_the_name(
    world: World, zone_type: str | None, zones: str, published: str, told: str | None
) -> None:
    await selecting(world, zone_type, zones)
    await world.settle(11 if told else 0)

    assert used(world) == set(published.split())
    assert {reason for _, reason in world.events()} - {"RecordSetCreated"} == ({told} if told else set())


async def test_twins_that_are_created_together_get_the_name_without_a_warning(world: World) -> None:
    await selecting(world, None, "unknown-parent-1 unknown-parent-2")

    put_zone(world, "unknown-parent-1", "public")
    put_zone(world, "unknown-parent-2", "private")
    await world.settle(11)

    assert (used(world), warnings(world)) == ({"unknown-parent-1", "unknown-parent-2"}, [])


@pytest.mark.parametrize(
    ("zone_type", "turns_out", "finally_used"),
    [
        (None, "private", {"public-parent", "unknown-child"}),
        (None, "public", {"unknown-child"}),
        ("public", "private", {"public-parent"}),
    ],
)
async def test_a_record_moves_only_when_the_new_zone_has_the_same_visibility(
    world: World, zone_type: str | None, turns_out: str, finally_used: set[str]
) -> None:
    name = OneName(world)
    await selecting(world, zone_type, "public-parent", also="unknown-child")
    await name.run()

    put_zone(world, "unknown-child")
    await name.run()
    assert "public-parent" in used(world)
    put_zone(world, "unknown-child", turns_out)
    await name.run()

    assert (used(world), name.gaps) == (finally_used, 0)


async def test_a_private_twin_that_refuses_a_record_does_not_delay_a_move_between_public_zones(world: World) -> None:
    name = OneName(world, refused={"private-parent"})
    await selecting(world, None, "public-parent private-parent", also="public-child")
    await name.run()

    put_zone(world, "public-child")
    await name.run()

    assert used(world) == {"public-child", "private-parent"}


async def test_a_zone_that_loses_its_status_keeps_its_records_and_the_pipeline_names_it(world: World) -> None:
    await selecting(world, "private", "public-parent private-parent private-child")

    put_zone(world, "private-child", "unknown")
    await world.settle()

    assert used(world) == {"private-child"}
    assert "public or private: dns/private-child" in ready(world)["message"]


async def test_an_alias_within_the_zone_points_into_each_twin(world: World) -> None:
    await selecting(world, None, "public-parent private-parent")

    world.put(SERVICES, service({"hostname": HOST, "alias": "true", "target": "lb.example.com"}))
    await world.settle()

    assert {one["spec"]["options"]["alias"]["hostedZoneID"] for one in world.record_sets()} == {"Z1", "Z2"}


def specs(world: World, resource: ResourceType) -> dict[str, Any]:
    keys = (key for key in world.api.keys(resource) if key.namespace != "dns")
    return {key.name: found["spec"] for key in keys if (found := world.api.read(resource, key))}


def hosted_zones(world: World) -> set[str]:
    """Return the ids of the hosted zones that have records."""
    return {specs(world, ZONES)[name]["adoption"]["hostedZoneId"] for name in used(world)}


def config(zone_type: str | None) -> Document:
    return {**SPEC["config"], **({"aws-zone-type": zone_type} if zone_type else {})}


@pytest.mark.parametrize(
    ("zone_type", "spec", "found", "discovered", "published"),
    [
        (None, {}, [OUTSIDE, INSIDE], None, {"ZOUT"}),
        ("public", {}, [OUTSIDE, INSIDE], None, {"ZOUT"}),
        ("private", {}, [OUTSIDE, INSIDE], ["Private"], {"ZIN"}),
        ("any", {}, [OUTSIDE, INSIDE], ["Public", "Private"], {"ZOUT", "ZIN"}),
        ("any", {}, [OUTSIDE, INSIDE, SECOND], ["Public", "Private"], {"ZOUT"}),
        ("private", {"zoneIDFilter": ["ZTWO"]}, [OUTSIDE, INSIDE, SECOND], ["Private"], {"ZTWO"}),
    ],
)
async def test_a_managed_pipeline_discovers_and_uses_only_the_types_that_it_asks_for(
    world: World,
    zone_type: str | None,
    spec: Document,
    found: list[Document],
    discovered: list[str] | None,
    published: set[str],
) -> None:
    await started(world, config=config(zone_type), **spec)
    await listed(world, found)

    (identity,) = specs(world, ROUTE53_IDENTITIES).values()
    classes = specs(world, ZONE_CLASSES)
    assert identity["zoneDiscovery"].get("zoneTypes") == discovered
    assert {name.endswith("-private"): one["parameters"].get("zoneType") for name, one in classes.items()} == {
        False: None,
        **({True: "Private"} if discovered else {}),
    }
    assert {one["identityRef"]["name"] for one in classes.values()} == specs(world, ROUTE53_IDENTITIES).keys()
    for zone in specs(world, ZONES).values():
        assert zone["zoneClassRef"]["name"].endswith("-private") is (zone["adoption"]["hostedZoneId"] != "ZOUT")
    assert hosted_zones(world) == published
    assert ("AmbiguousZone" in warnings(world)) is (SECOND in found and not spec)


@pytest.mark.parametrize(("found", "zones"), [([OUTSIDE], {"ZOUT", "ZIN"}), ([OUTSIDE, SECOND], {"ZOUT", "ZTWO"})])
async def test_only_another_private_zone_replaces_a_lost_private_zone(
    world: World, found: list[Document], zones: set[str]
) -> None:
    await started(world, config=config("any"))
    await listed(world, [OUTSIDE, INSIDE])

    await listed(world, found)

    status = (world.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main")) or {})["status"]
    assert {specs(world, ZONES)[one["ref"]["name"]]["adoption"]["hostedZoneId"] for one in status["zones"]} == zones


@pytest.mark.parametrize("end", ["takeOver is removed", "the zone is lost, and takeOver removed", "it is deleted"])
@pytest.mark.parametrize("resource", [CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS], ids=lambda one: one.kind)
async def test_a_managed_zone_allows_adoption_only_while_its_pipeline_takes_over(
    world: World, resource: ResourceType, end: str
) -> None:
    def allows() -> list[bool]:
        zones = (world.api.read(ZONES, one) or {} for one in world.api.keys(ZONES) if one.namespace != "dns")
        return [ALLOW_MARKER_ADOPTION_ANNOTATION in (one["metadata"].get("annotations") or {}) for one in zones]

    key = ObjectKey("apps" if resource.namespaced else "", "own")
    spec = {**SPEC, "domainFilter": {}, "credentialsRef": {"name": "keys"}, "takeOver": {"txtOwnerId": "old"}}
    world.settings = world.settings.model_copy(update={"pipeline_namespace": "infra"})
    world.put(resource, {"metadata": {"name": key.name, "namespace": key.namespace}, "spec": spec})
    await world.start()
    await listed(world, [OUTSIDE])
    assert allows() == [True]

    await listed(world, [] if "lost" in end else [OUTSIDE])
    if "deleted" in end:
        await world.api.delete(resource, key)
    else:
        await world.api.merge_patch(resource, key, {"spec": {"takeOver": None}})
    await world.settle()

    assert allows() == [False]


async def test_an_object_learns_that_its_record_stays_in_the_public_zone_that_the_pipeline_left(world: World) -> None:
    put_zone(world, "private-parent")
    await selecting(world, None, "public-parent")

    world.cluster_provider("main", "", zones={"refs": [{"namespace": "dns", "name": "private-parent"}]})
    await world.settle(11)

    assert (used(world), warnings(world)) == ({"public-parent", "private-parent"}, ["LeftInFormerZone"])
