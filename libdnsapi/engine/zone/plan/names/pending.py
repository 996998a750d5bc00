"""Decides which ledger items must wait for an open (unfinished) write at their DNS name. Pure.

Completion always waits: while a write of a record set is open, no item of that record set is programmed or deleted.
The next change also waits, unless the open one is `LISTED`.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.budget.pacing_limits import BETWEEN_EDITS
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.decisions import Wait
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.outcomes import outcome
from libdnsapi.engine.zone.model.snapshot import earliest
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.phases import Phase, Write
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft


def busy(states: Sequence[RecordState], context: ZoneContext) -> Sequence[RecordState]:
    """Return the ledger items at a DNS name that must wait, because a write of their record type is in progress.

    All items wait if the name must be read again, or if its types exclude each other, as a CNAME does.
    """
    if states[0].item.name in context.stale_names:
        return states

    pending_types = set()
    for state in states:
        write = state.evidence.open
        if write is not None and _holds_up(write, context):
            pending_types.add(state.item.type)
    if not pending_types:
        return []

    types = {state.item.type for state in states} | {record_set.key.type for record_set in states[0].seen}
    for pending_type in pending_types:
        if any(context.dialect.excludes(pending_type, other) for other in types if other != pending_type):
            return states
    return [state for state in states if state.item.type in pending_types]


def decide_busy(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Set the status of these waiting items."""
    writes = [state.evidence.open for state in states if state.evidence.open]
    for state in states:
        item = state.item
        match state.evidence.open:
            case Write() if context.denied is not None:
                draft.outcomes[item.key] = outcome(item, outcomes.unseen(item, context.denied))
            case Write(phase=Phase.UNANSWERED):
                # Retain waits for a put-back, but not for a provider that cannot be read.
                is_owed = state.lost is not None and item.name not in context.stale_names
                draft.report(item, Wait(WaitCause.PUT_BACK if is_owed else WaitCause.LOST_ANSWER))
            case Write(content=state.wanted) as write:
                _report_on_its_way(state, write, draft, context)
            case None if _status_is_current(state, context):
                draft.retry_at = earliest(_free_at(writes, context), draft.retry_at)
            case _:
                _report_queued(item, writes, draft, context)


def hold_completion(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Report no item as programmed or deleted while its record set is being written. Call this after all decisions."""
    pending_keys = {state.item.set_key for state in states if state.evidence.open}
    for state in states:
        if state.item.set_key not in pending_keys or state.key in draft.affected:
            continue
        result = draft.outcomes.get(state.key)
        write = state.evidence.open
        if write and write.content == state.wanted:
            # Reads show the wanted content, but some name servers may not have it yet.
            draft.outcomes.pop(state.key, None)
            _report_on_its_way(state, write, draft, context)
        elif result is not None and outcomes.is_final(result):
            # Another write of this record set is still open, such as that of a predecessor.
            draft.report(state.item, Wait(outcomes.progress(state.item)))


def _holds_up(write: Write, context: ZoneContext) -> bool:
    return write.phase is not Phase.LISTED or context.denied is not None or _free_at([write], context) is not None


def _free_at(writes: Iterable[Write], context: ZoneContext) -> datetime | None:
    """Return the earliest time at which a change may follow these pending writes, or None if it may follow now."""
    sent = (write.change.submitted_at for write in writes if write.phase is Phase.LISTED)
    return max((at + BETWEEN_EDITS for at in sent if timedelta() <= context.now - at < BETWEEN_EDITS), default=None)


def _report_on_its_way(state: RecordState, write: Write, draft: NameDraft, context: ZoneContext) -> None:
    if state.key in context.in_bulk:
        return
    item = state.item
    age = context.now - write.change.submitted_at
    if state.evidence.unseen and not context.dialect.traits.best_effort and age >= context.quiet:
        draft.report(item, Wait(WaitCause.LAGGING_READS))
    elif timedelta() <= age < context.quiet:
        draft.outcomes[item.key] = outcomes.under_way(item)
        draft.retry_at = earliest(write.change.submitted_at + context.quiet, draft.retry_at)
    else:
        draft.report(item, Wait(outcomes.progress(item)))


def _report_queued(item: Item, writes: Sequence[Write], draft: NameDraft, context: ZoneContext) -> None:
    if free_at := _free_at(writes, context):
        draft.outcomes[item.key] = outcomes.under_way(item)
        draft.retry_at = earliest(free_at, draft.retry_at)
    elif any(write.phase is not Phase.LISTED for write in writes):
        draft.report(item, Wait(WaitCause.EARLIER_CHANGE))
    elif context.denied is not None:
        draft.outcomes[item.key] = outcome(item, outcomes.failed(item, context.denied))
    else:
        draft.report(item, Wait(WaitCause.READ))


def _status_is_current(state: RecordState, context: ZoneContext) -> bool:
    """Return True if the item's status is about its current content. That can change without a new generation."""
    item = state.item
    condition = state.item.facts.programmed
    if condition is None or condition.generation != item.generation:
        return False
    served = context.serving and item.allowed and not item.leaving
    return item.desired is None or not served or not outcomes.claims_programmed(item) or state.is_as_desired
