"""Released names."""

from libdnsapi.engine._zone.apply.applier import Applier

__all__ = ["Applier"]
