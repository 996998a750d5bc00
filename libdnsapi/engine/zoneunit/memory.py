"""Released names. `ZoneMemory` forwards its fields and methods to the parts of the engine's memory."""

import inspect
from collections.abc import Iterator, Mapping, MutableMapping
from dataclasses import field, make_dataclass, replace
from functools import wraps
from typing import Any

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.memory.retries import AT_ONCE, RetryState
from libdnsapi.engine._zone.memory.retries import RetryState as Trouble
from libdnsapi.engine._zone.memory.zone import ZoneMemory as _Memory
from libdnsapi.engine._zone.model.attempts import Attempt

__all__ = ["AT_ONCE", "RetryState", "Trouble", "ZoneMemory"]

_FORWARDED = {
    "ledger_cache": """
        ledger:objects state unsaved checked arrived_at unplanned imminent_since allows_adoption change_arrived
        ledger_object_read:object_read ledger_gathered:keep_only ledger_checked:note_checked state_of with_answer
        answer_deferred batch_imminent
    """,
    "lookup": """
        within:is_managed zone missing identity_generation same_name listed_at burned:used_tokens tried_at
        look_again_at looks zone_in_doubt zones_listed drop_old_list zone_decided zone_needs_no_look zone_unusable
    """,
    "backoffs": """
        reading writing tagging circumstances retried
    """,
    "content": """
        tags networks records doubtful:stale_names changed rereads attention lists markers marker_names tags_read
        names_in_doubt names_changed names_read batch_listed
    """,
    "comparison": """
        version outdated refresh_at list_at listing request compared_at version_read list_began list_failed schedule
    """,
    "polling": """
        settled ask_at took decided_at polling_began:began poll_again answer_missing answer_not_needed
        deletion_accepted:zone_change_accepted
    """,
    "attempts": """
        bulk sent_at bulk_failed note_accepted item_stale item_refused rejections:rejection repeats:repeat stale
        edited_from
    """,
}
"""The released fields and methods of each part. If the part uses another name, that follows the colon."""
_POSITIONAL = """
    within zone missing same_name listed_at burned tried_at tags records doubtful attention version outdated list_at
    listing changed settled ask_at took decided_at rejections repeats stale reading writing tagging refresh_at
    look_again_at looks request ledger state unsaved checked arrived_at unplanned imminent_since circumstances sent_at
    rereads retried markers
"""
_KEYWORD_ONLY = "networks edited_from lists bulk identity_generation allows_adoption compared_at"
_DEFAULT = object()
"""Stands for an omitted argument. The part then keeps its own default."""

_Fields: Any = make_dataclass(
    "_Fields",
    [
        ("uid", str),
        ("zone_id", str, ""),
        *((name, Any, _DEFAULT) for name in _POSITIONAL.split()),
        *((name, Any, field(default=_DEFAULT, kw_only=True)) for name in _KEYWORD_ONLY.split()),
    ],
)


class ZoneMemory(_Fields, _Memory):  # type: ignore[misc]
    """The memory of one unit, as one dataclass with all fields."""

    __signature__ = inspect.signature(_Fields)

    def __init__(self, *args: object, **kwargs: object) -> None:
        """Build empty parts, then store the arguments in them."""
        _Memory.__init__(self, "")
        _Fields.__init__(self, *args, **kwargs)


class _AttemptView(MutableMapping[ObjectKey, object]):
    """A mapping from each ledger item's key to one field of its `Attempt`."""

    def __init__(self, memory: _Memory, name: str) -> None:
        self._memory, self._name, self._empty = memory, name, getattr(Attempt(), name)

    def __getitem__(self, key: ObjectKey) -> object:
        value = getattr(self._memory.attempts.of(key), self._name)
        if value == self._empty:
            raise KeyError(key)
        return value

    def __setitem__(self, key: ObjectKey, value: object) -> None:
        change: dict[str, Any] = {self._name: value}
        self._memory.attempts.put(key, replace(self._memory.attempts.of(key), **change))

    def __delitem__(self, key: ObjectKey) -> None:
        if key not in self:
            raise KeyError(key)
        self[key] = self._empty

    def __iter__(self) -> Iterator[ObjectKey]:
        return iter([key for key in self._memory.attempts.by_item if key in self])

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def __repr__(self) -> str:
        return repr(dict(self))

    def __or__(self, other: Mapping[ObjectKey, object]) -> dict[ObjectKey, object]:
        return {**self, **other}

    def copy(self) -> dict[ObjectKey, object]:
        return dict(self)

    def clear(self) -> None:
        for key in self:
            del self[key]


def _attempt_field(name: str) -> property:
    def write(memory: _Memory, values: Mapping[ObjectKey, object]) -> None:
        if values is not _DEFAULT:
            view, new = _AttemptView(memory, name), dict(values)
            view.clear()
            view.update(new)

    return property(lambda memory: _AttemptView(memory, name), write)


def _forwarded(part: str, name: str) -> object:
    """Return a method or property that forwards to the attribute `name` of one part of the engine's ZoneMemory."""
    if part == "attempts" and hasattr(Attempt, name):
        return _attempt_field(name)
    member = getattr(inspect.get_annotations(_Memory)[part], name)
    if inspect.isfunction(member):
        return wraps(member)(lambda self, *args, **kwargs: member(getattr(self, part), *args, **kwargs))

    def write(memory: _Memory, value: object) -> None:
        if value is not _DEFAULT:
            setattr(getattr(memory, part), name, value)

    return property(lambda memory: getattr(getattr(memory, part), name), write)


for _part, _entries in _FORWARDED.items():
    for _names in (entry.split(":") for entry in _entries.split()):
        setattr(ZoneMemory, _names[0], _forwarded(_part, _names[-1]))
