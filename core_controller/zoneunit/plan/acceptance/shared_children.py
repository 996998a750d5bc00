"""Whether other clusters still use the zone of a deleted child Zone. If they do, its delegation stays.

Only the provider's controller can know. A deletion gives the Zone a new generation, for which that controller looks
again.
"""

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.names import ZONEUNIT_FINALIZER


def is_shared(child: Zone, unit: ZoneUnit | None) -> bool | None:
    """Return whether other clusters still use a deleted child Zone's zone, or None until the provider reports it."""
    if unit is None or unit.status.zone is None:
        return False
    is_served = any(name != ZONEUNIT_FINALIZER for name in unit.metadata.finalizers) and not unit.metadata.deleting
    return None if is_served and _is_behind(child, unit) else bool(unit.status.zone.shared)


def _is_behind(child: Zone, unit: ZoneUnit) -> bool:
    """Return True if the provider has yet to report on a child Zone's latest version.

    It never reports on a refused Zone, because that Zone's ledger is not updated.
    """
    if unit.spec.zone.observed_generation == child.metadata.generation:
        return unit.status.observed_generation != unit.metadata.generation
    accepted = find_condition(child.status.conditions, ConditionType.ACCEPTED)
    return accepted is not None and accepted.is_true
