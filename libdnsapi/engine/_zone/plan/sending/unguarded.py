"""The deletions that the guard neither counts nor holds: those of ACME challenges and disposable records. Pure.

No pass is stored for them, so a queued deletion is guarded again as soon as its cause ends.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.unsettled import matching
from libdnsapi.engine._zone.model.work import is_protected


def is_unguarded(item: Item, snapshot: ZoneSnapshot) -> bool:
    """Return True if the guard ignores an item's deletion."""
    if item.is_unconfirmed:
        return False
    if item.disposable and not (snapshot.zone_deleting or snapshot.unit.metadata.deleting):
        return True
    return item.acme_tokens or (item.is_challenge and is_protected(snapshot))


def find_unguarded(snapshot: ZoneSnapshot) -> set[str]:
    """Return the short hashes of the restless items whose deletion the guard ignores."""
    return {
        item.short_hash for item in matching(snapshot.unsettled_items, _is_transient) if is_unguarded(item, snapshot)
    }


def flag_unguarded(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot) -> Iterator[ChangeGroup]:
    """Note these deletions in their changes, so that they are not counted when they are sent either."""
    for group in groups:
        items = (snapshot.items.get(affected.key) for affected in group.affected) if group.before else ()
        keys = {item.key for item in items if item is not None and is_unguarded(item, snapshot)}
        flagged = (replace(affected, unguarded=affected.key in keys) for affected in group.affected)
        yield replace(group, affected=tuple(flagged)) if keys else group


def _is_transient(item: Item) -> bool:
    return item.is_transient
