"""Released names."""

from libdnsapi.engine._zone.apply.inuse import NAMED, InUseReconciler, Used, UseKeeper, UseKey

__all__ = ["NAMED", "InUseReconciler", "UseKeeper", "UseKey", "Used"]
