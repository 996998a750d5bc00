"""Names the records of earlier groups that keep a zone from being deleted. Pure.

They are never deleted here: one may stop a cluster that returns late, or belong to a group that still runs. No list of
unmanaged records has them, so only the Zone's message can tell its owner.
"""

from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.active_passive import is_active_record
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.failures import failure_message
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.zone.assembly import zone_unprogrammed

_SHOWN = 3


def report_leftovers(snapshot: ZoneSnapshot, observation: Observation) -> ConditionValue | None:
    """Return Programmed=False if the provider refuses to delete a zone that has such records."""
    refusal = observation.writing
    if refusal is None or refusal.error.failure is not Failure.ZONE_NOT_EMPTY:
        return None
    names = _list_leftovers(snapshot, observation)
    if not names:
        return None
    message = (
        f"{failure_message(refusal.error)}. Left over from spec.activePassive: TXT {', '.join(names[:_SHOWN])}. "
        "Such a record stops a cluster that returns late, so delete it only when no other cluster has this Zone."
    )
    return zone_unprogrammed(snapshot, Reason.PROVIDER_CONFLICT, message)


def _list_leftovers(snapshot: ZoneSnapshot, observation: Observation) -> list[str]:
    domain = snapshot.unit.spec.zone.domain_name
    names = []
    for name, record_sets in (observation.records or {}).items():
        if name in observation.stale_names:
            continue  # we may just have deleted it
        if any(is_active_record(name, found.key.type, domain) for found in record_sets):
            names.append(name)
    return sorted(names)
