"""Decides when a batch or a status may wait, so that small changes reach DNS first. Pure."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from libdnsapi.api.conditions import ConditionType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Allowance
from libdnsapi.engine.budget.pacing_limits import (
    A_CHANGE,
    COLLECTED_END,
    COLLECTING,
    COLLECTING_EDITS,
    COLLECTING_END,
    COLLECTING_SHIFT,
    COLLECTING_TOKENS,
    COLLECTING_TOKENS_END,
    FLOOD,
    IMMINENT,
    LONGEST_HOLD,
    OVERDUE,
    SMALL,
)
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item, LedgerObject
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import Answer, Stage, UnitState
from libdnsapi.engine.zone.model.unsettled import is_leaving, matching
from libdnsapi.engine.zone.model.work import zone_condition
from libdnsapi.engine.zone.plan.sending.batches import least_waiting


def count_changes(groups: Sequence[ChangeGroup], snapshot: ZoneSnapshot) -> Counter[str]:
    """Return how large each namespace's change is. Deletions count together with its unfinished earlier ones.

    Kubernetes empties a namespace object by object, so only a few deletions wait at a time. With a batch for each few,
    the zone would always be busy when another team's edit arrives.
    """
    sizes = Counter(affected.namespace for group in groups for affected in group.affected)
    only_deleting = set(sizes)
    for group in groups:
        if not group.removal:
            only_deleting.difference_update(affected.namespace for affected in group.affected)
    if not only_deleting:
        return sizes

    leaving = Counter(item.key.namespace for item in matching(snapshot.unsettled_items, is_leaving))
    for namespace in only_deleting:
        if leaving[namespace] > SMALL:
            sizes[namespace] = max(sizes[namespace], leaving[namespace])
    return sizes


def collected_until(
    groups: Sequence[ChangeGroup],
    sent_at: datetime | None,
    arrived_at: datetime | None,
    sizes: Counter[str],
) -> datetime | None:
    """Return until when the waiting changes are collected. None: send them now.

    If more than ten changes arrive per second, they are collected until no new one has come for a second, and for at
    most five seconds. Both times are shorter if one is an edit. The namespace with the fewest changes decides, so a
    small change does not wait for a large one. `sizes` is from `count_changes`.

    Core has already collected edits and bulks of new records, so they wait only for the other slices of its pass.
    """
    if sent_at is None or not groups:
        return None
    waiting = Counter(affected.namespace for group in groups for affected in group.affected)
    fewest = min(sizes[namespace] for namespace in waiting)
    has_edit = _has_edit(groups)
    is_new_bulk = fewest > SMALL and not any(group.before for group in groups)
    longest = COLLECTING_EDITS if has_edit else COLLECTING
    end = COLLECTED_END if has_edit or is_new_bulk else COLLECTING_END
    until = sent_at + min(fewest * A_CHANGE, longest)
    return until if arrived_at is None else min(until, arrived_at + end)


def find_collection_start(
    groups: Sequence[ChangeGroup], snapshot: ZoneSnapshot, sent_at: datetime | None
) -> datetime | None:
    """Return since when the waiting changes are collected: usually since the last batch.

    A bulk counts from its own last batch. If each small change began its collection again, the bulk would never be due
    by itself, and would always leave with one of them and delay it.
    """
    bulk_sent_at = _find_last_bulk(snapshot)
    if sent_at is None or bulk_sent_at is None or small_changes(groups):
        return sent_at
    return min(sent_at, bulk_sent_at)


def leave_out_bulks(queue: list[ChangeGroup], snapshot: ZoneSnapshot, sent_at: datetime | None) -> list[ChangeGroup]:
    """Return only the small changes of an ordered queue while other namespaces' bulks can wait.

    A bulk needs reads and finalizers of its slices before the call. What precedes a small change may be its target.
    """
    bulk_sent_at = _find_last_bulk(snapshot)
    if bulk_sent_at is None:
        return queue
    sizes = count_changes(queue, snapshot)
    end = max((place + 1 for place, group in enumerate(queue) if least_waiting(group, sizes) <= SMALL), default=0)
    small = queue[:end]
    due_at = collected_until(queue[end:], bulk_sent_at, None, sizes)
    if not small or due_at is None:
        return queue
    if due_at > snapshot.now:
        return small

    # An edit also goes before a bulk that is due. It does so only once, or a stream of edits would starve the bulk.
    was_overtaken = sent_at is not None and sent_at >= due_at
    return small if _has_edit(small) and not was_overtaken else queue


def _find_last_bulk(snapshot: ZoneSnapshot) -> datetime | None:
    """Return when the newest pending batch of a bulk was sent."""
    changes = snapshot.state.pending_record_set_changes
    newest = max((change.submitted_at for change in changes if len(change.contents) > SMALL), default=None)
    if newest is None or snapshot.now < newest:  # another process with another clock may have sent it
        return None
    return newest


def _has_edit(groups: Sequence[ChangeGroup]) -> bool:
    return any(group.before and not group.removal for group in groups)


def collected_tokens(
    groups: Sequence[ChangeGroup], snapshot: ZoneSnapshot, sent_at: datetime | None
) -> datetime | None:
    """Return until when to collect waiting ACME tokens. None if another change waits: they are sent with it."""
    items = (snapshot.items.get(affected.key) for group in groups for affected in group.affected)
    if not (groups and sent_at and snapshot.arrived_at and all(item and item.acme_tokens for item in items)):
        return None
    return min(sent_at + COLLECTING_TOKENS, snapshot.arrived_at + COLLECTING_TOKENS_END)


def collected_shifts(groups: Sequence[ChangeGroup], observation: Observation, now: datetime) -> dict[str, datetime]:
    """Return the names whose traffic shift waits for more edits of the routing group, each with the wait's end."""
    edited_at = observation.members_edited_at
    partial = (
        group.name for group in groups if any(record_set.key.type in group.shifts for record_set in group.beside)
    )
    ends = ((name, edited_at[name] + COLLECTING_SHIFT) for name in partial if name in edited_at)
    return {name: end for name, end in ends if end > now}


