"""The released ZoneMemory behaves as one dataclass, and the engine works with it."""

from dataclasses import fields, replace
from datetime import UTC, datetime

import pytest

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.model.attempts import Rejection
from libdnsapi.engine.zoneunit.memory import ZoneMemory
from tests.libdnsapi.engine._zone.world import UNIT, World, a

NOW = datetime(2026, 1, 1, tzinfo=UTC)
ONE, TWO = ObjectKey("app", "one"), ObjectKey("app", "two")
REFUSED = Rejection("digest", "Reason", "message", NOW)


def test_each_field_keeps_its_own_argument() -> None:
    values = {each.name: {ONE: each.name} for each in fields(ZoneMemory)}
    memory = ZoneMemory(**values)

    assert {name: getattr(memory, name) for name in values} == values
    assert vars(memory).keys() == {"zone_id"}  # no field misses its part
    assert replace(memory) == memory != replace(memory, looks=1)


def test_arguments_and_methods_reach_the_observation() -> None:
    memory = ZoneMemory("uid", "Z1", within=True, burned={"token": NOW})
    memory.names_in_doubt(names=["a.example.com"])

    seen = memory.observation(NOW)
    assert (seen.doubtful, seen.zone.burned, seen.next_read) == ({"a.example.com"}, {"token": NOW}, NOW)
    assert ZoneMemory("other").doubtful == set()


def test_the_maps_of_attempts_change_independently() -> None:
    memory = ZoneMemory("uid", stale={ONE: 2}, edited_from={ONE: "old"})
    memory.rejections[ONE] = REFUSED
    memory.rejections |= {TWO: REFUSED}
    del memory.rejections[ONE]
    memory.edited_from = {TWO: "older"}

    seen = memory.observation(NOW)
    assert (seen.rejections, seen.edited_from, memory.item_stale(ONE)) == ({TWO: REFUSED}, {TWO: "older"}, 3)
    with pytest.raises(KeyError):
        del memory.repeats[ONE]


def test_rejections_stay_in_the_order_of_the_first_refusals() -> None:
    memory = ZoneMemory("uid", stale={ONE: 1})
    for key in (TWO, ONE, TWO):
        memory.item_refused(key, REFUSED)

    assert list(memory.observation(NOW).rejections or ()) == [TWO, ONE]


def test_another_zone_starts_without_records_and_rejections() -> None:
    memory = ZoneMemory("uid", "Z1", records={}, rejections={ONE: REFUSED}, ask_at=NOW, version="7", checked={ONE})
    memory.turn_to("Z2")

    assert (memory.records, memory.rejections, memory.ask_at, memory.version) == (None, {}, None, "")
    assert (memory.zone_id, memory.checked) == ("Z2", {ONE})


def test_another_zone_inherits_no_counts_and_times() -> None:
    memory = ZoneMemory("uid", "Z1", stale={ONE: 2}, sent_at=NOW, compared_at=NOW, request="1")
    memory.bulk.failures = 4
    memory.turn_to("Z2")

    assert (memory.stale, memory.bulk.failures) == ({}, 0)
    assert memory.observation(NOW) == ZoneMemory("uid", "Z2").observation(NOW)


async def test_all_steps_of_a_pass_work_with_it() -> None:
    world = World()
    await world.run()
    memories = world.reconciler._memories
    memory = ZoneMemory(memories[UNIT].uid)
    memories[UNIT] = memory
    await world.set_items(a("www"))
    await world.run()

    assert world.programmed("www") == "True Programmed"
    assert "www.example.com" in memory.records
    assert UNIT in memory.ledger
