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
from libdnsapi.engine._zone.model.work import ZoneWork, is_deleted
from libdnsapi.engine._zone.plan.sending import zone_size
from libdnsapi.engine._zone.plan.sending.deletions import GuardCase
from libdnsapi.ledger._zone_size import record_hash, short_hash


def with_protection(
    case: GuardCase, removed: Collection[Item], snapshot: ZoneSnapshot, records: Seen, work: ZoneWork
) -> GuardCase:
    """Return the deletion guard's input for a protected Zone. `removed` are the items with planned deletions."""
    guard = work.state.deletion_guard
    ending = [item for item in snapshot.restless.values() if _ends(item, snapshot)]
    sent, confirmed = snapshot.state.deleting if ending else (), frozenset(guard.confirmed)
    waiting = waiting_deletions(snapshot, work)
    going = {item.short_hash: item for item in (*ending, *removed)}
    unstoppable = (item for key, item in going.items() if item.skips_delay or item.hash in sent or key in confirmed)
    urgent = _hashes(_urgent(list(unstoppable), records))
    challenges = _hashes(item for item in removed if item.is_challenge) - case.restored
    asked = [going[key] for key in _hashes((*waiting, *removed)) - confirmed - urgent - challenges]
    doomed = [snapshot.items[key] for key in snapshot.doomed if short_hash(key) in case.doomed]
    doomed = [item for item in doomed if not (item.is_challenge or item.yields_to)]
    return replace(
        case,
        exempt=False,
        protected=True,
        doomed=_hashes(doomed),
        waiting=_hashes(waiting),
        urgent=urgent,
        uncounted=challenges,
        endangered=guard.held_since is None and _is_endangered(asked, (*going.values(), *doomed), snapshot, guard),
    )


def waiting_deletions(snapshot: ZoneSnapshot, work: ZoneWork) -> list[Item]:
    """Return the items with a delay whose deletion was not sent yet. They count for the guard at once."""
    ending = [item for item in snapshot.restless.values() if item.due_at and _ends(item, snapshot)]
    sent = snapshot.state.deleting if ending else ()
    return [item for item in ending if item.hash not in sent and not is_deleted(item, work)]


def _ends(item: Item, snapshot: ZoneSnapshot) -> bool:
    """Return True if the item's record set is going to be deleted without a successor."""
    if item.facts.mark is None or not (item.leaving or item.waiting) or item.successor or item.yields_to:
        return False
    original = snapshot.items.get(item.moved_from) if item.moved_from else None
    return not item.is_challenge and (original is None or original.record_hash != item.record_hash)


def _urgent(unstoppable: Collection[Item], records: Seen) -> Iterator[Item]:
    """Yield the ledger items that may still be deleted while only the Zone's protection holds deletions back.

    These are withdrawn delegations, and Immediate members whose group has a member that stays or can be held.
    """
    gone = {item.record_hash for item in unstoppable}
    for item in (item for item in unstoppable if item.skips_delay):
        members = (each.key for each in records.get(item.name, ()) if each.key.type == item.type)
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
