"""Remembers the patches that an admission policy has changed. Sending one again would start an endless fight."""

from collections.abc import Iterator

import orjson
from pydantic import JsonValue

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.runtime.store import Change


class Mutations:
    """The last changed patch of each RecordSet. After a restart, each is tried once more."""

    def __init__(self) -> None:
        """Start with none."""
        self._patches: dict[ObjectKey, tuple[JsonObject, list[str]]] = {}

    def note_answer(self, key: ObjectKey, patch: JsonObject, answer: bytes) -> None:
        """Compare a merge patch with the object that the API server stored."""
        if fields := sorted(_find_changed_fields(patch, orjson.loads(answer))):
            self._patches[key] = patch, fields

    def forget_outdated(self, change: Change[RecordSet]) -> None:
        """Forget a patch when its RecordSet goes or gets another spec."""
        if change.key in self._patches and not (change.old and change.new and change.old.spec == change.new.spec):
            del self._patches[change.key]

    def find_fields(self, key: ObjectKey, patch: JsonObject) -> list[str]:
        """Return the fields that were changed when this patch was last sent."""
        sent, fields = self._patches.get(key, (None, []))
        return fields if sent == patch else []


def _find_changed_fields(patch: JsonValue, stored: JsonValue, *path: str) -> Iterator[str]:
    if isinstance(patch, dict):
        for name, value in patch.items():
            yield from _find_changed_fields(value, stored.get(name) if isinstance(stored, dict) else None, *path, name)
    elif patch != stored:
        yield ".".join(path)
