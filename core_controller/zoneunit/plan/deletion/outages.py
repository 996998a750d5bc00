"""Keeps waiting records while the API server cannot call the webhook: it then refuses every RecordSet that comes back.

The last minutes of a delay must pass without an outage. An outage in them moves `deletionDueAt`, so that the time that
people get afterwards survives a restart, and every command shows it.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta

from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.deletions.delay import DEFAULT_DELAY
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.reasons import WarningReason
from libdnsapi.ledger import transitions
from libdnsapi.ledger.lifecycle import delay_in
from libdnsapi.rules.warnings.advice import Advice

PROBE_PERIOD = timedelta(seconds=10)
"""How often core asks whether the webhook can be called, while that matters."""


def fair_time(snapshot: UnitSnapshot) -> timedelta:
    """Return how long people get to apply again after an outage: the Zone's delay, but at most the default one."""
    delay = DEFAULT_DELAY if snapshot.protection is None else snapshot.protection.delay
    return max(min(delay, DEFAULT_DELAY), PROBE_PERIOD)


def has_time_to_return(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True if a waiting record has a delay at all, and its Zone is not being deleted."""
    zone = snapshot.zone
    if zone is None or zone.metadata.deleting or item.skips_delay:
        return False
    delay = delay_in(item)
    return delay is not None and delay.since < delay.due_at


def is_shut_out(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True if an item's RecordSet cannot come back now, or its delay ends too soon after a time without core."""
    state = snapshot.webhook
    if state.unreachable or item.key.namespace in state.namespaces:
        return True

    # Without a leader nobody made probes, and the API server may have admitted nothing, as with a full etcd.
    if state.resumed_at is None:
        return False
    delay = delay_in(item)
    if delay is None or delay.since >= state.resumed_at.replace(microsecond=0):
        return False  # the whole delay lies after that time
    return max(delay.due_at, snapshot.now) < state.resumed_at + fair_time(snapshot)


def postponed(snapshot: UnitSnapshot, item: RecordSetItem) -> RecordSetItem:
    """Return an item with twice the fair time left. It is moved again when half is over, so enough always remains."""
    due_at = snapshot.now + 2 * fair_time(snapshot)
    return transitions.postpone(item, due_at.replace(microsecond=0))


def last_stretch_at(snapshot: UnitSnapshot, due_at: datetime) -> datetime:
    """Return from when an outage moves this time."""
    return due_at - fair_time(snapshot)


def reports_outage(snapshot: UnitSnapshot) -> bool:
    """Return True if the status of a Zone that is not being deleted has the warning. It survives a restart of core."""
    zone = snapshot.zone
    if zone is None or zone.metadata.deleting:
        return False
    return any(warning.reason == WarningReason.WEBHOOK_UNREACHABLE for warning in zone.status.warnings or ())


def outage_advice(snapshot: UnitSnapshot) -> Iterator[Advice]:
    """Yield the warning for a Zone whose records wait during an outage."""
    webhook = snapshot.webhook
    if webhook.unreachable:
        name = webhook.unreachable
        hint = ", and sees the error with `kubectl dns check`"
    elif namespace := min(filter(snapshot.waiting_in, webhook.namespaces), default=""):
        name = f"{webhook.namespaces[namespace]} for namespace {namespace}"
        hint = ""
    else:
        return

    if snapshot.waiting and snapshot.zone is not None and not snapshot.zone.metadata.deleting:
        yield Advice(
            WarningReason.WEBHOOK_UNREACHABLE,
            f"The API server cannot call the webhook {name}, so deleted RecordSets cannot be applied again. Their "
            "records stay until some time after it is back. The cluster's administrator must repair the "
            f"webhook{hint}.",
        )
