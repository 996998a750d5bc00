"""Copies JSON values. `deepcopy` takes several times as long, and the fake API server copies at each request."""

from copy import deepcopy
from typing import cast

_PLAIN = frozenset({str, int, float, bool, type(None)})


def copied[T](value: T) -> T:
    """Return an equal value that shares no list or dict with this one."""
    if isinstance(value, dict):
        return cast("T", {key: member if type(member) in _PLAIN else copied(member) for key, member in value.items()})
    if isinstance(value, list):
        return cast("T", [member if type(member) in _PLAIN else copied(member) for member in value])
    return deepcopy(value)
