"""How many calls things may cost. The numbers are promises."""

from datetime import timedelta

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.errors import TooLargeError
from libdnsapi.testing.kubernetes import Fault
from tests.libdnsapi.engine.zone.slices import PER_SLICE, fill, slice_items
from tests.libdnsapi.engine.zone.world import UNIT, World, a, slice_document, with_settings

pytestmark = pytest.mark.slow


def total(world: World) -> int:
    return sum(world.route53.calls.values())


@pytest.mark.spec("R53-WR-013")
async def test_a_thousand_new_records_in_a_new_zone_cost_at_most_12_calls() -> None:
    world = World()
    await fill(world, 1000)
    await world.run()
    assert set(world.all_programmed().values()) == {"True Programmed"}
    assert len(world.all_programmed()) == 1000
    assert total(world) <= 12
    writes = world.kubernetes.writes()
    assert writes[("replace", "zoneunitslices/status")] <= 30
    assert writes[("replace", "zoneunits/status")] <= 8


@pytest.mark.spec("R53-OB-009", "R53-OB-010")
async def test_a_zone_of_10_000_record_sets_keeps_its_promises() -> None:
    world = World()
    await fill(world, 10_000)
    await world.run(rounds=100)
    assert set(world.all_programmed().values()) == {"True Programmed"}

    world.quiet()
    key = ObjectKey(UNIT.namespace, "example-com-050")
    items = [a("n05000", "198.51.100.1", generation=2), *slice_items(5001, 5100)]
    await world.set_items(*items, resource=ZONE_UNIT_SLICES, key=key)
    await world.run()
    assert world.values("n05000.example.com") == ("198.51.100.1",)
    assert total(world) <= 4
    assert world.kubernetes.writes()[("replace", "zoneunitslices/status")] <= 2

    world.quiet()
    world.start()
    await world.run()
    assert total(world) <= 37
    assert world.route53.calls["ChangeResourceRecordSets"] == 0
    assert not world.kubernetes.writes()

    world.quiet()
    await world.pass_time(timedelta(minutes=12))
    assert 0 < total(world) <= 37
    assert not world.kubernetes.writes()


@pytest.mark.spec("R53-WR-014")
@pytest.mark.parametrize("seconds", repeated([0, 10, 25, 60], first=[25]))
async def test_a_thousand_records_that_arrive_one_by_one_cost_at_most_30_calls(seconds: int) -> None:
    """But for those that take a minute: to collect them for longer would have them wait."""
    calls = 40 if seconds == 60 else 30
    world = World()
    await world.run()
    world.quiet()
    for start in range(0, 1000, 20):
        key = ObjectKey(UNIT.namespace, f"example-com-{start // PER_SLICE:03d}")
        if start % PER_SLICE == 0:
            world.put(ZONE_UNIT_SLICES, slice_document(key.name))
        await world.set_items(*slice_items(start - start % PER_SLICE, start + 20), resource=ZONE_UNIT_SLICES, key=key)
        await world.step()
        world.clock.jump(timedelta(seconds=seconds / 50))
    await world.run()
    assert set(world.all_programmed().values()) == {"True Programmed"}
    assert total(world) <= calls


@pytest.mark.spec("R53-WR-007")
async def test_what_is_in_flight_takes_no_more_of_the_ledger_than_it_may() -> None:
    limit = 22_000
    in_flight = limit * 3 // 64  # sixteen bytes each, in base64
    world = World(settings=with_settings(state_limit=limit))
    await world.run()
    world.route53.auto_insync = False
    await fill(world, 2500)
    for _ in range(3):
        world.clock.jump(await world.step() or timedelta(seconds=1))
    counts = list(world.all_programmed().values())
    assert counts.count("False ProviderChangeDeferred") == 2500 - in_flight
    assert limit - 100 < len(str(world.state())) < limit + 1000
    world.route53.auto_insync = True
    await world.run()
    assert set(world.all_programmed().values()) == {"True Programmed"}


async def test_a_ledger_object_that_is_too_large_is_said_and_not_tried_again_at_once() -> None:
    world = World()
    await world.run()
    world.put(ZONE_UNIT_SLICES, slice_document("example-com-000"))
    key = ObjectKey(UNIT.namespace, "example-com-000")
    world.kubernetes.fail(Fault(TooLargeError(413, "TooLarge", "x"), "replace", ZONE_UNITS))
    await world.set_items(a("www"), resource=ZONE_UNIT_SLICES, key=key)
    wait = await world.step()
    assert wait is not None
    assert wait >= timedelta(minutes=1)
    assert world.programmed("www") == "False ProviderChangeDeferred"
    assert "too large" in world.message("www")
    await world.pass_time(wait)
    assert world.programmed("www") == "True Programmed"


async def test_a_bulk_waits_for_the_budget_outside_its_passes_and_a_small_change_goes_before_it() -> None:
    world = World()
    await world.run()
    world.clock.jump(timedelta(minutes=1))
    world.route53.budget = 300
    await fill(world, 1000)
    wait = await world.step()
    assert len(world.route53.records(world.zone_id)) == 300
    assert wait is not None
    assert wait <= world.route53.budget_wait
    world.route53.budget = 1
    await world.set_items(a("lone", recordSetNamespace="other"))
    world.clock.jump(timedelta(seconds=1))
    await world.step()
    assert world.values("lone.example.com") is not None
    world.route53.budget = 1000
    await world.run()
    assert set(world.all_programmed().values()) == {"True Programmed"}
    assert len(world.route53.batches) == 3
