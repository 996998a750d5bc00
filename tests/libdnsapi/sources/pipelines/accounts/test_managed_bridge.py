"""Pipelines of the type webhook."""

from typing import Any

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.providers.bridge.identity import BRIDGE_IDENTITIES
from tests.libdnsapi.sources.pipelines.accounts.managed import specs
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, World, gateway, http_route

CONFIG = {"webhook-instance": "unifi", "webhook-zones": "Foo.example.org.=_dnsapi/txt,\n b.test=@/A"}


@pytest.fixture
async def started(world: World) -> World:
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    world.put(GATEWAYS, gateway())
    world.put(HTTP_ROUTES, http_route(hosts=("www.foo.example.org",)))
    await world.start()
    return world


async def apply(world: World, **spec: object) -> None:
    world.put(DNS_PROVIDERS, {"metadata": {"namespace": "apps", "name": "foo"}, "spec": {"type": "webhook", **spec}})
    await world.settle()


async def judge(world: World, status: str) -> None:
    """Answer as the instance does."""
    (key,) = world.api.keys(BRIDGE_IDENTITIES)
    condition = {"type": "Accepted", "status": status, "reason": "Judged", "message": "by the instance"}
    conditions = [{**condition, "lastTransitionTime": "2026-01-01T00:00:00Z"}]
    world.put(BRIDGE_IDENTITIES, {**world.api.read(BRIDGE_IDENTITIES, key), "status": {"conditions": conditions}})
    await world.settle()


def message(world: World) -> str:
    status: Any = world.api.read(DNS_PROVIDERS, ObjectKey("apps", "foo"))["status"]
    return str(status["conditions"][0]["message"])


async def test_the_named_zones_are_published_into_once_the_instance_accepts_them(started: World) -> None:
    await apply(started, config={**CONFIG, "webhook-types": "A, MX", "webhook-txt": "Bare"})
    await judge(started, "True")

    zones = [
        {"domain": "foo.example.org", "witness": {"name": "_dnsapi", "type": "TXT"}},
        {"domain": "b.test", "witness": {"name": "@", "type": "A"}},
    ]
    assert specs(started, BRIDGE_IDENTITIES) == [
        {"instance": "unifi", "zones": zones, "types": ["A", "MX"], "txt": "Bare"}
    ]
    assert [one["controllerName"] for one in specs(started, ZONE_CLASSES)] == ["bridge.dns.appthrust.io/unifi"]
    assert {one["domainName"] for one in specs(started, ZONES)} == {"foo.example.org", "b.test"}
    assert started.records() == {"apps/www A": ["192.0.2.1"]}


@pytest.mark.parametrize(
    ("status", "words"),
    [("", "bridge.instances.unifi.identityNamespaces must list apps"), ("False", "by the instance")],
)
async def test_a_namespace_that_the_instance_does_not_serve_gets_no_zone(
    started: World, status: str, words: str
) -> None:
    await apply(started, config=CONFIG)
    if status:
        await judge(started, status)

    assert [key.namespace for key in started.api.keys(BRIDGE_IDENTITIES)] == ["apps"]
    assert (specs(started, ZONES), started.records(), words in message(started)) == ([], {}, True)


@pytest.mark.parametrize("zones", ["b.test=@/A", "foo.example.org", CONFIG["webhook-zones"]])
async def test_records_stay_when_their_zone_is_no_longer_named_or_accepted(started: World, zones: str) -> None:
    await apply(started, config=CONFIG)
    await judge(started, "True")
    await apply(started, config={**CONFIG, "webhook-zones": zones})
    await judge(started, "False")
    await started.settle(700)

    assert started.records() == {"apps/www A": ["192.0.2.1"]}


async def test_an_existing_zone_is_public_without_data_from_its_provider(started: World) -> None:
    provider = {"name": "bridge.dns.appthrust.io", "version": "v1alpha1"}
    spec = {"domainName": "foo.example.org", "zoneClassRef": {"name": "unifi"}, "provider": provider}
    started.put(ZONES, {"metadata": {"namespace": "apps", "name": "home"}, "spec": spec})
    await apply(started, zones={"selector": {}})

    assert (started.records(), specs(started, BRIDGE_IDENTITIES)) == ({"apps/www A": ["192.0.2.1"]}, [])
