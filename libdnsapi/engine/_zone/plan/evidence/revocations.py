"""Decides whether core has taken back a request to delete in time. Pure."""

from dataclasses import replace

from libdnsapi.engine._zone.plan.evidence.ownership import own_records
from libdnsapi.engine._zone.plan.evidence.record import RecordState


def after_revocation(state: RecordState) -> RecordState:
    """Continue a revoked deletion if it was already sent, or if the item has no record to keep.

    Nothing is sent for it in either case. If the call turns out to have had no effect, the item stays after all.
    """
    write = state.evidence.open
    if (write is not None and write.deletes) or own_records(state) is None:
        return replace(state, item=replace(state.item, leaving=True), leaves=True)
    return state
