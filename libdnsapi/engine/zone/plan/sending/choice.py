"""Chooses which changes are sent next.

The deletion guard may hold some. Many changes at once are collected for a moment. The budgets limit the rest.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from libdnsapi.api.status.waits import WAITS, WaitCause
from libdnsapi.engine.adapter import Allowance
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.actions import Notice, Plan, SubmitChanges, Waiting
from libdnsapi.engine.zone.model.capacity import waits_for_room
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.outcomes import outcome
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import STORED_ITEM, PendingChange, Stage
from libdnsapi.engine.zone.model.work import ZoneWork, is_paused_by_owner, managed_count, may_have_delays, paused
from libdnsapi.engine.zone.plan.evidence.fingerprints import with_fingerprints
from libdnsapi.engine.zone.plan.names import restores
from libdnsapi.engine.zone.plan.names.events import overwrite_notices
from libdnsapi.engine.zone.plan.names.records import RecordPlan
from libdnsapi.engine.zone.plan.sending.acme_copies import collected_copies, copies_in_pairs, without_unwanted_copies
from libdnsapi.engine.zone.plan.sending.active_passive_acme_tokens import hold_tokens
from libdnsapi.engine.zone.plan.sending.batches import first, in_order, pack
from libdnsapi.engine.zone.plan.sending.full_zone import fit_into_room
from libdnsapi.engine.zone.plan.sending.halving import next_changes
from libdnsapi.engine.zone.plan.sending.holds import apply_deletion_guard, items_of, report_waiting
from libdnsapi.engine.zone.plan.sending.pacing import (
    changes_outside_floods,
    collected_shifts,
    collected_tokens,
    collected_until,
    count_changes,
    find_collection_start,
    leave_out_bulks,
    small_changes,
)
from libdnsapi.engine.zone.plan.sending.replaced import store_replaced, with_old_contents
from libdnsapi.engine.zone.plan.sending.unanswered_deletions import before_call
from libdnsapi.engine.zone.plan.sending.written import says_drifted
from libdnsapi.ledger.restores import is_in_review

DRIFTED = "ExternalResourceDrifted"


def send(snapshot: ZoneSnapshot, observation: Observation, plan: RecordPlan, work: ZoneWork, *, exempt: bool) -> None:
    """Set the status of waiting changes, and choose the next batch."""
    drifted = _find_drifted(plan.groups, snapshot)
    for item in drifted:
        message = WAITS[WaitCause.REPAIR].message
        work.notices.append(Notice("RecordSet", item.key, DRIFTED, message, "Restore", "Warning"))

    if is_in_review(snapshot.unit):  # a restore is unfinished, so its changes are only shown
        _show_changes(plan.groups, snapshot, work)
        return
    records = observation.records or {}
    if paused(snapshot):
        if may_have_delays(snapshot):  # core must know of a hold before the pause ends
            apply_deletion_guard(snapshot, plan, work, records, exempt=exempt)
        cause = WaitCause.RESUME if is_paused_by_owner(snapshot) else WaitCause.ROLE
        report_waiting(plan.groups, snapshot, work, cause)
        if cause is WaitCause.RESUME:
            for item in (*drifted, *filter(says_drifted, items_of(plan.groups, snapshot))):
                work.items[item.key] = outcomes.waiting(item, WaitCause.PAUSED_REPAIR)
        return

    # Each of these steps sets the status of the changes that it holds back.
    groups = apply_deletion_guard(snapshot, plan, work, records, exempt=exempt)
    groups = without_unwanted_copies(groups, snapshot, records, work)
    held_names = hold_tokens(groups, snapshot, observation, work)
    groups = [group for group in groups if group.name not in held_names]

    if observation.writing is not None:  # the last write failed, and the next try is not due yet
        for item in items_of(groups, snapshot):
            work.items[item.key] = outcome(item, outcomes.failed(item, observation.writing.error))
        return
    _report_under_way(groups, drifted, snapshot, work)
    _choose_batch(groups, snapshot, observation, work)


def _report_under_way(groups: list[ChangeGroup], drifted: list[Item], snapshot: ZoneSnapshot, work: ZoneWork) -> None:
    for item in items_of(groups, snapshot):
        is_trial = waits_for_room(item)  # most trials fail, so the status stays until one succeeds
        work.items[item.key] = outcomes.waiting(item, WaitCause.ROOM) if is_trial else outcomes.under_way(item)
    for item in drifted:
        work.items[item.key] = outcomes.waiting(item, WaitCause.REPAIR)


def _show_changes(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot, work: ZoneWork) -> None:
    for group in groups:
        for item in items_of([group], snapshot):
            work.items[item.key] = restores.in_review(item, group, snapshot.dialect)


def _choose_batch(groups: list[ChangeGroup], snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork) -> None:
    queue = _build_queue(groups, snapshot, observation, work)
    together = next_changes(queue, observation.rejections or {}, suspects_first=observation.suspects_first)
    sent_at = observation.sent_at
    batch = pack(leave_out_bulks([*together], snapshot, sent_at), _room(snapshot, work), snapshot.dialect)
    if not snapshot.dialect.traits.atomic:
        # A replacement can fail halfway, and the old record must then be put back.
        batch = tuple(with_old_contents(batch, work.state, snapshot))
    if queue and not batch:
        report_waiting(queue, snapshot, work, WaitCause.QUEUE)

    due_at = collected_tokens(queue, snapshot, sent_at)
    if due_at is None:
        since = find_collection_start(queue, snapshot, sent_at)
        due_at = collected_until(queue, since, snapshot.arrived_at, count_changes(queue, snapshot))
    if due_at is not None and due_at > snapshot.now:
        work.wake_at = earliest(due_at, work.wake_at)
        return

    if batch:
        batch = tuple(with_fingerprints(group, snapshot.dialect) for group in batch)
        work.waiting = Waiting(
            work.state.zone_id,
            batch,
            changes=sum(len(group.record_sets) for group in queue),
            outside_floods=changes_outside_floods(queue),
            few=small_changes(queue),
            managed=managed_count(snapshot),
        )


def _build_queue(
    groups: list[ChangeGroup], snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork
) -> list[ChangeGroup]:
    """Return the changes that may enter the next batch, in sending order."""
    # A traffic shift, or the copies of a wildcard, give wrong answers if only a part is sent. They wait for the rest.
    collected = collected_shifts(groups, observation, snapshot.now) | collected_copies(groups, snapshot, observation)
    work.wake_at = earliest(work.wake_at, *collected.values())
    ready = copies_in_pairs([group for group in groups if group.name not in collected], snapshot)
    queue = fit_into_room(in_order(ready, snapshot.dialect), observation, snapshot, work)

    # A name whose old record must be put back has no answer now, so nothing else goes before it.
    put_backs = [group for group in queue if group.puts_back]
    return put_backs or queue


def _find_drifted(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot) -> list[Item]:
    """Return the items that are written again although they were programmed and nobody edited their RecordSets."""
    drifted = []
    for group in groups:
        if group.puts_back:
            continue
        for affected in group.affected:
            if not affected.digest or affected.removes:
                continue
            item = snapshot.items[affected.key]
            if outcomes.claims_programmed(item) and not outcomes.may_follow_child(item, snapshot):
                drifted.append(item)
    return drifted


def _room(snapshot: ZoneSnapshot, work: ZoneWork) -> int:
    """Return how many more record sets may be pending. The ZoneUnit stores each of them and has a limited size."""
    stored = sum(len(change.items) + len(change.fingerprints) for change in work.state.pending_record_set_changes)
    return (snapshot.settings.state_limit - stored) // STORED_ITEM


def allowance(ask: Callable[[str, int], Allowance], waiting: Waiting) -> Allowance:
    """Return how many of a zone's waiting changes the rate limit allows now.

    If it allows none, ask again without the floods, and then for only the small changes. These lead the batch.
    """
    allowed = ask(waiting.zone_id, waiting.changes)
    if not allowed.changes and waiting.few < waiting.outside_floods < waiting.changes:
        allowed = ask(waiting.zone_id, waiting.outside_floods)
    if not allowed.changes and waiting.few:
        allowed = ask(waiting.zone_id, waiting.few)
    return allowed


def submit(plan: Plan, waiting: Waiting, allowance: Allowance, now: datetime) -> Plan:
    """Add the batch that the budgets allow to the plan. If they allow none, set the time to ask again."""
    batch = first(waiting.batch, allowance.changes)
    if not batch:
        return replace(plan, wake_at=earliest(now + allowance.wait, plan.wake_at))
    state = store_replaced(plan.status.state, batch)
    state = state.with_changes((*state.pending_record_set_changes, intent(batch, now)))
    state = state.model_copy(update={"deletion_guard": before_call(state.deletion_guard, batch, now)})
    action = SubmitChanges(waiting.zone_id, batch, waiting.managed)
    about_names = [waiting.notices[group.name] for group in batch if group.name in waiting.notices]
    notices = (*plan.notices, *overwrite_notices(batch), *about_names)
    return replace(plan, status=replace(plan.status, state=state), actions=(*plan.actions, action), notices=notices)


def intent(groups: Sequence[ChangeGroup], now: datetime) -> PendingChange:
    """Return the intent for this batch. It is stored before the call."""
    contents = []
    fingerprints = []
    for group in groups:
        for affected in group.affected:
            item_hash, content = affected.stored
            contents.append((item_hash, content))
            for fingerprint in affected.fingerprints:
                fingerprints.append((item_hash, fingerprint))
    return PendingChange(
        status=Stage.SUBMITTING,
        operation="DELETE_BATCH" if all(group.removal for group in groups) else "UPSERT_BATCH",
        submitted_at=now,
        items=PendingChange.pack(contents),
        fingerprints=PendingChange.pack_fingerprints(fingerprints),
    )
