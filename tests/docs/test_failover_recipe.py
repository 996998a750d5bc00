"""With the guide's two annotations, a Gateway's new address is one write."""

from e2e.pages import commands, words
from tests.docs.pages import ROOT
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, SERVICES, World, gateway, http_route, load_balancer

RECIPE = commands(ROOT / "docs" / "how-to" / "sources.md", "Fail over many routes in one edit")


def read_annotations(kind: str) -> dict[str, str]:
    (command,) = (words(line) for line in RECIPE if line.startswith(f"kubectl annotate {kind} "))
    key, _, value = command[-1].partition("=")
    return {key: value}


def give_address(world: World, address: str) -> None:
    service = load_balancer("", ip=address)
    service["metadata"]["annotations"] = read_annotations("service")
    world.put(SERVICES, service)
    world.put(GATEWAYS, gateway(addresses=(address,), annotations=read_annotations("gateway")))


async def test_a_new_address_changes_one_record() -> None:
    world = World()
    world.install(HTTP_ROUTES, GATEWAYS)
    world.zone("example.com")
    world.cluster_provider("main", "example-com")
    give_address(world, "192.0.2.1")
    for name in ("one", "two"):
        world.put(HTTP_ROUTES, http_route(name, hosts=(f"{name}.example.com",)))
    await world.start()
    writes = world.recordset_writes()

    give_address(world, "192.0.2.2")
    await world.settle()
    await world.stop()

    assert world.recordset_writes() == writes + 1
    assert world.records() == {
        "apps/edge A": ["192.0.2.2"],
        "apps/one CNAME": ["edge.example.com"],
        "apps/two CNAME": ["edge.example.com"],
    }
