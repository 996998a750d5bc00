"""Asks the deletion guard about the planned changes, and reports the deletions that it holds. Pure."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from itertools import chain

from libdnsapi.api import names as api_names
from libdnsapi.api.deletions.chosen import is_chosen, read_choices
from libdnsapi.api.deletions.held import FOR_PREVIEWS
from libdnsapi.api.dns.fields.notices import MOST_HELD_NAMESPACES, HeldDeletions, HeldNamespace
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.actions import Notice, Plan
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import Seen
from libdnsapi.engine.zone.model.marker_survey import is_marker, marker_key
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import DeletionGuard
from libdnsapi.engine.zone.model.unsettled import is_leaving, is_restored, matching
from libdnsapi.engine.zone.model.work import ZoneWork, is_deleted, is_protected, managed_count, paused, undeleted
from libdnsapi.engine.zone.plan.names.records import RecordPlan
from libdnsapi.engine.zone.plan.sending import deletions, zone_namespace
from libdnsapi.engine.zone.plan.sending.protection import find_unsent, waiting_deletions, with_protection
from libdnsapi.engine.zone.plan.sending.unguarded import find_unguarded, flag_unguarded, is_unguarded
from libdnsapi.engine.zone.plan.sending.zone_size import without_ended_ages
from libdnsapi.ledger.zone_size import short_hash


def apply_deletion_guard(
    snapshot: ZoneSnapshot, plan: RecordPlan, work: ZoneWork, records: Seen, *, exempt: bool
) -> list[ChangeGroup]:
    """Return the changes that the deletion guard allows. At a name with held deletions, the other changes still go.

    The guard also counts deletions that wait for a later batch, so one confirmation covers all of them.
    """
    groups = list(flag_unguarded(plan.groups, snapshot))
    removals = _find_removals(groups, snapshot)
    later = _find_removals(flag_unguarded(plan.later, snapshot), snapshot)

    chosen = _confirm_chosen(snapshot, work)  # it changes the guard's state, which all later steps read
    case = _build_case(snapshot, work, exempt=exempt)
    guard = work.state.deletion_guard
    removed = _without_successors((*removals, *later), plan, snapshot)
    if is_protected(snapshot):
        case = with_protection(case, removed, snapshot, records, work)
    else:
        guard = guard.model_copy(update={"young": (), "sizes": ()})
        case = replace(case, waiting=waiting_deletions(snapshot, work))
    guard = without_ended_ages(snapshot, guard)
    case = replace(case, uncounted=chosen)
    case = _with_namespace(case, removed, snapshot, guard)

    parts: list[ChangeGroup] = []
    for removal in removals:
        parts.extend(_parts(removal, case))
    verdict = deletions.judge((*parts, *later), guard, case, snapshot.settings)
    work.state = work.state.model_copy(update={"deletion_guard": verdict.guard})
    _report_hold(verdict, items_of(verdict.held, snapshot), case, snapshot, work)
    return _drop_held(groups, [removal for removal in verdict.held if removal not in later])


def hold_without_provider(snapshot: ZoneSnapshot, plan: Plan) -> Plan:
    """Hold the deletions of a Zone whose namespace is being deleted, in a round that cannot plan any change.

    The identity's Secret goes with that namespace, and cannot come back. The owner must still be able to keep the
    records, which needs no provider.
    """
    if not snapshot.namespace_deleting or zone_namespace.class_deletes_zones(snapshot) or paused(snapshot):
        return plan
    work = ZoneWork(plan.status.state, dict(plan.status.items), [], [*plan.notices], wake_at=plan.wake_at)
    chosen = _confirm_chosen(snapshot, work)
    case = _build_case(snapshot, work, exempt=False)
    case = replace(case, protected=is_protected(snapshot), waiting=find_unsent(snapshot, work), uncounted=chosen)
    case = _with_namespace(case, (), snapshot, work.state.deletion_guard)
    verdict = deletions.judge((), work.state.deletion_guard, case, snapshot.settings)
    work.state = work.state.model_copy(update={"deletion_guard": verdict.guard})

    held = frozenset(verdict.guard.held)
    requested = (item for item in matching(snapshot.unsettled_items, is_leaving) if item.short_hash in held)
    _report_hold(verdict, requested, case, snapshot, work)

    news = {key: said for key, said in work.items.items() if not outcomes.says_nothing_new(snapshot.items[key], said)}
    status = replace(plan.status, state=work.state, items=news, held=work.held)
    return replace(plan, status=status, notices=tuple(work.notices), wake_at=work.wake_at)


def _with_namespace(
    case: deletions.GuardCase, removed: Iterable[Item], snapshot: ZoneSnapshot, guard: DeletionGuard
) -> deletions.GuardCase:
    """Return the guard's input with the hold for the Zone's own namespace. `removed` have planned deletions."""
    if not snapshot.namespace_deleting or case.endangered:
        return case
    waiting = (item for item in snapshot.unsettled_items.values() if item.short_hash in case.waiting)
    passing = case.urgent.union(guard.confirmed)
    asked = (item for item in chain(removed, waiting) if item.short_hash not in passing)
    return replace(case, endangered=zone_namespace.would_begin_hold(asked, snapshot))


def _report_hold(
    verdict: deletions.GuardVerdict,
    items: Iterable[Item],
    case: deletions.GuardCase,
    snapshot: ZoneSnapshot,
    work: ZoneWork,
) -> None:
    """Show a hold, if there is one, in the Zone's status, in the statuses of these items and in an Event."""
    guard = verdict.guard
    if guard.held_since is None:
        return
    since = guard.held_since.replace(microsecond=0)
    deleted = {"already_deleted": guard.deleted} if guard.deleted else {}
    held = HeldDeletions(count=len(guard.held), since=since, token=verdict.token, **deleted)
    if snapshot.namespace_deleting:
        held = held.model_copy(update={"with_namespace": True})
    work.held = _add_namespaces(held, guard, snapshot)
    cause = WaitCause.CONFIRMATION
    if case.has_other_active:
        cause = WaitCause.OTHER_CLUSTER
    elif not case.restored.isdisjoint(guard.held):
        cause = WaitCause.RESTORED_DELETION
    elif snapshot.namespace_deleting:
        cause = WaitCause.ZONE_NAMESPACE
    for item in items:
        work.items[item.key] = outcomes.waiting(item, cause)
    message = outcomes.held_message(work.held, protected=case.protected, other_active=snapshot.state.other_active)
    if cause is WaitCause.CONFIRMATION and not snapshot.unit.metadata.deleting:
        message += FOR_PREVIEWS
    _tell_of_held(snapshot, guard, message, work)


