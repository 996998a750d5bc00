"""How the kinds of sources read objects. The controller reads from caches that change, a command from one list."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Protocol

from libdnsapi.api.meta import JsonObject, KubernetesObject, ObjectKey, ResourceType
from libdnsapi.sources.objects.installed import KindTable


@dataclass(frozen=True)
class WatchedKind[T: KubernetesObject]:
    """A kind to be watched while the cluster serves it, in the version that it prefers."""

    kind: str
    group: str
    plural: str
    model: type[T]
    indexers: Mapping[str, Callable[[T], Iterable[str]]] = field(default_factory=dict)
    trim: Callable[[JsonObject], None] | None = None
    aggregated_version: str = ""
    """The version to try if no CRD defines the kind, because an aggregated API server may serve it."""


class Change[T: KubernetesObject](Protocol):
    """A change of one object."""

    @property
    def key(self) -> ObjectKey:
        """The object's key."""

    @property
    def old(self) -> T | None:
        """None for a new object."""

    @property
    def new(self) -> T | None:
        """None for a removed object."""


class Objects[T: KubernetesObject](Protocol):
    """Objects of one kind by key, as the runtime's `Store` has them."""

    def get(self, key: ObjectKey) -> T | None:
        """Return an object. Raises an error if it does not fit its model."""

    def fitting(self, key: ObjectKey) -> T | None:
        """Return an object, or None if it is missing or does not fit its model."""

    def raw(self, key: ObjectKey) -> bytes | None:
        """Return an object's bytes, as far as they are kept."""

    def keys(self) -> list[ObjectKey]:
        """Return all keys, unsorted."""

    def by_index(self, name: str, value: str) -> list[ObjectKey]:
        """Return the sorted keys of the objects that have a value in an index."""


class Watch[T: KubernetesObject]:
    """The objects of one kind. These never change; a subclass follows the cluster."""

    def __init__(self, kind: WatchedKind[T], store: Objects[T] | None = None) -> None:
        """Take all objects of the kind, or None while the kind was never served."""
        self.kind = kind
        self.resource: ResourceType | None = None
        self.store = store

    @property
    def installed_at(self) -> datetime | None:
        """When the kind's CRD was created. None without one."""
        return None

    @property
    def seen(self) -> bool:
        """Whether the store has all objects of the kind."""
        return self.store is not None

    @property
    def settled(self) -> bool:
        """Whether the store has all objects of the kind, or the cluster does not serve the kind."""
        return True

    async def confirm_installed(self) -> None:
        """Raise ConflictError if objects may be missing only because the kind's CRD was deleted."""

    def add_listener(self, listener: Callable[[Change[T]], None]) -> None:
        """Register a listener for all changes. Call it before `follow`."""

    def on_seen(self, tell: Callable[[], None]) -> None:
        """Register a listener for when the kind is completely listed, also after a late or repeated installation."""

    def follow(self, table: KindTable) -> None:
        """Watch the kind in the version that the cluster prefers. Stop while it is not served."""

    def get(self, key: ObjectKey) -> T | None:
        """Return an object."""
        return self.store.get(key) if self.store is not None else None

    def raw(self, key: ObjectKey) -> bytes | None:
        """Return an object's bytes, as far as they are kept."""
        return self.store.raw(key) if self.store is not None else None

    def count_bytes(self, keys: Iterable[ObjectKey]) -> int:
        """Return the size of the objects with these keys together."""
        return sum(len(self.raw(key) or b"") for key in keys)

    def keys(self) -> list[ObjectKey]:
        """Return the keys of all objects."""
        return self.store.keys() if self.store is not None else []

    def objects(self, keys: Iterable[ObjectKey] | None = None) -> Iterator[T]:
        """Yield the objects with these keys that exist; without keys all, in their order."""
        wanted = sorted(self.keys()) if keys is None else keys
        return (found for key in wanted if (found := self.get(key)) is not None)

    def by_index(self, name: str, value: str) -> list[ObjectKey]:
        """Return the keys of the objects that have a value in an index."""
        return self.store.by_index(name, value) if self.store is not None else []
