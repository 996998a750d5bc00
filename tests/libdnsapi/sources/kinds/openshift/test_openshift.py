"""OpenShift's Routes, read where they are asked for. No CRD defines them, unless a test installs one."""

from collections.abc import AsyncIterator, Awaitable, Callable

import pytest

from sources_controller.settings import ALL_SOURCES, SourcesSettings
from tests.libdnsapi.sources.kinds.openshift.openshift_objects import HOST, ROUTES, route, router
from tests.sources_controller.objects.sources import READS, forbid
from tests.sources_controller.world import CRDS, SERVICES, Document, World, load_balancer

LIVE = {"apps/a CNAME": ["default.example.net"]}
KEY_IF_SEEN = "{{ or .Spec.TLS.Key .Spec.TLS.Termination }}.example.com"
Make = Callable[..., Awaitable[World]]


@pytest.fixture
async def make() -> AsyncIterator[Make]:
    worlds: list[World] = []

    async def started(body: Document | None, **settings: object) -> World:
        world = World(**{"source": ("openshift-route", "service"), "gateway_address_grace": "20s", **settings})
        world.zone("example.com")
        world.cluster_provider("main", "example-com")
        if body is None:
            world.api.missing.add(ROUTES)
        else:
            world.put(ROUTES, body)
        worlds.append(world)
        await world.start()
        return world

    yield started
    for world in worlds:
        await world.stop()


@pytest.mark.parametrize(
    ("body", "settings", "targets", "warnings"),
    [
        (route(router(), router("other")), {}, {"a": "default"}, ""),
        (route(router(admitted="False"), router(admitted=""), router("other")), {}, {"a": "other"}, ""),
        (route(router(routerCanonicalHostname=""), router("other")), {}, {"a": "other"}, ""),
        (route(router(), router("other")), {"openshift_router_name": "other"}, {"a": "other"}, ""),
        (route(router()), {"openshift_router_name": "other"}, {}, ""),
        (route(router(host="b.example.com")), {}, {"b": "default"}, ""),
        (route(router(), host=""), {}, {"a": "default"}, ""),
        (route(router(), hostname="b.example.com"), {}, {"a": "default", "b": "default"}, ""),
        (route(router(), hostname="b.example.com"), {"ignore_hostname_annotation": True}, {"a": "default"}, ""),
        (route(router(), target="lb.example.net"), {}, {"a": "lb"}, ""),
        (route(router(), controller="other"), {}, {}, ""),
        (route(router()), {"source": ALL_SOURCES}, {}, ""),
        (route(router()), {"fqdn_template": "{{.Name}}.example.com"}, {"a": "default"}, ""),
        (
            route(router()),
            {"fqdn_template": KEY_IF_SEEN, "combine_fqdn_annotation": True},
            {"a": "default", "edge": "default"},
            "",
        ),
        (route(), {}, {}, "RouteNotAdmitted"),
        (route(router(admitted="False"), hostname="b.example.com"), {}, {}, "RouteNotAdmitted"),
        (route(hostname="b.example.com", target="lb.example.net"), {}, {"b": "lb"}, "RouteNotAdmitted"),
        (route(router(routerCanonicalHostname=""), target="lb.example.net"), {}, {}, "RouterWithoutAddress"),
        (route(router(routerCanonicalHostname="router.infra.svc")), {}, {}, "RouterWithoutAddress"),
    ],
)
async def test_what_is_published_and_told(
    make: Make, body: Document, settings: Document, targets: dict[str, str], warnings: str
) -> None:
    world = await make(body, **settings)
    await world.settle(12)

    assert world.records() == {f"apps/{name} CNAME": [f"{target}.example.net"] for name, target in targets.items()}
    assert {reason for _, reason in world.events() if not reason.startswith("RecordSet")} == set(warnings.split())


@pytest.mark.parametrize("host", [HOST, ""], ids=["host", "subdomain"])
@pytest.mark.parametrize("annotations", [{}, {"target": "default.example.net"}], ids=["router", "target"])
@pytest.mark.parametrize("left", [(), (router(admitted="False"),), (router("other"),)], ids=["none", "no", "other"])
async def test_records_stay_for_the_grace_time_when_the_router_no_longer_admits_the_route(
    make: Make, host: str, annotations: dict[str, str], left: tuple[Document, ...]
) -> None:
    world = await make(route(router(), host=host, **annotations), openshift_router_name="default")
    world.put(ROUTES, route(*left, host=host, **annotations))
    await world.settle(15)
    assert world.records() == LIVE
    assert "kept until" in world.notes()

    await world.settle(10)
    assert world.records() == {}


async def test_a_cluster_without_routes_withdraws_other_kinds_and_publishes_routes_once_it_has_them(make: Make) -> None:
    world = await make(None)
    world.put(SERVICES, load_balancer("svc.example.com"))
    await world.settle()
    assert set(world.records()) == {"apps/svc A"}
    await world.delete(SERVICES, "apps", "svc")
    await world.settle()
    assert world.records() == {}

    world.api.missing.clear()
    world.put(ROUTES, route(router()))
    await world.settle(60)
    assert world.records() == LIVE


@pytest.mark.parametrize("fault", ["missing", "forbidden"])
async def test_routes_that_cannot_be_read_after_a_restart_keep_their_records(make: Make, fault: str) -> None:
    world = await make(route(router()))
    await world.stop()
    if fault == "missing":
        world.api.missing.add(ROUTES)
    else:
        forbid(world, ROUTES, *READS)
    await world.start()
    await world.settle(30)

    assert world.records() == LIVE


async def test_routes_that_go_with_their_crd_keep_their_records(make: Make) -> None:
    world = await make(route(router()))
    world.install(ROUTES)
    await world.settle()
    await world.delete(ROUTES, "apps", "web")
    await world.delete(CRDS, "", "routes.route.openshift.io")
    await world.settle(30)

    assert world.records() == LIVE


def test_the_router_name_is_among_the_settings_that_decide_about_names() -> None:
    assert len({SourcesSettings(openshift_router_name=name).naming for name in ("", "one", "other")}) == 3
