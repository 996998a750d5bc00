"""Reports on the items that wait for their deletion in a protected Zone. Nothing is sent for them. Pure."""

from collections.abc import Iterable
from dataclasses import replace

from libdnsapi.api._waits import WaitCause
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.outcomes import RecordOutcome
from libdnsapi.engine._zone.plan.evidence.ownership import own_records
from libdnsapi.engine._zone.plan.evidence.record import RecordState


def waiting_outcome(state: RecordState, duplicate_items: Iterable[RecordState] = ()) -> RecordOutcome:
    """Return the status of a ledger item whose deletion is delayed. `duplicate_items` are the other items of its record set.

    Core removes an item that has this cause and no mark, so one whose record may still appear gets another cause.
    """
    item, mark = state.item, state.item.facts.mark
    if mark is None and state.evidence.last is not None:
        return outcomes.waiting(item, WaitCause.EARLIER_CHANGE)
    result = outcomes.waiting(item, WaitCause.DELETION_DELAY)
    original = next((each for each in duplicate_items if each.key == item.moved_from and each.item.waiting), None)
    if mark is None and original is not None and original.evidence.last is None:  # stored writes cannot move
        return replace(result, mark=original.item.facts.mark, data=original.item.facts.data)
    if mark is not None and not mark.digest and (own := own_records(state)) is not None:
        return replace(result, mark=replace(mark, digest=state.dialect.digest(own)))
    return result


def is_reported(state: RecordState) -> bool:
    """Return True if a waiting item needs no further decision until it changes."""
    if state.leaves or state.evidence.last is not None or not state.has_mark:
        return False
    return outcomes.says_nothing_new(state.item, waiting_outcome(state))
