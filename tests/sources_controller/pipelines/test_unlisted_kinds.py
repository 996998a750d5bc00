"""While a kind cannot be listed, a pipeline stays Ready, and says that its deletions wait."""

import pytest

from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.sources_controller.objects.sources import READS, forbid, ingress
from tests.sources_controller.world import HTTP_ROUTES, INGRESSES, Document, World

ROUTES = "HTTPRoute.gateway.networking.k8s.io"
NOTE = f"deletions wait because the sources cannot list {ROUTES}"


def read_status(world: World) -> Document:
    found = world.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main"))
    assert found is not None
    return found["status"]


def says_that_deletions_wait(world: World) -> bool:
    status = read_status(world)
    (ready,) = status["conditions"]
    assert (ready["status"], ready["reason"]) == ("True", "ProviderInitialized")
    assert status.get("unlistedKinds") == ([ROUTES] if NOTE in ready["message"] else None)
    return NOTE in ready["message"]


async def test_the_note_names_the_kind_outlasts_a_restart_and_ends_with_the_fault(world: World) -> None:
    world.put(INGRESSES, ingress())
    repair = forbid(world, HTTP_ROUTES, *READS)
    await world.start()
    assert not says_that_deletions_wait(world)
    await world.settle(25)
    assert says_that_deletions_wait(world)

    writes = world.api.writes()
    await world.stop()
    await world.start()
    await world.settle(30)
    assert world.api.writes() == writes

    repair()
    await world.settle(40)
    assert not says_that_deletions_wait(world)


async def test_the_note_ends_if_the_kind_was_repaired_while_the_sources_were_down(world: World) -> None:
    repair = forbid(world, HTTP_ROUTES, *READS)
    await world.start()
    await world.settle(25)
    await world.stop()
    repair()
    await world.start()
    await world.settle(5)
    assert not says_that_deletions_wait(world)


@pytest.mark.parametrize("end", ["repair", "return"])
async def test_a_kind_that_fails_after_its_first_list_is_named_while_a_deletion_waits(world: World, end: str) -> None:
    world.put(INGRESSES, ingress())
    await world.start()
    repair = forbid(world, HTTP_ROUTES, *READS)
    await world.delete(INGRESSES, "apps", "ing")
    await world.settle(30)
    assert says_that_deletions_wait(world)
    assert list(world.records()) == ["apps/ing A"]

    if end == "repair":
        repair()
    else:
        world.put(INGRESSES, ingress())
    await world.settle(15)
    assert not says_that_deletions_wait(world)
    assert bool(world.records()) is (end == "return")


async def test_a_pipeline_that_never_deletes_has_no_note(world: World) -> None:
    world.cluster_provider("main", "example-com", policy="upsert-only")
    forbid(world, HTTP_ROUTES, *READS)
    await world.start()
    await world.settle(30)
    assert not says_that_deletions_wait(world)
