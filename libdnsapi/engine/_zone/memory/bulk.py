"""Remembers a zone's failed batches at a provider with `Traits.bulk`, and decides when their changes are retried."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.plan.sending.halving import FREE_FAILURES, Rejections, failed_alone, failed_together
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.zone_settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import doubled


@dataclass(slots=True)
class BulkMemory:
    """The state of the search for the record sets that make a zone's batches fail."""

    failures: int = 0
    """The batches with several changes that have failed since the last success."""
    suspects_first: bool = False
    """True if the last batch had no suspects."""

    def failed(
        self,
        batch: Sequence[ChangeGroup],
        error: ServiceError,
        known: Rejections,
        now: datetime,
        settings: ZoneUnitSettings,
    ) -> Rejections:
        """Count a failed call that names no record set, and return the rejections that follow from it."""
        parts = [part for group in batch for part in group.parts]
        if len(parts) == 1:
            earlier = ((known.get(each.key), each.digest) for each in parts[0].affected)
            failures = 1 + max((one.failures for one, digest in earlier if one and one.digest == digest), default=0)
            wait = doubled(settings.retry_first, failures, settings.drift_interval)
            return failed_alone(parts[0], error, now + wait, failures)
        self.failures += 1
        beyond = self.failures - FREE_FAILURES
        wait = doubled(settings.retry_first, beyond, settings.retry_limit) if beyond > 0 else timedelta()
        return failed_together(parts, error, known, now, wait)
