"""Where a connection keeps its objects: in a dictionary, or in an API server on which real controllers work."""

from collections.abc import Awaitable, Callable
from typing import Protocol

from kubectl_dns.client.cluster import Document
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.kubectl_dns.connection.kinds import name_resource
from tests.kubectl_dns.connection.requests import Key, copy_json
from tests.kubectl_dns.connection.writes import JSON_PATCH, Write


class Store(Protocol):
    def find(self, kind: ResourceType, key: ObjectKey) -> Document | None: ...

    def list_objects(self, kind: ResourceType, namespace: str) -> list[Document]: ...

    def save(self, write: Write) -> Document | None:
        """Carry out a write that was checked, and return the object if it still exists."""


def read_key(document: Document) -> Key:
    metadata = document["metadata"]
    return name_resource(document["kind"]), metadata.get("namespace", ""), metadata["name"]


class DictionaryStore:
    """A test may read and edit `objects`. A write replaces an object and never changes it, so tests can share them."""

    def __init__(self, *objects: Document) -> None:
        self.objects = {read_key(document): copy_json(document) for document in objects}

    def find(self, kind: ResourceType, key: ObjectKey) -> Document | None:
        stored = self.objects.get((kind.plural, *key))
        if stored is None:
            return None
        # Istio and the Gateway API both have `gateways`.
        if stored.get("apiVersion", kind.api_version).rpartition("/")[0] != kind.group:
            return None
        return complete_object(kind, key, stored)

    def list_objects(self, kind: ResourceType, namespace: str) -> list[Document]:
        found = []
        for resource, own_namespace, name in self.objects:
            is_asked_for = resource == kind.plural and namespace in ("", own_namespace)
            if is_asked_for and (stored := self.find(kind, ObjectKey(own_namespace, name))):
                found.append(stored)
        return found

    def save(self, write: Write) -> Document | None:
        if write.new is None:
            del self.objects[write.key]
            return None
        new = copy_json(write.new)
        if write.old is not None and new != write.old:
            new["metadata"]["resourceVersion"] = self.choose_version(write.old["metadata"]["resourceVersion"])
        self.objects[write.key] = new
        return new

    def choose_version(self, last: str) -> str:
        return str(int(last) + 1)


class ApiStore:
    """The objects of the controllers' API server in memory. `run` awaits a write in their event loop."""

    def __init__(self, api: FakeKubernetes, run: Callable[[Awaitable[object]], object] | None = None) -> None:
        self._api = api
        self._run = run

    def find(self, kind: ResourceType, key: ObjectKey) -> Document | None:
        return self._api.read(kind, key)

    def list_objects(self, kind: ResourceType, namespace: str) -> list[Document]:
        return [self._api.read(kind, key) for key in self._api.keys(kind) if namespace in ("", key.namespace)]

    def save(self, write: Write) -> Document | None:
        assert self._run is not None, "nothing can write to this API server"
        key = ObjectKey(*write.key[1:])
        self._run(self._send(write, key))
        return self.find(write.kind, key)

    def _send(self, write: Write, key: ObjectKey) -> Awaitable[object]:
        request = write.request
        if request.method == "POST":
            return self._api.create(write.kind, key.namespace, write.new)
        if request.method == "DELETE":
            return self._api.delete(write.kind, key)
        if request.method == "PUT":
            return self._api.replace(write.kind, key, request.body, subresource=request.subresource)
        patch = self._api.json_patch if request.content_type == JSON_PATCH else self._api.merge_patch
        return patch(write.kind, key, request.body, subresource=request.subresource)


class ComputedStore:
    """Adds resources whose objects a test makes anew for each read, as if their controller were never late."""

    def __init__(self, store: Store, **compute: Callable[[], list[Document]]) -> None:
        self._store = store
        self._compute = compute

    def find(self, kind: ResourceType, key: ObjectKey) -> Document | None:
        if kind.plural not in self._compute:
            return self._store.find(kind, key)
        found = self.list_objects(kind, key.namespace)
        return next((stored for stored in found if stored["metadata"]["name"] == key.name), None)

    def list_objects(self, kind: ResourceType, namespace: str) -> list[Document]:
        if kind.plural not in self._compute:
            return self._store.list_objects(kind, namespace)
        found = []
        for stored in self._compute[kind.plural]():
            key = ObjectKey(stored["metadata"].get("namespace", ""), stored["metadata"]["name"])
            if namespace in ("", key.namespace):
                found.append(complete_object(kind, key, stored))
        return found

    def save(self, write: Write) -> Document | None:
        return self._store.save(write)


def complete_object(kind: ResourceType, key: ObjectKey, stored: Document) -> Document:
    """A test may leave out what every object has."""
    metadata = dict(stored.get("metadata", {}))
    metadata.setdefault("name", key.name)
    metadata.setdefault("resourceVersion", "1")
    if key.namespace:
        metadata.setdefault("namespace", key.namespace)
    completed = stored | {"metadata": metadata}
    completed.setdefault("apiVersion", kind.api_version)
    completed.setdefault("kind", kind.kind)
    return completed
