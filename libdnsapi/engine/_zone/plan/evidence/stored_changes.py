"""Reads the stored changes: which are pending, which were applied, and which record sets they prove to be ours.

Pure.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.model.actions import Notice
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.record_sets import same_set
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.state import NOTHING, PARTLY, UNKNOWN, PendingChange, named
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine._zone.plan.evidence import fingerprints
from libdnsapi.engine._zone.plan.evidence.fingerprints import replace_the_same

UNPROVEN = frozenset({"", PARTLY})
"""The ids of changes that the provider did not confirm."""


@dataclass(slots=True)
class StoredChanges:
    """What the stored changes say about each item. Contents are digests, "" means deleted."""

    in_flight: dict[ObjectKey, tuple[PendingChange, str]] = field(default_factory=dict)
    """The item's pending change, and the content after it."""
    intents: dict[ObjectKey, frozenset[str]] = field(default_factory=dict)
    """All contents that the item's changes since its last deletion contain, whether they were applied or not.

    An unanswered deletion does not count if it followed a lagging read: it names what an accepted change replaced.
    """
    left: dict[ObjectKey, str] = field(default_factory=dict)
    """The content after the item's last accepted change that is complete or listed."""
    written: dict[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    """The fingerprints of the changes in `intents`."""
    deleted: dict[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    """For each item with a deletion: the fingerprints of those that may not have been applied."""
    unseen: dict[ObjectKey, PendingChange] = field(default_factory=dict)
    """The item's last change, if that is over but reads do not show it yet."""
    listed: set[ObjectKey] = field(default_factory=set)
    """The items whose pending change was accepted, and reads show it already."""
    shown: dict[ObjectKey, str] = field(default_factory=dict)
    """With `Traits.adjusts_ttl`: the content of the item's last change, if reads show its values."""
    ignored: dict[ObjectKey, str] = field(default_factory=dict)
    """With `Traits.best_effort`: the content of the item's last change, if it was accepted and had no effect."""
    accepted: dict[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    """The fingerprints of the item's last accepted change that is complete."""

    def note(
        self,
        item: Item,
        change: PendingChange,
        digest: str,
        *,
        over: bool,
        fingerprints: frozenset[bytes] = frozenset(),
        listed: bool = False,
    ) -> None:
        """Add a change. Call this in order of time."""
        key, is_applied = item.key, (over or listed) and change.id not in UNPROVEN
        if not over:
            self.in_flight[key] = (change, digest)
            (self.listed.add if listed else self.listed.discard)(key)
        if digest:
            self.intents[key] = self.intents.get(key, frozenset()) | {digest}
            self.written[key] = self.written.get(key, frozenset()) | fingerprints
        else:
            self.deleted[key] = frozenset() if is_applied else self.deleted.get(key, frozenset()) | fingerprints
            if is_applied or not replace_the_same(fingerprints, self.accepted.get(key, frozenset())):
                for earlier in (self.intents, self.written):
                    earlier.pop(key, None)
        if is_applied:
            self.left[key], self.accepted[key] = digest, fingerprints
        elif bool(digest) != bool(self.left.get(key)):
            self.left.pop(key, None)


def read_changes(snapshot: ZoneSnapshot, observation: Observation, items: Collection[Item]) -> StoredChanges:
    """Return what the stored changes say about these items.

    Reads can lag behind writes. An accepted change therefore stays pending for an item until a read shows it. With
    `Traits.best_effort`, one that no read shows counts like a refused one, and so do all before the item's last change.
    """
    found, changes = StoredChanges(), snapshot.state.pending_record_set_changes
    for item in items if changes else ():
        own = [change for change in changes if item.hash in change.contents]
        for change in own:
            digest, over = _digest(item, change), change.ref in observation.settled
            prints = fingerprints.stored(change, item, digest, snapshot.dialect) if over else frozenset()
            is_last = over and change is own[-1]
            is_missing = is_last and _shows_earlier_state(item, digest, prints, snapshot, observation)
            is_void = snapshot.dialect.traits.best_effort and over and not is_last
            if is_missing and _is_ignored(item, change, snapshot, observation):
                found.ignored[item.key], is_void = digest, True
            is_given_up = is_void or (is_missing and _seems_altered(item, snapshot, observation))
            if is_missing and _may_show_up(change, snapshot, observation, is_given_up=is_given_up):
                found.unseen[item.key] = change
                over = is_given_up or change.id in UNPROVEN
            if is_last and _shows_values(item, change, prints, snapshot, observation):
                found.shown[item.key] = digest
            listed = not over and item.key not in found.unseen and _is_listed(item, change, snapshot, observation)
            counted = change.model_copy(update={"id": PARTLY}) if is_void else change
            found.note(item, counted, digest, over=over, fingerprints=prints, listed=listed)
        if own and _is_of_another(item, found.left.get(item.key, "")):
            del found.left[item.key]
    return found


def _is_ignored(item: Item, change: PendingChange, snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if an accepted change that reads do not show is not waited for any longer.

    A deleted item waits for its creation as long as reads can lag. Nobody would remove a record that shows up later.
    """
    if not snapshot.dialect.traits.best_effort or change.id in UNPROVEN:
        return False
    age = abs(snapshot.now - change.submitted_at)
    if item.leaving and same_set(item, (observation.records or {}).get(item.name, ())) is None:
        return age >= snapshot.settings.read_lag
    return age >= snapshot.settings.unconfirmed_wait or item.key in (observation.repeats or ())


def _seems_altered(item: Item, snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if the provider showed other content after the last write too. Lagging reads can look the same."""
    if item.facts.mark is None or item.key not in (observation.repeats or ()) or snapshot.dialect.traits.best_effort:
        return False
    return same_set(item, (observation.records or {}).get(item.name, ())) is not None


def _may_show_up(change: PendingChange, snapshot: ZoneSnapshot, observation: Observation, *, is_given_up: bool) -> bool:
    """Return True if reads may still lag behind a change.

    A change that nobody waits for is not read again and again, so only a comparison can end that time.
    """
    read_at = observation.compared_at if is_given_up else None
    is_unread = read_at is not None and read_at < change.submitted_at + snapshot.settings.read_lag
    return is_unread or abs(snapshot.now - change.submitted_at) < snapshot.settings.read_lag


def _shows_values(
    item: Item, change: PendingChange, prints: frozenset[bytes], snapshot: ZoneSnapshot, observation: Observation
) -> bool:
    """Return True if a provider that adjusts TTLs has applied a change. Only its answer can tell for the TTL alone."""
    dialect = snapshot.dialect
    observed = same_set(item, (observation.records or {}).get(item.name, ())) if dialect.traits.adjusts_ttl else None
    if observed is None or not fingerprints.has_written_values(observed, prints, dialect):
        return False
    return change.id not in UNPROVEN or fingerprints.replaced(dialect.digest(observed)) not in prints


def _is_of_another(item: Item, written: str) -> bool:
    """Return True if a RecordSet that was never edited has not asked for this content.

    Changes know their items by namespace and name. An earlier RecordSet of that name may have had another DNS name.
    """
    return item.generation == 1 and item.facts.mark is None and written not in ("", item.digest)


def _is_listed(item: Item, change: PendingChange, snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if the next change can replace this pending one."""
    if not snapshot.dialect.traits.reads_pending or change.id in UNPROVEN:
        return False
    digest, prints = _digest(item, change), change.fingerprints_of(item.hash)
    is_missing = _shows_earlier_state(item, digest, prints, snapshot, observation)
    return not is_missing or _seems_altered(item, snapshot, observation)


def _digest(item: Item, change: PendingChange) -> str:
    content = change.contents[item.hash]
    return {NOTHING: "", UNKNOWN: item.digest}.get(content, content.hex())


def _shows_earlier_state(
    item: Item, digest: str, prints: frozenset[bytes], snapshot: ZoneSnapshot, observation: Observation
) -> bool:
    """Return True if the provider shows the state before a change. Any other content is somebody else's later edit."""
    observed = same_set(item, (observation.records or {}).get(item.name, ()))
    if observed is None:
        return bool(digest)
    dialect = snapshot.dialect
    if dialect.traits.adjusts_ttl and fingerprints.has_written_values(observed, prints, dialect):
        return False
    if not digest and fingerprints.has_old_values(observed, prints, dialect):
        return True
    is_result = not prints or dialect.digest(observed) == digest
    return not is_result and fingerprints.is_before(observed, prints, dialect)


def drop_settled(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, needed: Iterable[ObjectKey] = ()
) -> None:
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
    staying = {snapshot.items[key].hash for key in needed}.union(*(change.contents for change in under_way))
    left: list[PendingChange] = []
    for place, change in enumerate(changes):
        if change in under_way:
            left.append(change)
            continue
        finished = (later for later in changes[place + 1 :] if later not in under_way)
        repeats = [later for later in finished if _can_stand_for(later, change, snapshot)]
        proof = {key for key in staying & change.contents.keys() if not _is_repeated(key, change, repeats)}
        if hidden := _out_of_sight(change, known, snapshot):
            proof |= hidden
            until = change.submitted_at + snapshot.settings.drift_interval
            work.rest_at = earliest(work.rest_at, until if until > snapshot.now else None)
        if proof:
            left.append(change.only(proof))
        contents = [known[key] for key in change.contents if key in known and key not in proof]
        work.notices.extend(_in_sync(change, contents, snapshot))
    work.state = work.state.with_changes(tuple(left))


def _can_stand_for(later: PendingChange, earlier: PendingChange, snapshot: ZoneSnapshot) -> bool:
    """Return True if the provider's answer to the earlier change proves nothing that the later one lacks."""
    traits = snapshot.dialect.traits
    return traits.best_effort or {earlier.id, later.id} <= (UNPROVEN if traits.bulk else {""})


def _is_repeated(item: bytes, change: PendingChange, others: Iterable[PendingChange]) -> bool:
    """Return True if another change proves the same. This keeps retries during an outage from filling the state."""
    same = (change.contents[item], change.fingerprints_of(item))
    return any((other.contents.get(item), other.fingerprints_of(item)) == same for other in others)


def _in_sync(change: PendingChange, keys: Iterable[ObjectKey], snapshot: ZoneSnapshot) -> Iterable[Notice]:
    if change.id in UNPROVEN or snapshot.dialect.traits.best_effort:
        return ()
    words = snapshot.dialect.words
    note = f"{named(change.id)} of {words.zone} {snapshot.state.zone_id} is in sync."
    return (
        Notice("RecordSet", key, f"{words.event}RecordSetChangeInSync", note, "AwaitChange", progress=True)
        for key in keys
    )


def _out_of_sight(change: PendingChange, known: Mapping[bytes, ObjectKey], snapshot: ZoneSnapshot) -> set[bytes]:
    """Return the items of a change that are not visible but may still exist, and may still need it as a proof.

    Normally an item leaves the ledger only after its changes are complete. After a long time, a missing item counts as
    removed by force. The rest of the change must go: a deletion in it would count for a new item of the same key.
    """
    unknown = change.contents.keys() - known.keys()
    if snapshot.foreign:
        return unknown
    recent = snapshot.now - change.submitted_at < snapshot.settings.drift_interval
    return {key for key in unknown if recent and change.contents[key] != NOTHING}


def without_replaced(earlier: Iterable[PendingChange], accepted: Iterable[PendingChange]) -> list[PendingChange]:
    """Return the earlier changes without the items of accepted ones, and without changes that are then empty.

    Otherwise an earlier change that ends later would be mistaken for the current content.
    """
    replaced = {key for change in accepted if change.id not in UNPROVEN for key in change.contents}
    left = (
        change if replaced.isdisjoint(change.contents) else change.only(change.contents.keys() - replaced)
        for change in earlier
    )
    return [change for change in left if change.items]
