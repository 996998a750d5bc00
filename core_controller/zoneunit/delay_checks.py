"""Asks the API server before a waiting record is due, and before its claim is released.

A timer proves nothing about the caches. They may lack the RecordSet that has come back, a pause or a hold.
"""

from collections.abc import Iterable
from contextlib import suppress

import structlog

from core_controller.zoneunit.caches import CoreCaches
from core_controller.zoneunit.plan.actions import UnitPlan
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey, PartialObject
from libdnsapi.ledger.ledgers import Ledgers
from libdnsapi.ledger.objects import StoredObjects
from libdnsapi.runtime.errors import ConflictError, DnsapiError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.rest import RawObject

log = structlog.get_logger(__name__)


class DelayChecks:
    """Compares the caches with live objects. A Zone without waiting deletions needs no request."""

    def __init__(self, client: Kubernetes, caches: CoreCaches, ledgers: Ledgers) -> None:
        """Store the caches, and the clients that read live objects from the API server."""
        self._client = client
        self._caches = caches
        self._ledgers = ledgers
        self._zones = StoredObjects(client, ZONES, caches.zones)

    async def current_namespaces(self, unit: ObjectKey, namespaces: Iterable[str]) -> frozenset[str]:
        """Refresh the Zone and its ZoneUnit. Return the namespaces whose present RecordSets are all in the cache."""
        try:
            with suppress(NotFoundError):
                await self._zones.live(unit)
            await self._ledgers.exists(unit)
            return frozenset([each for each in sorted(namespaces) if await self._is_current(each)])
        except DnsapiError as error:
            log.warning("deletions wait because the API server cannot be read", error=str(error))
            return frozenset()

    async def confirm_releases(self, unit: ObjectKey, plan: UnitPlan) -> None:
        """Raise ConflictError if the plan releases a RecordSet whose delayed deletion the previous leader cancelled."""
        for ref, keys in plan.left_waiting.items():
            await self._ledgers.items(ref)
            if not keys <= self._caches.usages.delayed(unit, ref).keys():
                raise ConflictError(
                    409, "Conflict", f"ledger object {ref.key} has a change that the cache did not show"
                )

    async def _is_current(self, namespace: str) -> bool:
        token, unfit = "", set(self._caches.record_sets.unfit())
        while True:
            page = await self._client.list_page(
                RECORD_SETS, namespace=namespace, continue_token=token, metadata_only=True
            )
            if missing := next((each for each in page.items if each.key in unfit or not self._has(each)), None):
                log.info("deletions wait for a RecordSet that is new or unreadable", record_set=str(missing.key))
                return False
            if not (token := page.continue_token):
                return True

    def _has(self, found: RawObject) -> bool:
        claims = self._caches.record_sets
        if (claims.version(found.key) or 0) >= int(found.resource_version):
            return True
        known, live = claims.fitting(found.key), PartialObject.model_validate_json(found.raw).metadata
        return known is not None and (known.metadata.uid, known.metadata.generation) == (live.uid, live.generation)
