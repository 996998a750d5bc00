"""What a protected Zone adds to the input of the deletion guard. Pure.

Waiting deletions count before they are due. A hold also begins if too little of the Zone would be left, or if the Zone
itself is being deleted.
"""

from collections.abc import Collection, Container, Iterable, Iterator, Mapping
from dataclasses import replace

from libdnsapi.api.deletions.delay import IMMEDIATE
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import Seen
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import DeletionGuard
from libdnsapi.engine.zone.model.unsettled import matching
from libdnsapi.engine.zone.model.work import ZoneWork, is_deleted, undeleted
from libdnsapi.engine.zone.plan.sending import zone_size
from libdnsapi.engine.zone.plan.sending.deletions import GuardCase
from libdnsapi.engine.zone.plan.sending.unguarded import find_unguarded
from libdnsapi.ledger.zone_size import record_hash, short_hash


def with_protection(
    case: GuardCase, removed: Collection[Item], snapshot: ZoneSnapshot, records: Seen, work: ZoneWork
) -> GuardCase:
    """Return the deletion guard's input for a protected Zone. `removed` are the items with planned deletions."""
    guard = work.state.deletion_guard
    waiting = waiting_deletions(snapshot, work)
    doomed = [snapshot.items[key] for key in snapshot.doomed if short_hash(key) in case.doomed]
    doomed = [item for item in doomed if not item.yields_to]  # a record that makes room for a successor is no loss
    # A protected Zone that is deleted by mistake keeps its records, even if its class deletes zones.
    case = replace(case, exempt=False, protected=True, doomed=_hashes(doomed), waiting=waiting)

    ending = _find_ending(snapshot)
    is_holding = guard.held_since is not None
    if is_holding and not any(item.skips_delay for item in (*ending, *removed)):
        # Nothing can pass the hold. Returning here saves work for each of thousands of waiting items.
        return replace(case, urgent=frozenset(), endangered=False)

    going = {item.short_hash: item for item in (*ending, *removed)}
    sent = snapshot.state.deleting if ending else ()
    urgent = _hashes(_select_urgent(_select_unstoppable(going, sent, snapshot, guard), records))
    if is_holding:
        return replace(case, urgent=urgent, endangered=False)

    unconfirmed = (waiting | _hashes(removed)) - frozenset(guard.confirmed)
    asked = [going[key] for key in unconfirmed - urgent]
    return replace(case, urgent=urgent, endangered=_is_endangered(asked, (*going.values(), *doomed), snapshot, guard))


def waiting_deletions(snapshot: ZoneSnapshot, work: ZoneWork) -> frozenset[str]:
    """Return the short hashes of the delayed items whose deletion was not sent yet. The guard counts them at once."""
    found = undeleted(snapshot, work, _ends_later)
    sent = snapshot.state.deleting if found else ()
    for item in matching(snapshot.unsettled_items, _ends_later):
        if _was_sent(item, sent) or (item.moved_from and _is_copy(item, snapshot)):
            found.pop(item.key, None)
    return frozenset(found.values()).difference(find_unguarded(snapshot) if found else ())


def find_unsent(snapshot: ZoneSnapshot, work: ZoneWork) -> frozenset[str]:
    """Return the short hashes of all guarded items that are to lose their records, as far as the ledger tells."""
    sent = snapshot.state.deleting
    unsent = (item for item in _find_ending(snapshot) if not _was_sent(item, sent))
    return _hashes(item for item in unsent if not is_deleted(item, work)).difference(find_unguarded(snapshot))


def _was_sent(item: Item, deleting: Collection[bytes]) -> bool:
    """Return True if an item's deletion was sent. Before core asks for it, a stored one is an earlier RecordSet's."""
    return (item.leaving or item.revoked) and item.hash in deleting


def _ends_later(item: Item) -> bool:
    return item.due_at is not None and _ends(item)


def _find_ending(snapshot: ZoneSnapshot) -> list[Item]:
    """Return the items whose record sets are going to be deleted without a successor. A moving one counts once."""
    ending = matching(snapshot.unsettled_items, _ends)
    return [item for item in ending if not (item.moved_from and _is_copy(item, snapshot))]


def _ends(item: Item) -> bool:
    if item.facts.mark is None:
        return False  # it has no record to lose
    if not (item.leaving or item.waiting):
        return False
    if item.successor or item.yields_to:
        return False  # the name keeps an answer
    return not item.is_challenge  # every renewal of a certificate deletes such a record


def _is_copy(item: Item, snapshot: ZoneSnapshot) -> bool:
    original = snapshot.items.get(item.moved_from) if item.moved_from else None
    return original is not None and original.record_hash == item.record_hash


def _select_unstoppable(
    going: Mapping[str, Item], sent: Collection[bytes], snapshot: ZoneSnapshot, guard: DeletionGuard
) -> list[Item]:
    """Return the items whose records may go in spite of a hold. A routing group cannot rely on them for an answer."""
    if not going:
        return []
    never_held = find_unguarded(snapshot).union(guard.confirmed)
    unstoppable = []
    for key, item in going.items():
        if item.skips_delay or _was_sent(item, sent) or key in never_held:
            unstoppable.append(item)
    return unstoppable


def _select_urgent(unstoppable: Collection[Item], records: Seen) -> Iterator[Item]:
    """Yield the ledger items that may still be deleted while only the Zone's protection holds deletions back.

    These are withdrawn delegations, and Immediate members whose group has a member that stays or can be held.
    """
    gone = {item.record_hash for item in unstoppable}
    for item in unstoppable:
        if not item.skips_delay:
            continue
        is_withdrawal = item.skips_delay != IMMEDIATE
        if is_withdrawal or _has_remaining_member(item, gone, records):
            yield item


def _has_remaining_member(item: Item, gone: Container[str], records: Seen) -> bool:
    """Return True if the item's routing group still answers without the record sets in `gone`."""
    if not item.set_identifier:
        return False
    for record_set in records.get(item.name, ()):
        if record_set.key.type == item.type and record_hash(item.name, *record_set.key.set_key) not in gone:
            return True
    return False


def _is_endangered(asked: list[Item], going: Iterable[Item], snapshot: ZoneSnapshot, guard: DeletionGuard) -> bool:
    """Return True if protection must hold the deletions in `asked`. `going` has all that count toward the limit."""
    if snapshot.unit.spec.zone.protection is None:
        # The protection was removed. It still covers the deletions that are already delayed.
        asked = [item for item in asked if item.due_at]
    if not asked:
        return False
    if snapshot.zone_deleting or snapshot.unit.metadata.deleting:
        return True  # the Zone may have been deleted by mistake, for example with its namespace

    counted = zone_size.counted(snapshot, guard, asked)
    if not any(item.record_hash in counted for item in asked):
        return False  # young record sets, such as those of preview environments, are no part of the Zone's size
    lost = {item.record_hash for item in going}
    return guard.holds(counted, lost, snapshot.now)


def _hashes(items: Iterable[Item]) -> frozenset[str]:
    return frozenset(item.short_hash for item in items)
