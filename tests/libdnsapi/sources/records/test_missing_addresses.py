"""A protected Zone keeps a record whose object lacks only the address of its load balancer."""

from collections.abc import Callable

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ResourceType
from libdnsapi.api.source_metadata.names import KEPT_WITHOUT_ADDRESS_ANNOTATION
from sources_controller.settings import KNOWN_SOURCES, SourcesSettings
from tests.apiserver.manifests import changed
from tests.libdnsapi.sources.pipelines.deployments import ready
from tests.libdnsapi.sources.records.addresses import (
    ADDRESS,
    CLEARED,
    LIVE,
    NAME,
    PASSIVE,
    ROUTED,
    Put,
    after,
    held,
    ingress,
    named,
)
from tests.sources_controller.records.zones import edit_zone
from tests.sources_controller.world import (
    ENDPOINT_SLICES,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    NODES,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
    load_balancer,
)

ISTIO_GATEWAYS = ResourceType("networking.istio.io", "v1", "Gateway", "gateways")
VIRTUAL_SERVICES = ResourceType("networking.istio.io", "v1", "VirtualService", "virtualservices")
INGRESS_ROUTES = ResourceType("traefik.io", "v1alpha1", "IngressRoute", "ingressroutes")
OPENSHIFT_ROUTES = ResourceType("route.openshift.io", "v1", "Route", "routes")


def router(canonical: str = "router.example.net", admitted: str = "True") -> Document:
    entry = {"host": NAME, "routerName": "default", "routerCanonicalHostname": canonical}
    status = {"ingress": [entry | {"conditions": [{"type": "Admitted", "status": admitted}]}]}
    return named() | {"spec": {"host": NAME}, "status": status}


BALANCER = changed(load_balancer(""), spec__selector={"istio": "in"})
NO_BALANCER = SERVICES, BALANCER | CLEARED
FROM_BALANCER = "services/svc#{{ range .status.loadBalancer.ingress }}{{ .ip }}{{ end }}"
ISTIO = named("gw") | {"spec": {"selector": {"istio": "in"}, "servers": [{"hosts": [NAME]}]}}
ANY_HOST = changed(ISTIO, spec__servers=[{"hosts": ["*"]}])
VIRTUAL = VIRTUAL_SERVICES, named() | {"spec": {"hosts": [NAME], "gateways": ["gw"]}}
TRAEFIK = named(target_from=FROM_BALANCER) | {"spec": {"routes": [{"match": f"Host(`{NAME}`)"}]}}
KINDS: dict[str, tuple[list[Put], Put]] = {
    "Ingress": ([(INGRESSES, ingress())], (INGRESSES, ingress(address=""))),
    "Service": ([(SERVICES, load_balancer(NAME))], (SERVICES, load_balancer(NAME) | CLEARED)),
    "HTTPRoute": (ROUTED, (GATEWAYS, gateway(addresses=()))),
    "Istio Gateway": ([(SERVICES, BALANCER), (ISTIO_GATEWAYS, ISTIO)], NO_BALANCER),
    "VirtualService": ([(SERVICES, BALANCER), (ISTIO_GATEWAYS, ANY_HOST), VIRTUAL], NO_BALANCER),
    "Istio Gateway behind an Ingress": (
        [(INGRESSES, ingress(host="")), (ISTIO_GATEWAYS, ISTIO | named("gw", ingress="web"))],
        (INGRESSES, ingress(host="", address="")),
    ),
    "IngressRoute": ([(SERVICES, BALANCER), (INGRESS_ROUTES, TRAEFIK)], NO_BALANCER),
    "Route without its router's name": ([(OPENSHIFT_ROUTES, router())], (OPENSHIFT_ROUTES, router(""))),
    "Route without a status": ([(OPENSHIFT_ROUTES, router())], (OPENSHIFT_ROUTES, router() | {"status": {}})),
}


async def publish(world: World, *objects: Put, **settings: object) -> dict[str, list[str]]:
    world.settings = SourcesSettings(source=KNOWN_SOURCES, **settings)
    world.install(GATEWAYS, HTTP_ROUTES, ISTIO_GATEWAYS, VIRTUAL_SERVICES, INGRESS_ROUTES, OPENSHIFT_ROUTES)
    edit_zone(world, spec__protection={})
    for one in objects:
        world.put(*one)
    await world.start()
    for one in world.record_sets():
        world.put(RECORD_SETS, one | {"status": LIVE})
    assert world.records()
    return world.records()


def marked(world: World) -> bool:
    return any(KEPT_WITHOUT_ADDRESS_ANNOTATION in one["metadata"]["annotations"] for one in world.record_sets())


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.spec("SRC-EP-057")
async def test_a_record_stays_with_a_warning_until_its_address_is_back(world: World, kind: str) -> None:
    objects, loss = KINDS[kind]
    published = await publish(world, *objects)

    assert await after(world, loss) == published
    assert (held(world), marked(world)) == (1, True)
    assert all(words in ready(world, "main")["message"] for words in (NAME, "somebody else", "delete"))
    assert f"delete RecordSet {world.record_sets()[0]['metadata']['name']}" in world.notes()

    assert await after(world, *objects, minutes=0) == published
    assert (held(world), NAME in ready(world, "main")["message"], marked(world)) == (0, False, False)
    assert world.recordset_writes() == 3  # the creation, the mark and its removal


async def test_an_address_that_is_back_within_the_grace_time_causes_no_write(world: World) -> None:
    await publish(world, (INGRESSES, ingress()))
    await after(world, (INGRESSES, ingress(address="")), minutes=1)
    await after(world, (INGRESSES, ingress()))

    assert world.recordset_writes() == 1


