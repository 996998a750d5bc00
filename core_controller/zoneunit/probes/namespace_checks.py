"""Asks the API server whether a namespace is ending. The deletion of its RecordSets can reach the caches first."""

from collections.abc import Iterable

from libdnsapi.api.meta import NAMESPACES, Namespace, ObjectKey
from libdnsapi.runtime.errors import ConflictError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Store


async def confirm_namespaces(client: Kubernetes, cache: Store[Namespace], names: Iterable[str]) -> None:
    """Raise ConflictError if one of these namespaces is being deleted. The cache then shows it."""
    for name in names:
        for found in await client.named(NAMESPACES, name):
            cache.observe(found.raw)
        live = cache.fitting(ObjectKey("", name))
        if live is not None and live.metadata.deleting:
            raise ConflictError(409, "Conflict", f"namespace {name} is being deleted, which the cache did not show")
