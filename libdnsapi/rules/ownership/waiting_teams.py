"""A team that waits for the Zone's owner does not hold the name against that owner. Pure."""

from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus, has_mark
from libdnsapi.api.status.waits import WaitCause

SUSPENDED_WAITS = frozenset({WaitCause.POLICY, WaitCause.DUPLICATE})
"""What the entry of a suspended item says. It is a duplicate if a deleted record of its name and type still waits."""


def yields_to_zone_owner(item: RecordSetItem, entry: RecordSetItemStatus | None, zone_namespace: str) -> bool:
    """Return True if a team's item has no record, and gets none unless the Zone's owner allows it.

    It waits for a confirmation, or it is suspended, for example by a rule with which the owner has answered.
    """
    if item.key.namespace == zone_namespace or item.is_leaving or item.is_delayed or item.restored is not None:
        return False
    if entry is None or entry.waits_for is None or has_mark(entry):
        return False
    is_refused = entry.waits_for.cause in SUSPENDED_WAITS and not item.is_allowed
    return is_refused or entry.waits_for.cause == WaitCause.UNMANAGED_NAME