async def test_the_record_and_its_warning_outlast_a_restart(world: World) -> None:
    published = await publish(world, (INGRESSES, ingress()))
    await after(world, (INGRESSES, ingress(address="")))
    await world.stop()
    await world.start()

    for minutes in (0, 6):
        assert await after(world, minutes=minutes) == published
        assert (held(world), NAME in ready(world, "main")["message"]) == (1, True)
        assert (marked(world), world.recordset_writes()) == (True, 2)


@pytest.mark.parametrize("way", ["remove the name", "delete the object", "delete the RecordSet", "unprotect"])
async def test_people_can_end_it(world: World, way: str) -> None:
    await publish(world, (INGRESSES, ingress()))
    assert await after(world, (INGRESSES, ingress(address="")))
    if way == "remove the name":
        world.put(INGRESSES, ingress(address="", host="other.example.com"))
    elif way == "delete the object":
        await world.delete(INGRESSES, "apps", "web")
    elif way == "delete the RecordSet":
        await world.delete(RECORD_SETS, "apps", world.record_sets()[0]["metadata"]["name"])
    else:
        edit_zone(world, spec__protection=None, metadata__generation=2)

    assert (await after(world, minutes=0), held(world), NAME in ready(world, "main")["message"]) == ({}, 0, False)


NODE = {"metadata": {"name": "n"}, "status": {"addresses": [{"type": "ExternalIP", "address": ADDRESS}]}}
PODS = named("svc-1") | {"addressType": "IPv4", "endpoints": [{"addresses": [ADDRESS], "conditions": {"ready": True}}]}
PODS["metadata"]["labels"] = {"kubernetes.io/service-name": "svc"}
OTHER_CAUSES: dict[str, tuple[list[Put], Put]] = {
    "nodes": (
        [(NODES, NODE), (SERVICES, changed(load_balancer(NAME), spec__type="NodePort"))],
        (NODES, NODE | {"status": {}}),
    ),
    "pods": (
        [(ENDPOINT_SLICES, PODS), (SERVICES, load_balancer(NAME) | {"spec": {"clusterIP": "None"}})],
        (ENDPOINT_SLICES, PODS | {"endpoints": []}),
    ),
    "detached route": (ROUTED, (HTTP_ROUTES, http_route(hosts=(NAME,), accepted="False"))),
    "refused Route": ([(OPENSHIFT_ROUTES, router())], (OPENSHIFT_ROUTES, router(admitted="False"))),
    "no load balancer": (KINDS["IngressRoute"][0], (SERVICES, changed(BALANCER | CLEARED, spec__type="ClusterIP"))),
}


@pytest.mark.parametrize("cause", OTHER_CAUSES)
async def test_other_causes_end_with_the_grace_time(world: World, cause: str) -> None:
    objects, loss = OTHER_CAUSES[cause]
    published = await publish(world, *objects)
    assert [await after(world, loss, minutes=4), await after(world, minutes=1)] == [published, {}]


async def test_a_grace_time_that_was_set_ends_even_if_it_equals_the_default(world: World) -> None:
    await publish(world, (INGRESSES, ingress()), gateway_address_grace="5m")
    assert await after(world, (INGRESSES, ingress(address=""))) == {}


async def test_a_filter_gets_a_grace_time_of_its_own(world: World) -> None:
    published = await publish(world, (INGRESSES, ingress()))
    await after(world, (INGRESSES, ingress(address="")))
    world.cluster_provider("main", "example-com", labelFilter="typo")
    assert [await after(world, minutes=4), await after(world, minutes=1)] == [published, {}]


async def test_an_address_goes_while_another_object_answers_for_the_name(world: World) -> None:
    await publish(world, (INGRESSES, ingress()), (INGRESSES, ingress("other", "192.0.2.8")))
    assert await after(world, (INGRESSES, ingress(address=""))) == {"apps/www A": ["192.0.2.8"]}
    assert await after(world, (INGRESSES, ingress("other", ""))) == {"apps/www A": ["192.0.2.8"]}


def weighted(name: str, address: str = ADDRESS) -> Put:
    return INGRESSES, ingress(name, address, set_identifier=name, aws_weight="1")


def located(name: str, address: str = ADDRESS) -> Put:
    country = {"a": "DE", "b": "*"}[name]
    return INGRESSES, ingress(name, address, set_identifier=name, aws_geolocation_country_code=country)


def members(world: World) -> str:
    return "".join(sorted(one["spec"]["setIdentifier"] for one in world.record_sets()))


@pytest.mark.parametrize(
    ("member", "lost", "left"),
    [(weighted, "a", "b"), (weighted, "ab", "ab"), (located, "a", "b"), (located, "b", "ab")],
)
async def test_a_member_goes_only_if_its_group_answers_its_clients(
    world: World, member: Callable[..., Put], lost: str, left: str
) -> None:
    world.cluster_provider("main", "example-com")
    await publish(world, member("a"), member("b"))
    await after(world, *(member(name, "") for name in lost))
    assert members(world) == left


@pytest.mark.parametrize("status", [LIVE, PASSIVE])
async def test_a_member_that_a_person_wrote_answers_once_it_is_live(world: World, status: Document) -> None:
    world.cluster_provider("main", "example-com")
    await publish(world, weighted("a"))
    by_hand = named("by-hand") | {"spec": world.record_sets()[0]["spec"] | {"setIdentifier": "h"}}
    await after(world, weighted("a", ""), (RECORD_SETS, by_hand))
    assert members(world) == "ah"
    await after(world, (RECORD_SETS, by_hand | {"status": status}), minutes=0)
    assert members(world) == "h"
