"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.gather.gatherer import EPOCH, Gatherer

__all__ = ["EPOCH", "Gatherer"]
