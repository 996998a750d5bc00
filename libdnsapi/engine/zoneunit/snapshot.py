"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.model.attempts import Rejection, Repeat
from libdnsapi.engine._zone.model.items import AdjustedTtl, ConditionValue, Item, ItemFacts, LedgerObject, Mark
from libdnsapi.engine._zone.model.items import ConditionValue as Fact
from libdnsapi.engine._zone.model.observation import Observation, RetryAfter
from libdnsapi.engine._zone.model.observation import ObservedNetworks as NetworkSight
from libdnsapi.engine._zone.model.observation import ObservedZone as ZoneSight
from libdnsapi.engine._zone.model.observation import RetryAfter as Hold
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone_settings import ZoneUnitSettings

__all__ = [
    "AdjustedTtl",
    "ConditionValue",
    "Fact",
    "Hold",
    "Item",
    "ItemFacts",
    "LedgerObject",
    "Mark",
    "NetworkSight",
    "Observation",
    "Rejection",
    "Repeat",
    "RetryAfter",
    "ZoneSight",
    "ZoneSnapshot",
    "ZoneUnitSettings",
    "earliest",
]
