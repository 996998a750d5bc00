"""Describes what a call to the provider wrote, for Events, logs and the history. Pure; no decision depends on it."""

from collections.abc import Container, Iterator, Mapping
from datetime import datetime
from typing import NamedTuple

from libdnsapi.api.dns.zonehistory import WriteCause
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import Dialect, RecordKey, RecordSet
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.model.descriptions import difference, shown
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_survey import is_marker
from libdnsapi.engine.zone.model.record_sets import others
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot


class Call(NamedTuple):
    """A call that changed records. If it is not `confirmed`, it may have changed only some, or none."""

    time: datetime
    batch: tuple[ChangeGroup, ...]
    confirmed: bool


class SetChange(NamedTuple):
    """The change of one record set. `writer` asked for `new`, and `leaver` gives the record set up."""

    key: RecordKey
    old: RecordSet | None
    new: RecordSet | None
    writer: Affected | None
    leaver: Affected | None


def set_changes(group: ChangeGroup) -> Iterator[SetChange]:
    """Yield the changes of a name, deletions first. Records of others that stay in a record set are left out."""
    writers = {}
    leavers = {}
    for affected in group.affected:
        if is_marker(affected.key):
            continue
        if affected.digest or group.puts_back:
            writers[affected.set_key] = affected
        else:
            leavers[affected.set_key] = affected
    writers.update(group.other_types)

    old = {record_set.key: record_set for record_set in group.before}
    new = {record_set.key: record_set for record_set in group.after}
    for key in {**old, **new}:
        change = SetChange(key, old.get(key), new.get(key), writers.get(key.set_key), leavers.get(key.set_key))
        if change.old and change.new and _only_keeps_others(change.new, change):
            change = change._replace(old=others(change.old, [change.new]), new=None)
        yield change


def _only_keeps_others(new: RecordSet, change: SetChange) -> bool:
    """Return True if the new record set is only what remains of the old one after our records are deleted."""
    if new.handles:
        return True  # only records that exist already have ids
    return change.leaver is not None and change.writer is None


def cause_of(change: SetChange, snapshot: ZoneSnapshot, drifted: Container[ObjectKey]) -> WriteCause:
    """Return why a record set was written. `drifted` are the items that a plan has found changed at the provider."""
    if change.writer is None:
        return WriteCause.MARKER_REMOVED if change.leaver is None else WriteCause.DELETED
    if change.writer.undoes is not None:
        return WriteCause.CREATED
    if change.writer.overwrites or change.key.set_key in change.writer.removes:
        return WriteCause.ADOPTED
    item = snapshot.items[change.writer.key]
    if item.key in drifted or says_drifted(item):
        return WriteCause.RESTORED
    if change.old is None:
        return WriteCause.RESTORED if item.facts.mark == item.mark_in(snapshot.state.zone_id) else WriteCause.CREATED
    return WriteCause.EDITED


def says_drifted(item: Item) -> bool:
    """Return True if an item's stored result says that its record was changed at the provider."""
    programmed = item.facts.programmed
    if programmed is None or programmed.generation != item.generation or item.leaving:
        return False
    return programmed.cause in {WaitCause.REPAIR, WaitCause.PAUSED_REPAIR}


def event_sentences(group: ChangeGroup, items: Mapping[ObjectKey, Item], dialect: Dialect) -> dict[ObjectKey, str]:
    """Return old and new content for the Event of each item.

    A namespace sees neither another namespace's record, nor what stood at a name that the Zone no longer allows it.
    Nor does it see a record that outlived its RecordSet, which an earlier namespace of its name may have written.
    """
    sentences = {}
    for change in set_changes(group):
        if change.key.set_key in group.other_types:
            continue
        for affected in filter(None, (change.writer, change.leaver)):
            sees_old = _may_see_old(affected, change, items)
            sees_new = change.writer is None or change.writer.namespace == affected.namespace
            old, new = _sides(change.old if sees_old else None, change.new if sees_new else None, dialect)
            text = ""
            if sees_old:
                text += f" Old: {old}."
            if sees_new:
                text += f" New: {new}."
            sentences[affected.key] = text
    return sentences


def _may_see_old(reader: Affected, change: SetChange, items: Mapping[ObjectKey, Item]) -> bool:
    """Return True if the Event of `reader` may show the old content."""
    item = items.get(reader.key)
    if item is None or not item.allowed:
        return False
    holder = change.leaver or change.writer
    owner = items.get(holder.key) if holder is not None else None
    if owner is None or not owner.allowed or owner.returned:
        return False
    return owner.key.namespace == reader.namespace


def _sides(old: RecordSet | None, new: RecordSet | None, dialect: Dialect) -> tuple[str, str]:
    if old is not None and new is not None:
        return difference(old, new, dialect)
    return "none" if old is None else shown(old, dialect), "none" if new is None else shown(new, dialect)
