"""Which targets a Zone gets when statuses report private and public ones for one name."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.sources.objects.targets import is_private
from tests.libdnsapi.sources.pipelines.zones import SERVERS
from tests.sources_controller.world import INGRESSES, PREFIX, Document, World, values_of

OUTSIDE, INSIDE, OUTSIDE_6, INSIDE_6 = "203.0.113.7", "10.0.10.4", "2001:db8::7", "fd00::4"
BALANCER, INTERNAL = "lb.example.net", "lb.corp.internal"
SERVER = "rfc2136.dns.appthrust.io"
ZONES_BY_KIND: dict[str, tuple[str, Document]] = {
    "cloud": (CLOUDFLARE_PROVIDER, {"nameServers": SERVERS}),
    "public server": (SERVER, {"nameServers": SERVERS, "provider": {"data": {"zoneType": "Public"}}}),
    "unmarked server": (SERVER, {"nameServers": SERVERS}),
    "private server": (SERVER, {"visibility": "Private"}),
    "bridge": ("bridge.dns.appthrust.io", {}),
}


async def start(kind: str) -> World:
    provider, status = ZONES_BY_KIND[kind]
    world = World(source=("ingress",))
    world.zone("example.com", "zone", provider=provider)
    world.put(ZONES, {"metadata": {"name": "zone", "namespace": "dns"}, "status": status})
    world.cluster_provider("main", "zone")
    await world.start()
    return world


async def put(world: World, name: str, *reported: str, target: str = "", seconds: int = 400) -> None:
    entries = [{"ip" if value[-1].isdigit() else "hostname": value} for value in reported]
    metadata = {"name": name, "namespace": "apps", "annotations": {f"{PREFIX}target": target} if target else {}}
    status = {"loadBalancer": {"ingress": entries}}
    world.put(INGRESSES, {"metadata": metadata, "spec": {"rules": [{"host": "a.example.com"}]}, "status": status})
    await world.settle(seconds)


def list_targets(world: World) -> set[str]:
    present = (one for one in world.record_sets() if "deletionTimestamp" not in one["metadata"])
    return {value for one in present for value in values_of(one["spec"])}


@pytest.mark.parametrize(
    ("statuses", "published"),
    [
        ([[OUTSIDE, OUTSIDE_6, INSIDE]], {OUTSIDE, OUTSIDE_6}),
        ([[OUTSIDE_6, INSIDE_6]], {OUTSIDE_6}),
        ([[OUTSIDE_6, INSIDE]], {OUTSIDE_6, INSIDE}),
        ([[OUTSIDE], [INSIDE]], {OUTSIDE}),
        ([[INSIDE], [OUTSIDE]], {OUTSIDE}),
        ([[INTERNAL], [BALANCER]], {BALANCER}),
        ([[INSIDE], [BALANCER]], {BALANCER}),
        ([[INTERNAL], [OUTSIDE]], {OUTSIDE}),
        ([[INSIDE], [INSIDE_6]], {INSIDE, INSIDE_6}),
        ([[INSIDE, "worker-1.example.net"]], {INSIDE}),
    ],
)
async def test_a_public_target_displaces_the_private_ones(statuses: list[list[str]], published: set[str]) -> None:
    world = await start("cloud")
    for number, reported in enumerate(statuses):
        await put(world, f"web-{number}", *reported)
    await world.stop()

    assert list_targets(world) == published


@pytest.mark.parametrize(
    ("kind", "addresses", "host"),
    [
        ("public server", {OUTSIDE}, BALANCER),
        ("unmarked server", {OUTSIDE, INSIDE}, BALANCER),
        ("bridge", {OUTSIDE, INSIDE}, BALANCER),
        ("private server", {INSIDE}, INTERNAL),
    ],
)
async def test_a_server_that_may_be_inside_keeps_its_private_addresses(kind: str, addresses: set, host: str) -> None:
    world = await start(kind)
    await put(world, "web", INSIDE, OUTSIDE)
    assert list_targets(world) == addresses

    await put(world, "web", INTERNAL, BALANCER)
    await world.stop()

    assert list_targets(world) == {host}


async def test_a_person_can_publish_both_and_a_displaced_object_is_told() -> None:
    world = await start("cloud")
    await put(world, "inner", INSIDE)
    await put(world, "outer", OUTSIDE)
    assert "has another object's public target, not this private one" in world.notes()

    await put(world, "outer", OUTSIDE, target=f"{OUTSIDE},{INSIDE}")
    await world.stop()

    assert list_targets(world) == {OUTSIDE, INSIDE}


async def test_a_public_object_that_loses_its_address_keeps_it_for_the_grace_time() -> None:
    world = await start("cloud")
    await put(world, "inner", INSIDE)
    await put(world, "outer", OUTSIDE)
    await put(world, "outer", seconds=200)
    assert list_targets(world) == {OUTSIDE}

    await world.settle(200)
    await world.stop()

    assert list_targets(world) == {INSIDE}


def test_the_edges_of_the_private_ranges() -> None:
    private = "10.0.0.0 172.16.0.1 172.31.255.1 192.168.0.1 169.254.1.1 100.64.0.1 100.127.0.1 fc00::1 fe80::1 a.local"
    public = "11.0.0.0 172.15.0.1 172.32.0.1 100.63.0.1 100.128.0.1 fd::1 2001:db8::1 10.0.0.1.example.net internal.net"
    assert [target for target in (*private.split(), *public.split()) if is_private(target)] == private.split()
