"""A namespace past its limits: further names get an Event, and names that have a RecordSet lose nothing."""

import gc
import threading
import tracemalloc

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime import _packed_store
from libdnsapi.sources.kinds.ingress import source as ingress_source
from libdnsapi.sources.kinds.ingress.evaluation import Ingress, evaluate_ingress
from libdnsapi.sources.objects import namespace_limits
from libdnsapi.sources.objects.adapters import LARGE_BYTES
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import SourceEvaluation
from sources_controller.objects import long_work
from tests.sources_controller.large_shapes import take_in
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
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

LIMIT = 6
OLD, NEW = "192.0.2.1", "192.0.2.2"


@pytest.fixture(autouse=True)
def lower_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(namespace_limits, "MOST_UNPUBLISHED_NAMES", LIMIT)
    monkeypatch.setattr(namespace_limits, "MOST_UNSERVED_NAMES", 2)


def hosts(first: str, count: int, domain: str = "example.com") -> list[str]:
    return [f"{first}{number}.{domain}" for number in range(count)]


def asking(kind: ResourceType, name: str, names: list[str], address: str = OLD, namespace: str = "apps") -> Document:
    annotations = {PREFIX + "target": address}
    metadata = {"namespace": namespace, "name": name, "annotations": annotations}
    if kind is INGRESSES:
        return {"metadata": metadata, "spec": {"rules": [{"host": host} for host in names]}}
    if kind is DNS_ENDPOINTS:
        entries = [{"dnsName": host, "recordType": "A", "targets": [address]} for host in names]
        return {"metadata": {"namespace": namespace, "name": name}, "spec": {"endpoints": entries}}
    if kind is HTTP_ROUTES:
        return http_route(name, namespace, tuple(names), annotations={"target": address})
    annotations[PREFIX + "hostname"] = ",".join(names)
    return {"metadata": metadata, "spec": {"type": "LoadBalancer"}}


def put(world: World, name: str, names: list[str], address: str = OLD, namespace: str = "apps") -> None:
    world.put(INGRESSES, asking(INGRESSES, name, names, address, namespace))


def warned(world: World) -> set[str]:
    return {source for source, reason in world.events() if reason == "TooManyNames"}


def uids(world: World) -> dict[str, str]:
    return {record_set["spec"]["name"]: record_set["metadata"]["uid"] for record_set in world.record_sets()}


async def restart(world: World) -> None:
    await world.stop()
    await world.start()
    await world.settle(6)


@pytest.mark.parametrize("kind", [INGRESSES, DNS_ENDPOINTS, HTTP_ROUTES, SERVICES], ids=lambda kind: kind.kind)
async def test_past_the_limit_new_names_get_an_event_and_published_ones_follow_edits(
    world: World, kind: ResourceType
) -> None:
    world.install(DNS_ENDPOINTS)
    world.put(GATEWAYS, gateway())
    world.put(kind, asking(kind, "web", hosts("web", 2)))
    await world.start()

    world.put(kind, asking(kind, "flood", hosts("flood", 20)))
    await world.settle(20)
    published = uids(world)
    assert len(published) == LIMIT
    assert warned(world) == {f"{kind.kind}/flood"}
    assert "not published for this object, because the objects of this namespace ask for more than 6" in world.notes()

    await restart(world)
    world.put(kind, asking(kind, "web", [*hosts("new", 3), "web0.example.com"], NEW))
    put(world, "other", ["other.example.com"], namespace="default")
    await world.settle(6)

    records = world.records()
    assert records["apps/web0 A"] == [NEW]
    assert "apps/web1 A" not in records
    assert "default/other A" in records
    assert not any(name.startswith("apps/new") for name in records)
    assert uids(world).items() >= {name: uid for name, uid in published.items() if name != "web1"}.items()


