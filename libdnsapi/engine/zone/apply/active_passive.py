"""Reads the record that names the active ledger before each write, and changes that record and the receipts."""

from collections.abc import Awaitable, Callable

from libdnsapi.engine.adapter import NameChange, Priority, Service
from libdnsapi.engine.budget.pacing_limits import IMMINENT
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.actions import ChangeActiveRecord, ChangeReceiptPages
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.clock import Clock

RoleCheck = Callable[[], Awaitable[bool]]
"""Returns False if another cluster may have become active. No other call may come between it and a write."""


async def confirm_role(memory: ZoneMemory, service: Service, clock: Clock, settings: ZoneUnitSettings) -> bool:
    """Return True if the record is still as the plan saw it, or the zone has no group. Raises ServiceError."""
    known, began = memory.content.active_record, clock.now()
    if not known.name:
        return True
    if known.found is None:
        return False
    found = await service.read_txt(memory.zone_id, known.name, Priority.USER)
    if clock.now() - began > settings.unconfirmed_wait:  # the process may have been suspended since the answer
        raise ServiceError(Failure.UNAVAILABLE, f"reading {known.name} took too long")
    if found != known.found:
        known.doubt()
        return False
    known.note_read(found, began)
    return True


async def change_active_record(
    action: ChangeActiveRecord, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service
) -> None:
    """Send the change. Only the next read decides the role, so a crash or a lost answer needs no stored intent."""
    known, failure = memory.content.active_record, None
    beside = tuple(other for other in (memory.content.records or {}).get(known.name, ()) if other.key.type != "TXT")
    try:
        await service.submit(memory.zone_id, [NameChange(known.name, action.before, action.after, beside)])
    except ServiceError as error:
        failure = error
    known.note_write(failure, snapshot.now, snapshot.settings)
    if not action.after:
        memory.content.names_in_doubt([known.name])  # or the last list would show it as left over


async def change_receipt_pages(
    action: ChangeReceiptPages, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, may_write: RoleCheck
) -> None:
    """Send the changes if the budget allows that at once. A wait would hold up the zone's records."""
    size = sum(len(change.before) + len(change.after) for change in action.changes)
    if not service.reserve(memory.zone_id, size):
        wait = service.allowance(memory.zone_id, size).wait
        memory.content.receipts.note_budget(snapshot.now + max(wait, IMMINENT))
        return
    try:
        if await may_write():
            await _send_pages(action, snapshot, memory, service)
    finally:
        service.give_back(memory.zone_id)


async def _send_pages(action: ChangeReceiptPages, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    receipts = memory.content.receipts
    memory.comparison.batch_sent(change.name for change in action.changes)
    try:
        await service.submit(memory.zone_id, action.changes)
    except ServiceError as error:
        receipts.note_failure(action.changes, error, snapshot.now, snapshot.settings)
    else:
        receipts.note_sent(action.changes, snapshot.now, action.interval)
        memory.comparison.batch_accepted()
    memory.content.names_in_doubt(receipts.take_unread())
