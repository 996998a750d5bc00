"""Puts an old record set back if our change has emptied its place, and the new one cannot be created. Pure.

That happens only where batches are not atomic. `sending.replaced` stores the old content. A put-back is an ordinary
creation: it has an intent, waits in a pause, and replaces nothing.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.decisions import Wait
from libdnsapi.engine.zone.model.replaced import ReplacedRecord
from libdnsapi.engine.zone.model.snapshot import earliest
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.successors import succeeds

MOST_DOUBLINGS = 9
"""The wait after a put-back that failed doubles from two seconds to less than ten minutes.

After as many tries, an abandoned takeover or a revoked deletion gives up, so that its RecordSet can go.
"""


@dataclass(frozen=True, slots=True)
class _PutBack:
    """An old record set to create again."""

    state: RecordState
    """The item that restores it."""
    old: ReplacedRecord
    content: RecordSet
    wanting: Sequence[RecordState]
    """The items that still want its place."""


def put_back(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Plan to restore a name's old record sets after a failed replacement. The name's other changes wait for that."""
    if context.partial:
        return  # `drop_replaced` keeps the old content until all items are visible
    due = _find_due(states, draft, context)
    if not due:
        return
    changing = [state for state in states if state.key in draft.affected]
    for state in changing:
        draft.cancel(state.item, Wait(WaitCause.EARLIER_CHANGE))
    for restoration in due:
        _plan_put_back(restoration, draft)


def _find_due(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> list[_PutBack]:
    """Return the records to put back after a failed replacement, and keep their deleted items."""
    due = []
    for state in states:
        old = state.replaced
        content = state.lost
        if old is None or content is None:
            continue

        # Its successors may still want the place, or its own edited item. At a name that nobody wants, a put-back
        # would only bring a deleted record back.
        wanting = [new for new in states if not new.leaves and succeeds(new.item, state.item, draft, context)]
        if not wanting and not _is_owed(old, state):
            continue
        # If the deletion completed now, the old content would be forgotten with its item.
        if state.leaves:
            draft.report(state.item, Wait(WaitCause.PUT_BACK))
        if retry_at := _waits_until(old, context.now):
            draft.retry_at = earliest(retry_at, draft.retry_at)
            continue

        # The new record gets one more attempt, unless the provider refused it: only a crash may have stopped it.
        planned = [new for new in wanting if new.key in draft.creates]
        if all(new.wanted in old.retried for new in planned):
            due.append(_PutBack(state, old, content, wanting))
    return due


def _is_owed(old: ReplacedRecord, state: RecordState) -> bool:
    """Return True if a record must come back even without a successor: it is not ours, or its deletion was revoked."""
    was_to_stay = old.theirs or state.item.revoked
    return was_to_stay and old.put_backs < MOST_DOUBLINGS


def _waits_until(old: ReplacedRecord, now: datetime) -> datetime | None:
    wait = timedelta(seconds=1 << min(old.put_backs, MOST_DOUBLINGS))
    return old.put_back_at + wait if old.put_back_at and abs(now - old.put_back_at) < wait else None


def _plan_put_back(restoration: _PutBack, draft: NameDraft) -> None:
    """Plan to restore one old record set after a failed replacement.

    For somebody else's record set, the intent names no content, so that it proves no ownership.
    """
    state = restoration.state
    old = restoration.old
    failed = tuple((new.key, new.wanted) for new in restoration.wanting if _has_failed(new, old))
    digest = "" if old.theirs else state.dialect.digest(restoration.content)
    draft.create(state.item, restoration.content)
    draft.affected[state.key] = replace(draft.affected[state.key], type=old.type, digest=digest, undoes=failed)


def _has_failed(new: RecordState, old: ReplacedRecord) -> bool:
    """Return True if the wanted content was sent to the empty name in vain, or the provider has refused it."""
    if new.wanted in old.retried:
        return True
    rejection = new.attempt.rejection
    return rejection is not None and rejection.digest == new.wanted