def _drop_held(groups: Iterable[ChangeGroup], held: Iterable[ChangeGroup]) -> list[ChangeGroup]:
    """Return the changes without the held deletions. A name at which nothing else changes is left out."""
    held_by_name: dict[str, list[ChangeGroup]] = {}
    for removal in held:
        held_by_name.setdefault(removal.name, []).append(removal)

    allowed = []
    for group in groups:
        rest = group
        for removal in held_by_name.get(group.name, ()):
            rest = _without(rest, removal)
        if rest.record_sets:
            allowed.append(rest)
    return allowed


def _confirm_chosen(snapshot: ZoneSnapshot, work: ZoneWork) -> frozenset[str]:
    """Confirm and return the items that have the delay which the owner chose. The guard keeps its counts and sizes."""
    if not (times := read_choices(snapshot.unit.metadata.annotations)):
        return frozenset()
    asked = (snapshot.items[key] for key in undeleted(snapshot, work, _is_asked))
    chosen = frozenset(
        item.short_hash for item in asked if is_chosen(item.waiting_since, times, unconfirmed=item.is_unconfirmed)
    )
    guard = work.state.deletion_guard
    guard = guard.model_copy(update={"confirmed": tuple(sorted(chosen.union(guard.confirmed)))})
    work.state = work.state.model_copy(update={"deletion_guard": guard})
    return chosen


def _add_namespaces(held: HeldDeletions, guard: DeletionGuard, snapshot: ZoneSnapshot) -> HeldDeletions:
    """Sum a hold up by namespace. While its token stays the same, so does the stored summary."""
    stored = snapshot.unit.status.zone.held_deletions if snapshot.unit.status.zone else None
    if stored is not None and stored.token == held.token:
        largest, count = stored.namespaces, stored.namespace_count
    else:
        hashes = frozenset(guard.held)
        counts = Counter(
            sorted(key.namespace for key, item in snapshot.unsettled_items.items() if item.short_hash in hashes)
        )
        largest = tuple(HeldNamespace(name=name, count=n) for name, n in counts.most_common(MOST_HELD_NAMESPACES))
        count = len(counts)
    return held.model_copy(update={"namespaces": largest, "namespace_count": count}) if count else held


def _build_case(snapshot: ZoneSnapshot, work: ZoneWork, *, exempt: bool) -> deletions.GuardCase:
    metadata = snapshot.unit.metadata
    restored = matching(snapshot.unsettled_items, is_restored)
    return deletions.GuardCase(
        now=snapshot.now,
        uid=metadata.uid,
        managed=managed_count(snapshot),
        confirmation=metadata.annotations.get(api_names.CONFIRM_DELETIONS_ANNOTATION, ""),
        exempt=exempt,
        leaving=frozenset(_find_leaving(snapshot, work)),
        doomed=_find_doomed(snapshot, work),
        restored=frozenset(item.short_hash for item in restored if item.is_unconfirmed),
        has_other_active=snapshot.state.other_active is not None,
    )


