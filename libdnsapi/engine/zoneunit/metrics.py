"""Released names."""

from libdnsapi.engine._zone.metrics import ELEMENTS, STATES, ZoneMetrics, states

__all__ = ["ELEMENTS", "STATES", "ZoneMetrics", "states"]
