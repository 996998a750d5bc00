"""Released names."""

from libdnsapi.engine._zone.observe.observer import Look, Observer

__all__ = ["Look", "Observer"]
