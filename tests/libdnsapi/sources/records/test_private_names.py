"""A name of a private Zone below a public one: when the public Zone gets it all the same."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.source_metadata.private_names import PRIVATE_NAME_ANNOTATION, PrivateNameRole
from tests.libdnsapi.sources.pipelines.accounts.managed import SPEC
from tests.libdnsapi.sources.pipelines.deployments import warnings
from tests.libdnsapi.sources.pipelines.filters import listed, started
from tests.libdnsapi.sources.pipelines.zones import HOST, put_zone, used
from tests.sources_controller.one_name import OneName
from tests.sources_controller.services import service
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAYS,
    HTTP_ROUTES,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
    values_of,
)

PUBLIC, PRIVATE = "public-parent", "private-child"
INSIDE, OUTSIDE = "10.0.0.1", "198.51.100.1"
KINDS = ["service", "gateway-httproute"]


def refs(*names: str) -> Document:
    return {"refs": [{"namespace": "dns", "name": name} for name in names]}


def put_pipelines(world: World, form: str, **public: object) -> None:
    """Put the two Zones, and `one` pipeline for both or `two` that select objects alike, or two `bare` ones."""
    put_zone(world, PUBLIC)
    put_zone(world, PRIVATE)
    if form == "one":
        world.cluster_provider("main", "", zones=refs(PUBLIC, PRIVATE), **public)
    elif form == "bare":
        world.cluster_provider("main", "", zones=refs(PUBLIC), **public)
        world.cluster_provider("inside", "", zones=refs(PRIVATE))
    else:
        world.cluster_provider("main", PUBLIC, sources=KINDS, **public)
        world.cluster_provider("inside", PRIVATE, sources=KINDS)


def put_service(world: World, name: str = "web", address: str = INSIDE, **annotations: str) -> None:
    written = {key.replace("_", "-"): text for key, text in annotations.items()}
    made = service({"hostname": HOST, **written}, {"ip": address})
    made["metadata"]["name"] = name
    world.put(SERVICES, made)


def list_public(world: World) -> list[Document]:
    return [record_set for record_set in world.record_sets() if record_set["spec"]["zoneRef"]["name"] == PUBLIC]


def read_public(world: World) -> list[tuple[str, list[str]]]:
    """Return the role and the values of each RecordSet in the public Zone."""
    return [
        (record_set["metadata"]["annotations"].get(PRIVATE_NAME_ANNOTATION, ""), values_of(record_set["spec"]))
        for record_set in list_public(world)
    ]


@pytest.mark.parametrize(
    ("form", "annotations", "zones"),
    [
        ("one", {}, {PRIVATE}),
        ("bare", {}, {PRIVATE}),
        ("bare", {"cluster_provider": "main"}, {PUBLIC}),
        ("two", {}, {PRIVATE}),
        ("one", {"cluster_provider": "main"}, {PRIVATE}),
        ("two", {"cluster_provider": "main"}, {PUBLIC}),
        ("two", {"cluster_provider": "main,inside"}, {PUBLIC, PRIVATE}),
        ("one", {"aws_hosted_zone_id": "Z1"}, {PUBLIC}),
        ("two", {"aws_hosted_zone_id": "Z1"}, {PUBLIC}),
    ],
)
async def test_the_public_zone_gets_the_name_only_if_the_object_asks_for_it(
    world: World, form: str, annotations: dict[str, str], zones: set[str]
) -> None:
    put_pipelines(world, form)
    put_service(world, **annotations)
    await world.start()
    await world.settle(11)

    assert used(world) == zones
    assert (("Service/web", "PrivateName") in world.events()) is (PUBLIC not in zones)
    assert not warnings(world)


async def test_a_name_that_was_public_before_the_second_pipeline_is_marked_and_gets_its_private_record(
    world: World,
) -> None:
    put_zone(world, PUBLIC)
    world.cluster_provider("main", "", zones=refs(PUBLIC))
    put_service(world)
    await world.start()
    await world.settle(11)

    put_pipelines(world, "bare")
    await world.settle(11)

    assert used(world) == {PUBLIC, PRIVATE}
    assert read_public(world) == [(PrivateNameRole.KEPT, [INSIDE])]


@pytest.mark.parametrize(
    "private",
    [
        {"namespaces": ["other"]},
        {"domainFilter": {"exclude": [HOST]}},
        {"targetNetFilter": {"exclude": ["10.0.0.0/8"]}},
    ],
)
async def test_a_private_pipeline_that_does_not_select_the_name_does_not_hold_it_back(
    world: World, private: Document
) -> None:
    put_pipelines(world, "two")
    world.cluster_provider("inside", PRIVATE, sources=KINDS, **private)
    put_service(world)
    await world.start()
    assert used(world) == {PUBLIC}


async def test_a_parent_answers_for_an_undelegated_child_that_has_a_private_twin(world: World) -> None:
    put_pipelines(world, "two")
    put_zone(world, "public-child")
    world.put(
        ZONES,
        {"metadata": {"name": PUBLIC, "namespace": "dns"}, "status": {"provider": {"data": {"hostedZoneID": "Z1"}}}},
    )
    world.cluster_provider("inside", "", sources=KINDS, zones=refs("public-child", PRIVATE))
    put_service(world)
    await world.start()
    assert used(world) == {PUBLIC, "public-child", PRIVATE}


async def test_a_route_is_public_only_with_the_gateway_that_the_private_pipeline_leaves_out(world: World) -> None:
    put_pipelines(world, "two")
    world.cluster_provider("inside", PRIVATE, sources=KINDS, gateways={"refs": [{"namespace": "infra", "name": "in"}]})
    world.put(GATEWAYS, gateway("in", addresses=(INSIDE,)))
    world.put(GATEWAYS, gateway("out", addresses=(OUTSIDE,)))
    route, other = http_route(hosts=(HOST,), gateway="in"), http_route(gateway="out")
    route["spec"]["parentRefs"] += other["spec"]["parentRefs"]
    route["status"]["parents"] += other["status"]["parents"]
    world.put(HTTP_ROUTES, route)
    await world.start()
    await OneName(world).run()
    assert read_public(world) == [("Requested", [OUTSIDE])]


async def test_another_object_neither_joins_nor_inherits_a_requested_record(world: World) -> None:
    put_pipelines(world, "one")
    put_service(world, "edge", OUTSIDE, aws_hosted_zone_id="Z1")
    put_service(world)
    await world.start()
    name = OneName(world)
    await name.run()
    assert read_public(world) == [("Requested", [OUTSIDE])]

    await world.api.delete(SERVICES, ObjectKey("apps", "edge"))
    await name.run()
    assert used(world) == {PRIVATE}


async def test_a_requested_record_stays_when_its_object_no_longer_names_the_pipelines(world: World) -> None:
    put_pipelines(world, "two")
    put_service(world, cluster_provider="main,inside")
    await world.start()
    name = OneName(world)
    await name.run()

    put_service(world)
    await name.run()
    assert read_public(world) == [("Kept", [INSIDE])]


@pytest.mark.parametrize(("policy", "address"), [("sync", OUTSIDE), ("upsert-only", OUTSIDE), ("create-only", INSIDE)])
async def test_a_record_from_before_the_private_zone_is_kept(world: World, policy: str, address: str) -> None:
    put_zone(world, PUBLIC)
    world.cluster_provider("main", "", zones=refs(PUBLIC, PRIVATE), policy=policy)
    put_service(world)
    await world.start()
    name = OneName(world)
    await name.run()

    put_zone(world, PRIVATE)
    put_service(world, address=OUTSIDE)
    await name.run()
    assert (used(world), read_public(world)) == ({PUBLIC, PRIVATE}, [("Kept", [address])])


async def test_a_public_record_set_that_was_never_allowed_goes(world: World) -> None:
    put_zone(world, PUBLIC)
    world.cluster_provider("main", "", zones=refs(PUBLIC, PRIVATE))
    put_service(world)
    await world.start()
    name = OneName(world, refused={PUBLIC})
    await name.run()

    put_zone(world, PRIVATE)
    await name.run()
    assert used(world) == {PRIVATE}


@pytest.mark.parametrize(("turns_out", "zones"), [("private", {PRIVATE}), ("public", {PUBLIC, PRIVATE})])
async def test_the_parent_waits_until_another_pipelines_child_says_what_it_is(
    world: World, turns_out: str, zones: set[str]
) -> None:
    put_pipelines(world, "two")
    world.report_public(PUBLIC)
    put_zone(world, PRIVATE, "unknown")
    put_service(world)
    await world.start()
    await world.settle(11)
    assert used(world) == {PRIVATE}
    assert ("Service/web", "ZoneVisibilityUnknown") in world.events()

    put_zone(world, PRIVATE, turns_out)
    await world.settle()
    assert used(world) == zones


@pytest.mark.parametrize("loss", ["status", "Zone", "pipeline"])
async def test_a_name_stays_private_when_something_is_lost(world: World, loss: str) -> None:
    put_pipelines(world, "two")
    put_service(world)
    await world.start()

    if loss == "status":
        put_zone(world, PRIVATE, "unknown")
    elif loss == "Zone":
        await world.api.delete(ZONES, ObjectKey("dns", PRIVATE))
    else:
        await world.api.delete(CLUSTER_DNS_PROVIDERS, ObjectKey("", "inside"))
    await world.settle(11)

    assert used(world) == {PRIVATE}
    assert ("PrivateZoneNotUsable" in warnings(world)) is (loss != "status")


async def test_the_name_becomes_public_when_its_record_set_in_a_deleted_zone_is_deleted_too(world: World) -> None:
    put_pipelines(world, "one")
    put_service(world)
    await world.start()
    await world.api.delete(ZONES, ObjectKey("dns", PRIVATE))
    await world.settle()

    (key,) = world.api.keys(RECORD_SETS)
    await world.api.delete(RECORD_SETS, key)
    await world.settle()
    assert used(world) == {PUBLIC}


async def test_a_private_zone_that_refuses_the_record_set_does_not_pass_the_name_on(world: World) -> None:
    put_pipelines(world, "one")
    put_service(world)
    await world.start()
    await OneName(world, refused={PRIVATE}).run()
    assert (used(world), warnings(world)) == ({PRIVATE}, ["NotAllowedByZone"])


async def test_a_private_zone_that_does_not_admit_a_teams_pipeline_does_not_pass_the_name_on(world: World) -> None:
    put_zone(world, PRIVATE)
    world.zone("example.com", PUBLIC, namespace="apps")
    await world.api.delete(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main"))
    world.provider("apps", "own", "", zones={"refs": [{"name": PUBLIC}, {"namespace": "dns", "name": PRIVATE}]})
    put_service(world)
    await world.start()
    await world.settle(11)
    assert (used(world), warnings(world)) == (set(), ["PrivateZoneNotUsable"])


async def test_a_managed_pipeline_creates_nothing_public_while_it_makes_its_zones(world: World) -> None:
    await started(world, config={**SPEC["config"], "aws-zone-type": "any"})
    put_service(world)
    await world.settle()
    await listed(
        world, [{"id": "ZOUT", "name": "example.com"}, {"id": "ZIN", "name": "in.example.com", "private": True}]
    )

    names = {record_set["spec"]["name"] for record_set in world.record_sets()}
    assert names & {"db", "db.in"} == {"db"}


@pytest.mark.parametrize(("name", "zones"), [(HOST, {PRIVATE}), (f"_acme-challenge.{HOST}", {PUBLIC, PRIVATE})])
async def test_of_a_dns_endpoint_only_a_challenge_is_public(world: World, name: str, zones: set[str]) -> None:
    world.settings = world.settings.model_copy(update={"source": ("crd",)})
    world.install(DNS_ENDPOINTS)
    put_pipelines(world, "one")
    entry = {"dnsName": name, "recordType": "TXT", "targets": ["text"]}
    world.put(DNS_ENDPOINTS, {"metadata": {"name": "text", "namespace": "apps"}, "spec": {"endpoints": [entry]}})
    await world.start()
    assert used(world) == zones


async def test_a_probe_that_may_own_a_record_outlasts_the_migration(world: World) -> None:
    put_pipelines(world, "one", takeOver={"txtOwnerId": "blue"})
    put_service(world)
    await world.start()
    (probe,) = list_public(world)
    key = ObjectKey("apps", probe["metadata"]["name"])
    await world.api.merge_patch(RECORD_SETS, key, {"metadata": {"finalizers": [RECORDSET_FINALIZER]}})

    put_pipelines(world, "one")
    await world.settle(11)
    assert PUBLIC in used(world)
    assert "whenMissing" not in list_public(world)[0]["spec"]["adoption"]


@pytest.mark.parametrize(
    ("status", "namespace", "zones"),
    [
        ({"visibility": "Private"}, "dns", set()),
        ({}, "dns", set()),
        ({"nameServers": ["ns.example.net"]}, "dns", {PUBLIC}),
        ({"visibility": "Private"}, "apps", {PUBLIC}),
    ],
    ids=["private", "no status yet", "not marked", "a team's Zone"],
)
async def test_the_owners_private_zone_needs_no_pipeline_to_keep_new_names_private(
    status: Document, namespace: str, zones: set[str]
) -> None:
    world = World(source=("service",))
    put_zone(world, PUBLIC)
    world.cluster_provider("main", PUBLIC)
    world.zone("in.example.com", PRIVATE, namespace, provider="rfc2136.dns.appthrust.io")
    world.put(ZONES, {"metadata": {"name": PRIVATE, "namespace": namespace}, "status": status})
    put_service(world)
    await world.start()
    await world.settle(120)
    await world.stop()

    assert used(world) == zones
    assert ("has a pipeline, and admits this namespace" in world.notes()) is not bool(zones)
