"""Reports on the items that wait for their deletion in a protected Zone. Nothing is sent for them. Pure."""

from collections.abc import Iterable
from dataclasses import replace

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.plan.evidence.ownership import Ownership, own_records, ownership
from libdnsapi.engine.zone.plan.evidence.record import RecordState


def waiting_outcome(state: RecordState, duplicate_items: Iterable[RecordState] = ()) -> RecordOutcome:
    """Return the status of a ledger item whose deletion is delayed.

    `duplicate_items` are the other items of its record set.
    """
    item = state.item
    mark = item.facts.mark
    # Core removes an item that has the cause DELETION_DELAY and no mark. This one's record may still appear.
    if mark is None and state.evidence.last is not None and not _must_withdraw(state):
        return outcomes.waiting(item, WaitCause.EARLIER_CHANGE)

    result = outcomes.waiting(item, WaitCause.DELETION_DELAY)
    if mark is None:
        # An item that core has moved to another key gets the proof of the original. Stored writes cannot move.
        original = _find_original(state, duplicate_items)
        if original is not None and original.evidence.last is None:
            return replace(result, mark=original.item.facts.mark, data=original.item.facts.data)
    elif not mark.digest:
        # Older format: a mark up to 0.3.0 names no content, but a waiting item owns only what it published.
        own = own_records(state)
        if own is not None:
            return replace(result, mark=replace(mark, digest=state.dialect.digest(own)))
    return result


def _must_withdraw(state: RecordState) -> bool:
    """Return True if a finished write has left our values in a record set that counts as somebody else's.

    Such an item never gets a mark. Core then requests its deletion at once, which removes only our values.
    """
    return state.evidence.is_finished and ownership(state).kind is Ownership.THEIRS_WITH_OURS


def _find_original(state: RecordState, duplicate_items: Iterable[RecordState]) -> RecordState | None:
    """Return the waiting item under whose key this one had its mark, or None."""
    for other in duplicate_items:
        if other.key == state.item.moved_from and other.item.waiting:
            return other
    return None


def is_reported(state: RecordState) -> bool:
    """Return True if a waiting item needs no further decision until it changes."""
    if state.leaves or state.evidence.last is not None or not state.has_mark:
        return False
    return outcomes.says_nothing_new(state.item, waiting_outcome(state))
