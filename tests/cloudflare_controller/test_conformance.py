"""The scenarios of all adapters with Cloudflare's, against the emulator; and what only Cloudflare's plans show."""

from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path

import pytest

from e2e.emulators.cloudflare.world import PLANS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.testing.conformance import *  # noqa: F403
from libdnsapi.testing.conformance import ProviderSetup, TestAdoption, TestedZone, declared_types
from libdnsapi.testing.items import a
from tests.cloudflare_controller.builders import DIALECT, Cloudflare, cloudflare

pytestmark = pytest.mark.slow

NOT_THERE = "0" * 32
PLENTY = 10**9
TYPES = declared_types(Path(__file__).parents[2] / "providers/cloudflare_controller/provider.yaml")


@pytest.fixture
async def emulated() -> AsyncIterator[Cloudflare]:
    async with cloudflare() as found:
        found.world.zones.clear()
        found.world.requests = PLENTY
        found.world.respells = True
        yield found


@pytest.fixture
def provider(emulated: Cloudflare) -> ProviderSetup:
    return ProviderSetup(DIALECT, emulated.service, deleting={"zoneDeletionPolicy": "Delete"}, types=TYPES)


def adoption_of(found: RecordSet | None) -> JsonObject:
    return {"recordIDs": list(found.handles) if found else [NOT_THERE]}


class TestAdoptionByIds(TestAdoption):
    @pytest.fixture
    def provider(self, provider: ProviderSetup) -> ProviderSetup:
        return replace(provider, adopts=adoption_of)


async def test_a_thousand_new_record_sets_take_five_calls_at_most(
    emulated: Cloudflare, provider: ProviderSetup
) -> None:
    world = await TestedZone.open(provider)
    emulated.world.calls.clear()
    items = [a(f"n{number}") for number in range(1000)]
    await world.set_items(*items)
    await world.run()
    world.check_programmed(*items)
    assert emulated.world.calls.total() <= 5, emulated.world.calls


async def test_a_full_free_zone_says_so(emulated: Cloudflare, provider: ProviderSetup) -> None:
    emulated.world.plan = PLANS["free"]
    world = await TestedZone.open(provider)
    items = [a(f"n{number}") for number in range(200)]
    await world.set_items(*items)
    await world.run()
    world.check_programmed(*items)
    await world.set_items(*items, a("more"))
    await world.run()
    assert world.programmed("more") == "False ProviderInvalidRequest"
    assert "the zone is full" in world.message("more")
    await world.check(*items)


async def test_a_record_set_of_several_records_is_adopted_by_their_ids(provider: ProviderSetup) -> None:
    world = await TestedZone.open(provider)
    await world.annotate(allow_adoption="true")
    many = a("www", *(f"192.0.2.{number}" for number in range(1, 9)))
    await world.stranger_puts(many)
    (found,) = (await world.standing()).values()
    ids = sorted(found.handles, reverse=True)
    await world.set_items(a("www", *found.values, adoption={"recordIDs": ids}))
    await world.run()
    assert world.programmed("www") == "True Programmed", world.message("www")
