"""Released names."""

from libdnsapi.engine._zone.gather.gatherer import EPOCH, Gatherer

__all__ = ["EPOCH", "Gatherer"]
