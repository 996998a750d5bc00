"""Gives the engine's classes the fields and methods back that releases offered under other names.

Only a program that imports `libdnsapi.engine.zoneunit` gets them. They are added to the classes themselves, because
the engine creates instances too.
"""

import inspect
from functools import wraps
from operator import attrgetter

from libdnsapi.engine._zone.memory.listing import RecordListing
from libdnsapi.engine._zone.model.items import Item, LedgerObject
from libdnsapi.engine._zone.model.observation import Observation, ObservedZone
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot


def _add_old_attribute(owner: type, old: str, new: str) -> None:
    def write(instance: object, value: object) -> None:
        setattr(instance, new, value)

    setattr(owner, old, property(attrgetter(new), write))


def _add_old_argument(owner: type, method_name: str, old: str, new: str) -> None:
    method = getattr(owner, method_name)

    @wraps(method)
    def call(*args: object, **kwargs: object) -> object:
        # `dataclasses.replace` passes the new name too, with the value that should be replaced.
        if old in kwargs:
            kwargs[new] = kwargs.pop(old)
        return method(*args, **kwargs)

    signature = inspect.signature(method)
    parameters = dict(signature.parameters)
    parameters[new] = parameters[new].replace(name=old)
    vars(call)["__signature__"] = signature.replace(parameters=list(parameters.values()))
    setattr(owner, method_name, call)


def _add_old_field(owner: type, old: str, new: str) -> None:
    _add_old_attribute(owner, old, new)
    _add_old_argument(owner, "__init__", old, new)


def add_old_members() -> None:
    """Add the old names. Call this once."""
    _add_old_attribute(Item, "calm", "is_settled")
    _add_old_attribute(LedgerObject, "restless", "unsettled_keys")
    _add_old_attribute(LedgerObject, "restless_by_key", "unsettled_by_key")
    _add_old_field(ObservedZone, "burned", "used_tokens")
    _add_old_field(Observation, "doubtful", "stale_names")
    _add_old_field(Observation, "known_doubts", "known_stale_names")
    _add_old_field(RecordListing, "doubtful", "stale_names")
    _add_old_argument(RecordListing, "left_in_doubt", "doubtful", "stale_names")
    _add_old_field(ZoneSnapshot, "restless", "unsettled_items")
    setattr(ZoneSnapshot, "unsteady", ZoneSnapshot.select_unsettled)  # noqa: B010 — mypy must not learn the old name
