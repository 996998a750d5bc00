"""Asks the API server before the steps that must not rest on an old cache.

It asks before a waiting record is due, and before its claim is released. A timer proves nothing about the caches. They
may lack a pause or a hold.

It also asks before a delegation changes and before a child's ledger is deleted. The caches of different kinds can lag
by different amounts, above all after a change of leader. With an old cache, core could delegate to a deleted zone,
withdraw the delegation of a new one, or delete a zone that is still delegated.
"""

from contextlib import suppress

import structlog

from core_controller.zoneunit.indexes.caches import CoreCaches, observe_claim
from core_controller.zoneunit.indexes.delegations import parent_claims, parent_zones
from core_controller.zoneunit.plan.actions import UnitPlan
from core_controller.zoneunit.plan.deletion.withdrawals import find_awaited_delegation
from core_controller.zoneunit.probes.namespace_checks import confirm_namespaces
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.ledgers import Ledgers
from libdnsapi.ledger.objects import StoredObjects
from libdnsapi.rules.zones.children import is_failing
from libdnsapi.runtime.absence import unless_gone
from libdnsapi.runtime.errors import ConflictError, DnsapiError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes

log = structlog.get_logger(__name__)


class LiveChecks:
    """Checks plans and waiting deletions against live objects, and updates the caches with those objects."""

    def __init__(self, client: Kubernetes, caches: CoreCaches, ledgers: Ledgers) -> None:
        """Store the caches, and the clients that read live objects from the API server."""
        self._client = client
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

    async def confirm(self, unit: ObjectKey, plan: UnitPlan) -> None:
        """Raise ConflictError if the plan is based on a stale cache. Most plans need no request."""
        for child in plan.children:
            await self._confirm_child(child)
        if plan.undelegated is not None:
            await self._confirm_undelegated(plan.undelegated)
        await confirm_namespaces(self._client, self._caches.namespaces, plan.namespaces)
        await self._confirm_releases(unit, plan)

    async def _confirm_releases(self, unit: ObjectKey, plan: UnitPlan) -> None:
        """Raise ConflictError if the plan releases a RecordSet whose delayed deletion the previous leader cancelled."""
        for ref, keys in plan.left_waiting.items():
            await self._ledgers.items(ref)
            if not keys <= self._caches.usages.delayed(unit, ref).keys():
                raise ConflictError(
                    409, "Conflict", f"ledger object {ref.key} has a change that the cache did not show"
                )

    async def _confirm_child(self, child: Zone) -> None:
        with suppress(NotFoundError):
            await self._zones.live(child.key)
        live = self._caches.zones.fitting(child.key)
        if live is None or _state(live) != _state(child):
            raise ConflictError(409, "Conflict", f"Zone {child.key} has a change that the cache did not show")

    async def _confirm_undelegated(self, child: Zone) -> None:
        for parent, name in list(parent_zones(self._caches, child)):
            for key in await self._ledgers.delegating(parent.key, name):
                async with unless_gone(self._client, RECORD_SETS, key):
                    observe_claim(self._caches.record_sets, key, await self._client.get(RECORD_SETS, key))
        if (
            find_awaited_delegation(child, self._caches.units.fitting(child.key), parent_claims(self._caches, child))
            is not None
        ):
            raise ConflictError(409, "Conflict", f"Zone {child.key} has a delegation that the cache did not show")


def _state(zone: Zone) -> tuple[object, ...]:
    asked = zone.metadata.uid, zone.metadata.deleting, zone.spec.follows, zone.spec.dnssec
    return *asked, zone.status.name_servers, zone.status.dnssec, is_failing(zone)
