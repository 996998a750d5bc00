"""Finds the new record sets of a bulk that get no status until they have a result. Pure.

Writing "pending" into a slice costs the API server as much as ten RecordSets, and core would not pass it on during a
bulk. Ownership does not depend on it: the stored change is the proof until the result is written.
"""

from collections import Counter
from datetime import timedelta
from typing import NamedTuple

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zoneunit.snapshot import Observation, ZoneSnapshot

BULK = 100
"""A namespace with more pending record sets in one zone has a bulk."""
OVERDUE = timedelta(seconds=90)
"""A change that is pending for this long is reported. Core shows that after two minutes."""


class Unreported(NamedTuple):
    """The items without a status."""

    in_bulk: frozenset[ObjectKey]
    """Those that need none yet."""
    due: frozenset[str]
    """The names of the others."""


def unreported(snapshot: ZoneSnapshot, observation: Observation) -> Unreported:
    """Return the items without a status, and which of them can wait."""
    new = [item for item in snapshot.restless.values() if item.facts.accepted is None]
    if not new:
        return Unreported(frozenset(), frozenset())
    pending: set[bytes] = set()
    for change in snapshot.state.pending_record_set_changes:
        if change.id and change.ref not in observation.settled and abs(snapshot.now - change.submitted_at) < OVERDUE:
            pending.update(change.contents)
    sizes = Counter([key.namespace for key, item in snapshot.restless.items() if item.hash in pending])
    in_bulk, due = [], []
    for item in new:
        if item.hash in pending and not item.leaving and sizes[item.key.namespace] > BULK:
            in_bulk.append(item.key)
        else:
            due.append(item.name)
    return Unreported(frozenset(in_bulk), frozenset(due))
