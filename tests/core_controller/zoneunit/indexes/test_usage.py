"""The totals of a ledger follow the changes of its objects."""

from core_controller.zoneunit.snapshot import LedgerLimits
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.core_controller.zoneunit.objects import ZONE, platform, record_set, zone
from tests.core_controller.zoneunit.world import World


async def test_waiting_deletions_are_counted_over_all_ledger_objects() -> None:
    world, names = World(LedgerLimits(inline=1, per_slice=2)), ("a", "b", "c", "d")
    world.queue.add_after = world.later.__setitem__  # the timers of the delays wait
    world.put(*platform(), zone(protection={}), *map(record_set, names))
    await world.settle()
    assert world.caches.usages.count_waiting(ZONE) == {}

    for name in names:
        await world.delete(RECORD_SETS, ObjectKey("platform", name))
    await world.settle()
    assert world.caches.usages.count_waiting(ZONE) == {"platform": 4}

    for name, left in (("b", {"platform": 3}), ("d", {"platform": 2}), ("a", {"platform": 1}), ("c", {})):
        world.put(record_set(name))
        await world.settle()
        assert world.caches.usages.count_waiting(ZONE) == left
