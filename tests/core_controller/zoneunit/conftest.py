"""A world that holds what every Zone needs."""

import pytest

from core_controller.zoneunit.snapshot import UnitSnapshot
from tests.core_controller.zoneunit.objects import ZONE, platform, zone
from tests.core_controller.zoneunit.world import World


@pytest.fixture
def world() -> World:
    """Return a world with a Provider, a class and the namespace platform."""
    made = World()
    made.put(*platform())
    return made


@pytest.fixture
async def served(world: World) -> World:
    """Return a world whose Zone is programmed."""
    world.put(zone())
    await world.settle()
    return world


@pytest.fixture
async def base(served: World) -> UnitSnapshot:
    """Return the snapshot of that Zone, without names."""
    return await served.gatherer.snapshot(ZONE, (), served.clock.now())
