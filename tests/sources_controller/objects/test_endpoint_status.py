"""The status that ExternalDNS has left in a DNSEndpoint is cleared once."""

from collections.abc import AsyncIterator

import pytest

from libdnsapi.api.externaldns.dnsendpoint import DNS_ENDPOINTS
from libdnsapi.api.meta import ObjectKey
from tests.sources_controller.world import Document, World

KEY = ObjectKey("apps", "shop")
NOT_READY = [{"type": "Ready", "status": "False", "reason": "Filtered", "observedGeneration": 1}]
LEFT_BEHIND = {"observedGeneration": 1, "conditions": NOT_READY}
CLEARED: Document = {"conditions": []}


@pytest.fixture
async def world() -> AsyncIterator[World]:
    world = World(source=["crd"])
    world.install(DNS_ENDPOINTS)
    world.zone("example.com")
    world.cluster_provider("main", "example-com")
    await world.start()
    yield world
    await world.stop()


async def edit(world: World, *names: str, status: object = LEFT_BEHIND, **metadata: object) -> object:
    """Store the second generation of the DNSEndpoint, and return its status a moment later."""
    entries = [{"dnsName": name, "recordType": "A", "targets": ["192.0.2.1"]} for name in names]
    document: Document = {
        "metadata": {"namespace": KEY.namespace, "name": KEY.name, "generation": 2, **metadata},
        "spec": {"endpoints": entries},
        "status": status,
    }
    world.put(DNS_ENDPOINTS, document)
    await world.settle()
    return read_status(world)


def read_status(world: World) -> object:
    return world.api.read(DNS_ENDPOINTS, KEY)["status"]


@pytest.mark.parametrize("names", [["www.example.com"], ["www.example.com", "www.example.net"], [], ["not a name"]])
async def test_the_status_is_cleared_with_one_write(world: World, names: list[str]) -> None:
    assert await edit(world, *names) == CLEARED

    version = world.api.read(DNS_ENDPOINTS, KEY)["metadata"]["resourceVersion"]
    await world.stop()
    await world.start()
    assert world.api.read(DNS_ENDPOINTS, KEY)["metadata"]["resourceVersion"] == version


@pytest.mark.parametrize(
    ("status", "cleared"),
    [
        ({"observedGeneration": 2}, {}),
        ({"conditions": [{"type": "Ready", "status": "True"}]}, CLEARED),
        ({**LEFT_BEHIND, "note": "of another tool"}, {**CLEARED, "note": "of another tool"}),
    ],
)
async def test_only_the_fields_of_external_dns_go_even_if_they_are_current(
    world: World, status: Document, cleared: Document
) -> None:
    assert await edit(world, "www.example.com", status=status) == cleared


async def test_a_status_that_a_running_external_dns_writes_again_stays_until_the_next_edit(world: World) -> None:
    assert await edit(world, "www.example.com", uid="one") == CLEARED
    assert await edit(world, "www.example.com", uid="one") == LEFT_BEHIND
    assert await edit(world, "shop.example.com", uid="one", generation=3) == CLEARED


@pytest.mark.parametrize("status", [{}, CLEARED, {"observedGeneration": "one"}, "done"])
async def test_any_other_status_stays(world: World, status: object) -> None:
    assert await edit(world, "www.example.com", status=status) == status
    assert world.records()


async def test_an_object_that_is_left_to_others_keeps_its_status(world: World) -> None:
    assert await edit(world, "www.example.net") == LEFT_BEHIND
    annotations = {"external-dns.kubernetes.io/controller": "other"}
    assert await edit(world, "www.example.com", annotations=annotations) == LEFT_BEHIND


async def test_the_status_is_cleared_only_after_a_preview(world: World) -> None:
    world.cluster_provider("main", "example-com", takeOver={"txtOwnerId": "prod"}, preview=True)
    await world.settle()
    assert await edit(world, "www.example.com") == LEFT_BEHIND

    world.cluster_provider("main", "example-com", takeOver={"txtOwnerId": "prod"}, preview=False)
    await world.settle()
    assert read_status(world) == CLEARED
