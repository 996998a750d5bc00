"""Ingresses and Gateways as teams write them, beside mail records, certificates and Zones without a pipeline."""

from collections.abc import AsyncIterator

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from tests.sources_controller.one_name import OneName
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    Document,
    World,
    gateway,
    http_route,
)

TUNNEL = "0a1b.cfargotunnel.com"
MAIL = {"MX": "10 mx.mail.example", "TXT": "v=spf1 -all"}


@pytest.fixture
async def world() -> AsyncIterator[World]:
    world = World(source=["ingress", "crd", "gateway-httproute"])
    world.install(DNS_ENDPOINTS, GATEWAYS, HTTP_ROUTES)
    world.zone("example.com")
    await world.start()
    yield world
    await world.stop()


def ingress(host: str, target: str, *, tls: str = "") -> Document:
    address = {"ip" if target[-1].isdigit() else "hostname": target}
    return {
        "metadata": {"name": "web", "namespace": "apps"},
        "spec": {"rules": [{"host": host}], "tls": [{"hosts": [tls]}] if tls else []},
        "status": {"loadBalancer": {"ingress": [address]}},
    }


def entries(host: str, values: dict[str, str]) -> Document:
    listed = [{"dnsName": host, "recordType": type_, "targets": [value]} for type_, value in values.items()]
    return {"metadata": {"name": "more", "namespace": "apps"}, "spec": {"endpoints": listed}}


def add_pipeline(world: World) -> None:
    world.cluster_provider("main", "example-com")


def list_types(world: World) -> list[str]:
    return sorted(record_set["spec"]["type"] for record_set in world.record_sets())


async def test_an_address_stays_until_its_host_name_can_be_published(world: World) -> None:
    name = OneName(world)
    add_pipeline(world)
    world.put(INGRESSES, ingress("docs.example.com", "192.0.2.40"))
    world.put(DNS_ENDPOINTS, entries("docs.example.com", {"TXT": "verify=1"}))
    await name.run()

    world.put(INGRESSES, ingress("docs.example.com", "lb.cloud.example"))
    await name.run()
    assert name.answers == {"A": ["192.0.2.40"], "TXT": ["verify=1"]}
    assert ("Ingress/web", "RecordTypesConflict") in world.events()
    assert "Remove those records" in world.notes()

    await world.delete(DNS_ENDPOINTS, "apps", "more")
    await name.run()
    assert (name.answers, name.gaps) == ({"CNAME": ["lb.cloud.example"]}, 0)


async def test_an_ipv4_address_stays_while_the_zone_refuses_its_ipv6_replacement(world: World) -> None:
    name = OneName(world, refused={"AAAA"})
    add_pipeline(world)
    for address in ("192.0.2.40", "2001:db8::40"):
        world.put(INGRESSES, ingress("docs.example.com", address))
        await name.run()
    assert name.answers == {"A": ["192.0.2.40"]}

    name.refused = set()
    await name.run()
    assert (name.answers, name.gaps) == ({"AAAA": ["2001:db8::40"]}, 0)


@pytest.mark.parametrize("is_mail_first", [True, False])
async def test_at_cloudflare_an_apex_is_published_beside_its_mail(world: World, *, is_mail_first: bool) -> None:
    world.zone("example.com", provider=CLOUDFLARE_PROVIDER)
    add_pipeline(world)
    objects = [(INGRESSES, ingress("example.com", TUNNEL)), (DNS_ENDPOINTS, entries("example.com", MAIL))]
    for kind, document in reversed(objects) if is_mail_first else objects:
        world.put(kind, document)
        await world.settle()
    assert list_types(world) == ["CNAME", "MX", "TXT"]


