"""A pass goes on without a finalizer whose write is slow."""

import asyncio
from datetime import timedelta

import pytest

from core_controller.zoneunit.pacing.finalizers import FinalizerWrites
from core_controller.zoneunit.plan.actions import SetFinalizers
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.core_controller.zoneunit.objects import ZONE, record_set
from tests.core_controller.zoneunit.world import World


@pytest.mark.parametrize(("later_writes", "queued"), [(0, []), (1, ["www"])])
async def test_its_end_queues_the_name_only_if_a_later_write_was_left_out(later_writes: int, queued: list[str]) -> None:
    world, marked, answer = World(), [], asyncio.Event()
    world.put(record_set("www"))
    await world.sync()
    writes = FinalizerWrites(world.caches.record_sets, lambda _, names: marked.extend(names), world.clock)
    action = SetFinalizers(RECORD_SETS, ObjectKey(ZONE.namespace, "www"), (), "1", "uid")
    waiting = asyncio.create_task(writes.write(action, answer.wait))
    await world.clock.advance(timedelta(seconds=5))
    assert (waiting.done(), writes.drop_waiting([action] * later_writes)) == (True, [])

    answer.set()
    await world.clock.advance(timedelta(seconds=1))

    assert (marked, writes.drop_waiting([action])) == (queued, [action])
