"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.reconciler import LEAST_WAIT, MAX_ROUNDS, SOON, Dependencies, ZoneUnitReconciler
from libdnsapi.engine._zone.reconciler import Dependencies as Means

__all__ = ["LEAST_WAIT", "MAX_ROUNDS", "SOON", "Dependencies", "Means", "ZoneUnitReconciler"]
