"""The client for the API server. It implements `Kubernetes` over HTTP with raw JSON."""

from collections.abc import AsyncGenerator
from contextlib import aclosing
from datetime import timedelta

import orjson
from msgspec import Raw
from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.runtime import errors, rest
from libdnsapi.runtime._lists import Lean, Scope
from libdnsapi.runtime.clock import in_batches
from libdnsapi.runtime.kubernetes import DateRange, EventType, ListPage, Propagation, WatchEvent
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.transport import LIST_LIMIT, Credentials, HttpRequest, Transport

_EVENTS: dict[str, EventType] = {
    "ADDED": "ADDED",
    "MODIFIED": "MODIFIED",
    "DELETED": "DELETED",
    "BOOKMARK": "BOOKMARK",
}
_END_OF_LIST = b'"k8s.io/initial-events-end":"true"'
_STREAM_LIMIT = timedelta(minutes=5)
NOTHING = Raw(b"null")
"""An empty JSON object."""


class KubernetesClient:
    """One connection pool for one API server. Create it on the running event loop, and close it at the end.

    `field_manager` is this client's name in managedFields and the owner of the fields that it applies. It is also the
    user agent.
    """

    def __init__(
        self,
        credentials: Credentials,
        *,
        field_manager: str,
        metrics: Metrics | None = None,
        limit: timedelta = timedelta(seconds=30),
        repeats_writes: bool = False,
    ) -> None:
        """Open the session. `limit` is the timeout for every request except lists and watches."""
        self._transport = Transport(
            credentials,
            user_agent=field_manager,
            metrics=metrics or Metrics(),
            limit=limit,
            repeats_writes=repeats_writes,
        )
        self._field_manager = field_manager

    async def close(self) -> None:
        """Close all connections. Running requests fail."""
        await self._transport.close()

    def server_date(self) -> DateRange | None:
        """Return the API server's present date, or None before its first answer. This makes no request."""
        return self._transport.date.read()

    async def get(self, resource: ResourceType, key: ObjectKey, *, metadata_only: bool = False) -> bytes:
        """Read one object from the storage, not from a cache."""
        accept = rest.PARTIAL_OBJECT if metadata_only else rest.JSON
        return await self._object(HttpRequest("GET", _path_of(resource, key), accept=accept))

    async def list_page(
        self,
        resource: ResourceType,
        *,
        namespace: str = "",
        label_selector: str = "",
        limit: int = 500,
        continue_token: str = "",
        metadata_only: bool = False,
    ) -> ListPage:
        """Read one page of a list. Raises GoneError if the continue token is too old."""
        query = _given(labelSelector=label_selector, limit=str(limit) if limit else "", **{"continue": continue_token})
        accept = rest.PARTIAL_LIST if metadata_only else rest.JSON
        request = HttpRequest("GET", rest.collection_path(resource, namespace), query, accept=accept)
        return await read_page(await self._transport.request(request, LIST_LIMIT))

    async def named(self, resource: ResourceType, name: str, *, namespace: str = "") -> list[rest.RawObject]:
        """List the objects with this name. A right that is limited to this name is enough."""
        request = HttpRequest(
            "GET", rest.collection_path(resource, namespace), {"fieldSelector": f"metadata.name={name}"}
        )
        return (await read_page(await self._transport.request(request, LIST_LIMIT))).items

    async def newest_version(self, resource: ResourceType, *, namespace: str = "") -> str:
        """Return the server's current resource version. This lists a single object."""
        page = await self.list_page(resource, namespace=namespace, limit=1, metadata_only=True)
        return page.resource_version

    async def create(self, resource: ResourceType, namespace: str, body: JsonObject, *, dry_run: bool = False) -> bytes:
        """Create an object. Raises AlreadyExistsError if the name is in use."""
        path = rest.collection_path(resource, namespace)
        document = {"apiVersion": resource.api_version, "kind": resource.kind, **body}
        return await self._write("POST", path, document, rest.JSON, self._query(dry_run=dry_run))

    async def replace(
        self,
        resource: ResourceType,
        key: ObjectKey,
        body: JsonObject,
        *,
        subresource: str = "",
        dry_run: bool = False,
    ) -> bytes:
        """Replace an object. The body contains the resourceVersion that was read.

        Raises ConflictError if it has changed.
        """
        path = _path_of(resource, key, subresource)
        document = {"apiVersion": resource.api_version, "kind": resource.kind, **body}
        return await self._write("PUT", path, document, rest.JSON, self._query(dry_run=dry_run))

    async def merge_patch(
        self,
        resource: ResourceType,
        key: ObjectKey,
        patch: JsonObject,
        *,
        subresource: str = "",
        dry_run: bool = False,
    ) -> bytes:
        """Apply an RFC 7386 merge patch. If it contains a resourceVersion, it applies only to that version."""
        path = _path_of(resource, key, subresource)
        return await self._write("PATCH", path, patch, rest.MERGE_PATCH, self._query(dry_run=dry_run))

    async def json_patch(
        self,
        resource: ResourceType,
        key: ObjectKey,
        patch: list[JsonObject],
        *,
        subresource: str = "",
        dry_run: bool = False,
    ) -> bytes:
        """Apply an RFC 6902 JSON patch. Raises InvalidError if a test in it fails."""
        path = _path_of(resource, key, subresource)
        return await self._write("PATCH", path, [*patch], rest.JSON_PATCH, self._query(dry_run=dry_run))

    async def apply(
        self,
        resource: ResourceType,
        key: ObjectKey,
        body: JsonObject,
        *,
        force: bool = False,
        subresource: str = "",
        dry_run: bool = False,
    ) -> bytes:
        """Apply an object with server-side apply, under the client's field manager. A missing object is created."""
        path = _path_of(resource, key, subresource)
        given = body.get("metadata")
        metadata: JsonObject = {**(given if isinstance(given, dict) else {}), "name": key.name}
        document = {"apiVersion": resource.api_version, "kind": resource.kind, **body, "metadata": metadata}
        query = self._query(dry_run=dry_run) | _given(force="true" if force else "")
        return await self._write("PATCH", path, document, rest.APPLY_PATCH, query)

    async def delete(
        self,
        resource: ResourceType,
        key: ObjectKey,
        *,
        uid: str = "",
        resource_version: str = "",
        propagation: Propagation = "",
    ) -> None:
        """Request a deletion. With a uid or resource version, it applies only to that version (else ConflictError)."""
        options: JsonObject = {"apiVersion": "v1", "kind": "DeleteOptions"}
        conditions: JsonObject = {**_given(uid=uid, resourceVersion=resource_version)}
        if conditions:
            options["preconditions"] = conditions
        if propagation:
            options["propagationPolicy"] = propagation
        path = _path_of(resource, key)
        await self._transport.request(HttpRequest("DELETE", path, body=orjson.dumps(options)))

    async def watch(
        self,
        resource: ResourceType,
        *,
        namespace: str = "",
        label_selector: str = "",
        resource_version: str,
        lifetime: timedelta,
        metadata_only: bool = False,
    ) -> AsyncGenerator[WatchEvent]:
        """Yield all changes after a resource version, with bookmarks, until the server ends the stream."""
        scope = Scope(namespace=namespace, label_selector=label_selector, metadata_only=metadata_only)
        request = _watch_request(resource, scope, lifetime, resourceVersion=resource_version)
        async with aclosing(self._transport.stream(request, lifetime)) as lines:
            async for line in lines:
                yield _event(line)

    async def stream_list(self, resource: ResourceType, lean: Lean, scope: Scope) -> ListPage:
        """Read a complete list as the first events of a watch. Raises KubernetesError unless their end is marked."""
        query = {"sendInitialEvents": "true", "resourceVersionMatch": "NotOlderThan"}
        request, found = _watch_request(resource, scope, _STREAM_LIMIT, **query), list[rest.RawObject]()
        async with aclosing(self._transport.stream(request, LIST_LIMIT)) as lines:
            async for line in lines:
                event = _event(line)
                if event.type == "BOOKMARK" and _END_OF_LIST in event.object.raw:
                    return ListPage(found, event.object.resource_version)
                if event.type != "ADDED" or not event.object.key.name:
                    break
                found.append(lean(event.object))
        raise errors.UnavailableError(0, "Unreadable", "the streaming list is incomplete")

    def _query(self, *, dry_run: bool) -> dict[str, str]:
        """Return the query parameters of all writes.

        By default the server checks for unknown and repeated fields and returns warnings. Nobody reads them here, and
        the check takes an eighth of the server's time for a write, so it is off.
        """
        return _given(fieldManager=self._field_manager, dryRun="All" if dry_run else "", fieldValidation="Ignore")

    async def _write(self, method: str, path: str, body: JsonValue, content_type: str, query: dict[str, str]) -> bytes:
        return await self._object(HttpRequest(method, path, query, orjson.dumps(body), content_type))

    async def _object(self, request: HttpRequest) -> bytes:
        answer = await self._transport.request(request)
        try:
            return rest.raw_object(rest.fields(answer)).raw
        except ValueError:
            raise errors.UnavailableError(0, "Unreadable", "the answer is not a JSON object") from None


