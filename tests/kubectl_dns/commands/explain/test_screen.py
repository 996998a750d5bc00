"""The common output of `explain` fits a screen, and ends with the result or with who can act."""

from collections.abc import AsyncIterator

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.zone import ZONES
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.screen import shown
from tests.kubectl_dns.shared.sources.beside import TEAM, Beside, manifest
from tests.kubectl_dns.teams import TeamCluster, grant
from tests.sources_controller.world import INGRESSES

PASSED = "No step has failed."
REFUSAL = {"type": "Accepted", "status": "False", "reason": "NotAllowedByZone", "observedGeneration": 1}
REFUSED = claim("www", status__conditions=[REFUSAL | {"message": "RecordSet name is not allowed by the Zone"}])


@pytest.fixture(params=["", TEAM], ids=["owner", "tenant"])
async def cluster(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Beside]:
    made = Beside(monkeypatch)
    made.world.put(ZONES, PUBLIC)
    made.tenant = request.param
    yield made
    await made.world.stop()


def ingress(hosts: int, annotations: Document) -> Document:
    rules = [{"host": f"host-{number}.example.com"} for number in range(hosts)]
    return manifest(INGRESSES, "web", {"rules": rules}, annotations)


@pytest.mark.parametrize("viewer", [MemoryCluster, TeamCluster], ids=["owner", "tenant"])
def test_a_record_set_ends_with_the_result_or_the_next_step(
    viewer: type[MemoryCluster], monkeypatch: pytest.MonkeyPatch
) -> None:
    viewer(monkeypatch, PUBLIC, grant(), claim("www"))
    shown("explain", "www.example.com", "--no-dns", "--namespace=team-a").assert_fits(PASSED)

    viewer(monkeypatch, PUBLIC, grant(), REFUSED)
    screen = shown("explain", "www.example.com", "--no-dns", "--namespace=team-a")
    screen.assert_fits("")
    assert "\n".join(screen.lines).split("\n\n")[-1].startswith("  Who can act: ")


@pytest.mark.parametrize("hosts", [1, 4])
async def test_a_live_ingress_ends_with_the_result(cluster: Beside, hosts: int) -> None:
    await cluster.apply(ingress(hosts, {"target": "192.0.2.1"}))

    screen = shown("explain", "ingress/web", "--no-dns", f"--namespace={TEAM}")

    screen.assert_fits(PASSED)
    assert screen.text.count("A is live.") == hosts


@pytest.mark.parametrize("hosts", [1, 4])
async def test_an_ingress_without_an_address_ends_with_one_advice(cluster: Beside, hosts: int) -> None:
    await cluster.apply(ingress(hosts, {}))

    screen = shown("explain", "ingress/web", "--no-dns", f"--namespace={TEAM}")

    screen.assert_fits("such class.")
    assert (screen.text.count("is not live"), screen.text.count("Who can act")) == (hosts, 1)
