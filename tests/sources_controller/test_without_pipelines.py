"""The sources run by default, also where another tool publishes all names. There they disturb nobody."""

from collections.abc import AsyncIterator

import pytest

from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.runtime.events import EVENTS
from sources_controller.faults import LONG_PATIENCE
from tests.sources_controller.world import (
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
    load_balancer,
)

PATIENCE_SECONDS = LONG_PATIENCE.total_seconds() + 120


def ingress(name: str, domain: str = "example.com", *, has_address: bool = True, **annotations: str) -> Document:
    prefixed = {PREFIX + key.replace("_", "-"): value for key, value in annotations.items()}
    return {
        "metadata": {"name": name, "namespace": "apps", "annotations": prefixed},
        "spec": {"rules": [{"host": f"{name}.{domain}"}]},
        "status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.1"}] if has_address else []}},
    }


@pytest.fixture
async def world() -> AsyncIterator[World]:
    """A Zone without a pipeline, and objects with all kinds of faults."""
    world = World(source=["ingress", "service", "gateway-httproute"])
    world.install(GATEWAYS, HTTP_ROUTES)
    world.zone("example.com")
    for stored in (
        ingress("plain"),
        ingress("annotated", hostname="other.example.com"),
        ingress("foreign", "example.org", hostname="other.example.org"),
        ingress("named", provider="cloudflare"),
        ingress("bad-ttl", ttl="soon"),
        ingress("bad-target", target="not a target"),
        ingress("waiting", has_address=False),
    ):
        world.put(INGRESSES, stored)
    world.put(SERVICES, load_balancer("mqtt.example.com"))
    world.put(GATEWAYS, gateway(annotations={PREFIX + "hostname": "edge.example.com"}))
    world.put(HTTP_ROUTES, http_route("refused", hosts=("refused.example.com",), accepted="False"))
    await world.start()
    yield world
    await world.stop()


def list_warnings(world: World) -> set[tuple[str, str]]:
    events = [world.api.read(EVENTS, key) for key in world.api.keys(EVENTS)]
    return {(event["regarding"]["name"], event["reason"]) for event in events if event["type"] == "Warning"}


async def test_nothing_is_published_held_or_warned_of(world: World) -> None:
    await world.settle(PATIENCE_SECONDS)

    assert (world.record_sets(), list_warnings(world)) == ([], set())
    assert world.manager.metrics.registry.get_sample_value("dnsapi_sources_held") == 0


async def test_only_names_in_a_zone_are_told_that_a_pipeline_is_missing(world: World) -> None:
    await world.settle(15)

    told = {name for name, reason in world.events() if reason == "NoPipeline"}
    assert {"Ingress/plain", "Ingress/annotated", "Service/svc"} <= told
    assert "Ingress/foreign" not in told


async def test_the_warnings_come_with_the_first_pipeline(world: World) -> None:
    await world.settle(30)

    world.cluster_provider("main", "example-com")
    await world.settle(120)

    assert list_warnings(world) >= {
        ("bad-ttl", "InvalidTTL"),
        ("named", "PipelineNotFound"),
        ("gw", "AnnotationNotSupported"),
    }


async def test_an_object_with_a_record_is_warned_that_the_last_pipeline_is_gone(world: World) -> None:
    world.cluster_provider("main", "example-com")
    await world.settle(15)

    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    await world.settle(PATIENCE_SECONDS)

    assert "plain" in {name for name, _ in list_warnings(world)}
