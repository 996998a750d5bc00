"""Carries the cause of a wait with its Programmed verdict, up to the claim's `status.waitsFor`."""

from libdnsapi.api.conditions import Condition, ConditionStatus, ConditionType, Verdict, find_condition
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.dns.recordset import RecordSetStatus
from libdnsapi.api.dns.zone import ZoneStatus
from libdnsapi.api.dns.zoneunit import RecordSetItemStatus, ZoneTargetStatus
from libdnsapi.api.status.waits import WAITS, WaitCause


class _WaitVerdict(Verdict):
    waits_for: WaitsFor


def waiting(cause: WaitCause, about: object = "") -> Verdict:
    """Return Programmed=False with the reason why core delays a change. `about` fills the message's placeholder."""
    return _WaitVerdict(
        type=ConditionType.PROGRAMMED,
        status=ConditionStatus.FALSE,
        reason=WAITS[cause].reason,
        message=WAITS[cause].message.format(about),
        waits_for=WaitsFor.of(cause),
    )


def as_verdict(condition: Condition, waits_for: WaitsFor | None) -> Verdict:
    """Convert a provider's condition to a Verdict. For Programmed, attach the status field `waitsFor`."""
    status = ConditionStatus(condition.status)
    verdict = Verdict(type=condition.type, status=status, reason=condition.reason, message=condition.message)
    if waits_for is None or condition.type != ConditionType.PROGRAMMED:
        return verdict
    return _WaitVerdict(**dict(verdict), waits_for=waits_for)


def published_wait(
    programmed: Verdict, conditions: tuple[Condition, ...], stored: RecordSetStatus | ZoneStatus
) -> WaitsFor | None:
    """Return `waitsFor` for a status with these conditions. It is never added alone: an older CRD would drop it."""
    if not isinstance(programmed, _WaitVerdict) or (stored.waits_for is None and conditions == stored.conditions):
        return None
    return programmed.waits_for


def removal(status: RecordSetItemStatus | ZoneTargetStatus | None) -> Verdict:
    """Return Programmed for a deleted claim: the provider's reason for not deleting it yet, or else "pending".

    `status` is the provider's, of any generation: the deletion raises the generation, but not that of the item.
    """
    condition = find_condition(status.conditions, ConditionType.PROGRAMMED) if status is not None else None
    if status is None or condition is None or condition.is_true:
        return waiting(WaitCause.CONTROLLER)
    return as_verdict(condition, status.waits_for)
