"""The scenarios of all adapters with the provider in memory, whatever it promises."""

from dataclasses import replace

import pytest

from e2e.repetitions import repeated
from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.testing.conformance import *  # noqa: F403
from libdnsapi.testing.conformance import ProviderSetup
from libdnsapi.testing.items import DOMAIN
from libdnsapi.testing.memory import MemoryDialect, MemoryProvider

pytestmark = pytest.mark.slow

STRONG = Traits(
    guard=Guard.CONTENT,
    atomic=True,
    propagates=True,
    batch_load=(100,),
    creates_zones=True,
    tags_zones=True,
    stores_tokens=True,
)
ATOMIC = Traits(atomic=True, batch_load=(100,))
PROMISES = {
    "all": STRONG,
    "no guard": replace(STRONG, guard=Guard.NONE),
    "changes are over when answered": replace(STRONG, propagates=False),
    "versions and granted zones": replace(ATOMIC, guard=Guard.CONTENT, versions=True, grants_zones=True),
    "ids": replace(ATOMIC, guard=Guard.PRESENCE, creates_zones=True),
    "ids, one name at a time": Traits(guard=Guard.PRESENCE),
    "versions only": replace(ATOMIC, versions=True),
    "contents, one name at a time": Traits(guard=Guard.CONTENT, creates_zones=True),
    "nothing": Traits(),
}
FIRST = ("nothing",)
"""The built-in providers promise more, and `.ci/run` runs the same scenarios with each of them."""


def setup_of(traits: Traits) -> ProviderSetup:
    """Return a provider that promises this, with an empty zone unless it creates them."""
    memory = MemoryProvider(traits)
    adoption = None
    if not traits.creates_zones:
        zone = memory.add_zone(DOMAIN)
        adoption = None if traits.grants_zones else {"id": zone.id}

    async def put(zone_id, record_set):  # noqa: ANN001, ANN202
        memory.put(zone_id, record_set)

    async def remove(zone_id, key):  # noqa: ANN001, ANN202
        memory.remove(zone_id, key)

    return ProviderSetup(
        MemoryDialect(traits),
        memory,
        parameters={"create": traits.creates_zones},
        deleting={"create": True, "delete": True} if traits.creates_zones else None,
        adoption=adoption,
        put_record_set=put,
        remove_record_set=remove,
        types=("A", "CNAME", "NS", "DS", "SRV"),
    )


@pytest.fixture(params=repeated(PROMISES, first=FIRST))
def provider(request: pytest.FixtureRequest) -> ProviderSetup:
    return setup_of(PROMISES[request.param])
