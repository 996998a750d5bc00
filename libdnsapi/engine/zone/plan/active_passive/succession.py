"""Decides when a ledger becomes active without a person, with `activation: Automatic`. Pure.

It gets one chance, at its first read of the record that names the active ledger. It then stores the turn that it may
take (`own_turn`), and is passive until it has written that turn. Any doubt meanwhile ends the chance for good.
"""

from collections.abc import Sequence

from libdnsapi.api.names import RESTORED_ANNOTATION
from libdnsapi.api.status.active_passive import Role
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.active_passive_roles import FIRST_TURN, ActiveLedger, StoredRole, hash_ledger
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState


def note_new_ledger(snapshot: ZoneSnapshot) -> UnitState:
    """Return the state that says whether the Zone has had `Automatic` since a controller first saw it.

    A cluster that returns may get the field from Git at that moment. It must not count as the rebuilt one.
    """
    state = snapshot.state
    new_ledger = ""
    if snapshot.activates_itself and state.role is None:
        ledger = hash_ledger(snapshot.unit.metadata.uid)
        is_first_sight = snapshot.unit.status.zone is None and state == UnitState()
        if is_first_sight or state.new_ledger == ledger:
            new_ledger = ledger
    return state if new_ledger == state.new_ledger else state.model_copy(update={"new_ledger": new_ledger})


def find_own_turn(snapshot: ZoneSnapshot, found: Sequence[RecordSet]) -> int:
    """Return the turn that a new ledger would take after its first read, or 0. `update_own_turn` says if it may."""
    if not note_new_ledger(snapshot).new_ledger:
        return 0
    if not found:
        return FIRST_TURN

    named = ActiveLedger.parse(found)
    return named.turn + 1 if named else 0


def update_own_turn(snapshot: ZoneSnapshot, role: StoredRole, found: Sequence[RecordSet]) -> StoredRole:
    """Return the role without its own turn, unless that still holds."""
    if not role.own_turn or _keeps_own_turn(snapshot, role, found):
        return role
    return role.model_copy(update={"own_turn": 0})


def _keeps_own_turn(snapshot: ZoneSnapshot, role: StoredRole, found: Sequence[RecordSet]) -> bool:
    # With Manual the pages go. Any that appear later may be a RecordSet's.
    if not snapshot.activates_itself:
        return False
    if role.role is Role.ACTIVE:
        return role.turn == role.own_turn

    # The record has changed since the first read: another ledger was faster, or it is unclear which one is active.
    if role.own_turn != role.turn + 1 or role.is_unclear:
        return False
    if role.own_turn > FIRST_TURN and not _has_own_name(snapshot, found):
        return False
    # A person activates this ledger, and may have said no to some records.
    if role.activation_token in snapshot.confirmed_adoptions:
        return False
    # A restore may be a drill.
    if _is_from_backup(snapshot):
        return False
    # A replaced cluster may still follow Git, so its Zones can be as new as those of a rebuilt one.
    if snapshot.is_cluster_replaced:
        return False
    # This is a spare, or a cluster that has returned and got a new Zone from Git.
    return not snapshot.group_zones.has_passive


def _has_own_name(snapshot: ZoneSnapshot, found: Sequence[RecordSet]) -> bool:
    named = ActiveLedger.parse(found)
    # If the record was deleted since the first read, nothing shows whether another ledger has taken the turn.
    if named is None:
        return False
    own_name = snapshot.settings.cluster_name
    # Clusters without a name would all take each other's place.
    return bool(own_name) and named.name == own_name


def _is_from_backup(snapshot: ZoneSnapshot) -> bool:
    if RESTORED_ANNOTATION in snapshot.unit.metadata.annotations:
        return True
    # A backup tool may restore a ZoneUnit that looks new, because all its items are in slices.
    return bool(snapshot.foreign) or any(item.restored for item in snapshot.unsettled_items.values())


def may_take_own_turn(snapshot: ZoneSnapshot, role: StoredRole) -> bool:
    """Return True if the ledger may make itself active now.

    The stored roles of a cluster that returns still say Active. So its other Zones must read their records first.
    """
    return role.awaits_own_turn and snapshot.group_zones.unread is None


def answer_new_zones(snapshot: ZoneSnapshot, state: UnitState) -> UnitState:
    """Return the state that tells the group's new Zones that this one was not replaced. Its record was just read."""
    role = snapshot.role
    asked_at = snapshot.role_asked_at
    if role is None or asked_at == state.role_read_for:
        return state
    if not (snapshot.is_active or role.awaits_own_turn):
        return state
    return state.model_copy(update={"role_read_for": asked_at})
