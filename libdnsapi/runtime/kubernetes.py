"""The requests to the API server that the runtime needs, as a Protocol, so that tests can provide their own.

Objects are passed in as JSON objects and returned as JSON bytes without managedFields. Callers parse them if they need
a model. Every method raises only the errors of `libdnsapi.runtime.errors`.
"""

from collections.abc import AsyncGenerator
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal, Protocol

from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.runtime.rest import RawObject

EventType = Literal["ADDED", "MODIFIED", "DELETED", "BOOKMARK"]
Propagation = Literal["", "Background", "Foreground", "Orphan"]


@dataclass(frozen=True, slots=True)
class ListPage:
    """A page of a list. An empty `continue_token` marks the last page. All pages show the same resource version."""

    items: list[RawObject]
    resource_version: str
    continue_token: str = ""


@dataclass(frozen=True, slots=True)
class WatchEvent:
    """One change. The object of a BOOKMARK contains only its resource version."""

    type: EventType
    object: RawObject


@dataclass(frozen=True, slots=True)
class DateRange:
    """The bounds of a date that is not known exactly."""

    earliest: datetime
    latest: datetime

    def nearest_to(self, date: datetime) -> datetime:
        """Return this date if it lies within the bounds, or else the nearer bound."""
        return min(max(date, self.earliest), self.latest)


class Kubernetes(Protocol):
    """The requests that this project makes.

    `subresource` is "" or, for example, "status". With `dry_run` the server checks everything and stores nothing.
    `metadata_only` asks for PartialObjectMetadata. An empty `namespace` means all namespaces for lists and watches, and
    none for cluster-scoped objects.
    """

    def server_date(self) -> DateRange | None:
        """Return the API server's present date, or None before its first answer. This makes no request."""
        ...

    async def get(self, resource: ResourceType, key: ObjectKey, *, metadata_only: bool = False) -> bytes:
        """Read one object from the storage, not from a cache."""
        ...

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
        ...

    async def named(self, resource: ResourceType, name: str, *, namespace: str = "") -> list[RawObject]:
        """List the objects with this name. A right that is limited to this name is enough."""
        ...

    async def newest_version(self, resource: ResourceType, *, namespace: str = "") -> str:
        """Return the server's current resource version. This lists a single object."""
        ...

    async def create(self, resource: ResourceType, namespace: str, body: JsonObject, *, dry_run: bool = False) -> bytes:
        """Create an object. Raises AlreadyExistsError if the name is in use."""
        ...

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
        ...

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
        ...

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
        ...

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
        ...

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
        ...

    def watch(
        self,
        resource: ResourceType,
        *,
        namespace: str = "",
        label_selector: str = "",
        resource_version: str,
        lifetime: timedelta,
        metadata_only: bool = False,
    ) -> AsyncGenerator[WatchEvent]:
        """Yield all changes after a resource version, with bookmarks, until the server ends the stream.

        Raises GoneError if the resource version is too old. Raises UnavailableError if the connection breaks, or if it
        is still silent half a minute after its lifetime.
        """
        ...
