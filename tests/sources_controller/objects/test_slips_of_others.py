"""What somebody else changed ends no live record at once: it stays for the grace time, and its object is told why."""

from collections.abc import Callable
from typing import Any

import pytest
import structlog.testing

from libdnsapi.api.meta import NAMESPACES, ResourceType
from sources_controller.settings import SourcesSettings
from tests.sources_controller.services import endpoint, named, service
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAY_GROUP,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
)

LISTENER_SETS = ResourceType(GATEWAY_GROUP, "v1", "ListenerSet", "listenersets")
SHORT, LONG = 60, 400
"""Seconds: shorter than the grace time, and longer."""
SELECTED = {"namespaces": {"from": "Selector", "selector": {"matchLabels": {"shared-gateway": "yes"}}}}
LISTENER = {"name": "http", "port": 80, "protocol": "HTTP", "allowedRoutes": SELECTED}


def namespace(**labels: str) -> Document:
    return {"metadata": {"name": "apps", "labels": {key.replace("_", "-"): text for key, text in labels.items()}}}


async def published(
    world: World, listener: dict[str, Any] = LISTENER, hosts: tuple[str, ...] = ("a.example.com",)
) -> None:
    world.put(NAMESPACES, namespace(shared_gateway="yes"))
    world.put(GATEWAYS, gateway(listeners=[listener]))
    world.put(HTTP_ROUTES, http_route(hosts=hosts))
    await world.start()
    assert world.records() == {"apps/a A": ["192.0.2.1"]}


SLIPS: list[tuple[str, dict[str, Any], str]] = [
    # what is changed, to what, what the route is told
    ("label", {}, "Gateway infra/gw no longer admits namespace apps (label shared-gateway)"),
    ("listener", {"allowedRoutes": {"namespaces": {"from": "Same"}}}, "no longer admits namespace apps"),
    ("listener", {"allowedRoutes": {**SELECTED, "kinds": [{"kind": "TLSRoute"}]}}, "no longer admits HTTPRoutes"),
    ("listener", {"hostname": "b.example.com"}, "no listener of Gateway infra/gw serves it"),
    ("listener", {"protocol": "TLS"}, "has the protocol TLS"),
    ("controller", {}, "names another DNS controller"),
]


@pytest.mark.parametrize(("what", "change", "told"), SLIPS)
@pytest.mark.spec("GW-PL-034")
async def test_a_record_stays_for_the_grace_time_whatever_the_gateways_side_changes(
    world: World, what: str, change: dict[str, Any], told: str
) -> None:
    await published(world)
    if what == "label":
        world.put(NAMESPACES, namespace())
    else:
        annotations = {PREFIX + "controller": "other"} if what == "controller" else {}
        world.put(GATEWAYS, gateway(listeners=[{**LISTENER, **change}], annotations=annotations))
    await world.settle(SHORT)
    assert world.records() == {"apps/a A": ["192.0.2.1"]}
    assert told in world.notes()
    assert "its record is kept until " in world.notes()
    assert "UTC (5m)" in world.notes()

    await world.settle(LONG)
    assert world.records() == {}
    assert "Deleted the RecordSet of a.example.com (A): " in world.notes()


@pytest.mark.spec("GW-PL-034")
async def test_a_namespace_label_that_is_away_for_a_moment_costs_no_write(world: World) -> None:
    await published(world)
    before = world.recordset_writes()

    for _ in range(3):
        world.put(NAMESPACES, namespace())
        await world.settle(1)
        world.put(NAMESPACES, namespace(shared_gateway="yes"))
        await world.settle(200)

    assert world.records() == {"apps/a A": ["192.0.2.1"]}
    assert world.recordset_writes() == before


@pytest.mark.spec("GW-PL-034")
async def test_the_name_of_a_listener_that_gets_another_one_stays_for_the_grace_time(world: World) -> None:
    """For a route that names nothing itself."""
    await published(world, {**LISTENER, "hostname": "a.example.com"}, hosts=())

    world.put(GATEWAYS, gateway(listeners=[{**LISTENER, "hostname": "b.example.com"}]))
    await world.settle(SHORT)
    assert set(world.records()) == {"apps/a A", "apps/b A"}

    await world.settle(LONG)
    assert set(world.records()) == {"apps/b A"}


