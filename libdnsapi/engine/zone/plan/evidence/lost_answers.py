"""Confirms a change by a read if the provider's answer was lost and the change must still propagate. Pure.

Such a change has no id to ask about. From the read that shows its result, it is stored as accepted, and is pending for
the time `propagation`. Keeping its intent instead would claim a record that somebody creates again after our deletion.
"""

from collections.abc import Iterable

from libdnsapi.engine.adapter import Guard
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.record_sets import same_set
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import NOTHING, Answer, PendingChange
from libdnsapi.engine.zone.plan.evidence.stored_changes import without_replaced


def confirm_by_reads(
    snapshot: ZoneSnapshot, observation: Observation, items: Iterable[Item]
) -> tuple[PendingChange, ...]:
    """Return the stored changes, with each item's last write marked as accepted if it is unanswered but visible."""
    changes = snapshot.state.pending_record_set_changes
    lost = [change for change in changes if change.ref in observation.settled and _may_propagate(change, snapshot)]
    if not lost:
        return changes

    # A read can confirm only an item's last write.
    last: dict[bytes, PendingChange] = {}
    for change in changes:
        for key in change.contents:
            last[key] = change
    shown = {item.hash: _shown(item, snapshot, observation) for item in items if item.hash in last}

    confirmed = []
    for change in lost:
        visible = {key for key, sent in change.contents.items() if last[key] is change and shown.get(key) == sent}
        if visible:
            confirmed.append(change.only(visible).confirmed_by_read(snapshot.now))
    return (*without_replaced(changes, confirmed), *confirmed)


def _may_propagate(change: PendingChange, snapshot: ZoneSnapshot) -> bool:
    """Return True for a recent change without an answer that a read may confirm while it propagates.

    Providers with `Guard.NONE` are excluded, because an empty list would confirm a deletion.
    """
    traits = snapshot.dialect.traits
    is_recent = snapshot.now - change.submitted_at < snapshot.settings.read_lag
    return change.answer is Answer.NONE and is_recent and traits.propagates and traits.guard is not Guard.NONE


def _shown(item: Item, snapshot: ZoneSnapshot, observation: Observation) -> bytes:
    observed = same_set(item, (observation.records or {}).get(item.name, ()))
    return NOTHING if observed is None else bytes.fromhex(snapshot.dialect.digest(observed))
