"""Decides when a delayed deletion is due, and when core must check it again."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from core_controller.zoneunit.plan.deletion.choices import is_held
from core_controller.zoneunit.plan.deletion.delays import entry_deadline
from core_controller.zoneunit.plan.deletion.outages import has_time_to_return, is_shut_out, last_stretch_at, postponed
from core_controller.zoneunit.snapshot import NameGroup, UnitSnapshot
from libdnsapi.api.dns._protection import WaitingDeletions
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import PAUSED_ANNOTATION
from libdnsapi.ledger._restores import is_in_review

CACHE_RETRY = timedelta(seconds=10)
"""When an item that only seems due is checked again."""


def is_due(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True if a waiting record is due for deletion. Only a successor can still delay that."""
    is_unknown = snapshot.webhook.is_unknown or item.key.namespace in snapshot.webhook.unanswered
    if (is_unknown or is_shut_out(snapshot, item)) and _needs_webhook(snapshot, item):
        return False
    # Until the cache is compared with the API server, it may lack a RecordSet that wants the name.
    return item.key in snapshot.compared and _seems_due(snapshot, item)


def after_outage(snapshot: UnitSnapshot, item: RecordSetItem) -> RecordSetItem:
    """Return a waiting item, with a later time if its delay would end during an outage or soon after it."""
    return postponed(snapshot, item) if is_shut_out(snapshot, item) and _ends_soon(snapshot, item) else item


def watch_webhook_until(snapshot: UnitSnapshot) -> datetime | None:
    """Return until when an outage would postpone a deletion of this pass. None if there is no such deletion now."""
    return max(filter(None, (item.deletion_due_at for item in find_ending_items(snapshot))), default=None)


def find_ending_items(snapshot: UnitSnapshot) -> list[RecordSetItem]:
    """Return the items of this pass that an outage would postpone."""
    return [item for group in snapshot.groups for item in _waiting(group) if _ends_soon(snapshot, item)]


def is_zone_halted(snapshot: UnitSnapshot) -> bool:
    """Return True if the Zone is paused, or its ledger is missing or under review.

    Core then requests no deletion, because the provider would send it as soon as it resumes.
    """
    zone, unit = snapshot.zone, snapshot.unit
    if unit is None or is_in_review(unit):
        return True
    return any(is_true(each.metadata.annotations.get(PAUSED_ANNOTATION)) for each in (zone, unit) if each is not None)


def find_due_items(snapshot: UnitSnapshot, group: NameGroup) -> list[ObjectKey]:
    """Return a name's items that seem due. The caches must first be compared with the API server."""
    return [item.key for item in _waiting(group) if _seems_due(snapshot, item)]


def next_look(snapshot: UnitSnapshot, group: NameGroup) -> datetime | None:
    """Return when a name must be decided again. The end of any other wait is a watch event."""
    items = list(_waiting(group))
    times = [item.deletion_due_at for item in items if item.deletion_due_at and item.deletion_due_at > snapshot.now]
    times += [last_stretch_at(snapshot, due_at) for due_at in times]
    times += [entry_deadline(snapshot, item) for item in items if group.claims]
    if any(_seems_due(snapshot, item) and not is_due(snapshot, item) for item in items):
        times.append(snapshot.now + CACHE_RETRY)
    return min((at for at in times if at > snapshot.now), default=None)


def waiting_deletions(snapshot: UnitSnapshot) -> WaitingDeletions | None:
    """Return the number and times of delayed deletions for the Zone's status, or None if there are none."""
    parts = [usage.delays.summary for usage in snapshot.usages if usage.delays.summary is not None]
    if not parts:
        return None
    due_at, since = min(part.next_due_at for part in parts), max(part.newest_since for part in parts)
    return WaitingDeletions(count=snapshot.waiting, next_due_at=due_at, newest_since=since)


def _waiting(group: NameGroup) -> Iterator[RecordSetItem]:
    return (each.item for each in group.items if each.item and each.item.is_waiting and not each.item.replaced_by)


def _needs_webhook(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    return has_time_to_return(snapshot, item) and not snapshot.ends_wait_of(item)


def _ends_soon(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True in the last stretch of a delay that runs, and after it."""
    if not item.is_waiting or item.deletion_due_at is None or is_zone_halted(snapshot) or is_held(snapshot, item):
        return False
    return _needs_webhook(snapshot, item) and last_stretch_at(snapshot, item.deletion_due_at) <= snapshot.now


def _seems_due(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    if is_zone_halted(snapshot) or (is_held(snapshot, item) and not item.skips_delay):
        return False
    if snapshot.zone is None and (
        snapshot.is_removed(snapshot.unit) or not (snapshot.unit and snapshot.unit.metadata.deleting)
    ):
        return False  # without its Zone, no claim could take the record back
    return snapshot.ends_wait_of(item) or (item.deletion_due_at is not None and item.deletion_due_at <= snapshot.now)