@pytest.mark.spec("GW-PL-034")
async def test_one_of_two_gateways_that_admits_the_namespace_no_more_keeps_its_address_for_the_grace_time(
    world: World,
) -> None:
    """Beside a Gateway that is well."""
    both, second = http_route(hosts=("a.example.com",)), http_route(gateway="gw2")
    both["spec"]["parentRefs"] += second["spec"]["parentRefs"]
    both["status"]["parents"] += second["status"]["parents"]
    world.put(NAMESPACES, namespace(shared_gateway="yes"))
    world.put(GATEWAYS, gateway())
    world.put(GATEWAYS, gateway("gw2", addresses=("192.0.2.2",), listeners=[LISTENER]))
    world.put(HTTP_ROUTES, both)
    await world.start()
    assert world.records() == {"apps/a A": ["192.0.2.1", "192.0.2.2"]}

    world.put(NAMESPACES, namespace())
    await world.settle(SHORT)
    assert world.records() == {"apps/a A": ["192.0.2.1", "192.0.2.2"]}

    await world.settle(LONG)
    assert world.records() == {"apps/a A": ["192.0.2.1"]}


@pytest.mark.spec("GW-PL-034", "GW-PL-024")
async def test_listeners_that_a_gateway_admits_no_more_keep_their_records_for_the_grace_time(world: World) -> None:
    world.install(LISTENER_SETS)
    ref = {"kind": "ListenerSet", "name": "added", "namespace": "apps"}
    opened = gateway(listeners=[])
    opened["spec"]["allowedListeners"] = {"namespaces": {"from": "All"}}
    listener = {**LISTENER, "allowedRoutes": {"namespaces": {"from": "Same"}}}
    route = http_route(hosts=("a.example.com",))
    route["spec"]["parentRefs"] = [ref]
    route["status"]["parents"][0]["parentRef"] = ref
    world.put(GATEWAYS, opened)
    spec = {"parentRef": {"name": "gw", "namespace": "infra"}, "listeners": [listener]}
    world.put(LISTENER_SETS, {"metadata": {"name": "added", "namespace": "apps"}, "spec": spec})
    world.put(HTTP_ROUTES, route)
    await world.start()
    assert world.records() == {"apps/a A": ["192.0.2.1"]}

    world.put(GATEWAYS, {**opened, "spec": {"listeners": []}})
    await world.settle(SHORT)
    assert world.records() == {"apps/a A": ["192.0.2.1"]}

    await world.settle(LONG)
    assert world.records() == {}


OWN: list[Callable[[Document], None]] = [
    lambda route: route["spec"].update(hostnames=["b.example.com"]),
    lambda route: route["metadata"]["annotations"].update({PREFIX + "controller": "other"}),
    lambda route: route["spec"].update(parentRefs=[]),
]


@pytest.mark.parametrize("edit", OWN)
@pytest.mark.spec("GW-PL-034")
async def test_what_the_routes_owner_changes_is_followed_at_once(
    world: World, edit: Callable[[Document], None]
) -> None:
    """Nothing waits for the owner of the record."""
    await published(world)

    route = http_route(hosts=("a.example.com",))
    edit(route)
    world.put(HTTP_ROUTES, route)
    await world.settle()

    assert "apps/a A" not in world.records()


FILTERS: list[dict[str, Any]] = [
    {"gateway_name": "wg"},
    {"gateway_namespace": "inrfa"},
    {"gateway_label_filter": "tier=pubilc"},
    {"label_filter": "team=aps"},
    {"annotation_filter": "dns=ture"},
    {"exclude_target_net": ("192.0.0.0/8",)},
    {"target_net_filter": ("10.0.0.0/8",)},
]


