"""Keeps the names that earlier releases offered in this module importable."""

from collections.abc import Collection, Iterable

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.state import Answer
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine._zone.plan.evidence.stored_changes import drop_settled, without_replaced
from libdnsapi.engine._zone.plan.evidence.writes import read_evidence
from libdnsapi.engine.zoneunit.plan._context import StoredChanges, store

__all__ = ["UNPROVEN", "StoredChanges", "drop_settled", "keep_proof", "read_changes", "without_replaced"]


def keep_proof(snapshot: ZoneSnapshot, withdrawn: Iterable[ObjectKey], work: ZoneWork) -> None:
    """Put the changes of these items back into the state. Passing them to `drop_settled` does the same in one step."""
    hashes = {snapshot.items[key].hash for key in withdrawn}
    left = work.state.pending_record_set_changes
    dropped = (change for change in snapshot.state.pending_record_set_changes if change not in left)
    proof = (change.only(hashes) for change in dropped if not hashes.isdisjoint(change.contents))
    work.state = work.state.with_changes((*proof, *left))


UNPROVEN = frozenset(answer.value for answer in Answer if not answer.accepts)


def read_changes(snapshot: ZoneSnapshot, observation: Observation, items: Collection[Item]) -> StoredChanges:
    """Return what the stored changes say about these items."""
    found = StoredChanges()
    for key, evidence in read_evidence(snapshot, observation, items).items():
        store(found, key, evidence)
    return found