async def test_a_namespace_may_have_as_many_names_as_the_limit_beside_its_published_ones(world: World) -> None:
    put(world, "first", hosts("first", LIMIT))
    await world.start()

    for name in "ab":
        put(world, name, hosts(name, LIMIT // 2))
    await world.settle(20)

    assert len(world.records()) == 2 * LIMIT
    assert not warned(world)


async def test_restarts_publish_no_further_portion_of_a_flood_and_each_object_is_told(world: World) -> None:
    put(world, "web", hosts("web", LIMIT))
    await world.start()
    await world.stop()
    for name in "abc":
        put(world, name, hosts(name, 4))

    await world.start()
    await world.settle(20)
    await restart(world)

    assert len(world.records()) == LIMIT
    assert warned(world) == {"Ingress/a", "Ingress/b", "Ingress/c"}


async def test_the_names_are_published_when_the_namespace_has_room_again(world: World) -> None:
    put(world, "web", hosts("web", LIMIT))
    await world.start()
    put(world, "flood", hosts("flood", 20))
    put(world, "late", ["late.example.com"])
    await world.settle(6)
    assert "apps/late A" not in world.records()

    await world.delete(INGRESSES, "apps", "flood")
    await world.settle(6)

    assert world.records()["apps/late A"] == [OLD]


async def test_a_published_name_moves_to_a_new_object_past_the_limit(world: World) -> None:
    put(world, "old", ["web.example.com"])
    put(world, "flood", hosts("flood", 20))
    put(world, "a", ["web.example.com"])
    await world.start()
    before = uids(world)

    put(world, "new", ["web.example.com"], NEW)
    await world.delete(INGRESSES, "apps", "old")
    await world.delete(INGRESSES, "apps", "a")
    await world.settle(6)

    assert world.records()["apps/web A"] == [NEW]
    assert uids(world) == before


async def test_a_restored_record_set_of_a_name_that_was_left_out_stays(world: World) -> None:
    put(world, "web", ["web.example.com"])
    await world.start()
    await world.stop()
    (backup,) = world.record_sets()
    await world.delete(RECORD_SETS, "apps", backup["metadata"]["name"])
    put(world, "flood", hosts("flood", 20))
    put(world, "web", ["web.example.com"], NEW)
    await world.start()
    assert "apps/web A" not in world.records()

    world.put(RECORD_SETS, backup)
    restored = uids(world)["web"]
    await world.settle(6)

    assert uids(world)["web"] == restored
    assert world.records()["apps/web A"] == [NEW]


async def test_a_repeated_name_that_was_left_out_keeps_the_record_when_the_first_object_goes(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(namespace_limits, "MOST_REQUESTS", 3)
    names = hosts("web", 3)
    put(world, "first", names)
    await world.start()
    before = uids(world)
    put(world, "filler", ["web2.example.com"])
    for number in range(6):
        put(world, f"copy{number}", names[1:] if number < 3 else names)
    await world.settle(20)
    assert "Ingress/copy5" in warned(world)
    assert "repeat names or list values more than 3 times" in world.notes()

    # With no room at all, only the RecordSet can bring the name back.
    monkeypatch.setattr(namespace_limits, "MOST_REQUESTS", 0)
    await world.delete(INGRESSES, "apps", "first")
    await world.settle(6)

    assert uids(world) == before


async def test_names_without_a_pipeline_block_no_others_and_are_published_when_one_comes(world: World) -> None:
    put(world, "foreign", hosts("foreign", 5, "example.net"))
    put(world, "flood", hosts("flood", 20, "example.org"))
    await world.start()
    put(world, "web", ["web.example.com"])
    await world.settle(20)
    assert set(world.records()) == {"apps/web A"}
    assert "Ingress/flood" in warned(world)

    await world.delete(INGRESSES, "apps", "flood")
    await world.settle(6)
    world.zone("example.net")
    world.cluster_provider("second", "example-net")
    await world.settle(6)

    assert len(world.records()) == 6


async def test_a_deletion_does_not_wait_for_the_new_large_object_of_another_team(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    may_end = threading.Event()

    def evaluate_slowly(claimant: Claimant, found: Ingress, rules: Rules) -> SourceEvaluation:
        if found.metadata.name == "large":
            assert may_end.wait(60)
        return evaluate_ingress(claimant, found, rules)

    monkeypatch.setattr(ingress_source, "evaluate_ingress", evaluate_slowly)
    monkeypatch.setattr(long_work, "SLICE_SECONDS", 0.001)
    put(world, "web", ["web.example.com"])
    put(world, "other", ["other.example.com"], namespace="default")
    await world.start()

    large = asking(INGRESSES, "large", ["web.example.com"])
    large["metadata"]["annotations"]["padding"] = "x" * LARGE_BYTES
    world.put(INGRESSES, large)
    await world.delete(INGRESSES, "apps", "web")
    await world.delete(INGRESSES, "default", "other")
    await world.settle(4)
    meanwhile = set(world.records())
    may_end.set()

    assert meanwhile == {"apps/web A"}


@pytest.mark.slow
@pytest.mark.parametrize("kind", [INGRESSES, DNS_ENDPOINTS], ids=lambda kind: kind.kind)
@pytest.mark.parametrize("domain", ["example.com", "example.net"], ids=["served", "unserved"])
async def test_a_name_that_is_left_out_needs_little_more_memory_than_its_text(
    world: World, monkeypatch: pytest.MonkeyPatch, kind: ResourceType, domain: str
) -> None:
    monkeypatch.setattr(_packed_store, "PARSED_BYTES", 1000)
    world.install(DNS_ENDPOINTS)
    await world.start()
    await take_in(world, [(kind, asking(kind, "first", hosts("first", 4000, domain)))])
    world.put(kind, asking(kind, "second", hosts("second", 4000, domain)))
    world.put(kind, asking(kind, "displaces-the-model", hosts("last", 1, domain)))

    tracemalloc.start()
    await take_in(world, [])
    gc.collect()
    added_bytes, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()

    assert added_bytes < 4000 * 200


async def test_the_events_of_unserved_names_do_not_hide_the_limit(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(namespace_limits, "MOST_UNPUBLISHED_NAMES", 150)
    monkeypatch.setattr(namespace_limits, "MOST_UNSERVED_NAMES", 100)
    await world.start()
    put(world, "flood", hosts("flood", 200, "example.org"))
    await take_in(world, [])
    assert warned(world) == {"Ingress/flood"}
