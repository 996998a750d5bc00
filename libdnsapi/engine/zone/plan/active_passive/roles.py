"""Decides whether a ledger is active or passive, and when it writes the record that says so. Pure.

A round that changes the role or the record does nothing else. So every other plan follows a role that is stored.
"""

from dataclasses import replace
from datetime import datetime

from libdnsapi.api.status.active_passive import ACTIVE_RECORD_PREFIX, Role
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.actions import ChangeActiveRecord, Notice, Plan, ZoneOutcome
from libdnsapi.engine.zone.model.active_passive_items import may_own
from libdnsapi.engine.zone.model.active_passive_roles import (
    FIRST_TURN,
    SECOND_COMPARISON,
    ActiveLedger,
    StoredRole,
    hash_ledger,
)
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.work import ZoneWork, build_text_record, is_paused_by_owner, is_shared, zone_notice
from libdnsapi.engine.zone.plan.active_passive.first_role import (
    has_published,
    may_create_record,
    must_follow_other_cluster,
)
from libdnsapi.engine.zone.plan.active_passive.receipts import has_removable_pages
from libdnsapi.engine.zone.plan.active_passive.succession import (
    answer_new_zones,
    find_own_turn,
    may_take_own_turn,
    update_own_turn,
)
from libdnsapi.engine.zone.plan.zone import unmanaged
from libdnsapi.engine.zone.plan.zone.acceptance import Acceptance, Extent
from libdnsapi.engine.zone.plan.zone.active_passive_without_field import follow_active_records
from libdnsapi.engine.zone.plan.zone.assembly import assemble, zone_fact, zone_failed

Found = tuple[RecordSet, ...]


def plan_role(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, *, ends: bool = False
) -> Plan | None:
    """Return the plan of a round that must settle the role first, or None. `ends`: no other record is written again."""
    if not snapshot.active_record_name:
        return _plan_without_field(snapshot, observation, acceptance, work)

    found = observation.active_record.found
    if found is not None:
        # A Zone that is refused or being deleted publishes nothing, so it must not stop the active cluster.
        may_activate = acceptance.service is Extent.FULL and not snapshot.zone_deleting
        role, wanted = _decide_role(snapshot, observation, found, may_activate=may_activate, ends=ends)
        if role != snapshot.role:
            work.state = _store_role(work.state, snapshot.role, role)
            work.notices.extend(_tell_of_role(snapshot, role))
        elif wanted != found and can_write_record(snapshot, observation):
            work.actions.append(ChangeActiveRecord(found, wanted))
        else:
            if found or (role is not None and role.awaits_own_turn):
                work.state = answer_new_zones(snapshot, work.state)
            return None

    # The record is not read yet, or the role or the record changes.
    return _settle_first(snapshot, observation, acceptance, work, again=found is not None)


def _plan_without_field(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork
) -> Plan | None:
    """Store first whether the zone's records name another cluster as active, if that is news."""
    if work.state.role:
        work.state = work.state.model_copy(update={"role": None})
    work.state = follow_active_records(snapshot, observation, work.state)
    if work.state.other_active == snapshot.state.other_active:
        return None
    return _settle_first(snapshot, observation, acceptance, work, again=True)


def _store_role(state: UnitState, old: StoredRole | None, role: StoredRole | None) -> UnitState:
    """Return the state with a new role. The spare must still be known as such if a reverted commit comes back."""
    is_spare = old is not None and old.role is Role.PASSIVE and bool(old.predecessor)
    was_passive = role is None and is_spare
    return state.model_copy(update={"role": role, "was_passive": was_passive, "other_active": None, "new_ledger": ""})


def _settle_first(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, *, again: bool
) -> Plan:
    """Return a plan in which all items wait for the next round."""
    failure = observation.reading
    work.items.update(unmanaged.unread(snapshot, failure))
    outcome = ZoneOutcome(zone_fact(snapshot, acceptance.accepted), zone_failed(snapshot, failure) if failure else None)
    # A reconcile request counts as answered only once the items have their results.
    plan = assemble(snapshot, replace(observation, request=None), outcome, work, again=again)
    return replace(plan, settles_role=True)


