"""Chooses which changes are sent next.

The deletion guard may hold some. Many changes at once are collected for a moment. The budgets limit the rest.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from typing import TYPE_CHECKING

from libdnsapi.api import names as api_names
from libdnsapi.api.dns.notices import HeldDeletions
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import Allowance
from libdnsapi.engine.zoneunit._marker_survey import is_marker, marker_key
from libdnsapi.engine.zoneunit.plan import _restores as restores
from libdnsapi.engine.zoneunit.plan import deletions, outcomes
from libdnsapi.engine.zoneunit.plan._adoptions import overwrite_notices
from libdnsapi.engine.zoneunit.plan._fingerprints import with_fingerprints
from libdnsapi.engine.zoneunit.plan._halving import next_changes
from libdnsapi.engine.zoneunit.plan._pacing import collected_shifts, small_changes
from libdnsapi.engine.zoneunit.plan._pacing import collected_until as collected_until  # noqa: PLC0414 — moved
from libdnsapi.engine.zoneunit.plan._unanswered_deletions import before_call
from libdnsapi.engine.zoneunit.plan.actions import Notice, Plan, SubmitChanges, Waiting
from libdnsapi.engine.zoneunit.plan.batches import first, in_order, pack
from libdnsapi.engine.zoneunit.plan.names import ChangeGroup
from libdnsapi.engine.zoneunit.plan.outcomes import outcome, short_hash, unprogrammed
from libdnsapi.engine.zoneunit.plan.records import RecordPlan
from libdnsapi.engine.zoneunit.plan.work import ZoneWork, managed_count, paused
from libdnsapi.engine.zoneunit.snapshot import Item, Observation, ZoneSnapshot, earliest
from libdnsapi.engine.zoneunit.state import NOTHING, STORED_ITEM, DeletionGuard, PendingChange, Stage
from libdnsapi.ledger._restores import is_in_review

DRIFTED = "ExternalResourceDrifted"


def send(snapshot: ZoneSnapshot, observation: Observation, plan: RecordPlan, work: ZoneWork, *, exempt: bool) -> None:
    """Set the status of waiting changes, and choose the next batch."""
    drifted = _drifted(plan.groups, snapshot)
    work.notices.extend(
        Notice("RecordSet", item.key, DRIFTED, outcomes.DRIFT_MESSAGE, "Restore", "Warning") for item in drifted
    )
    if is_in_review(snapshot.unit):
        _show_changes(plan.groups, snapshot, work)
        return
    if paused(snapshot):
        _rest(plan.groups, snapshot, work, Reason.PROVIDER_CHANGE_DEFERRED, outcomes.PAUSED_MESSAGE)
        return
    groups = _guarded(snapshot, plan, work, exempt=exempt)
    if observation.writing is not None:
        for item in _items(groups, snapshot):
            work.items[item.key] = outcome(item, outcomes.failed(item, observation.writing.error), mark=item.facts.mark)
        return
    for item in _items(groups, snapshot):
        work.items[item.key] = outcomes.under_way(item)
    for item in drifted:
        condition = unprogrammed(item, Reason.PROVIDER_CHANGE_PENDING, outcomes.DRIFT_MESSAGE)
        work.items[item.key] = outcome(item, condition, mark=item.facts.mark)
    _choose_batch(groups, snapshot, observation, work)


def _show_changes(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot, work: ZoneWork) -> None:
    for group in groups:
        for item in _items([group], snapshot):
            work.items[item.key] = outcome(
                item, restores.in_review(item, group, snapshot.dialect), mark=item.facts.mark
            )


def _choose_batch(groups: list[ChangeGroup], snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork) -> None:
    collected = collected_shifts(groups, observation, snapshot.now)
    work.wake_at = earliest(work.wake_at, *collected.values())
    queue = in_order([group for group in groups if group.name not in collected], snapshot.dialect)
    together = next_changes(queue, observation.rejections or {}, suspects_first=observation.suspects_first)
    batch = pack(together, _room(snapshot, work), snapshot.dialect)
    if queue and not batch:
        _rest(queue, snapshot, work, Reason.PROVIDER_CHANGE_DEFERRED, outcomes.DEFERRED_MESSAGE)
    due_at = collected_until(queue, observation.sent_at, snapshot.arrived_at)
    if due_at is not None and due_at > snapshot.now:
        _wake(due_at, work)
    elif batch:
        batch = tuple(with_fingerprints(group, snapshot.dialect) for group in batch)
        size = sum(len(group.record_sets) for group in queue)
        work.waiting = Waiting(work.state.zone_id, batch, size, small_changes(queue), managed_count(snapshot))


def _drifted(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot) -> list[Item]:
    """Return the items that are written again although they were programmed and nobody edited their RecordSets."""
    written = (snapshot.items[each.key] for group in groups for each in group.affected if each.digest)
    return [
        item for item in written if outcomes.claims_programmed(item) and not outcomes.may_follow_child(item, snapshot)
    ]


def _room(snapshot: ZoneSnapshot, work: ZoneWork) -> int:
    """Return how many more record sets may be pending. The ZoneUnit stores each of them and has a limited size."""
    stored = sum(len(change.items) + len(change.fingerprints) for change in work.state.pending_record_set_changes)
    return (snapshot.settings.state_limit - stored) // STORED_ITEM


def allowance(ask: Callable[[str, int], Allowance], waiting: Waiting) -> Allowance:
    """Return how many of the waiting changes may be sent now. If none may, ask again for the small ones only."""
    allowed = ask(waiting.zone_id, waiting.changes)
    return allowed if allowed.changes or not waiting.few else ask(waiting.zone_id, waiting.few)


def submit(plan: Plan, waiting: Waiting, allowance: Allowance, now: datetime) -> Plan:
    """Add the batch that the budgets allow to the plan. If they allow none, set the time to ask again."""
    batch = first(waiting.batch, allowance.changes)
    if not batch:
        return replace(plan, wake_at=earliest(now + allowance.wait, plan.wake_at))
    state = plan.status.state
    state = state.with_changes((*state.pending_record_set_changes, intent(batch, now)))
    state = state.model_copy(update={"deletion_guard": before_call(state.deletion_guard, batch, now)})
    action = SubmitChanges(waiting.zone_id, batch, waiting.managed)
    notices = (*plan.notices, *overwrite_notices(batch))
    return replace(plan, status=replace(plan.status, state=state), actions=(*plan.actions, action), notices=notices)


def intent(groups: Sequence[ChangeGroup], now: datetime) -> PendingChange:
    """Return the intent for this batch. It is stored before the call."""
    affected = [each for group in groups for each in group.affected]
    return PendingChange(
        status=Stage.SUBMITTING,
        operation="DELETE_BATCH" if all(group.removal for group in groups) else "UPSERT_BATCH",
        submitted_at=now,
        items=PendingChange.pack(each.stored for each in affected),
        fingerprints=PendingChange.pack_fingerprints(
            (each.stored[0], one) for each in affected for one in each.fingerprints
        ),
    )


def _wake(at: datetime, work: ZoneWork) -> None:
    work.wake_at = earliest(at, work.wake_at)


def _guarded(snapshot: ZoneSnapshot, plan: RecordPlan, work: ZoneWork, *, exempt: bool) -> list[ChangeGroup]:
    """Return the changes that the deletion guard allows. At a name with held deletions, the other changes still go.

    The guard also counts deletions that wait for a later batch, so one confirmation covers all of them.
    """
    removals = {group.name: removal for group in plan.groups if (removal := _removal(group, snapshot)) is not None}
    later = [removal for group in plan.later if (removal := _removal(group, snapshot)) is not None]
    case = _case(snapshot, work, exempt=exempt)
    verdict = deletions.judge((*removals.values(), *later), work.state.deletion_guard, case, snapshot.settings)
    guard = verdict.guard
    work.state = work.state.model_copy(update={"deletion_guard": guard})
    if guard.held_since is not None:
        since = guard.held_since.replace(microsecond=0)
        deleted = {"already_deleted": guard.deleted} if guard.deleted else {}
        work.held = HeldDeletions(count=len(guard.held), since=since, token=verdict.token, **deleted)
        message = outcomes.HELD_MESSAGE if case.restored.isdisjoint(guard.held) else restores.HELD_MESSAGE
        _rest(verdict.held, snapshot, work, Reason.PROVIDER_CHANGE_DEFERRED, message)
        _tell_of_held(snapshot, guard, outcomes.held_message(work.held), work)
    held_groups = {group.name: group for group in verdict.held if group not in later}
    rests = (_without(group, held_groups[group.name]) if group.name in held_groups else group for group in plan.groups)
    return [group for group in rests if group.record_sets]


def _case(snapshot: ZoneSnapshot, work: ZoneWork, *, exempt: bool) -> deletions.GuardCase:
    metadata, guard = snapshot.unit.metadata, work.state.deletion_guard
    confirmation = metadata.annotations.get(api_names.CONFIRM_DELETIONS_ANNOTATION, "")
    undecided = snapshot.restless.values() if guard.confirmed or guard.held_since else ()
    leaving = {short_hash(item.key) for item in undecided if item.leaving and not _is_deleted(item, work)}
    if work.markers is not None and work.markers.report.removing and (guard.confirmed or guard.held_since):
        leaving.update(short_hash(marker_key(name)) for name in work.markers.due)
    if snapshot.foreign:
        leaving.update(guard.held)  # their items may be in the slices that do not count yet
    return deletions.GuardCase(
        snapshot.now,
        metadata.uid,
        managed_count(snapshot),
        confirmation,
        exempt,
        frozenset(leaving),
        _doomed(snapshot, work),
        frozenset(short_hash(key) for key, item in snapshot.restless.items() if item.is_unconfirmed),
    )


def _doomed(snapshot: ZoneSnapshot, work: ZoneWork) -> frozenset[str]:
    """Return the items of terminating namespaces whose deletion was not sent yet."""
    items = [snapshot.items[key] for key in snapshot.doomed]
    changes = snapshot.state.pending_record_set_changes if items else ()
    sent = {key for change in changes for key, content in change.contents.items() if content == NOTHING}
    published = (item for item in items if item.facts.mark is not None and not _is_deleted(item, work))
    return frozenset(short_hash(item.key) for item in published if not (item.leaving and item.hash in sent))


def _is_deleted(item: Item, work: ZoneWork) -> bool:
    result = work.items.get(item.key)
    return item.facts.deletion_completed if result is None else result.deletion_completed


def _tell_of_held(snapshot: ZoneSnapshot, guard: DeletionGuard, message: str, work: ZoneWork) -> None:
    """Tell the Zone's owner about the held deletions, or set the time for that."""
    due = deletions.due_at(guard, snapshot.now)
    if snapshot.now < due:
        _wake(due, work)
        return
    work.notices.append(
        Notice("Zone", snapshot.zone_key, f"{snapshot.dialect.words.event}DeletionsHeld", message, "Delete", "Warning")
    )
    notified = guard.model_copy(update={"told_token": guard.token, "told_at": snapshot.now})
    work.state = work.state.model_copy(update={"deletion_guard": notified})


