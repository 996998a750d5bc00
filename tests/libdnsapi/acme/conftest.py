"""A Zone example.com that gives team-a its names, and team-b none."""

from collections.abc import AsyncIterator

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES
from libdnsapi.testing.clock import FakeClock
from tests.libdnsapi.acme.objects import namespace, zone
from tests.libdnsapi.acme.world import AcmeWorld


@pytest.fixture
def clock() -> FakeClock:
    return FakeClock()


@pytest.fixture
async def world(clock: FakeClock) -> AsyncIterator[AcmeWorld]:
    made = AcmeWorld()
    made.use(clock)
    made.put(ZONES, zone())
    for name in ("team-a", "team-b"):
        made.put(NAMESPACES, namespace(name))
    yield made
    if made.running:
        await made.stop()
