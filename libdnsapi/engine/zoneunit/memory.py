"""Released names."""

from libdnsapi.engine._zone.memory.zone import AT_ONCE, RetryState, ZoneMemory
from libdnsapi.engine._zone.memory.zone import RetryState as Trouble

__all__ = ["AT_ONCE", "RetryState", "Trouble", "ZoneMemory"]
