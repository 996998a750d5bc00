"""Slowly adds the fields that an earlier release did not write to settled statuses.

Without it, the full name and the values of a record set would appear only with its next change. Each claim is written
at most once.
"""

import asyncio
from dataclasses import replace

import structlog

from core_controller.zoneunit.apply import CoreApplier
from core_controller.zoneunit.gather import CoreGatherer
from core_controller.zoneunit.indexes.caches import CoreCaches
from core_controller.zoneunit.pacing.limits import BACKFILL_PAUSE
from core_controller.zoneunit.plan import plan
from core_controller.zoneunit.plan.actions import WriteRecordSetStatus
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import DnsapiError

WRITTEN = (b'"fqdn":', b'"shortValues":')
LOOKED_AT = 1000
"""How many claims are checked before other tasks may run."""

log = structlog.get_logger(__name__)


class Renewal:
    """The background task that updates old statuses. It runs only in the leader."""

    def __init__(self, caches: CoreCaches, gatherer: CoreGatherer, applier: CoreApplier, clock: Clock) -> None:
        """Store the components that compute and write the statuses of RecordSets."""
        self._caches = caches
        self._gatherer = gatherer
        self._applier = applier
        self._clock = clock

    async def run(self) -> None:
        """Update every claim that needs it, then wait until cancelled."""
        await self.renew()
        await asyncio.Event().wait()

    async def renew(self) -> int:
        """Try once to update each RecordSet status that an earlier release wrote. Return how many were tried."""
        count, troubled = 0, list[ObjectKey]()
        for index, key in enumerate(self._caches.record_sets.keys()):
            if index % LOOKED_AT == 0:
                await asyncio.sleep(0)
            claim = self._outdated(key)
            if claim is not None and all(condition.is_true for condition in claim.status.conditions):
                count += await self._renew_slowly(key)
            elif claim is not None:
                troubled.append(key)
        for key in troubled:  # last, because a new release may reword their messages, and that write adds the fields
            count += await self._renew_slowly(key)
        if count:
            log.info("tried once to add the new fields to each old status", claims=count)
        return count

    def _outdated(self, key: ObjectKey) -> RecordSet | None:
        """Return a claim if it has a settled status of an earlier release."""
        # Older format: a status up to 0.4.0 lacks the short values, and one of 0.1.0 also the full name.
        raw = self._caches.record_sets.raw(key)
        if raw is None or all(field in raw for field in WRITTEN):
            return None
        claim = self._caches.record_sets.fitting(key)
        return claim if claim is not None and claim.status.conditions else None

    async def _renew_slowly(self, key: ObjectKey) -> bool:
        """Update a status after a pause. Return False if it needs no update."""
        if self._outdated(key) is None:
            return False
        await self._clock.sleep(BACKFILL_PAUSE)
        await self._renew(key)
        return True

    async def _renew(self, key: ObjectKey) -> None:
        """Update one RecordSet's status. A failure is not retried until the RecordSet changes or core restarts."""
        claim = self._caches.record_sets.fitting(key)
        if claim is None:
            return
        try:
            snapshot = await self._gatherer.snapshot(claim.zone_key, (claim.spec.name,), self._clock.now())
            decided = plan(replace(snapshot, renews=True))
            # The Zone's own pass writes its status. From here, an older one could arrive later.
            writes = tuple(action for action in decided.actions if isinstance(action, WriteRecordSetStatus))
            await self._applier.write_statuses(claim.zone_key, replace(decided, actions=writes))
        except DnsapiError as error:
            log.debug("status could not be updated", key=str(key), error=type(error).__name__)