def small_changes(groups: Sequence[ChangeGroup]) -> int:
    """Return the number of changes from namespaces with only a few waiting record sets."""
    return _count_changes_up_to(groups, SMALL)


def changes_outside_floods(groups: Sequence[ChangeGroup]) -> int:
    """Return the number of changes from namespaces that do not flood the zone."""
    return _count_changes_up_to(groups, FLOOD)


def _count_changes_up_to(groups: Sequence[ChangeGroup], most_waiting: int) -> int:
    waiting = Counter(affected.namespace for group in groups for affected in group.affected)
    return sum(len(group.record_sets) for group in groups if least_waiting(group, waiting) <= most_waiting)


def is_bulk(groups: Sequence[ChangeGroup]) -> bool:
    """Return True if a batch has more record sets than a small change."""
    return sum(len(group.affected) for group in groups) > SMALL


def batch_can_wait(groups: Sequence[ChangeGroup]) -> bool:
    """Return True for a bulk of new and deleted records. No answer is outdated or lost while it waits."""
    return is_bulk(groups) and not _has_edit(groups) and not any(group.puts_back for group in groups)


def is_imminent(plan: Plan, allowed: Allowance, waited: timedelta) -> bool:
    """Return True if a small change may be sent in a moment. A status write or a poll now would only delay it."""
    is_small = plan.waiting is not None and plan.waiting.few > 0
    return is_small and not plan.actions and not allowed.changes and allowed.wait < IMMINENT and waited < LONGEST_HOLD


def answer_can_wait(stored: UnitState, after: UnitState) -> bool:
    """Return True if the only change to store is the id of a small batch that the provider fully accepted.

    If the next edit already waits, one write stores this id and the next intent. A crash before that is the same as
    one during the call.
    """
    if not after.pending_record_set_changes:
        return False
    *others, last = after.pending_record_set_changes
    if last.answer is not Answer.WITH_ID or len(last.contents) > SMALL:
        return False
    unanswered = last.model_copy(update={"id": "", "status": Stage.SUBMITTING})
    return after.with_changes((*others, unanswered)).to_state() == stored.to_state()


def status_can_wait(snapshot: ZoneSnapshot, plan: Plan) -> bool:
    """Return True if the status would only say that changes are in progress. Such a write can wait."""
    results = plan.status.items.values()
    if plan.actions or not results:
        return False
    if not all(result.minor for result in results) or plan.status.state != snapshot.state:
        return False

    zone = plan.status.zone
    stored = snapshot.zone_status
    # The Zones above and below depend on the reports about DNSSEC.
    if zone.signing != stored.dnssec:
        return False
    changed_children = set(zone.children or ()) - set(stored.child_zones or ())
    if any(child.dnssec for child in changed_children):
        return False

    if zone_condition(snapshot, ConditionType.ACCEPTED) != zone.accepted:
        return False
    return zone.programmed in (None, zone_condition(snapshot, ConditionType.PROGRAMMED))


def generation_can_wait(ledger_object: LedgerObject, in_bulk: frozenset[ObjectKey]) -> bool:
    """Return True if a slice's observed generation can be written later, with the results of a bulk change."""
    if in_bulk.isdisjoint(ledger_object.unsettled_keys):
        return False
    is_new = not ledger_object.observed_generation
    return is_new or not any(item.needs_observed_generation for item in ledger_object.items)


class Unreported(NamedTuple):
    """The new and edited items without a status for their generation."""

    in_bulk: frozenset[ObjectKey]
    """The items that need no status yet."""
    due: frozenset[str]
    """The names of the items that need a status now."""


def unreported(snapshot: ZoneSnapshot, observation: Observation) -> Unreported:
    """Return the new and edited items without a status, and which of them can wait.

    Writing "pending" into a slice costs the API server as much as ten RecordSets, and core would not pass it on during
    a bulk. Ownership does not depend on it: the stored change is the proof until the result is written.
    """
    new = list(matching(snapshot.unsettled_items, _is_unreported))
    if not new:
        return Unreported(frozenset(), frozenset())
    pending: set[bytes] = set()
    for change in snapshot.state.pending_record_set_changes:
        if change.id and change.ref not in observation.settled and abs(snapshot.now - change.submitted_at) < OVERDUE:
            pending.update(change.contents)
    sizes = Counter(
        [key.namespace for key, item in snapshot.unsettled_items.items() if item.hash in pending] if pending else ()
    )
    in_bulk, due = [], []
    for item in new:
        is_awaited = item.needs_observed_generation if item.is_edited else item.leaving
        if item.hash in pending and not is_awaited and sizes[item.key.namespace] > SMALL:
            in_bulk.append(item.key)
        else:
            due.append(item.name)
    return Unreported(frozenset(in_bulk), frozenset(due))


def _is_unreported(item: Item) -> bool:
    return item.facts.accepted is None or item.is_edited
