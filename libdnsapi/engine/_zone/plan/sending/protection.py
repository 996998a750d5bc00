"""What a protected Zone adds to the input of the deletion guard. Pure.

Waiting deletions count before they are due. A hold also begins if too little of the Zone would be left, or if the Zone
itself is being deleted.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from libdnsapi.api._deletion_delay import IMMEDIATE
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.ledger import Seen
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.state import DeletionGuard
from libdnsapi.engine._zone.model.unsettled import matching
from libdnsapi.engine._zone.model.work import ZoneWork, undeleted
from libdnsapi.engine._zone.plan.sending import zone_size
from libdnsapi.engine._zone.plan.sending.deletions import GuardCase
from libdnsapi.engine._zone.plan.sending.unguarded import find_unguarded
from libdnsapi.ledger._zone_size import record_hash, short_hash


def with_protection(
    case: GuardCase, removed: Collection[Item], snapshot: ZoneSnapshot, records: Seen, work: ZoneWork
) -> GuardCase:
    """Return the deletion guard's input for a protected Zone. `removed` are the items with planned deletions."""
    guard = work.state.deletion_guard
    ending, waiting = _ending(snapshot), waiting_deletions(snapshot, work)
    sent, confirmed = snapshot.state.deleting if ending else (), frozenset(guard.confirmed)
    only_waits = guard.held_since is not None and not any(item.skips_delay for item in (*ending, *removed))
    going = {} if only_waits else {item.short_hash: item for item in (*ending, *removed)}
    unheld = confirmed | find_unguarded(snapshot) if going else confirmed
    unstoppable = (item for key, item in going.items() if item.skips_delay or _was_sent(item, sent) or key in unheld)
    urgent = _hashes(_urgent(list(unstoppable), records))
    asked = [] if only_waits else [going[key] for key in (waiting | _hashes(removed)) - confirmed - urgent]
    doomed = [snapshot.items[key] for key in snapshot.doomed if short_hash(key) in case.doomed]
    doomed = [item for item in doomed if not item.yields_to]
    return replace(
        case,
        exempt=False,
        protected=True,
        doomed=_hashes(doomed),
        waiting=waiting,
        urgent=urgent,
        endangered=guard.held_since is None and _is_endangered(asked, (*going.values(), *doomed), snapshot, guard),
    )


def waiting_deletions(snapshot: ZoneSnapshot, work: ZoneWork) -> frozenset[str]:
    """Return the short hashes of the delayed items whose deletion was not sent yet. The guard counts them at once."""
    found = undeleted(snapshot, work, _ends_later)
    sent = snapshot.state.deleting if found else ()
    for item in matching(snapshot.unsettled_items, _ends_later):
        if _was_sent(item, sent) or (item.moved_from and _is_copy(item, snapshot)):
            found.pop(item.key, None)
    return frozenset(found.values()).difference(find_unguarded(snapshot) if found else ())


def _was_sent(item: Item, deleting: Collection[bytes]) -> bool:
    """Return True if an item's deletion was sent. Before core asks for it, a stored one is an earlier RecordSet's."""
    return (item.leaving or item.revoked) and item.hash in deleting


def _ends_later(item: Item) -> bool:
    return item.due_at is not None and _ends(item)


def _ending(snapshot: ZoneSnapshot) -> list[Item]:
    """Return the items whose record sets are going to be deleted without a successor. A moving one counts once."""
    return [
        item for item in matching(snapshot.unsettled_items, _ends) if not (item.moved_from and _is_copy(item, snapshot))
    ]


def _ends(item: Item) -> bool:
    if item.facts.mark is None or not (item.leaving or item.waiting) or item.successor or item.yields_to:
        return False
    return not item.is_challenge


def _is_copy(item: Item, snapshot: ZoneSnapshot) -> bool:
    original = snapshot.items.get(item.moved_from) if item.moved_from else None
    return original is not None and original.record_hash == item.record_hash


def _urgent(unstoppable: Collection[Item], records: Seen) -> Iterator[Item]:
    """Yield the ledger items that may still be deleted while only the Zone's protection holds deletions back.

    These are withdrawn delegations, and Immediate members whose group has a member that stays or can be held.
    """
    gone = {item.record_hash for item in unstoppable}
    for item in (item for item in unstoppable if item.skips_delay):
        members = (record_set.key for record_set in records.get(item.name, ()) if record_set.key.type == item.type)
        answers = item.set_identifier and any(record_hash(item.name, *key.set_key) not in gone for key in members)
        if answers or item.skips_delay != IMMEDIATE:
            yield item


def _is_endangered(asked: list[Item], going: Iterable[Item], snapshot: ZoneSnapshot, guard: DeletionGuard) -> bool:
    """Return True if protection must hold the deletions in `asked`. `going` has all that count toward the limit."""
    if snapshot.unit.spec.zone.protection is None:
        asked = [item for item in asked if item.due_at]
    if not asked or snapshot.zone_deleting or snapshot.unit.metadata.deleting:
        return bool(asked)
    counted = zone_size.counted(snapshot, guard, asked)
    lost = {item.record_hash for item in going}
    return any(item.record_hash in counted for item in asked) and guard.holds(counted, lost, snapshot.now)


def _hashes(items: Iterable[Item]) -> frozenset[str]:
    return frozenset(item.short_hash for item in items)
