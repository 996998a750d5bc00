"""A controller that is killed in a bulk: the next one sends nothing twice and takes nothing for somebody else's."""

from collections import Counter
from datetime import timedelta

import pytest

from tests.libdnsapi.engine.zone.interruptions import KilledError, killed_at
from tests.libdnsapi.engine.zone.slices import fill
from tests.libdnsapi.engine.zone.world import World


async def go_on(world: World) -> None:
    """Reconcile for a while."""
    for _ in range(50):
        world.clock.jump(await world.step() or timedelta(seconds=1))


@pytest.mark.slow
@pytest.mark.spec("R53-WR-003", "R53-WR-008")
@pytest.mark.parametrize(
    ("count", "call", "arrives"),
    [(300, 1, False), (300, 1, True), pytest.param(4000, 4, True, marks=pytest.mark.repetition)],
    ids=["before the first call", "during the first call", "with 3,000 in flight"],
)
async def test_a_bulk_comes_to_its_end_though_its_controller_is_killed(count: int, call: int, *, arrives: bool) -> None:
    world = World()
    await world.run()
    world.route53.auto_insync = False
    await fill(world, count)
    killed_at(world, call, arrives=arrives)
    with pytest.raises(KilledError):
        await go_on(world)
    world.start()
    await world.step()
    assert "False ProviderConflict" not in world.all_programmed().values()
    world.route53.auto_insync = True
    await world.run(rounds=60)
    assert Counter(world.all_programmed().values()) == {"True Programmed": count}
    created = Counter(change.record_set.key for _, changes in world.route53.batches for change in changes)
    assert set(created.values()) == {1}
    assert len(created) == count
