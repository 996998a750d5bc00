"""Decides whether a ledger is active or passive, and when it writes the record that says so. Pure.

A round that changes the role or the record does nothing else. So every other plan follows a role that is stored.
"""

from dataclasses import replace

from libdnsapi.api._active_passive import ACTIVE_RECORD_PREFIX, Role
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, RESTORED_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model.actions import ChangeActiveRecord, Notice, Plan, ZoneOutcome
from libdnsapi.engine._zone.model.active_passive import SECOND_COMPARISON, ActiveLedger, StoredRole, hash_ledger
from libdnsapi.engine._zone.model.active_passive_items import is_per_cluster, may_own
from libdnsapi.engine._zone.model.items import ConditionValue
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.work import ZoneWork, is_paused_by_owner, is_shared, pause_message, zone_notice
from libdnsapi.engine._zone.plan.zone import unmanaged
from libdnsapi.engine._zone.plan.zone.acceptance import Acceptance, Extent
from libdnsapi.engine._zone.plan.zone.assembly import assemble, zone_fact, zone_failed, zone_unprogrammed
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.failures import consequence, failure_message

TTL = 60
Found = tuple[RecordSet, ...]


def plan_role(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, *, ends: bool = False
) -> Plan | None:
    """Return the plan of a round that must settle the role first, or None. `ends`: no other record is written again."""
    if not snapshot.active_record_name:
        work.state = work.state.model_copy(update={"role": None}) if work.state.role else work.state
        return None
    if (found := observation.active_record.found) is not None:
        may_activate = acceptance.service is Extent.FULL and not snapshot.zone_deleting
        role, wanted = _decide(snapshot, observation, found, may_activate=may_activate, ends=ends)
        if role != snapshot.role:
            work.state = work.state.model_copy(update={"role": role})
            work.notices.extend(_tell_of_role(snapshot, role))
        elif wanted != found and can_write_record(snapshot, observation):
            work.actions.append(ChangeActiveRecord(found, wanted))
        else:
            return None
    failure = observation.reading
    work.items.update(unmanaged.unread(snapshot, failure))
    outcome = ZoneOutcome(zone_fact(snapshot, acceptance.accepted), zone_failed(snapshot, failure) if failure else None)
    # A reconcile request counts as answered only once the items have their results.
    plan = assemble(snapshot, replace(observation, request=None), outcome, work, again=found is not None)
    return replace(plan, settles_role=True)


def _decide(
    snapshot: ZoneSnapshot, observation: Observation, found: Found, *, may_activate: bool, ends: bool
) -> tuple[StoredRole | None, Found]:
    """Return the role to store, and what the record should be."""
    old = _follow_spec(snapshot, found)
    role = _read_role(snapshot, old, found)
    role = role.model_copy(update={"changes": old.changes + (role.active != old.active)})
    if (role.role, role.turn) != (old.role, old.turn):
        role = role.model_copy(update={"since": snapshot.now})
    if (spec := snapshot.unit.spec.zone.active_passive) is None or spec.group != role.group:
        # After a switch the record stays, or a cluster that has missed the switch would write it again.
        if spec is None and found and role.effective is Role.ACTIVE and role.turn == 1:
            return role, ()
        after = None if spec is None else role.model_copy(update={"group": ""})
        return after if role.role is old.role and _has_let_go(snapshot) else role, found
    if not found and role.role is not Role.PASSIVE:
        if ends:
            return role, found
        is_unclear = old.is_unclear or not can_write_record(snapshot, observation)
        return role.model_copy(update={"is_unclear": is_unclear}), _build_record(snapshot, role, role.turn or 1)
    is_allowed = may_activate and (snapshot.allows_adoption or not is_shared(snapshot, observation.zone))
    if is_allowed and role.activation_token in snapshot.confirmed_adoptions and role.effective is not Role.ACTIVE:
        return role, _build_record(snapshot, role, role.turn + 1) if _has_let_go(snapshot) else found
    repairs = _is_outdated(found, role) and snapshot.now >= role.since + SECOND_COMPARISON
    return role, _build_record(snapshot, role, role.turn) if repairs else found


def _follow_spec(snapshot: ZoneSnapshot, found: Found) -> StoredRole:
    """Return the stored role with today's spec. A new group begins with the role and the turn of the old one."""
    spec, role = snapshot.unit.spec.zone.active_passive, snapshot.role
    if role is None or role.group != snapshot.group:
        changing, name = snapshot.state.changing, snapshot.active_record_name
        written = [item.digest for item in snapshot.items.values() if item.name == name and may_own(item, changing)]
        role = StoredRole(
            ledger=hash_ledger(snapshot.unit.metadata.uid),
            group=snapshot.group,
            role=role.role if role else Role.UNKNOWN,
            turn=role.turn if role else 0,
            since=snapshot.now,
            distrusted=(*written, *map(snapshot.dialect.digest, found)) if written else (),
        )
    return role if spec is None else role.model_copy(update={"own_names": spec.own_names or ""})


