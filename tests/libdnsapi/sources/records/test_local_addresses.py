"""What a public Zone gets of a status with a loopback address, a local name or an internal load balancer."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.libdnsapi.sources.kinds.istio.istio_objects import (
    ISTIO_GATEWAYS,
    SELECTOR,
    VIRTUAL_SERVICES,
    istio_gateway,
    virtual_service,
)
from tests.libdnsapi.sources.pipelines.zones import put_zone
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
    values_of,
)

HOST, PUBLIC = "a.example.com", "192.0.2.1"
CLUSTER_IP = "10.96.0.42"
INTERNAL, EXTERNAL = "internal-a-1.eu-west-1.elb.amazonaws.com", "k8s-b-2.eu-west-1.elb.amazonaws.com"
KINDS = ["ingress", "service", "gateway-httproute", "istio-virtualservice"]


def make_world(kind: str, visibility: str = "public") -> World:
    world = World(source=(kind,))
    world.install(ISTIO_GATEWAYS, VIRTUAL_SERVICES, DNS_ENDPOINTS, GATEWAYS, HTTP_ROUTES)
    put_zone(world, f"{visibility}-parent")
    world.cluster_provider("main", f"{visibility}-parent")
    return world


def put(world: World, kind: str, *reported: str, target: str = "") -> None:
    """Put an object for the host. `target` is its annotation, or that of its Gateway."""
    annotations = {f"{PREFIX}target": target} if target else {}
    metadata = {"name": "web", "namespace": "apps", "annotations": annotations}
    entries = [{"ip" if value[-1].isdigit() else "hostname": value} for value in reported]
    balanced: Document = {"metadata": metadata, "status": {"loadBalancer": {"ingress": entries}}}
    if kind == "ingress":
        world.put(INGRESSES, balanced | {"spec": {"rules": [{"host": HOST}]}})
    elif kind == "service":
        annotations[f"{PREFIX}hostname"] = HOST
        world.put(SERVICES, balanced | {"spec": {"type": "LoadBalancer"}})
    elif kind == "gateway-httproute":
        world.put(GATEWAYS, gateway(addresses=reported, annotations=annotations))
        world.put(HTTP_ROUTES, http_route(hosts=(HOST,)))
    else:
        balanced["metadata"] = {"name": "ingressgateway", "namespace": "infra"}
        world.put(SERVICES, balanced | {"spec": {"type": "LoadBalancer", "selector": SELECTOR}})
        serving = istio_gateway(HOST)
        serving["metadata"]["annotations"] = annotations
        world.put(ISTIO_GATEWAYS, serving)
        world.put(VIRTUAL_SERVICES, virtual_service(HOST))


def list_values(world: World) -> list[str]:
    values = []
    for record_set in world.record_sets():
        spec = record_set["spec"]
        alias = spec.get("options", {}).get("alias")
        values += [alias["dnsName"].removesuffix(".")] if alias else values_of(spec)
    return sorted(values)


def list_reasons(world: World) -> set[str]:
    return {reason for _, reason in world.events()} - {"RecordSetCreated"}


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("reported", ["127.0.0.1", "127.8.0.2", "::1", "localhost"])
async def test_a_local_address_is_published_only_when_a_target_names_one(kind: str, reported: str) -> None:
    world = make_world(kind)
    put(world, kind, reported)
    await world.start()
    await world.settle(400)
    assert (list_values(world), list_reasons(world)) == ([], {"LocalAddress"})
    assert reported in world.notes()

    put(world, kind, reported, target="127.0.0.9")
    await world.settle()

    assert list_values(world) == ["127.0.0.9"]
    await world.stop()


@pytest.mark.parametrize(
    ("visibility", "reported", "published"),
    [
        ("private", ["127.0.0.1"], ["127.0.0.1"]),
        ("public", ["127.0.0.1", "::1", PUBLIC], [PUBLIC]),
    ],
)
async def test_a_name_that_works_has_no_warning(visibility: str, reported: list[str], published: list[str]) -> None:
    world = make_world("ingress", visibility)
    put(world, "ingress", *reported)
    await world.start()

    assert (list_values(world), list_reasons(world)) == (published, set())
    await world.stop()


async def test_a_record_keeps_its_address_when_the_status_turns_to_loopback() -> None:
    world = make_world("ingress")
    put(world, "ingress", PUBLIC)
    await world.start()

    put(world, "ingress", "::1")
    await world.settle(900)

    assert (list_values(world), list_reasons(world)) == ([PUBLIC], {"LocalAddress"})
    await world.stop()


async def test_a_published_loopback_address_stays_until_its_record_set_is_deleted() -> None:
    world = make_world("ingress")
    put(world, "ingress", "127.0.0.1", target="127.0.0.1")
    await world.start()
    put(world, "ingress", "127.0.0.1")
    await world.settle(900)
    assert list_values(world) == ["127.0.0.1"]

    await world.delete(RECORD_SETS, "apps", world.record_sets()[0]["metadata"]["name"])
    await world.settle(60)

    assert list_values(world) == []
    await world.stop()


async def test_a_dnsendpoint_may_name_a_loopback_address() -> None:
    world = make_world("crd")
    entry = {"dnsName": HOST, "recordType": "A", "targets": ["127.0.0.1"]}
    world.put(DNS_ENDPOINTS, {"metadata": {"name": "web", "namespace": "apps"}, "spec": {"endpoints": [entry]}})
    await world.start()

    assert list_values(world) == ["127.0.0.1"]
    await world.stop()


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize(("visibility", "used"), [("public", EXTERNAL), ("private", INTERNAL)])
async def test_of_two_host_names_a_public_zone_gets_the_public_one(kind: str, visibility: str, used: str) -> None:
    world = make_world(kind, visibility)
    put(world, kind, INTERNAL, EXTERNAL)
    await world.start()
    assert list_values(world) == [used]
    assert (f"{used} is used. Name the right one in the annotation `target`" in world.notes()) is (used == INTERNAL)
    assert "all objects" not in world.notes()

    put(world, kind, INTERNAL, EXTERNAL, target=INTERNAL)
    await world.settle()

    assert list_values(world) == [INTERNAL]
    await world.stop()


@pytest.mark.parametrize(
    ("visibility", "scopes", "published", "reasons"),
    [
        ("public", {PUBLIC: "External", CLUSTER_IP: "Cluster"}, [PUBLIC], set()),
        ("private", {PUBLIC: "External", CLUSTER_IP: "Cluster"}, [PUBLIC], set()),
        ("public", {PUBLIC: "example.net/VPC", "fd00::42": "Cluster"}, [PUBLIC], set()),
        ("public", {CLUSTER_IP: "Cluster", "fd00::42": "Cluster"}, [], {"LocalAddress"}),
        ("public", {"gw.example.net": "Cluster"}, [], {"LocalAddress"}),
        ("private", {CLUSTER_IP: "Cluster"}, [CLUSTER_IP], set()),
    ],
)
async def test_an_address_of_the_cluster_is_the_last_resort_of_a_private_zone(
    visibility: str, scopes: dict[str, str], published: list[str], reasons: set[str]
) -> None:
    world = make_world("gateway-httproute", visibility)
    addresses = [{"value": value, "routability": scope} for value, scope in scopes.items()]
    world.put(GATEWAYS, gateway() | {"status": {"addresses": addresses}})
    world.put(HTTP_ROUTES, http_route(hosts=(HOST,)))
    await world.start()
    await world.stop()

    assert (list_values(world), list_reasons(world)) == (published, reasons)
    assert ("has `routability: Cluster`" in world.notes()) is bool(reasons)


async def test_a_gateway_with_only_an_address_of_the_cluster_can_name_a_target() -> None:
    world = make_world("gateway-httproute")
    status = {"addresses": [{"value": CLUSTER_IP, "routability": "Cluster"}]}
    world.put(GATEWAYS, gateway(annotations={f"{PREFIX}target": PUBLIC}) | {"status": status})
    world.put(HTTP_ROUTES, http_route(hosts=(HOST,)))
    await world.start()
    await world.stop()

    assert (list_values(world), list_reasons(world)) == ([PUBLIC], set())