def _find_leaving(snapshot: ZoneSnapshot, work: ZoneWork) -> set[str]:
    """Return the short hashes of the deletions whose hold or confirmation lasts, even if this round plans none."""
    guard = work.state.deletion_guard
    leaving: set[str] = set()
    if guard.confirmed or guard.held_since:
        leaving.update(undeleted(snapshot, work, _is_asked).values())
        if leaving:
            leaving -= find_unguarded(snapshot)
        if work.markers is not None and work.markers.report.removing:
            # The guard also holds the removal of ExternalDNS's markers, which have no items.
            leaving.update(short_hash(marker_key(name)) for name in work.markers.due)

    if snapshot.unit.metadata.deleting and snapshot.unit.spec.zone.protection is not None:
        # Records without a RecordSet may go with the zone, although core asks for no deletion.
        unclaimed = {short_hash(key) for key in snapshot.items.keys() - snapshot.live_claims}
        leaving.update(unclaimed.intersection((*guard.held, *guard.confirmed)))
    if snapshot.foreign:
        leaving.update(guard.held)  # their items may be in the slices that do not count yet
    return leaving


def _is_asked(item: Item) -> bool:
    return item.leaving or item.waiting or item.revoked  # a revocation alone must not end a hold


def _find_doomed(snapshot: ZoneSnapshot, work: ZoneWork) -> frozenset[str]:
    """Return the items of terminating namespaces whose deletion was not sent yet."""
    if not snapshot.doomed:
        return frozenset()
    sent = snapshot.state.deleting
    doomed = set()
    for key in snapshot.doomed:
        item = snapshot.items[key]
        if is_unguarded(item, snapshot):
            continue
        if item.facts.mark is None or is_deleted(item, work):
            continue  # it has no record to lose
        if item.leaving and item.hash in sent:
            continue  # it was counted when it was sent
        doomed.add(item.short_hash)
    return frozenset(doomed)


def _tell_of_held(snapshot: ZoneSnapshot, guard: DeletionGuard, message: str, work: ZoneWork) -> None:
    """Tell the Zone's owner about the held deletions, or set the time for that."""
    due = deletions.due_at(guard, snapshot.now)
    if snapshot.now < due:
        work.wake_at = earliest(due, work.wake_at)
        return
    work.notices.append(
        Notice("Zone", snapshot.zone_key, f"{snapshot.dialect.words.event}DeletionsHeld", message, "Delete", "Warning")
    )
    notified = guard.model_copy(update={"told_token": guard.token, "told_at": snapshot.now})
    work.state = work.state.model_copy(update={"deletion_guard": notified})


def _find_removals(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot) -> list[ChangeGroup]:
    removals = []
    for group in groups:
        part = group.guarded_part
        if not part.record_sets:
            continue
        removal = _find_removal(part, snapshot)
        if removal is not None:
            removals.append(removal)
    return removals


def _find_removal(group: ChangeGroup, snapshot: ZoneSnapshot) -> ChangeGroup | None:
    """Return the part of a group that deletes the records of deleted RecordSets without a replacement, or None."""
    # The owner has already confirmed each removal of somebody else's record, so `gone` leaves those out below.
    if group.removal and not group.other_types:
        return group

    gone = group.gone
    gone_keys = {record_set.key.set_key for record_set in gone}
    for item in items_of([group], snapshot):
        if item.is_unconfirmed and item.set_key not in gone_keys:
            return group  # the record may have been retained since the backup, so not even a successor may replace it
    if not gone_keys:
        return None

    # Only the records of deleted RecordSets count, because edits continue during a hold.
    leaving = []
    for affected in group.affected:
        if affected.set_key in gone_keys and snapshot.items[affected.key].leaving:
            leaving.append(affected)
    if not leaving:
        return None
    leaving_keys = {affected.set_key for affected in leaving}
    deleted = tuple(record_set for record_set in gone if record_set.key.set_key in leaving_keys)
    return ChangeGroup(group.name, before=deleted, after=(), affected=tuple(leaving))


def _without_successors(removals: Iterable[ChangeGroup], plan: RecordPlan, snapshot: ZoneSnapshot) -> list[Item]:
    """Return the items of these deletions, except members that a new member replaces in the same change."""
    changes = chain.from_iterable(group.affected for group in plan.groups)
    written = {affected.key for affected in changes if affected.digest}
    return [item for item in items_of(removals, snapshot) if item.successor not in written]


def _parts(removal: ChangeGroup, case: deletions.GuardCase) -> tuple[ChangeGroup, ...]:
    """Split a name's deletions by record set, if some of them may be exempt from the mass deletion guard."""
    keys = (short_hash(affected.key) for affected in removal.affected)
    may_pass = any(key in case.urgent or key in case.uncounted for key in keys)
    return removal.steps if may_pass and removal.removal else (removal,)


def _without(group: ChangeGroup, removal: ChangeGroup) -> ChangeGroup:
    """Return the group without its held deletions."""
    return replace(group.omit_keys(removal.set_keys), beside=(*group.beside, *removal.before))


def report_waiting(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot, work: ZoneWork, cause: WaitCause) -> None:
    """Set the status of the ledger items in these changes to say that they wait for `cause`."""
    for item in items_of(groups, snapshot):
        work.items[item.key] = outcomes.waiting(item, cause)


def items_of(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot) -> Iterable[Item]:
    """Return the items that these changes affect."""
    for group in groups:
        for affected in group.affected:
            if not is_marker(affected.key):
                yield snapshot.items[affected.key]
