"""Asks the API server before a waiting record is due, and before its claim is released.

A timer proves nothing about the caches. They may lack a pause or a hold.
"""

from contextlib import suppress

import structlog

from core_controller.zoneunit.caches import CoreCaches
from core_controller.zoneunit.plan.actions import UnitPlan
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.ledgers import Ledgers
from libdnsapi.ledger.objects import StoredObjects
from libdnsapi.runtime.errors import ConflictError, DnsapiError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes

log = structlog.get_logger(__name__)


class DelayChecks:
    """Compares the caches with live objects. A Zone without waiting deletions needs no request."""

    def __init__(self, client: Kubernetes, caches: CoreCaches, ledgers: Ledgers) -> None:
        """Store the caches, and the clients that read live objects from the API server."""
        self._caches = caches
        self._ledgers = ledgers
        self._zones = StoredObjects(client, ZONES, caches.zones)

    def drop_unreadable(self, items: list[ObjectKey]) -> frozenset[ObjectKey]:
        """Leave out the items of namespaces with an unreadable RecordSet, which may be the one that has come back."""
        unreadable = {key.namespace: key for key in self._caches.record_sets.unfit()} if items else {}
        for namespace in unreadable.keys() & {key.namespace for key in items}:
            log.info("deletions wait for a RecordSet that is new or unreadable", record_set=str(unreadable[namespace]))
        return frozenset(key for key in items if key.namespace not in unreadable)

    async def refresh_zone(self, unit: ObjectKey) -> bool:
        """Read the Zone and its ZoneUnit into the caches. Return False if that fails."""
        try:
            with suppress(NotFoundError):
                await self._zones.live(unit)
            await self._ledgers.exists(unit)
        except DnsapiError as error:
            log.warning("deletions wait because the API server cannot be read", error=str(error))
            return False
        return True

    async def confirm_releases(self, unit: ObjectKey, plan: UnitPlan) -> None:
        """Raise ConflictError if the plan releases a RecordSet whose delayed deletion the previous leader cancelled."""
        for ref, keys in plan.left_waiting.items():
            await self._ledgers.items(ref)
            if not keys <= self._caches.usages.delayed(unit, ref).keys():
                raise ConflictError(
                    409, "Conflict", f"ledger object {ref.key} has a change that the cache did not show"
                )
