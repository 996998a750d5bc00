"""Asks the provider whether pending changes are complete, with few calls and without holding up new edits."""

from collections.abc import Callable, Iterator
from datetime import timedelta

from libdnsapi.engine.adapter import Priority, Service
from libdnsapi.engine.budget.callers import DeferredError, current_caller
from libdnsapi.engine.budget.pacing_limits import BACKLOG, LONGEST_HOLD
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.marker_survey import marker_key
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import (
    ZONE_CHANGE,
    Answer,
    PendingChange,
    PendingZoneChange,
    UnitState,
    item_hash,
)
from libdnsapi.engine.zone.observe.floods import put_off_floods
from libdnsapi.engine.zone.observe.needs import change_waits, priority_of, touches_records
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import Random

JITTER = 1 / 3
"""The longest pause is randomly shortened by up to this fraction, so that zones do not all poll at the same time."""


async def see_changes(
    snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, goes_on: Callable[[], bool], random: Random
) -> bool:
    """Ask about the pending changes, the oldest first, until one is not complete. They end roughly in this order.

    Return False if polling stopped early because an edit waits. Raises DeferredError.
    """
    _count_lost_answers(snapshot, memory)
    put_off_floods(snapshot, memory)
    if memory.polling.ask_at is not None and snapshot.now < memory.polling.ask_at:
        return True
    settings = snapshot.settings
    needs_no_poll = {*memory.polling.settled, *memory.polling.floods.batches}
    pending = [(ref, change) for ref, change in _in_flight(snapshot.state) if ref not in needs_no_poll]
    memory.polling.began(pending=bool(pending))
    for ref, change in pending:
        priority = _priority(change, snapshot, memory)
        if change.answer is Answer.WITH_ID and (_gives_way(priority, snapshot, memory) or not goes_on()):
            memory.polling.poll_again(snapshot.now)
            return False
        age = snapshot.now - change.submitted_at
        try:
            with current_caller().step(priority):
                is_over = await _is_over(change.id, memory, service, priority)
        except DeferredError:
            memory.polling.poll_again(snapshot.now)
            raise
        memory.polling.asked()
        if is_over:
            memory.change_completed(ref, _names(change, snapshot, memory), age)
            continue
        pause = pause_after(age, snapshot.now - pending[-1][1].submitted_at, memory.polling.took, settings)
        if pause == settings.change_poll_limit:
            pause *= 1 - JITTER * random()
        memory.polling.poll_again(snapshot.now + pause)
        if age < settings.propagation:
            break
    return True


def is_behind(snapshot: ZoneSnapshot, memory: ZoneMemory) -> bool:
    """Return True if the zone is about to add a change, although it sends them faster than it verifies them."""
    since = memory.polling.late_since
    if since is None or memory.polling.had_turn or snapshot.now - since < LONGEST_HOLD or not change_waits(snapshot):
        return False
    # A failover may need a second batch, or be taken back. DNS is outdated until then.
    least = BACKLOG if touches_records(snapshot, memory.content.records or {}) else 1
    return len(snapshot.state.pending_record_set_changes) >= least


def _priority(change: PendingChange | PendingZoneChange, snapshot: ZoneSnapshot, memory: ZoneMemory) -> Priority:
    """Return the priority of a poll. Where reads show pending changes, the next change needs none."""
    if snapshot.dialect.traits.reads_pending or not change_waits(snapshot):
        return Priority.VERIFY
    return priority_of(_names(change, snapshot, memory), snapshot, {})


def _gives_way(priority: Priority, snapshot: ZoneSnapshot, memory: ZoneMemory) -> bool:
    """Return True if a poll must wait for an edit of this zone. Constant edits cannot postpone polls forever."""
    if is_behind(snapshot, memory):
        return False
    if memory.ledger_cache.imminent_since is not None:
        return True
    is_new = priority is not Priority.USER and memory.ledger_cache.unplanned and change_waits(snapshot)
    return is_new and snapshot.now - memory.polling.give_way(snapshot.now) < LONGEST_HOLD


def pause_after(oldest: timedelta, newest: timedelta, took: timedelta | None, settings: ZoneUnitSettings) -> timedelta:
    """Return how long to wait before asking again about pending changes.

    `took` is how long other changes needed; the newest one probably needs as long. Without `took`, or if the oldest one
    needs longer, the wait grows each time.
    """
    if took is None:
        wait = 3 * oldest
    elif oldest < took:
        wait = took - newest
    else:
        wait = 2 * (oldest - took)
    return min(max(wait, settings.change_poll_first), settings.change_poll_limit)


def _in_flight(state: UnitState) -> Iterator[tuple[str, PendingChange | PendingZoneChange]]:
    """Yield the pending changes that have an answer, the oldest first."""
    if state.pending_zone_change is not None and state.pending_zone_change.id:
        yield ZONE_CHANGE, state.pending_zone_change
    yield from ((change.ref, change) for change in state.pending_record_set_changes if _has_answer(change))


def _has_answer(change: PendingChange) -> bool:
    return bool(change.id) and not change.is_confirmed_by_read


def _count_lost_answers(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """Mark changes without an answer as decided when their calls can no longer take effect, or have propagated."""
    for change in snapshot.state.pending_record_set_changes:
        if _has_answer(change) or change.ref in memory.polling.settled:
            memory.polling.answer_not_needed(change.ref)
            continue
        wait = snapshot.settings.propagation if change.is_confirmed_by_read else snapshot.settings.unconfirmed_wait
        # Another process with another clock may have sent it.
        over_at = min(change.submitted_at, snapshot.now) + wait
        over_at = max(over_at, snapshot.now + snapshot.settings.longest_call)
        if snapshot.now >= memory.polling.answer_missing(change.ref, over_at):
            memory.settle(change.ref, _names(change, snapshot, memory), confirmed=False)


async def _is_over(change_id: str, memory: ZoneMemory, service: Service, priority: Priority) -> bool:
    """Return True if the provider has propagated a change, or no longer knows it."""
    if Answer.of(change_id) is not Answer.WITH_ID:
        return True
    try:
        return await service.is_over(memory.zone_id, change_id, priority=priority)
    except ServiceError as error:
        if error.failure is not Failure.NO_SUCH_CHANGE:
            raise
        return True


def _names(change: PendingChange | PendingZoneChange, snapshot: ZoneSnapshot, memory: ZoneMemory) -> frozenset[str]:
    """Return the names that a change affects."""
    if isinstance(change, PendingZoneChange):
        return frozenset()
    contents = change.contents
    names = [item.name for item in snapshot.items.values() if item.hash in contents]
    if len(names) < len(contents):  # the others may be markers, whose removal may have been cancelled since
        waiting = (item.name for item in snapshot.unsettled_items.values() if item.type == "TXT")
        names += (
            name
            for name in {*memory.content.changed, *memory.content.marker_names, *waiting}
            if item_hash(marker_key(name)) in contents
        )
    return frozenset(names)
