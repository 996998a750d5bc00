"""A Zone example.com that gives team-a its names, and team-b none."""

from collections.abc import AsyncIterator

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES
from tests.libdnsapi.acme.objects import namespace, zone
from tests.libdnsapi.acme.world import AcmeWorld


@pytest.fixture
async def world() -> AsyncIterator[AcmeWorld]:
    made = AcmeWorld()
    made.put(ZONES, zone())
    for name in ("team-a", "team-b"):
        made.put(NAMESPACES, namespace(name))
    yield made
    if made.running:
        await made.stop()
