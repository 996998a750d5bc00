"""A hold is Zone-wide, and a partial confirmation leaves the guard as it is. The tests play core's part."""

from datetime import timedelta

import pytest

from libdnsapi.api.deletions.chosen import Choice, write_choices
from libdnsapi.testing.items import a
from tests.libdnsapi.engine.zone.plan.sending.holds import TWELVE, due, held, play, waiting, zone_with


@pytest.mark.slow
async def test_a_prune_of_a_thousand_namespaces_is_held_and_its_summary_is_short() -> None:
    items = [a(f"n{number}") | {"recordSetNamespace": f"team-{min(number, 999)}"} for number in range(1001)]
    world = await zone_with(*items, age=timedelta())
    await play(world, *waiting(world, items))
    hold = world.held_deletions()
    assert (hold.count, hold.namespace_count, len(hold.namespaces)) == (1001, 1000, 20)
    assert hold.namespaces[0].to_json() == {"name": "team-999", "count": 2}


async def test_a_partial_confirmation_does_not_forget_earlier_losses() -> None:
    world = await zone_with(*TWELVE, age=timedelta())
    await play(world, *due(world, TWELVE[:6]), *TWELVE[6:])
    await play(world, *waiting(world, TWELVE[6:7]), *TWELVE[7:])
    assert held(world) == 1
    await world.annotate(chosen_deletions=write_choices({world.clock.now(): Choice()}))
    await play(world, *due(world, TWELVE[6:7]), *TWELVE[7:])
    assert held(world) == 0
    await world.pass_time(timedelta(minutes=1))
    await play(world, *waiting(world, TWELVE[7:8]), *TWELVE[8:])
    assert held(world) == 1
