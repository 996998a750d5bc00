"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.apply.inuse import NAMED, InUseReconciler, Used, UseKeeper, UseKey

__all__ = ["NAMED", "InUseReconciler", "UseKeeper", "UseKey", "Used"]
