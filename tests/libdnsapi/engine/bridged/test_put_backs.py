"""The engine puts an old record back when the bridge could not."""

from datetime import timedelta

import pytest

from libdnsapi.engine.zone.plan.sending import replaced
from libdnsapi.testing.items import a, cname, leaving
from tests.libdnsapi.engine.bridged.watched_zone import BAD, NAMES, NEW, OLD, TAKE_OVER, WatchedZone

OUTAGE = timedelta(minutes=20)


async def recover(world: WatchedZone) -> None:
    await world.run_for(OUTAGE)
    assert world.records == {}
    world.faults.clear()
    world.start()
    await world.run_for(timedelta(minutes=10))


@pytest.mark.slow
@pytest.mark.parametrize("method", ["GET", "POST"])
async def test_the_old_content_outlasts_a_long_outage_and_is_ours_again(method: str) -> None:
    world = WatchedZone()
    await world.publish(cname("www"))
    world.faults[method] = [500] * 1000
    await world.change(leaving(cname("www")), a("www", BAD, claim="new"))
    await recover(world)
    assert (world.records, world.is_deleted("www")) == ({"www": ["lb.example.net"]}, False)
    await world.change(leaving(cname("www")))
    assert (world.records, world.is_deleted("www")) == ({}, True)


@pytest.mark.parametrize("is_deleted", [False, True])
async def test_the_record_of_a_refused_take_over_comes_back_as_a_strangers(*, is_deleted: bool) -> None:
    world, ours = WatchedZone(), a("www", BAD, adoption=TAKE_OVER)
    await world.annotate(allow_adoption="true")
    world.stranger_puts("www", OLD)
    world.faults["GET"] = [500] * 1000
    await world.change(ours)
    await world.change(leaving(ours) if is_deleted else ours)
    await recover(world)
    await world.change(leaving(ours))
    assert (world.records, world.is_deleted("www")) == ({"www": [OLD]}, True)


async def test_edits_take_turns_when_their_old_contents_fill_the_ledger(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(replaced, "MOST_BYTES", 1)
    world = WatchedZone()
    await world.publish(*map(a, NAMES))
    await world.set_items(*(a(name, NEW, generation=2) for name in NAMES))
    world.clock.jump(OUTAGE)
    await world.step()
    assert list(world.records.values()).count([NEW]) == 1
    await world.run()
    assert world.records == {name: [NEW] for name in NAMES}
