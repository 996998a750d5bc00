"""Short hashes of what a change replaces and writes. They are stored with its intent. Pure.

With them, a later read tells whether the change was applied, and which records are ours. Clusters store fingerprints,
so their calculation must never change.
"""

from collections.abc import Iterator
from dataclasses import replace
from hashlib import sha256

from libdnsapi.engine.adapter import Completed, Dialect, Guard, RecordKey, RecordSet
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.state import FINGERPRINT_SIZE, PendingChange

_REPLACED = b"p"
_DELETED = b"d"
_VALUE = b"v"
_RECORD = b"r"
_OLD_VALUE = b"o"
_ID = b"i"
"""The first byte of each kind of fingerprint."""


def has_ids(record_set: RecordSet) -> bool:
    """Return True if each value of a record set is a record with its own id."""
    return bool(record_set.handles) and len(record_set.handles) == len(record_set.values)


def replaced(digest: str) -> bytes:
    """Return the fingerprint of a content that a change replaces or deletes."""
    return _hash(_REPLACED, digest)


def deleted(handle: str) -> bytes:
    """Return the fingerprint of a record with an id that a change deletes."""
    return _hash(_DELETED, handle)


def written_id(handle: str) -> bytes:
    """Return the fingerprint of a record that the provider's answer names as a result of the change."""
    return _hash(_ID, handle)


def written(record_set: RecordSet, value: str, dialect: Dialect, *, value_only: bool) -> bytes:
    """Return the fingerprint of one record that a change writes, with or without its TTL and other settings."""
    if value_only:
        return _hash(_VALUE, _value_digest(record_set, value, dialect))
    return _hash(_RECORD, dialect.digest(RecordSet(record_set.key, record_set.ttl, (value,), record_set.extra)))


def pack_records(record_set: RecordSet, dialect: Dialect) -> str:
    """Return the fingerprints of records with ids in the form for a mark. For a single record, the digest is enough."""
    values = record_set.values if dialect.traits.guard is Guard.PRESENCE and len(record_set.values) > 1 else ()
    return " ".join(sorted(written(record_set, value, dialect, value_only=False).hex() for value in values))


def _value_digest(record_set: RecordSet, value: str, dialect: Dialect) -> str:
    return dialect.digest(RecordSet(record_set.key, None, (value,)))


def alters(dialect: Dialect) -> bool:
    """Return True if a change can leave a record set that is neither the old nor the new one."""
    traits = dialect.traits
    return traits.adjusts_ttl or traits.bulk or traits.best_effort


def is_made_of(observed: RecordSet, prints: frozenset[bytes], dialect: Dialect) -> bool:
    """Return True if the changes with these fingerprints write or replace each value of a record set."""
    digests = (_value_digest(observed, value, dialect) for value in observed.values)
    return bool(observed.values) and all(
        _hash(_VALUE, digest) in prints or _hash(_OLD_VALUE, digest) in prints for digest in digests
    )


def has_old_values(observed: RecordSet, prints: frozenset[bytes], dialect: Dialect) -> bool:
    """Return True if each value of a record set was ours before one of the changes with these fingerprints."""
    old_values = frozenset(fingerprint for fingerprint in prints if fingerprint.startswith(_OLD_VALUE))
    return is_made_of(observed, old_values, dialect)


def has_written_values(observed: RecordSet, prints: frozenset[bytes], dialect: Dialect) -> bool:
    """Return True if a record set has exactly the values that a change writes, whatever its TTL is."""
    shown = {written(observed, value, dialect, value_only=True) for value in observed.values}
    return bool(shown) and shown == {fingerprint for fingerprint in prints if fingerprint.startswith(_VALUE)}


def is_before(observed: RecordSet, prints: frozenset[bytes], dialect: Dialect) -> bool:
    """Return True if a record set looks as if the change with these fingerprints had not been applied.

    It still has what the change replaces or deletes. Unless the provider compares contents, somebody may have written
    right before us; then it is enough that a new value is missing.
    """
    if not prints.isdisjoint((replaced(dialect.digest(observed)), *map(deleted, observed.handles))):
        return True
    shown = {written(observed, value, dialect, value_only=True) for value in observed.values}
    return any(fingerprint.startswith(_VALUE) and fingerprint not in shown for fingerprint in prints)


def replace_the_same(first: frozenset[bytes], second: frozenset[bytes]) -> bool:
    """Return True if the changes with these fingerprints replace or delete the same whole content."""
    return any(fingerprint.startswith(_REPLACED) for fingerprint in first & second)


