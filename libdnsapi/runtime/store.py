"""A cache of whole objects. It stores JSON bytes and parses them when needed.

Versions, indexes and listeners work as in `indexer`. With two indexes, an object needs its bytes and about 600 bytes
more. The client delivers compact JSON, and `trim` makes it smaller. If only changes of a kind matter, use a
`SummaryStore`.
"""

import contextlib
from collections import OrderedDict
from collections.abc import Callable
from functools import cached_property
from typing import Protocol, TypedDict

import msgspec
from prometheus_client import Counter
from pydantic import ValidationError

from libdnsapi.api.meta import KubernetesObject, ObjectKey, PartialObject
from libdnsapi.runtime.errors import UndecodableError
from libdnsapi.runtime.indexer import Entry, Indexer, Indexers, Trim

PARSED_OBJECTS = 256


class Lister[T: KubernetesObject](Protocol):
    """The reading methods of a store. Reconcilers need only these."""

    def get(self, key: ObjectKey) -> T | None:
        """Return the object, or None if it is not in the cache.

        Raises UndecodableError if it does not fit its model.
        """
        ...

    def by_index(self, name: str, value: str) -> list[ObjectKey]:
        """Return the sorted keys of the objects with this value in an index."""
        ...

    def keys(self) -> list[ObjectKey]:
        """Return all keys, unsorted."""
        ...


class RawEntry(Entry):
    """The stored part of an object, including its bytes."""

    __slots__ = ("raw",)

    def __init__(self, key: ObjectKey, version: int, raw: bytes) -> None:
        """Store the bytes with the key and version."""
        super().__init__(key, version)
        self.raw = raw


class _Head(TypedDict, total=False):
    apiVersion: str
    kind: str
    metadata: object


class Change[T: KubernetesObject]:
    """A change of one object. `old` is None for a new object, `new` for a removed one.

    `before` and `after` are the same as JSON bytes, for listeners that need only a small part of a large object. Old
    objects are parsed only when needed.
    """

    def __init__(
        self, key: ObjectKey, old: Callable[[], T | None], new: T | None, before: bytes | None, after: bytes | None
    ) -> None:
        """Store the key, a function that returns the old object, the new object, and the bytes of both."""
        self.key = key
        self.new = new
        self.before = before
        self.after = after
        self._old = old

    @cached_property
    def old(self) -> T | None:
        """The object before the change. None if its bytes did not fit the model; `before` is None then, too."""
        return self._old()

    @cached_property
    def old_partial(self) -> PartialObject | None:
        """Only the metadata of `old`. For a large object, this is much faster."""
        if self.before is None:
            return None
        return PartialObject.model_validate(msgspec.json.decode(self.before, type=_Head))


type Listener[T: KubernetesObject] = Callable[[Change[T]], None]


class Store[T: KubernetesObject](Indexer[T, RawEntry, Change[T]]):
    """Objects of one kind by key, with indexes. Use it from one event loop."""

    def __init__(
        self,
        model: type[T],
        *,
        indexers: Indexers[T] | None = None,
        trim: Trim | None = None,
        parsed: int = PARSED_OBJECTS,
        undecodable: Counter | None = None,
    ) -> None:
        """Start empty. Up to `parsed` models are cached in addition to the bytes."""
        super().__init__(model, indexers=indexers, trim=trim, undecodable=undecodable)
        self._parsed: OrderedDict[ObjectKey, tuple[int, T]] = OrderedDict()
        self._parsed_limit = parsed

    def get(self, key: ObjectKey) -> T | None:
        """Return the object, or None if there is none. Raises UndecodableError if it does not fit its model."""
        entry = self._entries.get(key)
        if entry is not None and key in self._unfit_keys:
            raise UndecodableError(f"{self._model.__name__} {key} does not fit its model")
        return None if entry is None else self._parse(key, entry)

    def fitting(self, key: ObjectKey) -> T | None:
        """Return the object, or None if there is none or it does not fit its model, for example after a downgrade.

        Do not use this for ledgers. A ledger object that does not fit its model is not a deleted one.
        """
        try:
            return self.get(key)
        except UndecodableError:
            return None

    def raw(self, key: ObjectKey) -> bytes | None:
        """Return the stored bytes of an object."""
        entry = self._entries.get(key)
        return None if entry is None else entry.raw

    def parsed(self, key: ObjectKey, raw: bytes) -> T:
        """Return the model for an object's bytes. Raises UndecodableError if they do not fit.

        The object need not be stored.
        """
        try:
            return self._model.model_validate_json(raw)
        except ValidationError:
            raise UndecodableError(f"{self._model.__name__} {key} does not fit its model") from None

    def size_bytes(self) -> int:
        """Return the total size of the stored bytes. This takes a few milliseconds for 100,000 objects."""
        return sum(len(entry.raw) for entry in self._entries.values())

    def _shelve(self, key: ObjectKey, before: RawEntry | None, new: T | None, raw: bytes, version: int) -> RawEntry:
        del before
        if new is None:
            self._parsed.pop(key, None)
        else:
            self._remember(key, version, new)
        return RawEntry(key, version, raw)

    def _change(self, key: ObjectKey, before: RawEntry | None, new: T | None, after: RawEntry | None) -> Change[T]:
        if after is None:
            self._parsed.pop(key, None)
        known = self._fitting(key, before)
        return Change(key, lambda: self._quietly(known), new, known, None if after is None else after.raw)

    def _rewind(self) -> None:
        self._parsed.clear()
        super()._rewind()

    def _parse(self, key: ObjectKey, entry: RawEntry) -> T:
        known = self._parsed.get(key)
        if known is not None and known[0] == entry.version:
            self._parsed.move_to_end(key)
            return known[1]
        parsed = self.parsed(key, entry.raw)
        self._remember(key, entry.version, parsed)
        return parsed

    def _fitting(self, key: ObjectKey, entry: RawEntry | None) -> bytes | None:
        """Return the bytes of an entry, or None if they do not fit the model."""
        return None if entry is None or key in self._unfit_keys else entry.raw

    def _quietly(self, raw: bytes | None) -> T | None:
        if raw is not None:
            with contextlib.suppress(ValidationError):
                return self._model.model_validate_json(raw)
        return None

    def _remember(self, key: ObjectKey, version: int, parsed: T) -> None:
        self._parsed.pop(key, None)
        self._parsed[key] = (version, parsed)
        if len(self._parsed) > self._parsed_limit:
            self._parsed.popitem(last=False)
