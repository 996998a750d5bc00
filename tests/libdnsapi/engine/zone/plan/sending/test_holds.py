"""Held deletions at the default limits: only a confirmation lets them go."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import NAMESPACES, JsonObject
from libdnsapi.engine.adapter import Guard, Traits
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.items import a, leaving
from tests.libdnsapi.engine.zone.plan.sending.holds import TERMINATING
from tests.libdnsapi.testing.setups import setup_of


async def published(count: int) -> tuple[TestedZone, list[JsonObject]]:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.CONTENT, atomic=True)))
    items = [a(f"n{number}") for number in range(count)]
    await world.set_items(*items)
    await world.run()
    return world, items


async def holding_15_of_110() -> tuple[TestedZone, list[JsonObject]]:
    world, items = await published(110)
    await world.set_items(*map(leaving, items[:95]), *items[95:])
    await world.run()
    await world.set_items(*map(leaving, items[95:]))
    await world.run()
    return world, items[95:]


@pytest.mark.spec("R53-GU-001")
async def test_a_hold_says_how_many_have_gone_and_outlasts_the_counting_period() -> None:
    world, left = await holding_15_of_110()
    held = world.held_deletions()
    assert (held.count, held.already_deleted) == (15, 95)
    assert "95 others were deleted shortly before" in world.zone_message()

    await world.pass_time(timedelta(minutes=13))
    world.start()
    await world.annotate(reconcile_request="1")
    await world.run()
    await world.check(*left)
    assert world.held_deletions() == held


async def test_a_hold_shrinks_with_each_rescue_and_ends_with_the_last() -> None:
    world, left = await holding_15_of_110()
    await world.set_items(*map(leaving, left[:5]))
    await world.run()
    await world.check(*left)
    assert world.held_deletions().count == 5

    await world.set_items()
    await world.run()
    await world.check(*left)
    assert world.held_deletions() is None


async def test_the_first_token_of_a_hold_confirms_it() -> None:
    world, items = await published(110)
    await world.set_items(*map(leaving, items))
    await world.step()
    written = (each.object.get("status", {}).get("zone", {}) for each in world.kubernetes._history)
    first = next(zone["heldDeletions"] for zone in written if "heldDeletions" in zone)
    await world.annotate(confirm_deletions=first["token"])
    await world.run()
    await world.check()


@pytest.mark.parametrize(("retained", "gone"), [(0, 0), (140, 1)])
async def test_a_terminating_namespace_counts_at_once_without_its_retained_records(retained: int, gone: int) -> None:
    world, items = await published(150)
    for item in items[1 : retained + 1]:
        metadata = {"name": item["name"], "annotations": {"dns.appthrust.io/deletion-policy": "Retain"}}
        world.kubernetes.seed(RECORD_SETS, {"metadata": {"namespace": "app", **metadata}, "spec": {}})
    world.put(NAMESPACES, TERMINATING)
    await world.set_items(leaving(items[0]), *items[1:])
    await world.run()
    await world.check(*items[gone:])
    assert (world.held_deletions() is None) == bool(gone)
