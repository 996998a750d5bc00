"""Traefik's IngressRoutes, read where they are asked for."""

from collections.abc import AsyncIterator, Awaitable, Callable

import pytest

from libdnsapi.api.meta import ResourceType
from libdnsapi.sources.kinds.traefik.rules import RuleError, rule_hosts
from sources_controller.settings import ALL_SOURCES
from tests.libdnsapi.sources.kinds.traefik.traefik_objects import HTTP, KINDS, LEGACY, TARGET, TCP, UDP, route
from tests.sources_controller.world import INGRESSES, SERVICES, Document, World, load_balancer
from tests.yardstick import least_seconds

A = "Host(`a.example.com`)"
Make = Callable[..., Awaitable[World]]


@pytest.fixture
async def make() -> AsyncIterator[Make]:
    worlds: list[World] = []

    async def started(*objects: tuple[ResourceType, Document], installed: bool = True, **settings: object) -> World:
        world = World(**{"source": ("traefik-proxy", "ingress"), **settings})
        world.install(*(KINDS if installed else ()))
        world.zone("example.com")
        world.cluster_provider("main", "example-com")
        for kind, body in objects:
            world.put(kind, body)
        worlds.append(world)
        await world.start()
        return world

    yield started
    for world in worlds:
        await world.stop()


@pytest.mark.parametrize(
    ("rule", "served", "negated"),
    [
        ("Host(`a`)", "a", ""),
        ("HostHeader(`a`) || HostSNI(`b`)", "a b", ""),
        ("Host(`a`, `b`,`c`)", "a b c", ""),
        ("Host (\n `a`,\n `b`\n)", "a b", ""),
        ("(Host(`a`) || Host(`b`)) && PathPrefix(`/c`)", "a b", ""),
        ("HostSNI(`*`) || Host(``)", "", ""),
        ("Host(`*.a`)", "*.a", ""),
        ("HostRegexp(`^(a|b)\\.c$`) || HostSNIRegexp(`d`)", "", ""),
        ('Header(`Host`, `a`) && Query("Host(`b`)")', "", ""),
        ("Path(`/it's(!`) && Host(`a`)", "a", ""),
        ("Host(`a`) && !Host(`b`)", "a", "b"),
        ("! (Host(`a`) || Host(`b`)) && Host(`c`)", "c", "a b"),
        ("!Path(`/x`) && Host(`a`)", "a", ""),
        ("!!Host(`a`) && !(!Host(`b`))", "a b", ""),
        ("", "", ""),
    ],
)
def test_a_rule_gives_the_arguments_of_its_host_matchers(rule: str, served: str, negated: str) -> None:
    hosts = list(rule_hosts(rule))

    assert [one.name for one in hosts if not one.negated] == served.split()
    assert [one.name for one in hosts if one.negated] == negated.split()


@pytest.mark.parametrize("rule", ["Host(`a)", "Host(`a`", "Host(`a`))", "Host('a')", 'Host("a)', "`", "(("])
def test_a_malformed_rule_is_refused(rule: str) -> None:
    with pytest.raises(RuleError):
        list(rule_hosts(rule))


