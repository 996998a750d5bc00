"""Released names."""

from collections.abc import Iterable

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine._zone.plan.evidence.stored_changes import (
    UNPROVEN,
    StoredChanges,
    drop_settled,
    read_changes,
    without_replaced,
)

__all__ = ["UNPROVEN", "StoredChanges", "drop_settled", "keep_proof", "read_changes", "without_replaced"]


def keep_proof(snapshot: ZoneSnapshot, withdrawn: Iterable[ObjectKey], work: ZoneWork) -> None:
    """Put the changes of these items back into the state. Passing them to `drop_settled` does the same in one step."""
    hashes = {snapshot.items[key].hash for key in withdrawn}
    left = work.state.pending_record_set_changes
    dropped = (change for change in snapshot.state.pending_record_set_changes if change not in left)
    proof = (change.only(hashes) for change in dropped if not hashes.isdisjoint(change.contents))
    work.state = work.state.with_changes((*proof, *left))
