"""Which records of the sources go through Cloudflare's proxy."""

from collections.abc import AsyncIterator

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ResourceType
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from tests.libdnsapi.sources.pipelines.deployments import warnings
from tests.libdnsapi.sources.records.addresses import Put, after, ingress
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAY_GROUP,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    SERVICES,
    World,
    gateway,
    http_route,
    load_balancer,
)

HOST, DKIM, TUNNEL = "www.example.com", "s1._domainkey.example.com", "0a1b.cfargotunnel.com"
OLDER = "external-dns.alpha.kubernetes.io/"
TCP_ROUTES = ResourceType(GATEWAY_GROUP, HTTP_ROUTES.version, "TCPRoute", "tcproutes")
KEPT = "sources.dns.appthrust.io/kept-proxy"


@pytest.fixture
async def world() -> AsyncIterator[World]:
    world = World(source=["ingress", "service", "crd", "gateway-httproute", "gateway-tcproute"])
    world.install(DNS_ENDPOINTS, GATEWAYS, HTTP_ROUTES, TCP_ROUTES)
    world.zone("example.com", provider=CLOUDFLARE_PROVIDER)
    await world.start()
    yield world
    await world.stop()


def set_default(world: World, default: str) -> None:
    world.cluster_provider("main", "example-com", config={"cloudflare-proxied": default} if default else {})


def web(**annotations: str) -> list[Put]:
    return [(INGRESSES, ingress(**annotations))]


def service(*ports: str, proxied: str = "") -> list[Put]:
    made = load_balancer(HOST)
    made["spec"]["ports"] = [{"port": int(port[:-4]), "protocol": port[-3:], "name": "x"} for port in ports]
    made["metadata"]["annotations"][f"{PREFIX}cloudflare-proxied"] = proxied
    return [(SERVICES, made)]


def entry(name: str, properties: dict[str, str] | None = None, target: str = "keys.example.net") -> list[Put]:
    listed = [{"name": key, "value": value} for key, value in (properties or {}).items()]
    entries = [{"dnsName": name, "recordType": "CNAME", "targets": [target], "providerSpecific": listed}]
    return [(DNS_ENDPOINTS, {"metadata": {"namespace": "apps", "name": "e"}, "spec": {"endpoints": entries}})]


def route(at_gateway: dict[str, str], **own: str) -> list[Put]:
    annotations = {key.replace("_", "-"): value for key, value in own.items()}
    parent = gateway(annotations={PREFIX + key: value for key, value in at_gateway.items()})
    return [(GATEWAYS, parent), (HTTP_ROUTES, http_route(hosts=(HOST,), annotations=annotations))]


def tcp_route() -> list[Put]:
    listener = {"name": "ssh", "port": 22, "protocol": "TCP", "allowedRoutes": {"namespaces": {"from": "All"}}}
    return [(GATEWAYS, gateway(listeners=[listener])), (TCP_ROUTES, http_route(annotations={"hostname": HOST}))]


def read_options(world: World) -> dict[str, object]:
    (record_set,) = world.record_sets()
    return record_set["spec"].get("options", {})


def is_proxied(world: World) -> bool:
    return read_options(world).get("proxied") is True


@pytest.mark.parametrize(
    ("objects", "default", "expected"),
    [
        (web(), "true", True),
        (web(), "", False),
        (web(target=TUNNEL), "", True),
        (web(target=TUNNEL.upper() + "."), "false", True),
        (web(target=TUNNEL, cloudflare_proxied="false"), "", True),
        (web(target="x.notcfargotunnel.com"), "", False),
        (entry(HOST, target=TUNNEL), "", True),
        (entry(HOST), "true", True),
        (entry(DKIM), "true", False),
        (entry("_acme-challenge.example.com"), "true", False),
        (entry(DKIM, {"cloudflare/proxied": "true"}), "", True),
        (service("22/TCP"), "true", False),
        (service("443/UDP"), "true", False),
        (service("22/TCP", "8443/TCP"), "true", True),
        (service("22/TCP", proxied="true"), "", True),
        (service(), "true", True),
        (tcp_route(), "true", False),
        (route({}), "true", True),
        (route({"cloudflare-proxied": "true"}), "", True),
        (route({"cloudflare-proxied": "0"}), "true", False),
        (route({"cloudflare-proxied": "true"}, cloudflare_proxied="false"), "", False),
        (route({"target": TUNNEL}), "", True),
        (entry(HOST, {"cloudflare/proxied": "true"}), "", True),
        (entry(HOST, {"cloudflare/proxied": "1"}), "", True),
        (entry(HOST, {"cloudflare/proxied": "false"}), "true", False),
        (entry(HOST, {"cloudflare/proxied": "false", f"{PREFIX}cloudflare-proxied": "true"}), "", False),
        (entry(HOST, {f"{PREFIX}cloudflare-proxied": "true", f"{OLDER}cloudflare-proxied": "false"}), "", True),
        (entry(HOST, {"cloudflare/proxied": "", f"{OLDER}cloudflare-proxied": "true"}), "", True),
        (entry(HOST, {"dns.example.org/cloudflare-proxied": "true"}), "", True),
    ],
)
async def test_a_new_record(world: World, objects: list[Put], default: str, *, expected: bool) -> None:
    set_default(world, default)
    await after(world, *objects, minutes=0)

    assert is_proxied(world) is expected
    assert "PropertyNotSupported" not in warnings(world)


