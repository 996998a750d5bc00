"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.apply.applier import Applier

__all__ = ["Applier"]