def _decide_role(
    snapshot: ZoneSnapshot, observation: Observation, found: Found, *, may_activate: bool, ends: bool
) -> tuple[StoredRole | None, Found]:
    """Return the role to store, and what the record should be. To leave the record alone, that is `found`.

    A write of the record makes no ledger active. Only the next read does, so of two activations at once one wins.
    """
    old = _follow_spec(snapshot, found)
    role = _note_changes(old, _read_role(snapshot, old, found), snapshot.now)
    role = update_own_turn(snapshot, role, found)

    spec = snapshot.unit.spec.zone.active_passive
    if spec is None or spec.group != role.group:
        if has_removable_pages(snapshot, observation):
            return role, found  # afterwards, no ledger would delete them
        return _leave_group(snapshot, old, role, found)

    # A passive ledger creates no missing record, or deleting the record would undo a switch.
    if not found and role.role is not Role.PASSIVE:
        if ends:
            return role, found  # nothing is left that the record would protect
        # Without the record, a second cluster can become active too. So if it cannot be written, the zone is paused
        # until a read shows it.
        is_unclear = old.is_unclear or not can_write_record(snapshot, observation)
        return role.model_copy(update={"is_unclear": is_unclear}), _build_record(
            snapshot, role, role.turn or FIRST_TURN
        )

    if may_activate and (turn := _find_activation(snapshot, observation, role)):
        if not _has_let_go(snapshot):
            return role, found  # an old mark would take a record over that nobody has confirmed
        return role, _build_record(snapshot, role, turn)

    # Right after the switch, the read may only lag.
    if _must_correct(snapshot, found, role) and snapshot.now >= role.since + SECOND_COMPARISON:
        return role, _build_record(snapshot, role, role.turn)
    return role, found


def _note_changes(old: StoredRole, role: StoredRole, now: datetime) -> StoredRole:
    """Count and date what has changed. Both go into the activation's token, so a change voids an old confirmation."""
    changes = old.changes
    if role.active != old.active:
        changes += 1
    role = role.model_copy(update={"changes": changes})
    if role.role != old.role or role.turn != old.turn:
        role = role.model_copy(update={"since": now})
    return role


def _leave_group(
    snapshot: ZoneSnapshot, old: StoredRole, role: StoredRole, found: Found
) -> tuple[StoredRole | None, Found]:
    """Return the role and the record after `spec.activePassive` was removed, or got another group."""
    is_field_removed = snapshot.unit.spec.zone.active_passive is None
    # After an activation the record stays. It stops a cluster that has missed the switch, with or without the field.
    is_active_without_switch = role.effective is Role.ACTIVE and role.turn == FIRST_TURN
    if is_field_removed and found and is_active_without_switch:
        return role, ()

    # A cluster may learn only now that it is passive. It must store that role and lose its marks before it leaves.
    # Otherwise it would overwrite the active cluster's records.
    if role.role is not old.role or not _has_let_go(snapshot):
        return role, found
    if is_field_removed:
        return None, found
    return role.model_copy(update={"group": ""}), found  # the next round reads the new group's record


def _find_activation(snapshot: ZoneSnapshot, observation: Observation, role: StoredRole) -> int:
    """Return the turn in which this ledger is to become active now, or 0."""
    turn = find_wanted_turn(snapshot, role)
    # An activation takes records over, and in a shared zone they may be a third cluster's.
    if turn > FIRST_TURN and not snapshot.allows_adoption and is_shared(snapshot, observation.zone):
        return 0
    return turn


def find_wanted_turn(snapshot: ZoneSnapshot, role: StoredRole) -> int:
    """Return the turn that the Zone's owner has confirmed for this ledger, or that it may take by itself, or 0."""
    if role.effective is Role.ACTIVE:
        return 0
    # The token changes with each activation, so an annotation that stays behind cannot take the names back.
    if role.activation_token in snapshot.confirmed_adoptions:
        return role.takeover_turn
    return role.own_turn if may_take_own_turn(snapshot, role) else 0


def _follow_spec(snapshot: ZoneSnapshot, found: Found) -> StoredRole:
    """Return the stored role with today's spec."""
    role = snapshot.role
    if role is None or role.group != snapshot.group:
        role = _join_group(snapshot, found)
    spec = snapshot.unit.spec.zone.active_passive
    if spec is None:
        return role
    return role.model_copy(update={"own_names": spec.own_names or ""})


def _join_group(snapshot: ZoneSnapshot, found: Found) -> StoredRole:
    """Return the role before the first read of a group's record. It continues that in the old group."""
    state = snapshot.state
    role = Role.UNKNOWN
    turn = 0
    own_turn = find_own_turn(snapshot, found)
    if snapshot.role is not None:
        role = snapshot.role.role
        # A group that has a record already counts its own turns.
        turn = 0 if ActiveLedger.parse(found) else snapshot.role.turn
    elif state.was_passive or must_follow_other_cluster(snapshot) or own_turn:
        role = Role.PASSIVE
    return StoredRole(
        ledger=hash_ledger(snapshot.unit.metadata.uid),
        group=snapshot.group,
        role=role,
        turn=turn,
        since=snapshot.now,
        distrusted=_list_distrusted(snapshot, found),
        own_turn=own_turn,
    )


def _list_distrusted(snapshot: ZoneSnapshot, found: Found) -> tuple[str, ...]:
    """Return the digests of what a RecordSet may have written at the record's name before the Zone had this group."""
    name = snapshot.active_record_name
    changing = snapshot.state.changing
    written = [item.digest for item in snapshot.items.values() if item.name == name and may_own(item, changing)]
    if not written:
        return snapshot.state.own_active_values
    return (*written, *map(snapshot.dialect.digest, found))