@pytest.mark.parametrize(
    ("first", "then", "default", "expected", "is_marked"),
    [
        (service("443/TCP"), service("22/TCP"), "true", True, True),
        (service("443/TCP"), service("22/TCP", proxied="true"), "true", True, False),
        (service("443/TCP"), service("22/TCP", proxied="false"), "true", False, False),
        (entry(DKIM, {"cloudflare/proxied": "true"}), entry(DKIM), "true", True, False),
        (web(cloudflare_proxied="true"), web(cloudflare_proxied="ture"), "", True, False),
        (web(), web(cloudflare_proxied="ture"), "", False, False),
        (web(cloudflare_proxied="true"), web(), "", False, False),
        (route({"cloudflare-proxied": "true"}), route({"cloudflare-proxied": "yes"}), "", True, False),
        (route({}), route({"cloudflare-proxied": "false"}), "true", False, False),
    ],
)
async def test_only_a_setting_takes_the_proxy_off(
    world: World, first: list[Put], then: list[Put], default: str, *, expected: bool, is_marked: bool
) -> None:
    set_default(world, default)
    await after(world, *first, minutes=0)
    await after(world, *then, minutes=0)

    assert is_proxied(world) is expected
    assert (KEPT in world.record_sets()[0]["metadata"]["annotations"]) is is_marked


async def test_a_record_that_an_earlier_default_has_proxied_stays_so(world: World) -> None:
    set_default(world, "true")
    await after(world, *service("22/TCP"), minutes=0)
    (stored,) = world.record_sets()
    del stored["spec"]["ttl"]
    stored["spec"]["options"] = {"ttl": "Auto", "proxied": True}

    await after(world, (RECORD_SETS, stored), minutes=0)

    assert is_proxied(world)


async def test_todays_properties_give_the_comment_and_the_tags(world: World) -> None:
    set_default(world, "")
    properties = {"cloudflare/record-comment": "shop", "cloudflare/tags": "a:b,c:d", "cloudflare/region-key": "eu"}
    await after(world, *entry(HOST, properties), minutes=0)

    assert read_options(world) == {"comment": "shop", "tags": ["a:b", "c:d"]}
    assert "not supported, ignored: cloudflare/region-key." in world.notes()


@pytest.mark.parametrize(
    ("objects", "ttl", "note"),
    [
        (route({"ttl": "2m"}), 120, ""),
        (route({"ttl": "2m"}, ttl="90"), 90, ""),
        (route({"ttl": "soon"}), 300, "Gateway infra/gw: ttl 'soon' is neither seconds nor a duration"),
        (route({"cloudflare-proxied": "on"}), 300, "Gateway infra/gw: cloudflare-proxied is 'on', which is ignored"),
        (route({"ttl": "soon"}, ttl="90"), 90, ""),
    ],
)
async def test_a_route_inherits_the_ttl_and_hears_of_an_invalid_value(
    world: World, objects: list[Put], ttl: int, note: str
) -> None:
    set_default(world, "")
    await after(world, *objects, minutes=0)

    assert world.record_sets()[0]["spec"]["ttl"] == ttl
    assert note in world.notes()
    assert bool(warnings(world)) is bool(note)