@pytest.mark.parametrize(
    ("kind", "body", "settings", "names", "warnings"),
    [
        (HTTP, route(A, "Host(`B.example.com.`)", hostname="c.example.com"), {}, "a b c", ""),
        (TCP, route("HostSNI(`a.example.com`)", "HostSNI(`*`)"), {}, "a", ""),
        (UDP, route("", hostname="a.example.com"), {}, "a", ""),
        (HTTP, route(A, hostname="c.example.com"), {"ignore_hostname_annotation": True}, "a", ""),
        (HTTP, route("Path(`/`)"), {"fqdn_template": "{{.Name}}.example.com"}, "", ""),
        (HTTP, route(A, controller="other"), {}, "", ""),
        (HTTP, route(A), {"annotation_filter": "kubernetes.io/ingress.class=public"}, "", ""),
        (HTTP, route(A), {"source": ALL_SOURCES}, "", ""),
        (HTTP, route(A, target=""), {}, "", "NoTarget"),
        (HTTP, {**route(A, "Host('b')"), "metadata": {"name": "web", "namespace": "apps"}}, {}, "", ""),
        (HTTP, route(f"{A} && !Host(`b.example.com`)"), {}, "a", "HostNegated"),
        (HTTP, route("!Host(`b.example.com`)", hostname="b.example.com"), {}, "b", ""),
        (HTTP, route(A, 'Host("b.example.com")'), {}, "a", "InvalidHostname"),
        (HTTP, route(A, "host(`b.example.com`)"), {}, "a", "InvalidHostname"),
        (HTTP, route('Host("b.example.com")', hostname="b.example.com"), {}, "b", ""),
        (HTTP, route(A), {"traefik_disable_new": True}, "", ""),
        (LEGACY, route(A), {}, "", ""),
        (LEGACY, route(A), {"traefik_enable_legacy": True, "traefik_disable_new": True}, "a", ""),
    ],
)
async def test_what_is_published_and_told(
    make: Make, *, kind: ResourceType, body: Document, settings: Document, names: str, warnings: str
) -> None:
    world = await make((kind, body), **settings)
    await world.settle(15 if warnings else 0)

    assert world.records() == {f"apps/{name} A": [TARGET] for name in names.split()}
    assert {reason for _, reason in world.events() if not reason.startswith("RecordSet")} == set(warnings.split())


async def test_objects_of_the_same_name_in_both_groups_are_two_objects(make: Make) -> None:
    legacy = route(A, "Host(`b.example.com`)", target="192.0.2.2", ttl="soon")
    world = await make((HTTP, route(A)), (LEGACY, legacy), traefik_enable_legacy=True)
    assert world.records() == {"apps/a A": [TARGET, "192.0.2.2"], "apps/b A": ["192.0.2.2"]}
    assert ("IngressRoute/web", "InvalidTTL") in world.events()

    await world.delete(LEGACY, "apps", "web")
    await world.settle()
    assert world.records() == {"apps/a A": [TARGET]}


@pytest.mark.parametrize("rule", ["Host(`a.example.com)", 'Host("a.example.com")', "Host(`a..example.com`)"])
async def test_a_mistake_in_a_rule_keeps_the_records_until_it_is_corrected(make: Make, rule: str) -> None:
    world = await make((HTTP, route(A)), gateway_address_grace="5s")
    world.put(HTTP, route(rule))
    await world.settle(10)
    assert world.records() == {"apps/a A": [TARGET]}

    world.put(HTTP, route("Host(`b.example.com`)"))
    await world.settle()
    assert world.records() == {"apps/b A": [TARGET]}


async def test_records_stay_for_the_grace_time_when_the_referenced_service_is_gone(make: Make) -> None:
    reference = "services/svc#{{ range .status.loadBalancer.ingress }}{{ .ip }}{{ end }}"
    body = route(A, target="", target_from=reference)
    world = await make((SERVICES, load_balancer("", ip=TARGET)), (HTTP, body), gateway_address_grace="10s")
    await world.delete(SERVICES, "apps", "svc")
    await world.settle(5)
    assert world.records() == {"apps/a A": [TARGET]}

    await world.settle(10)
    assert world.records() == {}


async def test_a_negated_host_stays_with_the_object_that_serves_it(make: Make) -> None:
    ingress = {
        "metadata": {"name": "old", "namespace": "apps"},
        "spec": {"rules": [{"host": "b.example.com"}]},
        "status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.9"}]}},
    }
    world = await make((INGRESSES, ingress), (HTTP, route("HostRegexp(`.+`) && !Host(`b.example.com`)")))

    assert world.records() == {"apps/b A": ["192.0.2.9"]}


async def test_kinds_that_are_installed_later_are_published_then(make: Make) -> None:
    world = await make(installed=False)
    world.install(HTTP)
    world.put(HTTP, route(A))
    await world.settle()

    assert world.records() == {"apps/a A": [TARGET]}


def test_a_long_word_before_many_arguments_is_read_once() -> None:
    rule = "A" * 500_000 + "(" + "`a`," * 10_000 + ") && Host(`a.example.com`)"

    assert [host.name for host in rule_hosts(rule)] == ["a.example.com"]
    assert least_seconds(lambda: list(rule_hosts(rule)), 0.2) < 0.2