@pytest.mark.parametrize(("proxied", "types"), [("true", ["CNAME", "TXT"]), ("false", ["A", "TXT"])])
async def test_below_the_apex_only_a_proxied_cname_joins_a_text(world: World, proxied: str, types: list[str]) -> None:
    world.zone("example.com", provider=CLOUDFLARE_PROVIDER)
    world.cluster_provider("main", "example-com", config={"cloudflare-proxied": proxied})
    world.put(DNS_ENDPOINTS, entries("docs.example.com", {"TXT": "verify=1"}))
    for target in ("192.0.2.40", "cdn.example.net"):
        world.put(INGRESSES, ingress("docs.example.com", target))
        await world.settle()

    assert list_types(world) == types


async def test_only_a_rule_starts_a_wildcard(world: World) -> None:
    add_pipeline(world)
    world.put(INGRESSES, ingress("blog.example.com", "192.0.2.40", tls="*.example.com"))
    await world.settle(11)
    assert list(world.records()) == ["apps/blog A"]
    assert world.events() == [("Ingress/web", "RecordSetCreated")]

    world.put(INGRESSES, ingress("*.example.com", "192.0.2.40", tls="*.example.com"))
    await world.settle()
    assert list(world.records()) == ["apps/* A"]


async def test_a_published_wildcard_of_a_certificate_follows_its_ingress(world: World) -> None:
    add_pipeline(world)
    world.put(INGRESSES, ingress("*.example.com", "192.0.2.40"))
    await world.settle()

    world.put(INGRESSES, ingress("blog.example.com", "lb.cloud.example", tls="*.example.com"))
    await world.settle()

    assert world.records() == {"apps/* CNAME": ["lb.cloud.example"], "apps/blog CNAME": ["lb.cloud.example"]}


async def test_a_refused_wildcard_ends_once_only_the_certificate_has_it(world: World) -> None:
    add_pipeline(world)
    world.put(INGRESSES, ingress("*.example.com", "192.0.2.40"))
    await OneName(world, refused={"A"}).run()
    assert list(world.records()) == ["apps/* A"]

    world.put(INGRESSES, ingress("elsewhere.example.net", "192.0.2.40", tls="*.example.com"))
    await world.settle()

    assert world.api.keys(RECORD_SETS) == []


@pytest.mark.parametrize("has_other_pipeline", [False, True])
async def test_a_name_in_a_zone_without_a_pipeline_gets_an_event(world: World, *, has_other_pipeline: bool) -> None:
    if has_other_pipeline:
        add_pipeline(world)
    world.put(INGRESSES, ingress("web.example.org", "192.0.2.40"))
    await world.settle(11)
    assert world.events() == []

    world.zone("example.org")
    await world.settle(15)

    assert world.events() == [("Ingress/web", "NoPipeline")]
    assert "kubectl dns init prints it" in world.notes()


@pytest.mark.parametrize(("route_host", "is_reported"), [("other.example.com", True), ("edge.example.com", False)])
async def test_a_gateway_is_told_that_its_hostname_publishes_nothing(
    world: World, route_host: str, *, is_reported: bool
) -> None:
    add_pipeline(world)
    world.put(GATEWAYS, gateway(annotations={PREFIX + "hostname": "edge.example.com"}))
    world.put(HTTP_ROUTES, http_route(hosts=(route_host,)))

    await world.settle(15)

    assert (("Gateway/gw", "AnnotationNotSupported") in world.events()) is is_reported


@pytest.mark.parametrize(("deleted", "is_reported"), [(["apps"], False), (["apps", "default"], True)])
async def test_a_gateways_hostname_is_requested_until_the_last_namespace_gives_it_up(
    world: World, deleted: list[str], *, is_reported: bool
) -> None:
    add_pipeline(world)
    for namespace in ("apps", "default"):
        world.put(HTTP_ROUTES, http_route(namespace=namespace, hosts=("edge.example.com",)))
    world.put(GATEWAYS, gateway())
    await world.settle()
    for namespace in deleted:
        await world.delete(HTTP_ROUTES, namespace, "web")

    world.put(GATEWAYS, gateway(annotations={PREFIX + "hostname": "edge.example.com"}))
    await world.settle(15)

    assert (("Gateway/gw", "AnnotationNotSupported") in world.events()) is is_reported