@pytest.mark.slow
@pytest.mark.parametrize("mistyped", FILTERS, ids=lambda one: next(iter(one)))
@pytest.mark.spec("SRC-EP-053")
async def test_a_mistyped_filter_at_a_restart_withdraws_nothing_before_the_grace_time_is_over(
    world: World, mistyped: dict[str, Any]
) -> None:
    await published(world)
    await world.stop()
    world.settings = SourcesSettings(**mistyped)

    with structlog.testing.capture_logs() as logs:
        await world.start()
        await world.settle(SHORT)
    assert world.records() == {"apps/a A": ["192.0.2.1"]}
    assert ("HTTPRoute/web", "LeftOutByFilter") in world.events()
    (warning,) = [one for one in logs if one["event"].startswith("filters hide published names")]
    assert warning["names"] == 1
    assert world.manager.metrics.registry.get_sample_value("dnsapi_sources_held") == 1

    await world.settle(LONG)
    assert world.records() == {}


NAMING: list[tuple[dict[str, Any], dict[str, Any]]] = [
    ({}, {"ignore_hostname_annotation": True}),
    ({"fqdn_template": "{{ .Name }}.example.com"}, {}),
    ({"fqdn_template": "{{ .Name }}.example.com"}, {"fqdn_template": "{{ .Name }}.exmaple.com"}),
]


@pytest.mark.parametrize(("right", "mistyped"), NAMING)
@pytest.mark.spec("SRC-EP-053")
async def test_a_name_that_only_a_setting_takes_away_at_a_restart_stays_for_the_grace_time(
    world: World, right: dict[str, Any], mistyped: dict[str, Any]
) -> None:
    world.settings = SourcesSettings(**right)
    world.put(SERVICES, service({} if right else named()))
    await world.start()
    live = world.records()
    assert len(live) == 1
    await world.stop()

    world.settings = SourcesSettings(**mistyped)
    await world.start()
    await world.settle(SHORT)
    assert world.records() == live

    await world.settle(LONG)
    assert world.records() == {}


TEMPLATE = {"fqdn_template": "{{ .Name }}.example.com"}
NO_PRIVATE = {"exclude_target_net": ("10.0.0.0/8",)}
LISTENER_OF_ALL = {**LISTENER, "allowedRoutes": {"namespaces": {"from": "All"}}}
PARTS: list[tuple[dict[str, Any], dict[str, Any], ResourceType, Document, dict[str, list[str]]]] = [
    # settings, those of the restart, an object, and what is left of its records after the grace time
    (
        {**TEMPLATE, "combine_fqdn_annotation": True},
        TEMPLATE,
        SERVICES,
        service(named()),
        {"apps/a A": ["192.0.2.7"]},
    ),
    (
        {**TEMPLATE, "combine_fqdn_annotation": True},
        TEMPLATE,
        HTTP_ROUTES,
        http_route(hosts=("a.example.com",)),
        {"apps/a A": ["192.0.2.1"]},
    ),
    (
        {**TEMPLATE, "combine_fqdn_annotation": True},
        TEMPLATE,
        INGRESSES,
        {
            "metadata": {"name": "i", "namespace": "apps"},
            "spec": {"rules": [{"host": "a.example.com"}]},
            "status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.7"}]}},
        },
        {"apps/a A": ["192.0.2.7"]},
    ),
    ({**TEMPLATE, "combine_fqdn_annotation": True}, {}, SERVICES, service(named()), {"apps/a A": ["192.0.2.7"]}),
    (
        {"ignore_hostname_annotation": True},
        {},
        HTTP_ROUTES,
        http_route(annotations={"hostname": "a.example.com"}),
        {"apps/a A": ["192.0.2.1"]},
    ),
    ({}, {"ignore_hostname_annotation": True}, SERVICES, service(named(internal_hostname="b.example.com")), {}),
    ({}, {"ignore_hostname_annotation": True}, SERVICES, service({"internal-hostname": "b.example.com"}), {}),
    (
        TEMPLATE,
        {**TEMPLATE, "ignore_hostname_annotation": True},
        SERVICES,
        service(named(hostname="svc.example.com", internal_hostname="svc.example.com"), {"ip": "10.1.0.7"}),
        {"apps/svc A": ["10.1.0.7"]},
    ),
    ({}, NO_PRIVATE, DNS_ENDPOINTS, endpoint("A", "10.0.0.7", "192.0.2.7"), {"apps/a A": ["192.0.2.7"]}),
]


