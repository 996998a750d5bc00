"""Rules of ExternalDNS that every pipeline follows, and the options of `spec.compatibility`."""

import re

import pytest

from libdnsapi.api.meta import ResourceType
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from tests.libdnsapi.sources.objects.compatibility import CLOUDFRONT, OLDER, node
from tests.sources_controller.services import ELB, endpoint, named, service
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAYS,
    HTTP_ROUTES,
    NODES,
    PREFIX,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
)


@pytest.mark.parametrize(
    ("name", "type_", "target"),
    [
        ("_acme-challenge_ab12", "CNAME", "ab12.authorize.example.net"),
        ("_a", "A", "192.0.2.1"),
        ("a_b", "AAAA", "2001:db8::1"),
        ("a-_._.b", "TXT", "text"),
        ("*.a_b", "A", "192.0.2.1"),
        ("_acme-challenge", "NS", "ns.example.net"),
        ("a", "CNAME", "s1_x._domainkey.example.net"),
        ("a", "MX", "10 _dc-mx.example.net"),
        ("0/26", "NS", "ns.example.net"),
        ("1", "CNAME", "1.0/26.2.0.192.in-addr.arpa"),
    ],
)
async def test_every_name_of_a_record_set_is_published(world: World, name: str, type_: str, target: str) -> None:
    domain = "2.0.192.in-addr.arpa" if "/" in name + target else "example.com"
    world.zone(domain, "example-com")
    world.install(DNS_ENDPOINTS)
    world.put(DNS_ENDPOINTS, endpoint(type_, target, dnsName=f"{name}.{domain}"))
    await world.start()
    assert list(world.records()) == [f"apps/{name} {type_}"]
    assert re.fullmatch(r"[a-z0-9]+((-+|\.)[a-z0-9]+)*", world.record_sets()[0]["metadata"]["name"])


async def test_properties_with_the_newer_prefix_win(world: World) -> None:
    properties = {
        PREFIX + "cloudflare-proxied": "false",
        PREFIX + "cloudflare-record-comment": "game",
        PREFIX + "cloudflare-tags": "a:b",
        OLDER + "cloudflare-proxied": "true",
    }
    world.zone("example.com", provider=CLOUDFLARE_PROVIDER)
    world.install(DNS_ENDPOINTS)
    listed = [{"name": name, "value": value} for name, value in properties.items()]
    world.put(DNS_ENDPOINTS, endpoint("A", "192.0.2.1", providerSpecific=listed))
    await world.start()
    assert world.record_sets()[0]["spec"]["options"] == {"comment": "game", "tags": ["a:b"]}


async def test_failover_with_cloudfront_gets_its_primary(world: World) -> None:
    world.cluster_provider("main", "example-com")
    for role, target in (("primary", CLOUDFRONT), ("secondary", ELB)):
        member = service(named(set_identifier=role, aws_failover=role, target=target))
        world.put(SERVICES, member | {"metadata": member["metadata"] | {"name": role}})
    await world.start()
    options = [one["spec"]["options"] for one in world.record_sets()]
    assert sorted((one["failover"], one["alias"]["evaluateTargetHealth"]) for one in options) == [
        ("Primary", False),
        ("Secondary", True),
    ]


async def test_an_alias_moves_to_a_name_with_an_underscore(world: World) -> None:
    world.put(SERVICES, service(named(target=ELB)))
    await world.start()
    world.put(SERVICES, service(named(target="_b.example.com", alias_hosted_zone_id="Z2FDTNDATAQYW3")))
    await world.settle()
    assert world.records() == {"apps/a A": ["alias _b.example.com."]}


@pytest.mark.parametrize(
    ("compatibility", "addresses"),
    [
        (None, ["192.0.2.1"]),
        ({"level": 1}, ["192.0.2.1"]),
        ({"exposeInternalIPv6": True}, ["192.0.2.1", "fd00::1"]),
        ({"excludeUnschedulable": False}, ["192.0.2.1", "192.0.2.2"]),
        (
            {"excludeUnschedulable": False, "exposeInternalIPv6": True},
            ["192.0.2.1", "192.0.2.2", "fd00::1", "fd00::2"],
        ),
    ],
)
async def test_the_pipeline_chooses_the_addresses_of_nodes(
    world: World, compatibility: Document | None, addresses: list[str]
) -> None:
    world.cluster_provider("main", "example-com", compatibility=compatibility)
    world.put(NODES, node("one", "10.0.0.1", "fd00::1", external="192.0.2.1"))
    world.put(NODES, node("two", "10.0.0.2", "fd00::2", external="192.0.2.2", cordoned=True))
    world.put(SERVICES, service(named(), spec={"type": "NodePort"}))
    await world.start()

    assert sorted(one for some in world.records().values() for one in some) == addresses


@pytest.mark.parametrize(
    ("gateways", "count"),
    [
        ({"refs": [{"name": "gw"}]}, 1),
        ({"refs": [{"name": "other"}]}, 0),
        ({"namespaces": ["infra"]}, 1),
        ({"refs": [{"name": "gw"}], "namespaces": ["apps"]}, 1),
        ({"refs": [{"name": "gw"}], "namespaces": ["apps"], "matchAll": True}, 0),
        ({"refs": [{"name": "gw"}], "namespaces": ["infra"], "selector": {}, "matchAll": True}, 1),
    ],
)
async def test_gateways_are_selected_like_the_flags_of_external_dns(
    world: World, gateways: Document, count: int
) -> None:
    world.cluster_provider("main", "example-com", gateways=gateways)
    world.put(GATEWAYS, gateway())
    world.put(HTTP_ROUTES, http_route(hosts=("a.example.com",)))
    await world.start()

    assert len(world.records()) == count


async def test_a_short_boolean_switches_the_proxy(world: World) -> None:
    world.zone("example.com", provider=CLOUDFLARE_PROVIDER)
    world.install(DNS_ENDPOINTS)
    world.put(
        DNS_ENDPOINTS,
        endpoint("A", "192.0.2.1", providerSpecific=[{"name": OLDER + "cloudflare-proxied", "value": "T"}]),
    )
    world.put(SERVICES, service(named(hostname="b.example.com", cloudflare_proxied="1")))
    await world.start()
    assert [one["spec"]["options"]["proxied"] for one in world.record_sets()] == [True, True]


async def test_a_tcp_route_at_a_tls_listener_is_published(world: World) -> None:
    routes = ResourceType(GATEWAYS.group, "v1alpha2", "TCPRoute", "tcproutes")
    world.install(routes)
    world.put(GATEWAYS, gateway(listeners=[gateway()["spec"]["listeners"][0] | {"protocol": "TLS"}]))
    world.put(routes, http_route(annotations=named()))
    await world.start()
    assert world.records() == {"apps/a A": ["192.0.2.1"]}


async def test_two_pipelines_publish_one_name_each_with_its_own_nodes(world: World) -> None:
    world.zone("example.com", "second")
    world.cluster_provider("new", "second", compatibility={"excludeUnschedulable": False})
    world.put(NODES, node("one", external="192.0.2.1"))
    world.put(NODES, node("two", external="192.0.2.2", cordoned=True))
    world.put(SERVICES, service(named(cluster_provider="main,new"), spec={"type": "NodePort"}))
    await world.start()

    specs = [record_set["spec"] for record_set in world.record_sets()]
    assert {spec["zoneRef"]["name"]: spec["a"]["addresses"] for spec in specs} == {
        "example-com": ["192.0.2.1"],
        "second": ["192.0.2.1", "192.0.2.2"],
    }
