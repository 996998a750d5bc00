"""Decides which records at the provider belong to an item. Nothing else is ever changed or deleted. Pure.

There are three proofs:

- The mark in the item's status. It covers whatever has the item's name and type, so an edit by somebody else is drift.
  It stops counting when a deletion is sent: from then on, only what that deletion names is ours.
- A stored change. It covers the content that it writes. If the provider compares contents and accepted the change, it
  counts like a mark. If the provider alters changes, it covers any mixture of its old and new values, with any TTL.
- The ids in the item's status, if records have ids. While one of our records exists, all others are somebody else's.

In a shared zone, other content may be another cluster's. There, mark and stored changes cover only what they wrote.
After a restore, all three cover only the content in the backup and the content that is wanted now.
"""

from collections.abc import Iterator
from dataclasses import replace

from pydantic import JsonValue

from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.record_sets import picked
from libdnsapi.engine._zone.plan.evidence import fingerprints
from libdnsapi.engine._zone.plan.evidence.aliases import is_emptied_in_deletion
from libdnsapi.engine._zone.plan.evidence.context import NameContext, is_as_desired, own_mark
from libdnsapi.engine.adapter import Guard, RecordSet


def is_marked(item: Item, context: NameContext) -> bool:
    """Return True if the item owns its name and type, whatever the provider has there."""
    if context.left.get(item.key) and context.dialect.traits.guard is Guard.CONTENT:
        return not item.zones_own
    return item.facts.mark == own_mark(item, context) and item.key not in context.deleted


def owns(item: Item, observed: RecordSet | None, context: NameContext) -> bool:
    """Return True if the record set belongs to the item, apart from records that somebody else has added to it."""
    if observed is None:
        return is_marked(item, context)
    own = own_part(item, observed, context)
    was_marked = item.facts.mark == own_mark(item, context) or is_marked(item, context)
    return own is observed or (own is not None and was_marked)


def own_part(item: Item, observed: RecordSet, context: NameContext) -> RecordSet | None:
    """Return the item's records within a record set: `observed` itself if all are its own, None if none is."""
    if item.zones_own or context.left.get(item.key) == "" or _is_not_taken_over(item, observed, context):
        return None
    if item.restored is not None:
        return observed if _is_proven_again(item, observed, context) else None
    if places := sorted({*as_shown(item, observed, context), *ours_within(item, observed, context)}):
        return observed if len(places) == len(observed.values) else picked(observed, places)
    if is_marked(item, context) and (not context.is_shared or _is_as_marked(item, observed, context)):
        return observed
    intents, deleted = context.intents.get(item.key, ()), context.deleted.get(item.key, ())
    digest = context.dialect.digest(observed) if intents or deleted else ""
    is_deleted_again = fingerprints.replaced(digest) in deleted and not observed.handles
    if is_deleted_again and context.is_shared and item.facts.mark is not None and not item.facts.mark.digest:
        is_deleted_again = _is_as_marked(item, observed, context)  # before the tag, it may have been for drift
    is_deleted_again |= is_emptied_in_deletion(item, observed, context)
    return observed if digest in intents or is_deleted_again or _is_altered(item, observed, context) else None


def _is_proven_again(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if a restored item has a proof, and the record set has content that this proof can be about."""
    intents = context.intents.get(item.key, ())
    if context.dialect.digest(observed) in intents or _is_altered(item, observed, context):
        return True
    has_proof = bool(intents) or item.facts.mark == own_mark(item, context)
    return has_proof and has_known_content(item, observed, context)


def _is_altered(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if a record set is what remains of the item's changes with another TTL, or applied in part."""
    if not fingerprints.alters(context.dialect) or context.is_shared or fingerprints.has_ids(observed):
        return False
    prints = context.written.get(item.key, frozenset()) | context.deleted.get(item.key, frozenset())
    return bool(prints) and fingerprints.is_made_of(observed, prints, context.dialect)


def _is_as_marked(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if a record set has the content that the item wrote last.

    A mark from before the zone was shared has no digest. It covers the declared content, and the content before an
    edit.
    """
    mark, dialect = item.facts.mark, context.dialect
    if mark is None or item.key in context.left:
        return False
    if mark.digest:
        return dialect.digest(observed) == mark.digest
    is_declared = item.desired is not None and dialect.matches(item.desired, observed)
    return is_declared or dialect.digest(observed) == context.edited_from.get(item.key)


def _is_not_taken_over(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if a record set still has the content that an unanswered change was meant to replace.

    This applies only if the item never owned it. Values that the change would keep then prove nothing, but an earlier
    change that wrote this content does.
    """
    written = context.written.get(item.key)
    if not written or item.facts.mark is not None or item.key in context.left:
        return False
    if fingerprints.alters(context.dialect) and fingerprints.has_old_values(observed, written, context.dialect):
        return False  # a predecessor's content, which a later change may have written again with an adjusted TTL
    digest = context.dialect.digest(observed)
    return fingerprints.replaced(digest) in written and digest not in context.intents.get(item.key, ())


def as_shown(item: Item, observed: RecordSet, context: NameContext) -> tuple[int, ...]:
    """Return the positions of the records whose ids are in the item's status."""
    del context
    ids = set(_leaves(item.facts.data)) if fingerprints.has_ids(observed) else ()
    return tuple(place for place, handle in enumerate(observed.handles) if handle in ids)


def ours_within(item: Item, observed: RecordSet, context: NameContext) -> tuple[int, ...]:
    """Return the positions of the records that a stored change of the item writes, or deletes without an answer."""
    written, deleted = context.written.get(item.key), context.deleted.get(item.key, ())
    if not (written or deleted) or not fingerprints.has_ids(observed):
        return ()
    # An accepted record is ours even if the provider altered its TTL. Among mixed TTLs, that of one record is unknown.
    value_only = item.key in context.left or observed.ttl is None
    return tuple(
        place
        for place, (handle, value) in enumerate(zip(observed.handles, observed.values, strict=True))
        if fingerprints.deleted(handle) in deleted
        or (written and fingerprints.written(observed, value, context.dialect, value_only=value_only) in written)
    )


def _leaves(data: JsonValue) -> Iterator[str]:
    """Yield all plain values of JSON data. Each provider has its own form for the ids."""
    if isinstance(data, dict | list):
        for child in data.values() if isinstance(data, dict) else data:
            yield from _leaves(child)
    elif data is not None:
        yield str(data)


def has_known_content(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if a record set is what a restored item had in the backup, wrote last, or wants today."""
    mark, saved = item.facts.mark, item.restored.saved if item.restored else None
    if mark is not None and mark.digest == context.dialect.digest(observed):
        return True
    return any(is_as_desired(each, observed, context) for each in (item, replace(item, desired=saved)))
