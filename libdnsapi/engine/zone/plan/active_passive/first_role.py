"""Decides which ledger becomes active without an activation, while the zone has no record that names one. Pure."""

from libdnsapi.api.names import RESTORED_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.active_passive import Role
from libdnsapi.engine.zone.model.active_passive_items import is_per_cluster, may_own
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import previewed


def may_create_record(snapshot: ZoneSnapshot, role: StoredRole) -> bool:
    """Return True if this ledger has published the zone so far, or its Zone is new in the active cluster."""
    unit = snapshot.unit
    state = snapshot.state
    if _is_copy(snapshot):
        return False

    # Conflicts are from the time before the field. They may be the records of a cluster that publishes this zone.
    may_have_publisher = any(map(_is_in_conflict, _list_common_items(snapshot, role)))

    if snapshot.cluster_role is Role.ACTIVE and not (may_have_publisher or previewed(snapshot)):
        return True
    if snapshot.cluster_role is Role.PASSIVE and may_have_publisher:
        return False  # the spare has its records only because a commit reached it first
    if state.zone_token.startswith(unit.metadata.uid):
        return True  # this ledger has created the zone
    return has_published(snapshot, role)


def must_follow_other_cluster(snapshot: ZoneSnapshot) -> bool:
    """Return True if a Zone that gets the field begins as passive, because it has seen another cluster's record."""
    other = snapshot.state.other_active
    if other is None:
        return False
    # A group of its own is for a cluster with other names. With conflicts, the group is more likely mistyped.
    return other.group == snapshot.group or any(map(_is_in_conflict, snapshot.items.values()))


def has_published(snapshot: ZoneSnapshot, role: StoredRole) -> bool:
    """Return True if this ledger owns a record that only an active cluster would write."""
    changing = snapshot.state.changing
    return not _is_copy(snapshot) and any(may_own(item, changing) for item in _list_common_items(snapshot, role))


def _is_copy(snapshot: ZoneSnapshot) -> bool:
    """Return True for a ledger from a backup. It only seems to have published the zone."""
    has_role_of_other_uid = snapshot.state.role is not None and snapshot.role is None
    return RESTORED_ANNOTATION in snapshot.unit.metadata.annotations or has_role_of_other_uid


def _list_common_items(snapshot: ZoneSnapshot, role: StoredRole) -> list[Item]:
    """Return the items without ACME tokens and `ownNames`. A passive cluster owns those too."""
    domain = snapshot.unit.spec.zone.domain_name
    return [item for item in snapshot.items.values() if not is_per_cluster(item, role, domain)]


def _is_in_conflict(item: Item) -> bool:
    programmed = item.facts.programmed
    return programmed is not None and programmed.reason == Reason.PROVIDER_CONFLICT
