"""Says why a Zone with `spec.activePassive` is not Programmed. Pure."""

from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.active_passive import Role
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.engine.zone.model.active_passive_roles import FIRST_TURN, ActiveLedger, StoredRole
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import Observation, ObservedActiveRecord
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import is_paused_by_owner, is_shared, pause_message
from libdnsapi.engine.zone.plan.active_passive.roles import find_wanted_turn
from libdnsapi.engine.zone.plan.zone.assembly import zone_unprogrammed

_ACTIVATE = "Run `kubectl dns activate` in the cluster that should publish."
_REPLACED = (
    "This cluster does not make itself active, because another one has replaced it. Apply this Zone in that cluster. "
    "To publish it from here instead, run `kubectl dns activate` here."
)


def report_role_problem(snapshot: ZoneSnapshot, observation: Observation) -> ConditionValue | None:
    """Return Programmed=False if the record cannot be written, or does not show a cluster that publishes."""
    record = observation.active_record
    role = snapshot.role
    name = snapshot.active_record_name
    if record.failure is not None:
        error = record.failure.error
        details = "".join(f": {refusal.message}" for refusal in error.refusals[:1])
        message = f"The TXT record {name}, which names the active cluster, cannot be written: {failure_message(error)}"
        return zone_unprogrammed(snapshot, consequence_of(error).reason, message + details)
    if role is None:
        return None

    takes_over = find_wanted_turn(snapshot, role) > FIRST_TURN
    if takes_over and is_shared(snapshot, observation.zone) and not snapshot.allows_adoption:
        message = f'The zone is shared, so an activation needs the annotation {ALLOW_ADOPTION_ANNOTATION}: "true".'
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CONFLICT, message)
    if not (role.is_unclear or _lacks_publisher(snapshot, role)):
        return None

    if record.is_awaited:
        message = f"Changes wait until the provider shows the new TXT record {name}."
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
    if role.awaits_own_turn and snapshot.group_zones.unread is not None:
        message = (
            f"This cluster becomes active once Zone {snapshot.group_zones.unread} has read its role again. "
            "If this lasts, see that Zone's status."
        )
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
    if role.is_unclear and not record.found:
        message = pause_message(snapshot, f"the TXT record {name} is not created")
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
    if snapshot.activates_itself and snapshot.is_cluster_replaced and not role.is_unclear:
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CONFLICT, _REPLACED)
    message = _describe_record(name, record, role, is_automatic=snapshot.activates_itself)
    return zone_unprogrammed(snapshot, Reason.PROVIDER_CONFLICT, message)


def _lacks_publisher(snapshot: ZoneSnapshot, role: StoredRole) -> bool:
    """Return True if no cluster is known to publish a Zone that should be published."""
    if is_paused_by_owner(snapshot) or snapshot.zone_deleting:
        return False  # a preview needs no publisher, and a pause or a restore has its own alert
    return role.role is Role.PASSIVE and not role.active


def _describe_record(name: str, record: ObservedActiveRecord, role: StoredRole, *, is_automatic: bool) -> str:
    """Return what is wrong with the record, and the next step."""
    named = ActiveLedger.parse(record.found or ())
    nobody = "No cluster is known to publish this Zone"
    if not record.found:
        return (
            f"{nobody}: the TXT record {name} does not exist. {_ACTIVATE} "
            "If a cluster without spec.activePassive publishes the same names, add the field there instead."
        )
    if named is not None and named.turn < role.turn:
        return (
            f"Nothing is written here: the TXT record {name} went back from turn {role.turn} to turn {named.turn}, "
            f"and names cluster {named.title}. Run `kubectl dns activate` here. Then you can activate any cluster."
        )
    if named is not None and not role.is_unclear and is_automatic:
        return (
            f"{nobody}: the TXT record {name} belongs to another cluster of this name, and this one did not take over "
            f"at its start. It may have got its name or the field later, or have a passive Zone. {_ACTIVATE}"
        )
    if named is not None and not role.is_unclear:
        return (
            f"{nobody}: the TXT record {name} has this cluster's name, but belongs to another ledger, such as that of "
            f"a deleted Zone. {_ACTIVATE} If two clusters have this name, change global.clusterName in one."
        )
    return f"Nothing is written: the TXT record {name} has several values, or one that is unknown. {_ACTIVATE}"
