"""The work for a host that many namespaces ask for."""

import pytest

from libdnsapi.api.meta import NAMESPACES
from libdnsapi.sources.objects.endpoints import HostKey
from libdnsapi.sources.objects.evaluations import Evaluations
from tests.sources_controller.world import SERVICES, World, load_balancer

TEAMS = 30


async def test_a_namespace_that_asks_for_a_kept_name_does_not_read_its_rivals(monkeypatch: pytest.MonkeyPatch) -> None:
    world = World()
    world.zone("example.com")
    world.report_public("example-com")
    world.cluster_provider("main", "example-com", policy="upsert-only", namespaceHandover=True)
    for number in range(TEAMS):
        service = load_balancer("www.example.com")
        service["metadata"]["namespace"] = f"team-{number}"
        world.put(NAMESPACES, {"metadata": {"name": f"team-{number}"}})
        world.put(SERVICES, service)

    reads = []
    endpoints = Evaluations.endpoints

    def counting(evaluations: Evaluations, host: HostKey, *more: object) -> object:
        reads.append(host)
        return endpoints(evaluations, host, *more)

    monkeypatch.setattr(Evaluations, "endpoints", counting)
    await world.start()
    await world.stop()

    assert len(world.record_sets()) == TEAMS
    assert TEAMS <= len(reads) <= 5 * TEAMS