def with_fingerprints(group: ChangeGroup, dialect: Dialect) -> ChangeGroup:
    """Return the group with the fingerprints of each item."""
    if not group.before and not _needs_values(dialect):
        return group
    fingerprinted = []
    for affected in group.affected:
        prints = tuple(_fingerprint_item(affected, group, dialect))
        fingerprinted.append(replace(affected, fingerprints=prints))
    return replace(group, affected=tuple(fingerprinted))


def with_ids(group: ChangeGroup, answer: Completed) -> ChangeGroup:
    """Return an accepted group with the ids of its records.

    They replace the fingerprints that only an unanswered change needs, so the stored change does not grow.
    """
    sizes = {new.key.set_key: len(new.values) for new in group.after}

    def identified(affected: Affected) -> Affected:
        handles = sorted(answer.handles.get(RecordKey(group.name, *affected.set_key), ()))
        if not affected.digest or len(handles) != sizes.get(affected.set_key):
            return affected
        others = (fingerprint for fingerprint in affected.fingerprints if not fingerprint.startswith(_RECORD))
        return replace(affected, fingerprints=(*others, *map(written_id, handles)))

    return replace(group, affected=tuple(map(identified, group.affected)))


def proving(prints: frozenset[bytes]) -> frozenset[bytes]:
    """Return the fingerprints of a write that prove ownership. If record ids are known, values prove nothing."""
    knows_ids = any(fingerprint.startswith(_ID) for fingerprint in prints)
    if knows_ids:
        return frozenset(fingerprint for fingerprint in prints if not fingerprint.startswith(_VALUE))
    return prints


def stored(change: PendingChange, item: Item, digest: str, dialect: Dialect) -> frozenset[bytes]:
    """Return an item's fingerprints in a change. `digest` is of what the change writes, or "" if it deletes."""
    prints = change.fingerprints_of(item.hash)
    if not prints:
        # Older format: intents up to 0.5.0 may have none, so the item's content is used instead.
        if not digest:
            return frozenset({replaced(item.digest)})
        if item.desired is not None and digest == item.digest:
            return frozenset(_values(item.desired, dialect))
        return frozenset()

    # A write that replaced another content than the marked one may have been a repair. The old values are then
    # somebody else's, and must not be deleted with a record that has waited without its RecordSet.
    mark = item.facts.mark
    if digest and item.was_unattended and mark and replaced(mark.digest) not in prints:
        return frozenset(fingerprint for fingerprint in prints if not fingerprint.startswith(_OLD_VALUE))
    return prints


def _fingerprint_item(affected: Affected, group: ChangeGroup, dialect: Dialect) -> Iterator[bytes]:
    """Yield the fingerprints of what a change removes for an item, and then of what it writes."""
    before = next((old for old in group.before if old.key.set_key == affected.set_key), None)
    after = next((new for new in group.after if new.key.set_key == affected.set_key), None)
    if before is not None:
        yield from _fingerprint_old_content(before, after, affected, group, dialect)
    # Without a digest, the item writes nothing of its own, and `after` must not count as its content.
    if after is not None and affected.digest:
        yield from _values(after, dialect)


def _fingerprint_old_content(
    before: RecordSet, after: RecordSet | None, affected: Affected, group: ChangeGroup, dialect: Dialect
) -> Iterator[bytes]:
    """Yield the fingerprints of what a change deletes or replaces."""
    # A deletion of records with ids names exactly those. What stays in `after` is somebody else's.
    if has_ids(before) and (after is None or after.handles):
        staying_ids = after.handles if after else ()
        yield from map(deleted, sorted(set(before.handles).difference(staying_ids)))
        return

    yield replaced(dialect.digest(before))

    # A change that breaks off can leave some old values. They are still ours, unless the change was a takeover.
    if not alters(dialect) or affected.overwrites:
        return
    is_written = any(other.digest for other in group.affected if other.set_key == affected.set_key)
    theirs = () if after is None or is_written else after.values  # what a deletion leaves
    for value in before.values:
        if value not in theirs:
            yield _hash(_OLD_VALUE, _value_digest(before, value, dialect))


def _needs_values(dialect: Dialect) -> bool:
    """Return True if proving ownership needs fingerprints of single values, not only of whole record sets.

    A provider that compares the whole content before a write never adds to somebody else's record set.
    """
    return dialect.traits.guard is not Guard.CONTENT or alters(dialect)


def _values(record_set: RecordSet, dialect: Dialect) -> Iterator[bytes]:
    """Yield the fingerprints of new records."""
    if not _needs_values(dialect):
        return
    for value in record_set.values:
        yield written(record_set, value, dialect, value_only=True)
        yield written(record_set, value, dialect, value_only=False)


def _hash(kind: bytes, text: str) -> bytes:
    return (kind + sha256(text.encode()).digest())[:FINGERPRINT_SIZE]