def _read_role(snapshot: ZoneSnapshot, old: StoredRole, found: Found) -> StoredRole:
    """Return the role that follows from the record."""
    if not found:
        stays = old.role is not Role.UNKNOWN or _may_create_record(snapshot, old)
        return old.model_copy(update={"role": old.role if stays else Role.PASSIVE, "active": "", "is_unclear": False})
    named = ActiveLedger.parse(found)
    if named is None or snapshot.dialect.digest(found[0]) in old.distrusted or _is_outdated(found, old):
        return old.model_copy(update={"is_unclear": True, "active": ""})
    role, active, predecessor = Role.ACTIVE, named.name or named.ledger, old.predecessor
    if named.ledger != old.ledger:
        role, predecessor = Role.PASSIVE, named.ledger
    elif old.role is Role.PASSIVE and (named.turn < old.turn or not _has_let_go(snapshot)):
        role, active = Role.PASSIVE, ""  # an old read, or an old copy of the zone, activates nobody
    news = {"role": role, "turn": max(old.turn, named.turn), "active": active, "predecessor": predecessor}
    return old.model_copy(update={**news, "is_unclear": False})


def _is_outdated(found: Found, role: StoredRole) -> bool:
    """Return True if the record shows a turn that this ledger has ended.

    The read lags, the zone was restored, or a cluster that has missed the switch has replaced a deleted record. A low
    turn of any other ledger counts: a new cluster begins with 1 if it finds no record.
    """
    named = ActiveLedger.parse(found)
    return (
        role.role is Role.ACTIVE and named is not None and named.ledger == role.predecessor and named.turn < role.turn
    )


def _may_create_record(snapshot: ZoneSnapshot, role: StoredRole) -> bool:
    """Return True if this ledger has published the zone so far. A copy from a backup only seems to have."""
    unit, state = snapshot.unit, snapshot.state
    if RESTORED_ANNOTATION in unit.metadata.annotations or (state.role is not None and snapshot.role is None):
        return False
    domain, changing = unit.spec.zone.domain_name, state.changing
    common = (item for item in snapshot.items.values() if not is_per_cluster(item, role, domain))
    return state.zone_token.startswith(unit.metadata.uid) or any(may_own(item, changing) for item in common)


def _has_let_go(snapshot: ZoneSnapshot) -> bool:
    """Return False while a passive item has proofs from an earlier turn. With them it would need no confirmation."""
    changing = snapshot.state.changing
    return not (snapshot.foreign or any(item.passive and may_own(item, changing) for item in snapshot.items.values()))


def can_write_record(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True unless a pause, a failure or an earlier write makes a change of the record wait."""
    record = observation.active_record
    return not (is_paused_by_owner(snapshot) or record.failure or record.is_awaited)


def _build_record(snapshot: ZoneSnapshot, role: StoredRole, turn: int) -> Found:
    value = ActiveLedger(role.ledger, turn, snapshot.settings.cluster_name).value
    owner = {"recordSetNamespace": snapshot.zone_key.namespace, "recordSetName": snapshot.zone_key.name}
    content = {"name": ACTIVE_RECORD_PREFIX + role.group, "type": "TXT", "ttl": TTL, "txt": {"values": [value]}}
    item = RecordSetItem.model_validate(owner | content)
    return (snapshot.dialect.desired(item, snapshot.unit.spec.zone.domain_name),)


def _tell_of_role(snapshot: ZoneSnapshot, role: StoredRole | None) -> list[Notice]:
    if role is None or role.role in (Role.UNKNOWN, snapshot.role and snapshot.role.role):
        return []
    note = f"This cluster is {role.role.lower()} in turn {role.turn}. The active cluster: {role.active or 'none'}."
    return [zone_notice(snapshot, "RoleChanged", note, "Activate")]


def report_role_problem(snapshot: ZoneSnapshot, observation: Observation) -> ConditionValue | None:
    """Return Programmed=False if the record cannot be written, or does not show who is active."""
    record, name = observation.active_record, snapshot.active_record_name
    if record.failure is not None:
        error = record.failure.error
        details = "".join(f": {refusal.message}" for refusal in error.refusals[:1])
        message = f"The TXT record {name}, which names the active cluster, cannot be written: {failure_message(error)}"
        return zone_unprogrammed(snapshot, consequence(error).reason, message + details)
    is_asked = snapshot.role is not None and snapshot.role.activation_token in snapshot.confirmed_adoptions
    if is_asked and is_shared(snapshot, observation.zone) and not snapshot.allows_adoption:
        message = f'The zone is shared, so an activation needs the annotation {ALLOW_ADOPTION_ANNOTATION}: "true".'
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CONFLICT, message)
    if snapshot.role is None or not snapshot.role.is_unclear:
        return None
    if record.is_awaited:
        message = f"Changes wait until the provider shows the new TXT record {name}."
    elif not record.found:
        message = pause_message(snapshot, f"the TXT record {name} is not created")
    else:
        message = (
            f"Nothing is written: the TXT record {name} has several values, or one that is unknown or outdated. "
            "Run `kubectl dns activate` in the cluster that should publish."
        )
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CONFLICT, message)
    return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
