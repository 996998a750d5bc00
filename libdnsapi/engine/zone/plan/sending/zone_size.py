"""Keeps the sizes of a protected Zone, and the ages of record sets. Pure."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import datetime

from libdnsapi.engine.zone.model.actions import Plan, SubmitChanges
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import DeletionGuard
from libdnsapi.engine.zone.model.unsettled import matching
from libdnsapi.ledger.zone_size import DAY, STEP, group_by_hour, read_young, record_hash, zone_age


def counted(snapshot: ZoneSnapshot, guard: DeletionGuard, unmarked: Iterable[Item] = ()) -> set[str]:
    """Return the record sets that make up the Zone's size. `unmarked` are items whose marks may not be stored yet."""
    found = _published(snapshot).union(item.record_hash for item in unmarked if not item.disposable)
    if confirmed := frozenset(guard.confirmed):
        found -= {item.record_hash for item in snapshot.unsettled_items.values() if item.short_hash in confirmed}
    return found if zone_age(snapshot.unit, snapshot.now) < DAY else found.difference(_young(snapshot, guard))


def find_own_young(snapshot: ZoneSnapshot, guard: DeletionGuard) -> dict[str, datetime]:
    """Return the young record sets of the Zone's own namespace, with the times of their creation."""
    return read_young(guard.own_young, snapshot.now, _waiting_since(snapshot)) if guard.own_young else {}


def without_ended_ages(snapshot: ZoneSnapshot, guard: DeletionGuard) -> DeletionGuard:
    """Forget the ages of record sets that were deleted, retained or never created."""
    young = _young(snapshot, guard)
    own_young = find_own_young(snapshot, guard)
    if not (young or own_young) or snapshot.foreign:
        return guard
    changing = snapshot.state.changing
    sent = {item.record_hash for item in snapshot.unsettled_items.values() if item.hash in changing}
    ours = _published(snapshot) | sent

    if not young.keys() <= ours:
        guard = guard.with_young({hashed: at for hashed, at in young.items() if hashed in ours})
    if not own_young.keys() <= ours:
        guard = _with_own_young(guard, {hashed: at for hashed, at in own_young.items() if hashed in ours})
    return guard


def with_batch_counted(snapshot: ZoneSnapshot, plan: Plan) -> Plan:
    """Store what the plan's batch creates and deletes together with its intent, so that a crash loses nothing."""
    batch = [group for action in plan.actions if isinstance(action, SubmitChanges) for group in action.batch]
    if not batch:
        return plan
    guard = _count_own_creations(batch, snapshot, plan.status.state.deletion_guard)
    if snapshot.unit.spec.zone.protection is not None:
        guard = _count_for_protection(batch, snapshot, guard)
    state = plan.status.state.model_copy(update={"deletion_guard": guard})
    return replace(plan, status=replace(plan.status, state=state))


def _count_own_creations(batch: list[ChangeGroup], snapshot: ZoneSnapshot, guard: DeletionGuard) -> DeletionGuard:
    young = find_own_young(snapshot, guard)
    created = {}
    for item, created_at in _find_creations(batch, snapshot, young):
        if item.key.namespace == snapshot.zone_key.namespace:
            created[item.record_hash] = created_at
    return _with_own_young(guard, created | young)


def _count_for_protection(batch: list[ChangeGroup], snapshot: ZoneSnapshot, guard: DeletionGuard) -> DeletionGuard:
    now = snapshot.now
    if gone := {record_hash(group.name, *record_set.key.set_key) for group in batch for record_set in group.gone}:
        before = counted(snapshot, guard)
        guard = guard.with_deletions(len(before), len(gone & before), now)
    if zone_age(snapshot.unit, now) >= STEP:  # earlier ones are as old as the Zone
        young = _young(snapshot, guard)
        created = {item.record_hash: created_at for item, created_at in _find_creations(batch, snapshot, young)}
        guard = guard.with_young(created | young)
    return guard


def _with_own_young(guard: DeletionGuard, created: dict[str, datetime]) -> DeletionGuard:
    return guard.model_copy(update={"own_young": group_by_hour(created)})


def _young(snapshot: ZoneSnapshot, guard: DeletionGuard) -> dict[str, datetime]:
    return guard.young_at(snapshot.now, _waiting_since(snapshot)) if guard.young else {}


def _waiting_since(snapshot: ZoneSnapshot) -> dict[str, datetime]:
    items = matching(snapshot.unsettled_items, _has_waited)
    return {item.record_hash: item.waiting_since for item in items if item.waiting_since}


def _has_waited(item: Item) -> bool:
    return item.waiting_since is not None


def _published(snapshot: ZoneSnapshot) -> set[str]:
    return set[str]().union(*(ledger_object.published for ledger_object in snapshot.objects.values()))


def _find_creations(
    batch: list[ChangeGroup], snapshot: ZoneSnapshot, young: dict[str, datetime]
) -> Iterator[tuple[Item, datetime]]:
    """Yield item and creation time of each record set in a batch that counts as recently created.

    A successor is as old as its oldest predecessor.
    """
    items = at_names({group.name for group in batch}, snapshot.objects, snapshot.items)
    for group in batch:
        if group.puts_back:
            continue  # an old record comes back
        for new in _find_new_items(group, snapshot):
            predecessors = [old.record_hash for old in items[group.name] if _precedes(old, new, snapshot)]
            # A young record is not protected, so replacing an old one must not make it young.
            if all(predecessor in young for predecessor in predecessors):
                created_at = min((young[predecessor] for predecessor in predecessors), default=snapshot.now)
                yield new, created_at


def _find_new_items(group: ChangeGroup, snapshot: ZoneSnapshot) -> Iterator[Item]:
    """Yield the items that get their first record set from a change, and count toward the Zone's size."""
    existing = {record_set.key.set_key for record_set in group.before}
    for affected in group.affected:
        if not affected.digest or affected.set_key in existing:
            continue  # a deletion, an edit or a takeover
        item = snapshot.items[affected.key]
        # An item with a mark has had its record before, so this is a repair.
        if item.facts.mark is None and not item.is_transient:
            yield item


def _precedes(old: Item, new: Item, snapshot: ZoneSnapshot) -> bool:
    is_ending = (old.leaving or old.waiting) and old.facts.mark is not None
    return is_ending and (old.type == new.type or snapshot.dialect.excludes(new.type, old.type))
