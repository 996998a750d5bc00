"""Reads and writes objects of one kind. Every answer of the API server updates the cache at once.

Core and provider controllers write different parts of the same objects, so conflicts are common and usually harmless.
After a conflict, the write is repeated if the part on which the decision was based has not changed.
"""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from itertools import count

import orjson

from libdnsapi.api.meta import JsonObject, KubernetesObject, ObjectKey, ResourceType
from libdnsapi.ledger.documents import object_at
from libdnsapi.ledger.edits import UNTRACKED
from libdnsapi.runtime.absence import forget_if_gone
from libdnsapi.runtime.errors import AlreadyExistsError, ConflictError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Store

ATTEMPTS = 5


class StoredObjects[T: KubernetesObject]:
    """Access to the objects of one kind, at the API server and in the cache."""

    def __init__(self, client: Kubernetes, resource: ResourceType, store: Store[T]) -> None:
        """Set up access to the objects of one kind through this API client and cache."""
        self.resource = resource
        self.store = store
        self._client = client

    async def live(self, key: ObjectKey) -> bytes:
        """Return an object from the API server, not from the cache.

        Raises NotFoundError, or ConflictError after a 404 that may be false.
        """
        try:
            raw = await self._client.get(self.resource, key)
        except NotFoundError:
            await forget_if_gone(self._client, self.resource, key, self.store)
            raise
        self.store.observe(raw)
        return raw

    async def create(self, key: ObjectKey, body: JsonObject) -> None:
        """Create an object. Raises ConflictError if the name is in use."""
        try:
            self.store.observe(await self._client.create(self.resource, key.namespace, body))
        except AlreadyExistsError as error:
            await self.live(key)
            raise ConflictError(error.status, error.reason, error.message) from error

    async def replace(self, key: ObjectKey, change: Callable[[bytes], JsonObject]) -> None:
        """Replace an object by the result of `change`.

        Raises ConflictError if its spec, uid or deletion have changed.
        """

        async def write(known: bytes) -> None:
            self.store.observe(await self._client.replace(self.resource, key, change(known)))

        await self._write(key, write, _spec)

    async def report(self, key: ObjectKey, render: Callable[[T], JsonObject], uid: str = "") -> bool:
        """Write the status that `render` returns, unless it is already stored. Return True if it was written.

        Raises ConflictError if the object has another `uid`, or a status that the cache did not show. Only one process
        writes this status, so an unknown status means that the plan is outdated.
        """

        async def write(known: bytes) -> bool:
            found = self._parsed(key, known)
            status = render(found)
            stored = found.model_dump(
                mode="json", by_alias=True, exclude_none=True, exclude_unset=True, include={"status"}
            )
            if status == stored.get("status"):
                return False
            body = self._status_body(found, status)
            self.store.observe(await self._client.replace(self.resource, key, body, subresource="status"))
            return True

        return await self._write(key, write, _status, uid)

    async def edit_finalizers(self, key: ObjectKey, edit: Callable[[tuple[str, ...]], tuple[str, ...]]) -> None:
        """Change an object's finalizers if it exists. Raises ConflictError if another object has its name now."""

        async def write(known: bytes) -> None:
            metadata = self._parsed(key, known).metadata
            wanted = edit(metadata.finalizers)
            if wanted != metadata.finalizers:
                changes: JsonObject = {"resourceVersion": metadata.resource_version, "finalizers": list(wanted)}
                changes["managedFields"] = list(UNTRACKED)  # core does not write a slice again that it created full
                self.store.observe(await self._client.merge_patch(self.resource, key, {"metadata": changes}))

        with suppress(NotFoundError):
            await self._write(key, write, _uid)

    async def _write[R](
        self,
        key: ObjectKey,
        write: Callable[[bytes], Awaitable[R]],
        basis: Callable[[JsonObject], object],
        uid: str = "",
    ) -> R:
        """Write an object based on the cache.

        After a conflict, try again with the live object if `basis` is the same for both.
        """
        known = self.store.raw(key) or await self.live(key)
        if uid and self._parsed(key, known).metadata.uid != uid:
            raise ConflictError(409, "Conflict", f"{self.resource.kind} {key} was replaced after the plan was made")
        for attempt in count(1):
            try:
                return await write(known)
            except NotFoundError:
                await forget_if_gone(self._client, self.resource, key, self.store)
                raise
            except ConflictError:
                live = await self.live(key)
                if attempt == ATTEMPTS or basis(orjson.loads(known)) != basis(orjson.loads(live)):
                    raise
                known = live
        raise AssertionError("the loop above ends by itself")

    def _parsed(self, key: ObjectKey, raw: bytes) -> T:
        """Return the model of an object. The cache has parsed most of them already."""
        kept = self.store.get(key) if self.store.raw(key) == raw else None
        return self.store.parsed(key, raw) if kept is None else kept

    def _status_body(self, found: T, status: JsonObject) -> JsonObject:
        metadata = found.metadata
        return {
            "apiVersion": self.resource.api_version,
            "kind": self.resource.kind,
            "metadata": {
                "namespace": metadata.namespace,
                "name": metadata.name,
                "uid": metadata.uid,
                "resourceVersion": metadata.resource_version,
            },
            "status": status,
        }


def _uid(document: JsonObject) -> object:
    return object_at(document, "metadata").get("uid")


def _spec(document: JsonObject) -> object:
    return _uid(document), object_at(document, "metadata").get("deletionTimestamp"), document.get("spec")


def _status(document: JsonObject) -> object:
    return _uid(document), document.get("status")
