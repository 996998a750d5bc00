"""Puts an old record set back if our change has emptied its place, and the new one cannot be created. Pure.

That happens only where batches are not atomic. `sending.replaced` stores the old content. A put-back is an ordinary
creation: it has an intent, waits in a pause, and replaces nothing.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from libdnsapi.api._waits import WaitCause
from libdnsapi.engine._zone.model.decisions import Wait
from libdnsapi.engine._zone.model.replaced import ReplacedRecord
from libdnsapi.engine._zone.model.snapshot import earliest
from libdnsapi.engine._zone.plan.evidence.context import ZoneContext
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.successors import succeeds
from libdnsapi.engine.adapter import RecordSet

MOST_DOUBLINGS = 9
"""The wait after a put-back that failed doubles from two seconds to less than ten minutes.

After as many tries, an abandoned takeover or a revoked deletion gives up, so that its RecordSet can go.
"""


def put_back(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Plan to restore a name's old record sets after a failed replacement. The name's other changes wait for that."""
    if context.partial or not (due := list(_due(states, draft, context))):
        return
    for state in [each for each in states if each.key in draft.affected]:
        draft.cancel(state.item, Wait(WaitCause.EARLIER_CHANGE))
    for state, old, content, wanting in due:
        _create(state, old, content, wanting, draft)


def _due(
    states: Sequence[RecordState], draft: NameDraft, context: ZoneContext
) -> Iterator[tuple[RecordState, ReplacedRecord, RecordSet, list[RecordState]]]:
    """Yield the records to put back after a failed replacement, and keep their deleted items.

    The new record gets one more attempt, unless the provider refused it.
    """
    for state in states:
        old, content = state.replaced, state.lost
        if old is None or content is None:
            continue
        # Its successors may still want the place, or its own edited item.
        wanting = [new for new in states if not new.leaves and succeeds(new.item, state.item, draft, context)]
        if not wanting and not ((old.theirs or state.item.revoked) and old.put_backs < MOST_DOUBLINGS):
            continue
        if state.leaves:
            draft.report(state.item, Wait(WaitCause.PUT_BACK))
        if retry_at := _waits_until(old, context.now):
            draft.retry_at = earliest(retry_at, draft.retry_at)
        elif all(each.wanted in old.retried for each in wanting if each.key in draft.creates):
            yield state, old, content, wanting


def _waits_until(old: ReplacedRecord, now: datetime) -> datetime | None:
    wait = timedelta(seconds=1 << min(old.put_backs, MOST_DOUBLINGS))
    return old.put_back_at + wait if old.put_back_at and abs(now - old.put_back_at) < wait else None


def _create(
    state: RecordState, old: ReplacedRecord, content: RecordSet, wanting: Sequence[RecordState], draft: NameDraft
) -> None:
    """Plan to restore one old record set after a failed replacement.

    For somebody else's record set, the intent names no content, so that it proves no ownership.
    """
    failed = tuple((each.key, each.wanted) for each in wanting if _has_failed(each, old))
    digest = "" if old.theirs else state.dialect.digest(content)
    draft.create(state.item, content)
    draft.affected[state.key] = replace(draft.affected[state.key], type=old.type, digest=digest, undoes=failed)


def _has_failed(new: RecordState, old: ReplacedRecord) -> bool:
    return new.wanted in (*old.retried, new.attempt.rejection and new.attempt.rejection.digest)
