"""The scenarios of all adapters, against the emulator. Google's own client plays the stranger."""

from pathlib import Path

import pytest

from google_controller.dialect import DIALECT
from libdnsapi.engine.adapter import Guard, Priority
from libdnsapi.testing.conformance import *  # noqa: F403
from libdnsapi.testing.conformance import ProviderSetup, declared_types
from tests.google_controller.builders import Google

pytestmark = pytest.mark.slow

TYPES = declared_types(Path(__file__).parents[2] / "providers/google_controller/provider.yaml")


@pytest.fixture
async def provider(emulated: Google) -> ProviderSetup:
    return ProviderSetup(
        DIALECT,
        emulated.service(),
        deleting={"zoneDeletionPolicy": "Delete"},
        put_record_set=emulated.put,
        remove_record_set=emulated.remove,
        types=TYPES,
    )


def test_the_scenarios_demand_the_strongest_guard() -> None:
    assert (DIALECT.traits.guard, DIALECT.traits.atomic) == (Guard.CONTENT, True)


async def test_read_txt_takes_one_call(emulated: Google) -> None:
    service = emulated.service()
    created = await service.create_zone("example.com", "token")
    emulated.world.calls.clear()
    assert await service.read_txt(created.zone.id, "_x.example.com", Priority.USER) == ()
    assert emulated.world.calls == {"resourceRecordSets.list": 1}