def _read_role(snapshot: ZoneSnapshot, old: StoredRole, found: Found) -> StoredRole:
    """Return the role that follows from the record."""
    if not found:
        # A deleted record changes no role. A ledger without a role must not claim a zone that another one publishes.
        role = old.role
        if role is Role.UNKNOWN and not may_create_record(snapshot, old):
            role = Role.PASSIVE
        return old.model_copy(update={"role": role, "active": "", "is_unclear": False})

    named = ActiveLedger.parse(found)
    if named is None:
        return _as_unclear(old)  # with several values or an unknown form, two clusters could both think they are active
    if snapshot.dialect.digest(found[0]) in old.distrusted:
        return _as_unclear(old)  # a team's RecordSet must not choose the active cluster
    if _is_outdated(found, old):
        return _as_unclear(old)  # if this ledger became passive, an old value would undo the switch

    own_name = snapshot.settings.cluster_name
    role = Role.ACTIVE
    active = own_name or old.ledger
    predecessor = old.predecessor
    is_replaced = False
    follows_successor = False
    if named.ledger != old.ledger:
        role = Role.PASSIVE
        predecessor = named.ledger
        # With this cluster's name, the record is about an earlier ledger of this Zone, which no longer publishes.
        # But if this ledger or its cluster was replaced, it is a second cluster of that name.
        is_replaced = _is_replaced(snapshot, old, named)
        has_own_name = bool(own_name) and named.name == own_name
        may_be_own_cluster = has_own_name and not is_replaced
        follows_successor = may_be_own_cluster and _is_of_successor(snapshot, old, named)
        active = "" if may_be_own_cluster and not follows_successor else named.title
    elif old.role is Role.PASSIVE and (named.turn < old.turn or not _has_let_go(snapshot)):
        # The record names this ledger. But an old read, or an old copy of the zone, activates nobody.
        # Nor does a ledger become active with marks of an earlier turn, which would need no confirmation.
        role = Role.PASSIVE
        active = ""
    turn = max(old.turn, named.turn)
    news = {"role": role, "turn": turn, "active": active, "predecessor": predecessor, "is_unclear": False}
    return old.model_copy(update=news | {"is_replaced": is_replaced, "follows_successor": follows_successor})


def _is_replaced(snapshot: ZoneSnapshot, old: StoredRole, other: ActiveLedger) -> bool:
    """Return True if the other ledger has taken this one's place. A spare never had that place."""
    if old.is_replaced or old.role is Role.ACTIVE:
        return True
    has_missed_its_turn = old.awaits_own_turn and FIRST_TURN < old.own_turn <= other.turn
    has_got_field_late = snapshot.role is None and has_published(snapshot, old)
    return has_missed_its_turn or has_got_field_late


def _is_of_successor(snapshot: ZoneSnapshot, old: StoredRole, other: ActiveLedger) -> bool:
    """Return True if the cluster was replaced when it found the other ledger in the record."""
    # The activation of another Zone ends the cluster's note, but changes nothing for this Zone.
    was_of_successor = old.follows_successor and old.predecessor == other.ledger
    return snapshot.is_cluster_replaced or was_of_successor


def _as_unclear(role: StoredRole) -> StoredRole:
    """Return a role that pauses the zone. The marks stay, so the active cluster goes on when the record is mended."""
    return role.model_copy(update={"is_unclear": True, "active": ""})


def _is_outdated(found: Found, role: StoredRole) -> bool:
    """Return True if the record gives another ledger a turn that has ended.

    The read lags, the zone was restored, or a cluster that has missed a switch has replaced a deleted record.
    """
    named = ActiveLedger.parse(found)
    if named is None or named.ledger == role.ledger or named.turn >= role.turn:
        return False
    # For a passive ledger, nothing changes with an earlier turn of the ledger that it knows to be active.
    return role.role is Role.ACTIVE or named.ledger != role.predecessor


def _must_correct(snapshot: ZoneSnapshot, found: Found, role: StoredRole) -> bool:
    """Return True if the active ledger writes its record again, without a new activation."""
    named = ActiveLedger.parse(found)
    if named is None or role.role is not Role.ACTIVE:
        return False
    if role.is_unclear:
        # Its predecessor must not undo the switch for good. Any other ledger may have been activated on purpose, so
        # a person decides.
        return named.ledger == role.predecessor and _is_outdated(found, role)
    # The other clusters tell people the name, and compare the turn with their own.
    return named != ActiveLedger(role.ledger, role.turn, snapshot.settings.cluster_name)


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
    return (build_text_record(snapshot, ACTIVE_RECORD_PREFIX + role.group, value),)


def _tell_of_role(snapshot: ZoneSnapshot, role: StoredRole | None) -> list[Notice]:
    if role is None or role.role is Role.UNKNOWN or role.awaits_own_turn:
        return []
    if snapshot.role is not None and snapshot.role.role is role.role and not snapshot.role.awaits_own_turn:
        return []
    note = f"This cluster is {role.role.lower()} in turn {role.turn}. The active cluster: {role.active or 'none'}."
    return [zone_notice(snapshot, "RoleChanged", note, "Activate")]
