"""Pipelines that publish what they select: Gateways, classes of Ingresses, networks of addresses."""

from typing import Any

import pytest
from pydantic import ValidationError

from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS, ClusterDNSProvider
from libdnsapi.api.meta import ObjectKey
from tests.sources_controller.services import named, service
from tests.sources_controller.world import (
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
)

INSIDE, OUTSIDE = "10.0.0.1", "198.51.100.1"


def horizon(name: str, address: str) -> Document:
    made = gateway(name, addresses=(address,))
    made["metadata"]["labels"] = {"horizon": name}
    made["spec"]["gatewayClassName"] = name
    return made


def at_both(**annotations: str) -> Document:
    made = http_route(hosts=("app.example.com",), gateway="internal", annotations=annotations)
    other = http_route(gateway="external")
    made["spec"]["parentRefs"] += other["spec"]["parentRefs"]
    made["status"]["parents"] += other["status"]["parents"]
    return made


def zones(world: World) -> dict[str, list[str]]:
    return {one["spec"]["zoneRef"]["name"]: one["spec"]["a"]["addresses"] for one in world.record_sets()}


async def pipelines(world: World, inside: dict[str, Any], outside: dict[str, Any]) -> None:
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    for name, spec in (("inside", inside), ("outside", outside)):
        world.zone("example.com", name)
        world.cluster_provider(name, name, **spec)


SELECTIONS: list[tuple[dict[str, Any], dict[str, Any]]] = [
    (
        {"gateways": {"selector": {"matchLabels": {"horizon": "internal"}}}},
        {"gateways": {"selector": {"matchLabels": {"horizon": "external"}}}},
    ),
    ({"gateways": {"classNames": ["internal"]}}, {"gateways": {"classNames": ["external", "other"]}}),
    (
        {"gateways": {"refs": [{"namespace": "infra", "name": "internal"}]}},
        {"gateways": {"refs": [{"namespace": "infra", "name": "external"}]}},
    ),
    ({"targetNetFilter": {"include": ["10.0.0.0/8"]}}, {"targetNetFilter": {"exclude": ["10.0.0.0/8"]}}),
]


@pytest.mark.parametrize("annotations", [{}, {"cluster-provider": "outside,inside"}])
@pytest.mark.parametrize(("inside", "outside"), SELECTIONS, ids=["selector", "classNames", "refs", "networks"])
@pytest.mark.spec("ROUTE-GO-026")
async def test_one_route_at_two_gateways_has_in_each_zone_the_address_that_its_pipeline_selects(
    world: World, inside: dict[str, Any], outside: dict[str, Any], annotations: dict[str, str]
) -> None:
    await pipelines(world, inside, outside)
    world.put(GATEWAYS, horizon("internal", INSIDE))
    world.put(GATEWAYS, horizon("external", OUTSIDE))
    world.put(HTTP_ROUTES, at_both(**annotations))
    await world.start()

    assert zones(world) == {"inside": [INSIDE], "outside": [OUTSIDE]}
    assert {reason for _, reason in world.events()} == {"RecordSetCreated"}

    world.put(GATEWAYS, horizon("internal", "10.0.0.2"))
    await world.settle()
    assert zones(world) == {"inside": ["10.0.0.2"], "outside": [OUTSIDE]}


@pytest.mark.spec("ROUTE-GO-026")
async def test_an_ingress_goes_where_its_class_is_named(world: World) -> None:
    await pipelines(world, {"ingressClassNames": ["private"]}, {"ingressClassNames": ["public", "legacy"]})
    status = {"loadBalancer": {"ingress": [{"ip": OUTSIDE}]}}
    classes = {"a": {"ingressClassName": "private"}, "b": {"ingressClassName": "public"}, "c": {}}
    for name, spec in classes.items():
        old = {"kubernetes.io/ingress.class": "legacy"} if name == "c" else {}
        meta = {"name": name, "namespace": "apps", "annotations": old}
        world.put(
            INGRESSES,
            {"metadata": meta, "spec": {**spec, "rules": [{"host": f"{name}.example.com"}]}, "status": status},
        )
    await world.start()

    assert {one["spec"]["name"]: one["spec"]["zoneRef"]["name"] for one in world.record_sets()} == {
        "a": "inside",
        "b": "outside",
        "c": "outside",
    }


@pytest.mark.spec("ROUTE-GO-026")
async def test_pipelines_that_take_the_same_address_still_compete(world: World) -> None:
    """What they select overlaps, so that nobody can tell which of them is meant."""
    await pipelines(world, {}, {"targetNetFilter": {"exclude": ["10.0.0.0/8"]}})
    world.put(SERVICES, service(named(), {"ip": OUTSIDE}))
    await world.start()

    assert world.records() == {}
    assert ("Service/svc", "AmbiguousPipeline") in world.events()


