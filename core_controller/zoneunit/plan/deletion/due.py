"""Decides when a delayed deletion is due."""

from core_controller.zoneunit.plan.deletion.choices import is_held
from core_controller.zoneunit.plan.deletion.outages import has_time_to_return, is_shut_out, last_stretch_at, postponed
from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.fields.protection import WaitingDeletions
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import PAUSED_ANNOTATION
from libdnsapi.ledger.restores import is_in_review


def is_due(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True if the delay of a waiting record is over.

    `delayed_items.py` may still keep the record: for a successor, or for a refused member of its routing group.
    """
    # If the API server cannot call a webhook, nobody can apply the RecordSet again. An unanswered probe may mean that.
    is_unknown = snapshot.webhook.is_unknown or item.key.namespace in snapshot.webhook.unanswered
    if (is_unknown or is_shut_out(snapshot, item)) and _needs_webhook(snapshot, item):
        return False

    # Until the cache is compared with the API server, it may lack a RecordSet that wants the name.
    return item.key in snapshot.compared and seems_due(snapshot, item)


def seems_due(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True if a waiting record is due as far as the caches know."""
    if is_zone_halted(snapshot):
        return False
    # In a hold, the Zone's owner has the last word. A deletion without a delay is requested, and the guard holds it.
    if is_held(snapshot, item) and not item.skips_delay:
        return False
    # Without its Zone, no claim could take the record back.
    if snapshot.zone is None and not _is_ledger_deleted(snapshot):
        return False

    if snapshot.ends_wait_of(item):
        return True
    return item.deletion_due_at is not None and item.deletion_due_at <= snapshot.now


def _is_ledger_deleted(snapshot: UnitSnapshot) -> bool:
    """Return True if somebody has deleted the ZoneUnit itself. The removal of its CRD must delete no record."""
    unit = snapshot.unit
    return unit is not None and unit.metadata.deleting and not snapshot.is_removed(unit)


def after_outage(snapshot: UnitSnapshot, item: RecordSetItem) -> RecordSetItem:
    """Return a waiting item, with a later time if its delay would end during an outage or soon after it."""
    return postponed(snapshot, item) if is_shut_out(snapshot, item) and ends_soon(snapshot, item) else item


def ends_soon(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True in the last stretch of a delay that runs, and after it. An outage then postpones the deletion."""
    if not item.is_waiting or item.deletion_due_at is None:
        return False
    if is_zone_halted(snapshot) or is_held(snapshot, item):
        return False  # the record stays anyway
    return _needs_webhook(snapshot, item) and last_stretch_at(snapshot, item.deletion_due_at) <= snapshot.now


def is_zone_halted(snapshot: UnitSnapshot) -> bool:
    """Return True if the Zone is paused, or its ledger is missing or under review.

    Core then requests no deletion, because the provider would send it as soon as it resumes.
    """
    unit = snapshot.unit
    if unit is None or is_in_review(unit):
        return True
    if snapshot.zone is not None and is_true(snapshot.zone.metadata.annotations.get(PAUSED_ANNOTATION)):
        return True
    # The provider's controller obeys the ledger's copy of the annotation, which follows the Zone a moment later.
    return is_true(unit.metadata.annotations.get(PAUSED_ANNOTATION))


def waiting_deletions(snapshot: UnitSnapshot) -> WaitingDeletions | None:
    """Return the number and times of delayed deletions for the Zone's status, or None if there are none."""
    parts = [usage.delays.summary for usage in snapshot.usages if usage.delays.summary is not None]
    if not parts:
        return None
    return WaitingDeletions(
        count=snapshot.waiting,
        next_due_at=min(part.next_due_at for part in parts),
        newest_since=max(part.newest_since for part in parts),
    )


def _needs_webhook(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True if a record waits so that its RecordSet can be applied again, which needs the webhook."""
    return has_time_to_return(snapshot, item) and not snapshot.ends_wait_of(item)
