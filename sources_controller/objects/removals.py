"""Asks the API server whether objects only went with their CRD. The watch of CRDs can be behind that of the objects."""

import asyncio
from datetime import datetime
from typing import Any

from libdnsapi.api.meta import PartialObject
from libdnsapi.runtime.definitions import DEFINITIONS
from libdnsapi.runtime.errors import ConflictError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Change


class RemovalCheck:
    """Checks whether objects were deleted with their CRD. One read of the large CRD covers all earlier deletions."""

    def __init__(self, client: Kubernetes) -> None:
        """Start with one unconfirmed deletion, because the first list can also lack objects whose CRD was removed."""
        self._client = client
        self._seen, self._confirmed = 1, 0
        self._reading = asyncio.Lock()

    def note(self, change: Change[Any]) -> None:
        """Count an object that is gone or being deleted."""
        self._seen += change.new is None or change.new.metadata.deleting

    async def confirm(self, name: str, installed_at: datetime | None) -> None:
        """Raise ConflictError unless the CRD that was created at this time is still in place."""
        needed = self._seen
        async with self._reading:
            if self._confirmed >= needed:
                return
            seen = self._seen
            found = await self._client.named(DEFINITIONS, name)
            live = (PartialObject.model_validate_json(crd.raw).metadata for crd in found)
            if not any(metadata.creation_timestamp == installed_at and not metadata.deleting for metadata in live):
                raise ConflictError(409, "Conflict", f"the CRD {name} was deleted, which the cache did not show")
            self._confirmed = seen
