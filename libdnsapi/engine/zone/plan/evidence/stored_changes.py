"""Removes changes from the stored state when nothing depends on them any more. Pure."""

from collections.abc import Iterable, Mapping

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone.model.actions import Notice
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import NOTHING, Answer, PendingChange, item_hash, named
from libdnsapi.engine.zone.model.work import ZoneWork


def drop_settled(snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, needed: Iterable[ObjectKey]) -> None:
    """Remove complete changes from the state, and emit an Event for each of their record sets.

    A change stays for an item if it is the only proof of who owns a record set. That is so for the `needed` items, for
    items that are not visible now, and for items with another pending change, because that change may never have been
    sent. For all other items, this pass writes the proof into their status.
    """
    changes = snapshot.state.pending_record_set_changes
    under_way = [change for change in changes if change.ref not in observation.settled]
    if len(under_way) == len(changes):
        return

    known = {item.hash: key for key, item in snapshot.items.items()}
    needing_proof = {snapshot.items[key].hash for key in needed}
    for change in under_way:
        needing_proof.update(change.contents)

    left: list[PendingChange] = []
    for place, change in enumerate(changes):
        if change in under_way:
            left.append(change)
            continue

        finished_later = [later for later in changes[place + 1 :] if later not in under_way]
        staying = _drop_repeated(needing_proof & change.contents.keys(), change, finished_later, snapshot)
        if hidden := _out_of_sight(change, known, snapshot):
            staying |= hidden
            # Plan again when these items count as removed by force.
            until = change.submitted_at + snapshot.settings.drift_interval
            work.rest_at = earliest(work.rest_at, until if until > snapshot.now else None)
        if staying:
            left.append(change.only(staying))

        done = [known[key] for key in change.contents if key in known and key not in staying]
        work.notices.extend(_in_sync(change, done, snapshot))
    work.state = work.state.with_changes(tuple(left))


def _drop_repeated(
    hashes: set[bytes], change: PendingChange, finished_later: Iterable[PendingChange], snapshot: ZoneSnapshot
) -> set[bytes]:
    """Return these items of a change, without those for which a later change proves the same."""
    substitutes = [later for later in finished_later if _can_stand_for(later, change, snapshot)]
    return {key for key in hashes if not _is_repeated(key, change, substitutes)}


def _can_stand_for(later: PendingChange, earlier: PendingChange, snapshot: ZoneSnapshot) -> bool:
    """Return True if the answer to the earlier change proves no more ownership than the answer to the later one."""
    traits = snapshot.dialect.traits
    unconfirmed = {Answer.NONE, Answer.REFUSED_AFTER_A_PART} if traits.bulk else {Answer.NONE}
    return traits.best_effort or {earlier.answer, later.answer} <= unconfirmed


def _is_repeated(item: bytes, change: PendingChange, others: Iterable[PendingChange]) -> bool:
    """Return True if another stored change has the same content and fingerprints for this ledger item.

    Dropping such duplicates keeps retries during an outage from filling the state.
    """
    same = (change.contents[item], change.fingerprints_of(item))
    return any((other.contents.get(item), other.fingerprints_of(item)) == same for other in others)


def _in_sync(change: PendingChange, keys: Iterable[ObjectKey], snapshot: ZoneSnapshot) -> Iterable[Notice]:
    if not change.answer.accepts or snapshot.dialect.traits.best_effort:
        return ()
    words = snapshot.dialect.words
    note = f"{named(change.id)} of {words.zone} {snapshot.state.zone_id} is in sync."
    return (
        Notice("RecordSet", key, f"{words.event}RecordSetChangeInSync", note, "AwaitChange", progress=True)
        for key in keys
    )


def _out_of_sight(change: PendingChange, known: Mapping[bytes, ObjectKey], snapshot: ZoneSnapshot) -> set[bytes]:
    """Return a change's items that the cached ledger lacks, but that may still need the change to prove ownership.

    An entry without its item shows that the item is gone. Otherwise a missing item counts as removed by force after a
    long time. The rest of the change must go: a deletion in it would count for a new item of the same key.
    """
    unknown = change.contents.keys() - known.keys()
    if snapshot.foreign:
        return unknown
    if not snapshot.state.own_markers:  # a marker must not be forgotten while its write may still appear
        for ledger_object in snapshot.objects.values():
            unknown.difference_update(map(item_hash, ledger_object.removed))
    recent = snapshot.now - change.submitted_at < snapshot.settings.drift_interval
    return {key for key in unknown if recent and change.contents[key] != NOTHING}


def without_replaced(earlier: Iterable[PendingChange], accepted: Iterable[PendingChange]) -> list[PendingChange]:
    """Return the earlier changes without the items that an accepted change has superseded. Drop empty changes.

    Otherwise an earlier change that ends later would be mistaken for the current content.
    """
    replaced: set[bytes] = set()
    for change in accepted:
        if change.answer.accepts:
            replaced.update(change.contents)

    left = []
    for change in earlier:
        rest = change if replaced.isdisjoint(change.contents) else change.only(change.contents.keys() - replaced)
        if rest.items:
            left.append(rest)
    return left
