"""A name keeps its record while it moves to another object, pipeline or Zone."""

import pytest

from tests.libdnsapi.sources.records.type_changes import ADDRESS, CDN, HOST, put, warnings
from tests.sources_controller.one_name import OneName
from tests.sources_controller.services import named, service
from tests.sources_controller.world import SERVICES, Document, World

pytestmark = pytest.mark.spec("ROUTE-LC-013")


@pytest.fixture
async def name(world: World) -> OneName:
    world.zone("example.com", "other")
    await world.start()
    return OneName(world)


def second(document: Document, namespace: str = "apps") -> Document:
    return {**document, "metadata": {**document["metadata"], "name": "second", "namespace": namespace}}


def through(pipelines: str) -> Document:
    return service(named(cluster_provider=pipelines))


def published_in(name: OneName) -> list[str]:
    return sorted(one.zone_key.name for one in name.record_sets())


@pytest.mark.parametrize("obstacle", ["blocked", "refused"])
async def test_a_name_that_moves_to_an_object_with_another_type_keeps_its_record(name: OneName, obstacle: str) -> None:
    await put(name, ADDRESS)
    getattr(name, obstacle).add("CNAME")
    await put(name, second(HOST))

    await name.world.delete(SERVICES, "apps", "svc")
    await name.run()
    assert list(name.answers) == ["A"]

    getattr(name, obstacle).clear()
    await name.run()
    assert (name.answers, name.gaps) == ({"CNAME": [CDN]}, 0)


async def test_a_record_stays_while_its_successor_waits_for_a_held_object(name: OneName) -> None:
    await put(name, ADDRESS)
    await put(name, second(service(named(), {"ip": "2001:db8::7"})))
    await put(name, service(named(target="not a host")))

    await put(name, second(HOST))

    assert sorted(name.answers) == ["A", "AAAA"]


async def test_a_new_owner_id_replaces_the_record_set_without_a_gap_and_so_does_the_old_one(name: OneName) -> None:
    await put(name, ADDRESS)
    name.blocked = {"A"}
    name.world.cluster_provider("main", "example-com", registry={"txtOwnerId": "new"})
    await name.run()
    assert (name.types(deleting=True), name.types()) == (["A"], ["A"])

    name.world.cluster_provider("main", "example-com", registry={"txtOwnerId": "main"})
    await name.run()
    (staying,) = (one for one in name.record_sets() if not one.metadata.deleting)
    assert staying.metadata.annotations["sources.dns.appthrust.io/owner-id"] == "main"

    name.blocked = set()
    await name.run()
    assert (name.types(), name.types(deleting=True), name.gaps) == (["A"], [], 0)


@pytest.mark.parametrize(("obstacle", "reason"), [("blocked", "ProviderConflict"), ("refused", "NotAllowedByZone")])
async def test_a_name_leaves_its_zone_when_it_is_live_in_that_of_its_new_pipeline(
    name: OneName, obstacle: str, reason: str
) -> None:
    name.world.cluster_provider("new", "other")
    await put(name, through("main"))
    getattr(name, obstacle).add("other")

    await put(name, through("new"))
    assert published_in(name) == ["example-com", "other"]
    assert [told for told, _ in await warnings(name.world)] == [reason]

    getattr(name, obstacle).clear()
    await name.run()
    assert (published_in(name), name.gaps) == (["other"], 0)


async def test_going_back_to_the_old_pipeline_removes_what_the_new_one_could_not_publish(name: OneName) -> None:
    name.world.cluster_provider("new", "other")
    await put(name, through("main"))
    name.blocked = {"other"}
    await put(name, through("new"))

    await put(name, through("main"))

    assert (published_in(name), name.gaps) == (["example-com"], 0)


async def test_leaving_one_of_two_pipelines_does_not_wait_for_the_other(name: OneName) -> None:
    """A name that shall no longer be public goes, even if the internal Zone refuses it."""
    name.world.cluster_provider("internal", "other")
    name.refused = {"other"}
    await put(name, through("main,internal"))

    await put(name, through("internal"))

    assert published_in(name) == ["other"]


async def test_a_refused_object_of_another_namespace_keeps_no_record_alive(name: OneName) -> None:
    """Otherwise anybody could keep a name pointing to an address that its owner has given up."""
    await put(name, ADDRESS)
    name.refused = {"default"}
    await put(name, second(HOST, "default"))

    await name.world.delete(SERVICES, "apps", "svc")
    await name.run()

    assert name.answers == {}


@pytest.mark.parametrize(("passive", "zones"), [("apps", ["other"]), ("other", ["example-com", "other"])])
async def test_a_passive_zone_takes_a_name_only_from_a_passive_one(
    name: OneName, passive: str, zones: list[str]
) -> None:
    name.passive = {passive}
    name.world.cluster_provider("new", "other")
    await put(name, through("main"))
    await put(name, through("new"))

    assert published_in(name) == zones
