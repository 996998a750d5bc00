"""Stores which items caused a refusal, and when each may be sent again."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.errors import Cause
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.attempts import Rejection
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.plan.sending.refused_batches import RefusedChange
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import doubled

STALE_LIMIT = 3
FIRST_REST, LONGEST_REST = timedelta(minutes=5), timedelta(hours=1)
"""The waits after a change that was undone. Each try leaves its name empty for a moment."""
_UNDONE = "The old record was put back. Each try leaves the name empty for a moment, so tries are rare."
_DOUBTFUL = frozenset({Cause.STALE, Cause.MALFORMED, Cause.OTHER})


def note_refused_change(
    refused_change: RefusedChange, memory: ZoneMemory, now: datetime, settings: ZoneUnitSettings
) -> None:
    """Remember why the provider refused a name's changes: our data was stale, or the content is wrong."""
    if refused_change.cause in _DOUBTFUL:
        memory.content.names_in_doubt([refused_change.group.name])
    at_fault = list(_at_fault(refused_change))
    suspects: tuple[tuple[ObjectKey, str], ...] = ()
    if len(at_fault) > 1:
        suspects = tuple((suspect.key, suspect.digest) for suspect in at_fault if suspect.digest)
    stale = tuple(old.key for old in refused_change.group.before if refused_change.cause is Cause.STALE)
    for affected in at_fault:
        if refused_change.cause is Cause.STALE and memory.attempts.item_stale(affected.key) < STALE_LIMIT:
            continue
        rejection = _rejection(
            memory.attempts.of(affected.key).rejection, affected.digest, refused_change, now, settings
        )
        memory.attempts.item_refused(affected.key, replace(rejection, suspects=suspects, stale=stale))


def after_put_backs(batch: Iterable[ChangeGroup], memory: ZoneMemory, now: datetime) -> dict[ObjectKey, Rejection]:
    """Return the rejections of the items whose change this batch undoes."""
    failed = (pair for group in batch for affected in group.affected for pair in affected.undoes or ())
    return {key: _undone(memory.attempts.of(key).rejection, digest, now) for key, digest in failed}


def _undone(known: Rejection | None, digest: str, now: datetime) -> Rejection:
    if known is None or known.digest != digest or not known.failures:
        known = Rejection(digest, Reason.PROVIDER_UNAVAILABLE, "The provider did not create this record set", now)
    if known.retry_at is None:
        return known
    failures = known.failures + known.undone  # a try without a refusal has not been counted
    message = known.message if known.undone else f"{known.message.removesuffix('.')}. {_UNDONE}"
    retry_at = now + doubled(FIRST_REST, failures, LONGEST_REST)
    return replace(known, message=message, retry_at=retry_at, failures=failures, batch_limit=1, undone=True, stale=())


def _rejection(
    before: Rejection | None, digest: str, refused_change: RefusedChange, now: datetime, settings: ZoneUnitSettings
) -> Rejection:
    failures = before.failures + 1 if before is not None and before.digest == digest else 1
    wait = doubled(settings.later_first, failures, settings.drift_interval)
    if refused_change.cause is Cause.UNPROVEN:
        wait /= 2  # earlier than the record sets with a proven cause, so that it is soon sent without them
    elif refused_change.cause is Cause.UNDONE:
        wait = doubled(FIRST_REST, failures, LONGEST_REST)
    retry_at = None if refused_change.cause is Cause.MALFORMED and digest else now + wait  # nobody can edit a deletion
    return Rejection(
        digest, refused_change.reason, refused_change.message, retry_at, failures, over_quota=refused_change.over_quota
    )


def _at_fault(refused_change: RefusedChange) -> Iterable[Affected]:
    """Return the items that caused the refusal.

    If new content is wrong, a deletion in the same group is not at fault and may be sent alone.
    """
    affected = refused_change.group.affected
    if refused_change.group.removal or (
        refused_change.cause not in (Cause.MALFORMED, Cause.UNDONE) and not _blames_members(refused_change)
    ):
        return affected
    return (
        affected_item
        for affected_item in affected
        if affected_item.digest and (not refused_change.culprits or affected_item.set_key in refused_change.culprits)
    )


def _blames_members(refused_change: RefusedChange) -> bool:
    return refused_change.cause is Cause.OTHER and any(key.set_identifier for key in refused_change.culprits)
