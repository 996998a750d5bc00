"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.observe.observer import Look, Observer

__all__ = ["Look", "Observer"]
