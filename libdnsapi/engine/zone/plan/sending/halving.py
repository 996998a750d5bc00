"""Finds the wrong record set of a failed batch at a provider with `Traits.bulk`. Pure.

Such a batch may be applied in part, and the failure names no record set. So its names are read again, and what is still
missing becomes a suspect. Suspects go in batches of half the size, apart from all other changes and in turn with them.
Each batch is a round of its own, because the lists between them may be slow.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WAITS, WaitCause
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.engine.zone.model.attempts import Rejection
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.plan.sending.refused_batches import MESSAGE_LIMIT

Rejections = Mapping[ObjectKey, Rejection]
FREE_FAILURES = 3
"""One wrong record set fails this many batches in a row at most. More failures look like an outage."""
REFUSED_AFTER = 3
"""A change that fails alone this often, while lists work, counts as refused. One failure can be a short outage."""


def batch_limit(group: ChangeGroup, rejections: Rejections) -> int:
    """Return the largest batch size for a change that is suspected of failing a batch, or 0 for other changes."""
    limits = []
    for affected in group.affected:
        rejection = rejections.get(affected.key)
        if rejection and rejection.digest == affected.digest:
            limits.append(rejection.batch_limit)
    return min(limits, default=0)


def next_changes(groups: Sequence[ChangeGroup], rejections: Rejections, *, suspects_first: bool) -> list[ChangeGroup]:
    """Return the changes for the next batch: those not suspected of failing a batch, or the least suspected."""
    others = [group for group in groups if not rejections or not batch_limit(group, rejections)]
    if len(others) == len(groups) or (others and not suspects_first):
        return others
    suspects = [group.parts[0] for group in groups if batch_limit(group, rejections)]
    limits = [batch_limit(part, rejections) or 1 for part in suspects]
    largest = max(limits)
    return [part for part, limit in zip(suspects, limits, strict=True) if limit == largest][:largest]


def failed_alone(group: ChangeGroup, error: ServiceError, retry_at: datetime, failures: int) -> Rejections:
    """Return the rejections after a call with only this change has failed."""
    message = f"The change failed and is tried again from time to time. {failure_message(error)}"[:MESSAGE_LIMIT]
    is_open = error.failure is Failure.BATCH_REFUSED and failures < REFUSED_AFTER
    reason = Reason.PROVIDER_UNAVAILABLE if is_open else consequence_of(error).reason
    return {
        affected.key: Rejection(affected.digest, reason, message, retry_at, failures, batch_limit=1)
        for affected in group.affected
    }


def failed_together(
    parts: Sequence[ChangeGroup], error: ServiceError, known: Rejections, now: datetime, wait: timedelta
) -> Rejections:
    """Mark a failed batch's changes for a retry in batches of half the size. All suspected changes wait for `wait`."""
    cause, half = WaitCause.SMALLER_BATCH, (len(parts) + 1) // 2
    message = WAITS[cause].message.format(failure_message(error))[:MESSAGE_LIMIT]
    suspect = Rejection("", WAITS[cause].reason, message, now + wait, 0, batch_limit=half, cause=cause)
    suspects = {}
    for key, rejection in known.items():
        if rejection.batch_limit and not rejection.failures:
            suspects[key] = replace(rejection, retry_at=now + wait)
    for part in parts:
        for affected in part.affected:
            suspects[affected.key] = replace(suspect, digest=affected.digest)
    return suspects
