"""The pods of headless Services."""

from tests.libdnsapi.sources.kinds.service.pods import PODS, members
from tests.libdnsapi.sources.objects.compatibility import node
from tests.sources_controller.objects.sources import READS, forbid, ingress
from tests.sources_controller.services import named, service
from tests.sources_controller.world import ENDPOINT_SLICES, INGRESSES, NODES, PREFIX, SERVICES, Document, World

PRIVATE = {"apps/a A": ["10.0.0.1"]}
PUBLIC = {"apps/a A": ["203.0.113.50"], "apps/db-0.a A": ["203.0.113.50"]}


def pod(target: str = "203.0.113.50") -> Document:
    metadata = {"namespace": "apps", "name": "db-0", "annotations": {PREFIX + "target": target}}
    return {"metadata": metadata, "spec": {"hostname": "db-0", "subdomain": "other"}}


def headless(world: World, **annotations: str) -> None:
    world.put(PODS, pod())
    world.put(ENDPOINT_SLICES, members())
    world.put(SERVICES, service(named(**annotations), spec={"clusterIP": "None"}))


async def test_records_follow_the_pods_target_and_name(world: World) -> None:
    headless(world)
    await world.start()
    assert world.records() == PUBLIC

    world.put(PODS, pod("203.0.113.5o"))
    await world.settle()
    assert world.records() == PUBLIC
    assert ("Service/svc", "InvalidTarget") in world.events()

    world.put(PODS, pod(""))
    await world.settle()
    assert world.records() == PRIVATE | {"apps/db-0.a A": ["10.0.0.1"]}


async def test_records_stay_as_they_are_while_the_cache_lacks_all_ready_pods(world: World) -> None:
    headless(world)
    await world.start()
    world.put(ENDPOINT_SLICES, members(name="db-1"))
    await world.settle()
    assert world.records() == PUBLIC

    await world.settle(301)
    assert world.records() == PUBLIC
    assert ("Service/svc", "PodsNotRead") in world.events()


async def test_unreadable_pods_hold_only_their_services(world: World) -> None:
    headless(world)
    world.put(INGRESSES, ingress())
    await world.start()
    await world.stop()
    forbid(world, PODS, *READS)
    await world.delete(INGRESSES, "apps", "ing")
    await world.start()
    await world.settle(310)

    assert world.records() == PUBLIC
    assert ("Service/svc", "PodsNotRead") in world.events()


async def test_internal_ipv6_is_published_beside_the_external_address_of_a_pods_node(world: World) -> None:
    headless(world, endpoints_type="NodeExternalIP")
    world.put(PODS, pod(""))
    world.put(NODES, node("one", "10.0.0.9", "fd00::1", external="192.0.2.1"))
    world.cluster_provider("main", "example-com", compatibility={"exposeInternalIPv6": True})
    await world.start()

    assert (world.records()["apps/a A"], world.records()["apps/a AAAA"]) == (["192.0.2.1"], ["fd00::1"])


async def test_the_right_to_list_pods_does_not_open_them_to_target_from(world: World) -> None:
    world.put(PODS, pod())
    world.put(SERVICES, service(named(target_from="pods/db-0#{{ .spec.subdomain }}.example.net")))
    grant = forbid(world, PODS, "get")
    await world.start()
    assert world.records() == {}
    assert "the sources may not read" in world.notes()

    grant()
    await world.settle(80)
    assert world.records() == {"apps/a CNAME": ["other.example.net"]}
