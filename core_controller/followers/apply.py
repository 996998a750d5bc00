"""The requests to the API server: the writes of copies, and the reads that a deletion depends on."""

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress

import orjson

from core_controller.followers.writes import Create, Delete, Patch, Write
from core_controller.zoneunit.indexes.caches import CoreCaches, observe_claim
from core_controller.zoneunit.pacing.limits import CONCURRENT_WRITES
from libdnsapi.api.dns.history_pages import Document, history_selector
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.meta import ObjectKey, PartialObject
from libdnsapi.ledger.objects import StoredObjects
from libdnsapi.runtime.errors import KubernetesError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes


class CopyApplier:
    """Writes copies, and stores the answers in the cache."""

    def __init__(self, client: Kubernetes, caches: CoreCaches, permit: Callable[[], None]) -> None:
        """Store the client. `permit` raises if the lease is lost."""
        self._client, self._claims, self._permit = client, caches.record_sets, permit
        self._zones = StoredObjects(client, ZONES, caches.zones)
        self._slots = asyncio.Semaphore(CONCURRENT_WRITES)

    async def apply(self, write: Write | None) -> KubernetesError | None:
        """Carry out a write, if there is one. Return its error."""
        if write is not None:
            async with self._slots:
                self._permit()
                try:
                    await self._do(write)
                except KubernetesError as error:
                    return error
        return None

    async def refresh(self, zones: Iterable[ObjectKey]) -> None:
        """Put the live Zones into the cache."""
        for key in zones:
            with suppress(NotFoundError):
                await self._zones.live(key)

    async def history(self, zone: ObjectKey) -> list[Document]:
        """Return all pages of a Zone's history."""
        pages, token, selector = list[Document](), "", history_selector(zone.name)
        while True:
            found = await self._client.list_page(
                ZONE_HISTORIES, namespace=zone.namespace, label_selector=selector, continue_token=token
            )
            pages += (orjson.loads(page.raw) for page in found.items)
            if not (token := found.continue_token):
                return pages

    async def _do(self, write: Write) -> None:
        match write:
            case Create(key, body):
                self._claims.observe(await self._client.create(RECORD_SETS, key.namespace, body))
            case Patch(key, patch):
                observe_claim(self._claims, key, await self._client.merge_patch(RECORD_SETS, key, patch))
            case Delete(key, patch):
                patched = PartialObject.model_validate_json(await self._client.merge_patch(RECORD_SETS, key, patch))
                await self._client.delete(RECORD_SETS, key, uid=patched.metadata.uid)
