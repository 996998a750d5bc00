"""Finds out what the other Zones of a namespace and group say about this cluster's role."""

from datetime import datetime

from libdnsapi.api._active_passive import Role
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.engine._zone.gather.stores import BY_GROUP, BY_OWN_TURN, BY_ROLE, name_group, name_role
from libdnsapi.engine._zone.model.active_passive import GroupZones, StoredRole, hash_ledger
from libdnsapi.engine._zone.model.ledger import unit_state
from libdnsapi.engine._zone.model.state import UnitState
from libdnsapi.runtime.store import Store


def find_cluster_role(units: Store[ZoneUnit], unit: ZoneUnit, state: UnitState) -> Role | None:
    """Return the role on which the other Zones agree, if this one has none yet."""
    group = name_group(unit)
    own = state.find_role(unit.metadata.uid)
    if not group or (own is not None and own.role is not Role.UNKNOWN):
        return None
    roles = []
    for role in Role:
        keys = units.by_index(BY_ROLE, name_role(group, role))
        if any(key != unit.key for key in keys):
            roles.append(role)
    return roles[0] if len(roles) == 1 else None


def find_group_zones(units: Store[ZoneUnit], unit: ZoneUnit, state: UnitState) -> GroupZones:
    """Return what the other Zones ask of an active ledger, or what they say to one that waits for its own turn."""
    group = name_group(unit)
    role = state.find_role(unit.metadata.uid)
    if not group or role is None:
        return GroupZones()
    if role.awaits_own_turn:
        return _collect_answers(_list_others(units, BY_GROUP, unit), role.since)

    waiting = filter(None, map(_read_role, _list_others(units, BY_OWN_TURN, unit)))
    return GroupZones(asked_at=max((other.since for other in waiting), default=None))


def _list_others(units: Store[ZoneUnit], index: str, unit: ZoneUnit) -> list[ZoneUnit]:
    keys = sorted(key for key in units.by_index(index, name_group(unit)) if key != unit.key)
    return list(filter(None, map(units.get, keys)))


def _read_role(unit: ZoneUnit) -> StoredRole | None:
    return unit_state(unit).find_role(unit.metadata.uid)


def _collect_answers(others: list[ZoneUnit], asked_at: datetime) -> GroupZones:
    unread = None
    for other in others:
        state = unit_state(other)
        role = state.find_role(other.metadata.uid)
        if role is not None and role.role is Role.PASSIVE and not role.awaits_own_turn:
            return GroupZones(has_passive=True)
        if unread is None and _owes_read(other, state, asked_at):
            unread = other.spec.zone.ref.key
    return GroupZones(unread=unread)


def _owes_read(unit: ZoneUnit, state: UnitState, asked_at: datetime) -> bool:
    """Return True if a ledger may have published its zone, and may not know yet that another one does so now."""
    role = state.find_role(unit.metadata.uid)
    if role is None:
        # It has got the field late, or comes from a backup.
        return bool(state.zone_id) and state.new_ledger != hash_ledger(unit.metadata.uid)
    if role.role is not Role.ACTIVE:
        return False
    return role.is_unclear or state.role_read_for is None or state.role_read_for < asked_at
