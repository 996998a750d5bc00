"""A real API server takes the requests of the history's controller, and the CRD keeps every field."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from e2e.kube import Kube
from libdnsapi.api.dns.history_pages import entries_of, gaps_of
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.api.names import API_VERSION
from libdnsapi.engine.zone.history.limits import MAX_AGE
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.connection import connect
from libdnsapi.testing.faults import refused
from libdnsapi.testing.items import UNIT, a, leaving
from tests.apiserver.definitions import install
from tests.libdnsapi.engine.zone.history.world import HistoryWorld


class LosingClient(KubernetesClient):
    """Loses the answer to its first patch."""

    has_lost = False

    async def json_patch(self, resource: ResourceType, key: ObjectKey, patch: list[JsonObject], **_: object) -> bytes:
        answer = await super().json_patch(resource, key, patch)
        if not self.has_lost:
            self.has_lost = True
            raise refused(503, "Unavailable")
        return answer


@pytest.fixture
async def client(kube: Kube, kubeconfig: Path) -> AsyncIterator[KubernetesClient]:
    install(kube, (UNIT.namespace,))
    client = LosingClient(await connect(str(kubeconfig)), field_manager="history")
    yield client
    await client.close()


async def test_pages_are_created_extended_once_found_again_and_deleted(client: KubernetesClient, kube: Kube) -> None:
    real, fake = HistoryWorld(server=client), HistoryWorld()
    for world in (real, fake):
        await world.publish(a("www"))
        await world.publish(a("www", ttl=60, generation=2))
        await world.store()
        await world.store()
        await world.publish(a("www", ttl=30, generation=3), store=False)
        world.start()
        await world.publish(leaving(a("www", generation=3)))

    pages = kube.list(API_VERSION, ZONE_HISTORIES.kind, UNIT.namespace)
    assert [page["spec"] for page in pages] == [page["spec"] for page in fake.pages]
    assert [entry["cause"] for entry, _ in entries_of(pages)] == ["Created", "Edited", "Deleted"]
    assert [gap["reason"] for gap in gaps_of(pages)] == ["Interrupted"]

    real.clock.jump(MAX_AGE)
    await real.store()
    assert kube.list(API_VERSION, ZONE_HISTORIES.kind, UNIT.namespace) == []