@pytest.mark.slow
@pytest.mark.parametrize(("before", "after", "kind", "source", "left"), PARTS)
@pytest.mark.spec("SRC-EP-053")
async def test_what_a_setting_takes_from_an_object_that_keeps_other_records_stays_for_the_grace_time(
    world: World,
    before: dict[str, Any],
    after: dict[str, Any],
    kind: ResourceType,
    source: Document,
    left: dict[str, list[str]],
) -> None:
    """Each switch and network of the command line, beside those that hide whole objects."""
    world.settings = SourcesSettings(**before)
    world.install(DNS_ENDPOINTS)
    hosts = ("", "a.example.com", "c.example.com")
    world.put(GATEWAYS, gateway(listeners=[{**LISTENER_OF_ALL, "hostname": host} for host in hosts]))
    world.put(kind, source)
    await world.start()
    live = world.records()
    assert live.keys() >= left.keys()
    assert live != left
    await world.stop()

    world.settings = SourcesSettings(**after)
    with structlog.testing.capture_logs() as logs:
        await world.start()
        await world.settle(SHORT)
    assert world.records() == live
    assert [one["names"] for one in logs if one["event"].startswith("filters hide published names")] == [
        len([name for name, values in live.items() if left.get(name) != values])
    ]

    await world.settle(LONG)
    assert world.records() == left


@pytest.mark.slow
@pytest.mark.parametrize("settings", [{}, TEMPLATE, {"label_filter": "!team"}])
@pytest.mark.parametrize("names", ["a.example.com", "c.example.com", ""])
@pytest.mark.spec("SRC-EP-053")
async def test_a_name_that_its_owner_took_away_while_no_process_ran_goes_at_the_next_start(
    world: World, settings: dict[str, Any], names: str
) -> None:
    """The settings are as they were, so that nothing but its owner's change can have taken it."""
    world.settings = SourcesSettings(**settings)
    world.put(SERVICES, service(named(hostname="a.example.com,b.example.com")))
    await world.start()
    assert set(world.records()) == {"apps/a A", "apps/b A"}
    await world.stop()
    world.put(SERVICES, service(named(hostname=names)))

    await world.start()

    templated = {"apps/svc A"} if settings == TEMPLATE else set()
    assert set(world.records()) == ({f"apps/{names[0]} A"} if names else templated)


@pytest.mark.spec("SRC-EP-053")
async def test_a_second_restart_begins_the_grace_time_of_what_a_setting_takes_anew(world: World) -> None:
    """It stays beside another object's address, too, of which the settings are told already."""
    other = service(named(hostname="svc.example.com"), {"ip": "192.0.2.8"})
    world.settings = SourcesSettings(**TEMPLATE)
    world.put(SERVICES, {**other, "metadata": {**other["metadata"], "name": "other"}})
    world.put(SERVICES, service({}))
    await world.start()
    live = world.records()
    assert live == {"apps/svc A": ["192.0.2.7", "192.0.2.8"]}

    for _ in range(2):
        await world.stop()
        world.settings = SourcesSettings()
        await world.start()
        await world.settle(SHORT)
        assert world.records() == live

    await world.settle(LONG)
    assert world.records() == {"apps/svc A": ["192.0.2.8"]}


@pytest.mark.spec("SRC-EP-053")
async def test_other_settings_cost_one_write_a_record_and_the_same_ones_none(world: World) -> None:
    world.put(SERVICES, service(named()))
    for settings, writes in (({}, 1), ({}, 1), (TEMPLATE, 2), (TEMPLATE, 2), ({}, 3), ({}, 3)):
        world.settings = SourcesSettings(**settings)
        await world.start()
        assert world.recordset_writes() == writes
        await world.stop()


@pytest.mark.spec("SRC-EP-053")
async def test_a_label_that_the_objects_owner_takes_away_is_followed_at_once(world: World) -> None:
    """A filter hides it, and its owner wants that."""
    world.settings = SourcesSettings(label_filter="dns=yes")
    made = service(named())
    made["metadata"]["labels"] = {"dns": "yes"}
    world.put(SERVICES, made)
    await world.start()
    assert world.records() == {"apps/a A": ["192.0.2.7"]}

    world.put(SERVICES, {**made, "metadata": {**made["metadata"], "labels": {}}})
    await world.settle()

    assert world.records() == {}
