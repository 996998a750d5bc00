"""The scenarios of all adapters, against the fake provider: a careful one, a rough one, and one with final dots."""

from pathlib import Path

import pytest

from bridge_controller.dialect import DIALECT
from e2e.emulators.bridge.world import World
from e2e.repetitions import repeated
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.testing.conformance import *  # noqa: F403
from libdnsapi.testing.conformance import ProviderSetup, TestStrangers, declared_types
from libdnsapi.testing.items import DOMAIN
from tests.bridge_controller.builders import provider_with_zone, service

pytestmark = pytest.mark.slow

TYPES = declared_types(Path(__file__).parents[2] / "providers/bridge_controller/provider.yaml")
KINDS = {
    "careful": {"txt": "Quoted", "added_settings": {"proxied": "false"}},
    "rough": {"txt": "Bare", "overwrites": True, "lists_ttl": False},
    "final dots": {"txt": "Quoted", "keeps_dots": True},
}


@pytest.fixture(params=repeated(KINDS, first=["rough"]))
def provider(request: pytest.FixtureRequest) -> ProviderSetup:
    return setup_of(provider_with_zone(**KINDS[request.param]))


async def test_a_creation_that_is_added_to_a_strangers_record_set_is_a_conflict() -> None:
    provider = setup_of(provider_with_zone(appends=True))
    await TestStrangers().test_a_stranger_writes_at_any_moment_of_a_change(provider, "created")


def setup_of(world: World) -> ProviderSetup:
    return ProviderSetup(
        DIALECT,
        service(world, types=TYPES, txt=world.txt),
        types=TYPES,
        permanent=[RecordKey(f"_dnsapi.{DOMAIN}", "TXT")],
        keeps_ttl=world.lists_ttl,
    )
