"""Decides which new RecordSets are created with core's finalizer, which saves core a write before it can publish them.

Everybody reads the finalizer as "this may have a record", and after a restore as "this is from the backup". So it is
only for the plain names of a bulk, where core is about to add it anyway. Core removes it from one that it refuses.
"""

from libdnsapi.acme.caches import PolicyCaches
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.rules.access.policy import zone_refusal
from libdnsapi.rules.access.quotas import select_quotas
from libdnsapi.runtime.store import Store
from libdnsapi.sources.records.recordsets import DesiredRecordSet

BY_OWNER_NAME = "owner-name"
"""All RecordSets by Zone and name, whoever wrote them."""
REFUSED_BY_NAMESPACE = "refused-in"


def expects_admission(policies: PolicyCaches, record_sets: Store[RecordSet], desired: DesiredRecordSet) -> bool:
    """Return True if the caches show no cause for which core could refuse a new RecordSet, or make it wait."""
    namespace, name = desired.key.namespace, str(desired.spec["name"])
    zone, home = policies.zones.fitting(desired.zone), policies.namespaces.fitting(ObjectKey("", namespace))
    if zone is None or home is None or not _is_ordinary(zone):
        return False
    labels = home.metadata.labels
    return not (
        "adoption" in desired.spec
        or desired.set_key.identifier
        or record_sets.count(BY_OWNER_NAME, f"{zone.key}/{name}")
        or record_sets.count(REFUSED_BY_NAMESPACE, namespace)
        or select_quotas(zone.spec.quotas, zone.key.namespace, namespace, labels)
        or zone_refusal(zone, namespace, labels, name, desired.type)
    )


def _is_ordinary(zone: Zone) -> bool:
    """Return True if a Zone works, and its status shows no items that wait for their RecordSets."""
    status = zone.status
    programmed = find_condition(status.conditions, ConditionType.PROGRAMMED)
    is_restored = any(warning.reason == WarningReason.RESTORE_UNFINISHED for warning in status.warnings or ())
    is_ending = zone.metadata.deleting or status.waiting_deletions or status.held_deletions
    return programmed is not None and programmed.is_true and not is_restored and not is_ending
