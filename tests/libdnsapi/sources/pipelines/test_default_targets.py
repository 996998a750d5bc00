"""A pipeline's default targets stand in for missing ones, or with forceTargets for all."""

import pytest

from tests.libdnsapi.sources.pipelines.deployments import ready, warnings
from tests.libdnsapi.sources.records.addresses import NAME, ROUTED, Put, after, held, ingress
from tests.sources_controller.services import endpoint
from tests.sources_controller.world import DNS_ENDPOINTS, GATEWAYS, INGRESSES, World, gateway

TUNNEL = "tunnel.example.net"
DEFAULT, FORCED = {"targets": [TUNNEL]}, {"targets": [TUNNEL], "forceTargets": True}
AT_TUNNEL = {"apps/www CNAME": [TUNNEL]}
OWN = {"apps/www A": ["192.0.2.7"]}


def entry(type_: str, *targets: str) -> list[Put]:
    return [(DNS_ENDPOINTS, endpoint(type_, *targets, dnsName=NAME))]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "objects", "published"),
    [
        ({"defaults": DEFAULT}, entry("A"), AT_TUNNEL),
        ({"defaults": DEFAULT}, entry("A", "192.0.2.7"), OWN),
        ({"defaults": DEFAULT}, [(INGRESSES, ingress())], OWN),
        ({"defaults": FORCED}, entry("CNAME"), AT_TUNNEL),
        ({"defaults": FORCED}, entry("TXT", "x"), {"apps/www TXT": ["x"]}),
        ({"defaults": FORCED}, ROUTED, AT_TUNNEL),
        ({"defaults": FORCED}, [*ROUTED, (GATEWAYS, gateway(addresses=("gw.infra.svc.cluster.local",)))], AT_TUNNEL),
        ({"defaults": FORCED}, [(INGRESSES, ingress(target="192.0.2.1,2001:db8::1"))], AT_TUNNEL),
        ({"defaults": FORCED}, [(INGRESSES, ingress(address="", ttl="60"))], AT_TUNNEL),
        ({"defaults": FORCED, "managedRecordTypes": ["CNAME"]}, ROUTED, AT_TUNNEL),
        ({"defaults": FORCED, "targetNetFilter": {"exclude": ["192.0.2.0/24"]}}, ROUTED, AT_TUNNEL),
        (
            {"defaults": FORCED | {"targets": ["198.51.100.1", "2001:DB8::1"]}},
            ROUTED,
            {"apps/www A": ["198.51.100.1"], "apps/www AAAA": ["2001:db8::1"]},
        ),
    ],
)
@pytest.mark.spec("SRC-EP-059")
async def test_default_targets_are_published_without_a_warning(
    world: World, spec: dict, objects: list[Put], published: dict
) -> None:
    world.install(DNS_ENDPOINTS)
    world.cluster_provider("main", "example-com", **spec)
    for one in objects:
        world.put(*one)
    await world.start()
    assert (world.records(), await after(world), warnings(world), held(world)) == (published, published, [], 0)


@pytest.mark.parametrize(
    ("spec", "objects"),
    [
        ({"defaults": DEFAULT}, [(INGRESSES, ingress(address=""))]),
        ({"defaults": FORCED}, entry("TXT")),
        ({"defaults": FORCED}, entry("A", "192.0.2.300")),
        ({"defaults": FORCED, "ingressClassNames": ["public"]}, [(INGRESSES, ingress(address=""))]),
        ({"defaults": FORCED, "gateways": {"classNames": ["public"]}}, ROUTED),
    ],
)
async def test_other_objects_get_nothing(world: World, spec: dict, objects: list[Put]) -> None:
    world.install(DNS_ENDPOINTS)
    world.cluster_provider("main", "example-com", **spec)
    await world.start()
    assert await after(world, *objects) == {}


async def test_another_pipeline_keeps_the_objects_own_address(world: World) -> None:
    world.zone("example.com", "inside")
    world.cluster_provider("main", "example-com", defaults=FORCED)
    world.cluster_provider("inside", "inside")
    await world.start()
    assert await after(world, (INGRESSES, ingress())) == AT_TUNNEL | OWN
    assert await after(world, (INGRESSES, ingress(address=""))) == AT_TUNNEL


async def test_an_entry_follows_the_default_and_keeps_its_record_without_one(world: World) -> None:
    world.install(DNS_ENDPOINTS)
    await world.start()
    for defaults, published in (({"targets": ["192.0.2.7"]}, OWN), (DEFAULT, AT_TUNNEL), ({}, AT_TUNNEL)):
        world.cluster_provider("main", "example-com", defaults=defaults)
        assert await after(world, *entry("A")) == published


@pytest.mark.parametrize(
    ("defaults", "path"),
    [
        ({"forceTargets": True}, "forceTargets"),
        ({"labels": {"team": "a b"}}, "labels"),
        ({"labels": {"sources.dns.appthrust.io/orphaned": "true"}}, "labels"),
        ({"copyLabels": ["*"]}, "copyLabels"),
        ({"copyLabels": ["app.kubernetes.io/managed-by"]}, "copyLabels"),
        (FORCED | {"targets": ["192.0.2.300"]}, "targets[0]"),
        (FORCED | {"targets": ["192.0.2.1,192.0.2.2"]}, "targets[0]"),
        (FORCED | {"targets": ["192.0.2.1", TUNNEL]}, "targets[1]"),
    ],
)
async def test_an_invalid_default_changes_nothing(world: World, defaults: dict, path: str) -> None:
    await world.start()
    await after(world, (INGRESSES, ingress()), minutes=0)
    world.cluster_provider("main", "example-com", defaults=defaults)
    assert (await after(world), f"spec.defaults.{path}" in ready(world, "main")["message"]) == (OWN, True)
