"""Finds out what the other Zones, also deleted ones, say about this cluster's role."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.active_passive import Role
from libdnsapi.engine.zone.gather.stores import (
    BY_GROUP,
    BY_OWN_TURN,
    BY_REPLACEMENT,
    BY_ROLE,
    WHOLE_CLUSTER,
    Stores,
    list_asked_publishers,
    may_publish,
    name_group,
    name_role,
)
from libdnsapi.engine.zone.model.active_passive_replacement import list_binding_annotations
from libdnsapi.engine.zone.model.active_passive_roles import GroupZones, StoredRole
from libdnsapi.engine.zone.model.ledger import unit_state
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.runtime.store import Store

LONGEST_WAIT_OUTSIDE_GROUP = timedelta(minutes=2)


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


def is_cluster_replaced(stores: Stores, unit: ZoneUnit) -> bool:
    """Return True if a Zone that speaks for this one was replaced, and nobody has activated this cluster since."""
    if not name_group(unit):
        return False
    annotations = list_binding_annotations(unit)
    # An activation of one Zone removes the annotation for a moment, although another may still be replaced.
    if any(stores.units.by_index(BY_REPLACEMENT, annotation) for annotation in annotations):
        return True
    for provider in filter(None, map(stores.providers.fitting, stores.providers.keys())):
        if any(annotation in provider.metadata.annotations for annotation in annotations):
            return True
    return False


def find_group_zones(units: Store[ZoneUnit], unit: ZoneUnit, state: UnitState, now: datetime) -> GroupZones:
    """Return what the other Zones ask of a ledger, and what they say to one that waits for its own turn."""
    group = name_group(unit)
    role = state.find_role(unit.metadata.uid)
    if not group or role is None:
        return GroupZones()
    publishers = list_asked_publishers(units)
    asking = units.by_index(BY_OWN_TURN, WHOLE_CLUSTER if unit.key in publishers else group)
    waiting = filter(None, map(_read_role, _list_others(units, asking, unit)))
    asked_at = max((other.since for other in waiting), default=None)

    if role.awaits_own_turn:
        asked = set(units.by_index(BY_GROUP, group))
        # A broken Zone outside the group must not stop a rebuild.
        if now < role.since + LONGEST_WAIT_OUTSIDE_GROUP:
            asked.update(publishers)
        answers = _collect_answers(_list_others(units, asked, unit), role.since)
        is_asked = asked_at is not None and asked_at > role.since
        return answers._replace(asked_at=asked_at) if is_asked else answers
    return GroupZones(asked_at=asked_at)


def _list_others(units: Store[ZoneUnit], keys: Iterable[ObjectKey], unit: ZoneUnit) -> list[ZoneUnit]:
    others = sorted(key for key in keys if key != unit.key)
    return list(filter(None, map(units.get, others)))


def _read_role(unit: ZoneUnit) -> StoredRole | None:
    return unit_state(unit).find_role(unit.metadata.uid)


def _collect_answers(others: list[ZoneUnit], asked_at: datetime) -> GroupZones:
    unread = None
    for other in others:
        state = unit_state(other)
        role = state.find_role(other.metadata.uid)
        if role is not None and role.role is Role.PASSIVE and not role.awaits_own_turn:
            return GroupZones(has_passive=True)
        # An older Zone that still waits may have written its turn, and been replaced before it could read that.
        may_have_written = role is not None and role.awaits_own_turn and role.since < asked_at
        must_answer = may_publish(other) or may_have_written
        if unread is None and must_answer and not _has_answered(state, role, asked_at):
            unread = other.spec.zone.ref.key
    return GroupZones(unread=unread)


def _has_answered(state: UnitState, role: StoredRole | None, asked_at: datetime) -> bool:
    """Return True if a ledger has read its record since the question, and was not replaced."""
    if role is None or role.is_unclear:
        return False
    return state.role_read_for is not None and state.role_read_for >= asked_at