def _removal(group: ChangeGroup, snapshot: ZoneSnapshot) -> ChangeGroup | None:
    """Return the part of a group that deletes the records of deleted RecordSets without a replacement, or None."""
    if group.removal:
        return group
    keys = {record_set.key.set_key for record_set in group.gone}
    if any(item.is_unconfirmed and item.set_key not in keys for item in _items([group], snapshot)):
        return group  # the record may have been retained since the backup, so not even a successor may replace it
    goes = tuple(each for each in group.affected if each.set_key in keys and snapshot.items[each.key].leaving)
    gone = tuple(
        record_set for record_set in group.gone if any(each.set_key == record_set.key.set_key for each in goes)
    )
    return ChangeGroup(group.name, gone, (), goes) if goes else None


def _without(group: ChangeGroup, removal: ChangeGroup) -> ChangeGroup:
    """Return the group without its held deletions."""
    before, after = (
        (each for each in side if each.key.set_key not in removal.set_keys) for side in (group.before, group.after)
    )
    affected = tuple(each for each in group.affected if each.set_key not in removal.set_keys)
    beside = (*group.beside, *removal.before)
    return replace(group, before=tuple(before), after=tuple(after), affected=affected, beside=beside)


def _rest(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot, work: ZoneWork, reason: Reason, message: str) -> None:
    for item in _items(groups, snapshot):
        work.items[item.key] = outcome(item, unprogrammed(item, reason, message), mark=item.facts.mark)


def _items(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot) -> Iterable[Item]:
    return (snapshot.items[each.key] for group in groups for each in group.affected if not is_marker(each.key))


if TYPE_CHECKING:  # earlier names, which libdnsapi.moved serves at run time
    from libdnsapi.engine import _pacing_limits as _limits
    from libdnsapi.engine.zoneunit.plan import _pacing

    A_CHANGE = _limits.A_CHANGE
    COLLECTING = _limits.COLLECTING
    COLLECTING_EDITS = _limits.COLLECTING_EDITS
    IMMINENT = _limits.IMMINENT
    LONGEST_HOLD = _limits.LONGEST_HOLD
    SMALL = _limits.SMALL
    LULL = _limits.COLLECTING_END
    answer_can_wait = _pacing.answer_can_wait
    is_imminent = _pacing.is_imminent
