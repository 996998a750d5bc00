"""A removed marker appears in the zone's history."""

from libdnsapi.engine.adapter import RecordKey, RecordSet
from tests.libdnsapi.engine.zone.history.world import HistoryWorld, told


async def test_a_removed_marker_is_an_entry_without_a_record_set() -> None:
    world, marker = HistoryWorld(), "heritage=external-dns,external-dns/owner=prod"
    world.provider.put("zone-1", RecordSet(RecordKey("a-old.example.com", "TXT"), 300, (f'"{marker}"',)))
    await world.annotate(remove_markers='{"txtOwnerId":"prod"}')
    await world.publish()

    assert told(world) == [("MarkerRemoved", {"ttl": 300, "txt": {"values": [marker]}}, None)]
    assert "recordSet" not in world.entries[0]