@pytest.mark.spec("ROUTE-GO-026")
async def test_a_route_that_no_pipeline_selects_says_so(world: World) -> None:
    await pipelines(world, {"gateways": {"classNames": ["internal"]}}, {"gateways": {"classNames": ["external"]}})
    world.put(GATEWAYS, gateway())
    world.put(HTTP_ROUTES, http_route(hosts=("app.example.com",)))
    await world.start()
    await world.settle(20)

    assert world.records() == {}
    assert ("HTTPRoute/web", "NotSelected") in world.events()


@pytest.mark.parametrize(
    ("spec", "told"),
    [
        ({"gateways": {"classNames": ["intrenal"]}}, "spec.gateways matches no existing Gateway"),
        ({"ingressClassNames": ["ngnix"]}, "spec.ingressClassNames matches no existing Ingress"),
    ],
)
@pytest.mark.spec("ROUTE-ST-021")
async def test_a_selection_that_matches_nothing_says_so_in_the_pipelines_status(
    world: World, spec: dict[str, Any], told: str
) -> None:
    world.cluster_provider("main", "example-com", **spec)
    world.put(GATEWAYS, horizon("internal", INSIDE))
    await world.start()
    await world.settle(10)
    assert told in message(world)

    world.put(GATEWAYS, horizon("intrenal", INSIDE))
    world.put(INGRESSES, {"metadata": {"name": "i", "namespace": "apps"}, "spec": {"ingressClassName": "ngnix"}})
    await world.settle(10)
    assert told not in message(world)


@pytest.mark.spec("ROUTE-ST-021")
async def test_networks_that_hold_no_address_of_any_source_say_so_in_the_pipelines_status(world: World) -> None:
    told = "spec.targetNetFilter admits no address of any source"
    world.cluster_provider("main", "example-com", targetNetFilter={"include": ["10.0.0.0/8"]})
    world.put(SERVICES, service(named(), {"ip": OUTSIDE}))
    await world.start()
    await world.settle(10)
    assert told in message(world)

    world.put(SERVICES, service(named(), {"ip": OUTSIDE}, {"ip": INSIDE}))
    await world.settle(10)
    assert told not in message(world)

    world.cluster_provider("main", "example-com", targetNetFilter={"exclude": ["10.0.0.0/8", "198.51.100.0/24"]})
    await world.settle(10)
    assert told in message(world)

    world.put(SERVICES, service(named(), {"ip": "192.0.2.7"}))
    await world.settle(10)
    assert told not in message(world)


@pytest.mark.spec("ROUTE-ST-021")
async def test_networks_of_a_namespaces_pipeline_choose_among_its_own_addresses(world: World) -> None:
    """What others have is nothing to it; and exclusions are no mistake before there is an address."""
    world.provider("dns", "own", "example-com", targetNetFilter={"include": ["192.0.2.0/24"]})
    world.provider("dns", "open", "example-com", targetNetFilter={"exclude": ["10.0.0.0/8"]})
    world.put(SERVICES, service(named()))
    await world.start()
    await world.settle(10)

    messages = {}
    for name in ("own", "open"):
        found = world.api.read(DNS_PROVIDERS, ObjectKey("dns", name))
        assert found is not None
        messages[name] = found["status"]["conditions"][0]["message"]
    assert "spec.targetNetFilter admits no address of any source" in messages["own"]
    assert "admits no address" not in messages["open"]


def message(world: World) -> str:
    found = world.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main"))
    assert found is not None
    return str(found["status"]["conditions"][0]["message"])


@pytest.mark.spec("ROUTE-GO-026")
async def test_a_mistyped_selection_keeps_what_is_live_for_the_grace_time(world: World) -> None:
    world.cluster_provider("main", "example-com", gateways={"classNames": ["internal"]})
    world.put(GATEWAYS, horizon("internal", INSIDE))
    world.put(HTTP_ROUTES, http_route(hosts=("app.example.com",), gateway="internal"))
    await world.start()
    assert world.records() == {"apps/app A": [INSIDE]}

    world.cluster_provider("main", "example-com", gateways={"classNames": ["intrenal"]})
    await world.settle(60)
    assert world.records() == {"apps/app A": [INSIDE]}

    await world.settle(400)
    assert world.records() == {}


@pytest.mark.parametrize("network", ["10.0.0.1/8", "10.0.0", "lan", "10.0.0.0/33"])
@pytest.mark.spec("ROUTE-GO-026")
def test_a_network_is_written_as_external_dns_takes_it(network: str) -> None:
    spec = {"type": "dns-api", "zones": {"selector": {}}, "targetNetFilter": {"include": [network]}}
    with pytest.raises(ValidationError):
        ClusterDNSProvider.model_validate({"metadata": {"name": "x"}, "spec": spec})
