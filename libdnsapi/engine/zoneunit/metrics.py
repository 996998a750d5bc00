"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.metrics import ELEMENTS, STATES, ZoneMetrics, states

__all__ = ["ELEMENTS", "STATES", "ZoneMetrics", "states"]
