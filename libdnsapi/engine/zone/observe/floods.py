"""Puts off the verification of a flood's batches, where changes are complete at once: DNS first, results afterwards."""

from collections import Counter
from datetime import datetime

from libdnsapi.api.status.reason_table import needs_somebody
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.pacing_limits import AFTER_OTHER_WORK, SMALL, VERIFIED_TOGETHER
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import NOTHING, Answer, PendingChange
from libdnsapi.engine.zone.observe.needs import change_waits, priority_of


def put_off_floods(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """Keep the new batches of a flood unverified, and let the earlier ones be verified whose time has come."""
    floods = memory.polling.floods
    changes = snapshot.state.pending_record_set_changes
    floods.keep_only({change.ref for change in changes})
    for change in changes:
        if change.ref not in floods.batches and change.ref not in memory.polling.settled:
            _note_batch(change, snapshot, memory)
    floods.schedule(_release_due_batches(snapshot, memory) if floods.batches else None)


def _note_batch(change: PendingChange, snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    # The answer of a provider that may ignore writes proves too little.
    if change.answer is not Answer.COMPLETE or snapshot.dialect.traits.best_effort or len(change.contents) <= SMALL:
        return
    # A pending deletion gets a status of its own, so waiting would cost more writes than it saves.
    if NOTHING in change.contents.values():
        return

    items = [item for item in snapshot.unsettled_items.values() if item.hash in change.contents]
    names = frozenset(item.name for item in items)
    if len(items) < len(change.contents) or any(map(_reports_problem, items)):
        return  # a status would be wrong meanwhile
    if not names <= memory.content.changed:
        return  # they were read already, as after a restart

    sizes = Counter(item.key.namespace for item in items)
    memory.polling.floods.note_batch(change.ref, names, sizes, snapshot.now)


def _reports_problem(item: Item) -> bool:
    return item.facts.programmed is not None and needs_somebody(item.facts.programmed.reason)


def _release_due_batches(snapshot: ZoneSnapshot, memory: ZoneMemory) -> datetime | None:
    """Have the batches verified that cannot wait any longer. Return when to look at the others again."""
    floods = memory.polling.floods
    now = snapshot.now
    has_unsent_change = change_waits(snapshot)
    has_other_work = has_unsent_change or _has_results_due(snapshot, memory)

    look_at = None
    released = 0
    for ref, batch in list(floods.batches.items()):
        is_needed = has_unsent_change and priority_of(batch.names, snapshot, {}) is Priority.USER
        is_late = now >= floods.find_latest(ref) or now < batch.noted_at  # the clock may have been set back
        has_room = not has_other_work and (not released or released + len(batch.names) <= VERIFIED_TOGETHER)
        due_at = floods.find_due(ref)
        if is_needed or is_late or (now >= due_at and has_room):
            released += len(batch.names)
            floods.release(ref)
            memory.change_completed(ref, batch.names, now - batch.noted_at)
        else:
            look_at = earliest(look_at, due_at if due_at > now else now + AFTER_OTHER_WORK)
    return look_at


def _has_results_due(snapshot: ZoneSnapshot, memory: ZoneMemory) -> bool:
    """Return True if this round is about to verify another change, whose status must not wait for a flood's."""
    polling = memory.polling
    for change in snapshot.state.pending_record_set_changes:
        if change.answer is not Answer.COMPLETE or change.ref in polling.floods.batches:
            continue
        names = polling.settled.get(change.ref)
        if names is None or not names.isdisjoint(memory.content.stale_names):
            return True
    return False
