"""Finds out whether a 404 is true.

An API server that is still starting can answer 404 for an object that exists (kubernetes/kubernetes#115241). No watch
corrects that, because the object has not changed. A second GET could get the same answer, so the proof is a list of
that one name: a server that is not ready refuses it, and never answers it with no items.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import structlog

from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.runtime.errors import ConflictError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Store

log = structlog.get_logger(__name__)


async def confirm_gone(client: Kubernetes, resource: ResourceType, key: ObjectKey) -> None:
    """After a 404, raise ConflictError unless the object is really gone. The caller's work is then repeated."""
    try:
        found = await client.named(resource, key.name, namespace=key.namespace)
    except NotFoundError:
        doubt = "the API server does not know its kind"
    else:
        if not found:
            return
        doubt = "it exists"
    error = ConflictError(409, "Conflict", f"a request for {resource.kind} {key} got 404, but {doubt}")
    log.warning("a 404 is not trusted", error=error.message)
    raise error


async def forget_if_gone(client: Kubernetes, resource: ResourceType, key: ObjectKey, cache: Store[Any]) -> None:
    """After a 404, remove an object from its cache. Raises ConflictError unless it is really gone."""
    if key not in cache:
        return  # the watch agrees
    # The watch may bring a new object of this name in the meantime, about which the list proves nothing.
    version = cache.version(key)
    await confirm_gone(client, resource, key)
    cache.remove(key, version)


@asynccontextmanager
async def unless_gone(client: Kubernetes, resource: ResourceType, key: ObjectKey) -> AsyncIterator[None]:
    """Ignore a 404 in the block if the object is really gone. Otherwise raise ConflictError."""
    try:
        yield
    except NotFoundError:
        await confirm_gone(client, resource, key)
