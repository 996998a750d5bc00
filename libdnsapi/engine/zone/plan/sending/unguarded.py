"""The deletions that the guard neither counts nor holds: those of ACME challenges and disposable records. Pure.

No pass is stored for them, so a queued deletion is guarded again as soon as its cause ends.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.unsettled import matching
from libdnsapi.engine.zone.model.work import is_protected


def is_unguarded(item: Item, snapshot: ZoneSnapshot) -> bool:
    """Return True if the guard ignores an item's deletion."""
    if item.is_unconfirmed:
        return False  # only a backup asks for it, and the record may have been retained since
    # A Zone that is deleted by mistake must keep its disposable records too. So must one whose records may be another
    # cluster's by now.
    guards_all = snapshot.zone_deleting or snapshot.unit.metadata.deleting or snapshot.state.other_active is not None
    if item.disposable and not guards_all:
        return True
    # A wave of certificate renewals must not start a hold.
    return item.acme_tokens or (item.is_challenge and is_protected(snapshot))


def find_unguarded(snapshot: ZoneSnapshot) -> set[str]:
    """Return the short hashes of the unsettled items whose deletion the guard ignores."""
    return {
        item.short_hash for item in matching(snapshot.unsettled_items, _is_transient) if is_unguarded(item, snapshot)
    }


def flag_unguarded(groups: Iterable[ChangeGroup], snapshot: ZoneSnapshot) -> Iterator[ChangeGroup]:
    """Note these deletions in their changes, so that they are not counted when they are sent either."""
    for group in groups:
        yield _flag_group(group, snapshot) if group.before else group


def _flag_group(group: ChangeGroup, snapshot: ZoneSnapshot) -> ChangeGroup:
    items = (snapshot.items.get(affected.key) for affected in group.affected)
    unguarded = {item.key for item in items if item is not None and is_unguarded(item, snapshot)}
    if not unguarded:
        return group
    flagged = (replace(affected, unguarded=affected.key in unguarded) for affected in group.affected)
    return replace(group, affected=tuple(flagged))


def _is_transient(item: Item) -> bool:
    return item.is_transient