def _path_of(resource: ResourceType, key: ObjectKey, subresource: str = "") -> str:
    """Return the path of an object. Raises NotFoundError for a name that changes the path, such as `..`.

    Users write these names in references, and no object can have such a name.
    """
    if key.name in ("", ".", "..") or key.namespace in (".", ".."):
        raise errors.NotFoundError(404, "NotFound", f'no {resource.kind} can have the name "{key}"')
    return rest.object_path(resource, key, subresource)


def _watch_request(resource: ResourceType, scope: Scope, lifetime: timedelta, **start: str) -> HttpRequest:
    query = _given(
        watch="true",
        allowWatchBookmarks="true",
        **start,
        timeoutSeconds=str(max(1, int(lifetime.total_seconds()))),
        labelSelector=scope["label_selector"],
    )
    accept = rest.PARTIAL_OBJECT if scope["metadata_only"] else rest.JSON
    return HttpRequest("GET", rest.collection_path(resource, scope["namespace"]), query, accept=accept)


def _given(**parameters: str) -> dict[str, str]:
    return {name: value for name, value in parameters.items() if value}


async def read_page(body: bytes) -> ListPage:
    """Read a page. Refuse one without items, names or a resource version, because it would empty a cache.

    A list may arrive as one large page, so other tasks get time in between.
    """
    try:
        document = rest.fields(body)
        metadata = rest.fields(document.get("metadata", NOTHING))
        found: list[rest.RawObject] = []
        async for batch in in_batches(rest.items(document["items"])):
            found.extend(map(rest.raw_object, batch))
    except ValueError, KeyError:
        raise errors.UnavailableError(0, "Unreadable", "the answer is not a list of objects") from None
    version = rest.text(metadata.get("resourceVersion"))
    if not version:
        raise errors.UnavailableError(0, "Unreadable", "the list has no resource version")
    if not all(item.key.name for item in found):
        raise errors.UnavailableError(0, "Unreadable", "the list has objects without a name")
    return ListPage(found, version, rest.text(metadata.get("continue")))


def _event(line: bytes) -> WatchEvent:
    try:
        document = rest.fields(line)
        kind, changed = rest.text(document.get("type")), document.get("object", NOTHING)
        if kind in _EVENTS:
            return WatchEvent(_EVENTS[kind], rest.raw_object(rest.fields(changed)))
        status = rest.read_object(bytes(changed))
    except ValueError:
        raise errors.UnavailableError(0, "Unreadable", "the answer is not a JSON object") from None
    raise errors.from_status(status)
