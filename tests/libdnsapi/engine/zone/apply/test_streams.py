"""In a stream of edits, one write stores the id of a change and the intent of the next."""

from datetime import timedelta
from random import Random

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.zone.model.state import UnitState
from tests.libdnsapi.engine.zone.interruptions import Journal
from tests.libdnsapi.engine.zone.slices import SLICE, with_slice
from tests.libdnsapi.engine.zone.world import UNIT, World, a, leaving


async def streaming(*items: JsonObject) -> World:
    """Return a zone that is about to send these items, and gets another one during that call."""
    world = await with_slice(a("old"))
    await world.run()
    await world.set_items(*items, resource=ZONE_UNIT_SLICES, key=SLICE)

    async def edit() -> None:
        await world.set_items(*items, a("second"), resource=ZONE_UNIT_SLICES, key=SLICE)
        world.reconciler.hurry(UNIT)

    Journal(world, "change", edit)
    world.quiet()
    return world


def answered(world: World) -> list[bool]:
    return [bool(change.id) for change in UnitState.parse(world.state()).pending_record_set_changes]


async def test_two_batches_cost_three_writes() -> None:
    world = await streaming(a("old"), a("first"))
    world.clock.jump(await world.step())
    await world.step()
    assert answered(world) == [True, True]
    assert world.kubernetes.writes()[("replace", "zoneunits/status")] == 3


@pytest.mark.parametrize("restarts", [False, True])
async def test_a_record_whose_change_id_was_not_stored_is_ours_and_created_once(*, restarts: bool) -> None:
    world = await streaming(a("old"), a("first"))
    await world.step()
    assert answered(world) == [False]
    if restarts:
        world.start()
    await world.run()
    assert list(world.all_programmed().values()) == ["True Programmed"] * 3
    assert world.route53.calls["ChangeResourceRecordSets"] == 2


async def test_the_id_is_stored_soon_also_if_no_batch_can_follow() -> None:
    world = await streaming(a("old"), a("first"))
    await world.step()
    world.route53.budget, world.route53.auto_insync = 0, False
    world.clock.jump(timedelta(seconds=3))
    await world.step()
    assert answered(world) == [True]


async def test_a_deletion_is_stored_at_once_because_the_guard_counts_it() -> None:
    world = await streaming(leaving(a("old")))
    await world.step()
    assert answered(world) == [True]


async def test_the_intent_of_a_refused_batch_leaves_at_once() -> None:
    world = await streaming(a("old"), a("first"))
    world.route53.fail("ChangeResourceRecordSets", Failure.THROTTLED)
    await world.step()
    assert answered(world) == []


async def test_an_edit_that_always_just_misses_the_budget_does_not_hold_up_statuses() -> None:
    world = await with_slice(a("sent"))
    await world.step()
    world.route53.budget, world.route53.budget_wait = 0, timedelta(seconds=0.25)
    await world.set_items(a("sent"), a("waits"), resource=ZONE_UNIT_SLICES, key=SLICE)
    for _ in range(24):
        world.clock.jump(world.route53.budget_wait)
        await world.step()
    assert world.all_programmed() == {"sent": "True Programmed", "waits": "False ProviderChangePending"}


@pytest.mark.slow
@pytest.mark.parametrize("seed", repeated(range(25), first=range(8)))
async def test_a_stream_with_restarts_and_failures_ends_with_the_last_values(seed: int) -> None:
    random, wanted = Random(seed), {"n0": "192.0.2.1"}  # noqa: S311 — seeded
    world = await with_slice(a("n0"))

    async def edit() -> None:
        wanted[f"n{random.randrange(12)}"] = f"192.0.2.{random.randint(1, 4)}"
        await world.set_items(*(a(*each) for each in wanted.items()), resource=ZONE_UNIT_SLICES, key=SLICE)
        world.reconciler.hurry(UNIT)

    for _ in range(20):
        await edit()
        Journal(world, "change", edit)
        world.route53.auto_insync = random.random() < 0.7
        if random.random() < 0.1:
            world.route53.fail("ChangeResourceRecordSets", random.choice([Failure.THROTTLED, Failure.UNKNOWN_OUTCOME]))
        await world.step()
        assert "False ProviderConflict" not in world.all_programmed().values()
        if random.random() < 0.3:
            world.start()
        world.clock.jump(timedelta(seconds=random.choice([0.1, 1, 10])))
    world.route53.auto_insync = True
    await world.run(rounds=60)
    assert world.all_programmed() == dict.fromkeys(wanted, "True Programmed")
    assert [world.values(f"{name}.example.com") for name in wanted] == [(value,) for value in wanted.values()]


@pytest.mark.parametrize(("first", "batches"), [(a("old"), 0), (leaving(a("old")), 0), (a("old", "192.0.2.9"), 1)])
async def test_a_growing_bulk_goes_sooner_if_it_has_an_edit(first: JsonObject, batches: int) -> None:
    world = await with_slice(a("old"))
    await world.run()
    await world.set_items(a("old"), a("n0"), resource=ZONE_UNIT_SLICES, key=SLICE)
    await world.step()
    world.quiet()
    for size in (60, 70, 80):
        world.clock.jump(timedelta(seconds=0.5))
        await world.set_items(first, *(a(f"n{n}") for n in range(size)), resource=ZONE_UNIT_SLICES, key=SLICE)
        await world.step()
    assert world.route53.calls["ChangeResourceRecordSets"] == batches
