"""The engine and the budgets against the documented limits, in virtual time. Each call takes 0.2 seconds."""

import asyncio
from collections.abc import Iterator
from datetime import timedelta

import pytest

from azure_controller.budgets import Operation
from azure_controller.dialect import DIALECT
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.rest.client import ApiRequest
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import DOMAIN, a
from tests.azure_controller.builders import Azure, without_sockets
from tests.simulation.world.clock import VirtualClock

OTHER = "example.org"


@pytest.fixture
def clock() -> Iterator[VirtualClock]:
    clock = VirtualClock()
    yield clock
    clock.close()


async def slowly(_: ApiRequest) -> None:
    await asyncio.sleep(0.2)


async def served(azure: Azure, clock: VirtualClock, domain: str) -> TestedZone:
    private = azure.zone.private
    zone = azure.world.add_zone(domain, private=private)
    parameters = {"zoneType": "Private" if private else "Public"}
    world = await TestedZone.begin(
        ProviderSetup(DIALECT, azure.service, domain, parameters, None, {"resourceID": zone.id})
    )
    world.put_class(parameters, allowedZones={"namespaces": {"from": "All"}, "domainNames": [domain]})
    world.clock = clock
    world.start()
    await rest(world)
    return world


async def rest(world: TestedZone) -> None:
    while (wait := await world.step()) is not None and wait < timedelta(minutes=2):
        await world.clock.sleep(wait)


@pytest.mark.sample(1)
@pytest.mark.slow
@pytest.mark.parametrize(("private", "count", "minutes"), [(False, 500, 3.5), (True, 100, 2.5)])
def test_a_bulk_gets_no_429_and_does_not_hold_up_another_zone(
    clock: VirtualClock, count: int, minutes: float, *, private: bool
) -> None:
    azure = without_sockets(private=private, clock=clock)
    azure.before_calls(slowly)

    async def play() -> None:
        busy, quiet = [await served(azure, clock, domain) for domain in (DOMAIN, OTHER)]
        await quiet.set_items(a("www"))
        await rest(quiet)
        items, began = [a(f"n{number}") for number in range(count)], clock.monotonic()
        await busy.set_items(*items)
        bulk = asyncio.create_task(rest(busy))
        await asyncio.sleep(60)

        edit, edited_at = a("www", "192.0.2.2", generation=2), clock.monotonic()
        await quiet.set_items(edit)
        await rest(quiet)
        assert clock.monotonic() - edited_at < 2
        assert not bulk.done()
        quiet.check_programmed(edit)
        await quiet.check(edit)

        await bulk
        assert clock.monotonic() - began < minutes * 60
        busy.check_programmed(*items)

    clock.loop.run_until_complete(play())
    assert azure.world.statuses[429] == 0


def test_a_429_stops_one_zone_and_a_second_one_the_subscription(clock: VirtualClock) -> None:
    azure = without_sockets(clock=clock)
    one, two, three = (azure.service.scope.zone_id(f"{name}.example") for name in "abc")

    async def throttled(zone_id: str) -> None:
        domain = azure.world.add_zone(zone_id.partition("@")[0]).name
        azure.world.recent["ListRecordSets", domain, "False"].extend([clock.monotonic()] * 60)
        with pytest.raises(ServiceError) as raised:
            await azure.service.page(zone_id)
        assert raised.value.failure is Failure.THROTTLED

    clock.loop.run_until_complete(throttled(one))
    assert azure.service.azure.budget(one, Operation.LIST).stop == 60
    assert azure.service.allowance(three, 1).changes == 1
    clock.loop.run_until_complete(throttled(two))
    assert azure.service.allowance(three, 1).wait == timedelta(seconds=60)
    assert not azure.service.reserve(three, 1)
