"""The caches of the zone controller and their indexes."""

import sys
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from libdnsapi.api.deletions.delay import IMMEDIATE
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import Namespace, ObjectKey, PartialObject
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.source_metadata.names import PIPELINE_ANNOTATION, POLICY_ANNOTATION
from libdnsapi.api.status.active_passive import Role
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.zone.model.active_passive_replacement import name_own_annotation, speaks_for_cluster
from libdnsapi.engine.zone.model.active_passive_roles import hash_ledger
from libdnsapi.engine.zone.model.ledger import unit_state
from libdnsapi.runtime.indexer import Indexers
from libdnsapi.runtime.store import Store
from libdnsapi.runtime.summary_store import SummaryStore

BY_UNIT = "unit"
BY_CLASS = "class"
BY_PROVIDER_ZONE = "provider-zone"
BY_ANCESTOR = "ancestor"
BY_DOMAIN = "domain"
BY_NAMESPACE = "namespace"
BY_DELETING = "deleting"
BY_IDENTITY = "identity"
BY_GROUP = "group"
BY_ROLE = "role"
BY_OWN_TURN = "own-turn"
BY_REPLACEMENT = "replacement"
BY_PUBLISHER = "publisher"
_LONGEST_SOURCE = 350
"""The maximum cached length of a RecordSet's pipeline annotation, into which a tenant can write anything."""

DELETING = "true"
"""The value in the index BY_DELETING for every unit that is being deleted. Other units are not in that index."""
WHOLE_CLUSTER = "*"
"""The value in the indexes BY_OWN_TURN and BY_PUBLISHER that has the units of all namespaces and groups."""
MOST_ASKED = 3
"""How many Zones outside its group a new Zone asks. To ask all would make a rebuild's work grow with their square."""


def domains_above(unit: ZoneUnit) -> Iterable[str]:
    """Return all parent domains of a ZoneUnit's domain, as values for the index BY_ANCESTOR."""
    return tuple(ancestors(unit.spec.zone.domain_name))


def _zone_of(unit: ZoneUnit) -> Iterable[str]:
    state = (unit.status.provider.state if unit.status.provider else None) or {}
    zone_id = state.get("hostedZoneID")
    return (zone_id,) if isinstance(zone_id, str) and zone_id else ()


def name_group(unit: ZoneUnit) -> str:
    """Return a unit's namespace and the group of its `spec.activePassive`, or "" without that field."""
    spec = unit.spec.zone.active_passive
    return f"{unit.metadata.namespace}/{spec.group}" if spec is not None else ""


def name_role(group: str, role: Role) -> str:
    """Return a value of the index BY_ROLE. `group` is a value of the index BY_GROUP."""
    return f"{group}/{role}"


def index_role(unit: ZoneUnit) -> tuple[str, ...]:
    """Return the unit's value in the index BY_ROLE, unless its role says nothing about its cluster."""
    group = name_group(unit)
    role = unit_state(unit).find_role(unit.metadata.uid) if group else None
    if role is None:
        return ()
    if role.effective is Role.PASSIVE and not role.active:
        return ()  # as long as nobody publishes a Zone, it is passive in every cluster
    return (name_role(group, role.effective),)


def index_own_turn(unit: ZoneUnit) -> tuple[str, ...]:
    """Return the unit's namespace and group while it waits to make itself active."""
    group = name_group(unit)
    role = unit_state(unit).find_role(unit.metadata.uid) if group else None
    return (group, WHOLE_CLUSTER) if role is not None and role.awaits_own_turn else ()


def index_replacement(unit: ZoneUnit) -> tuple[str, ...]:
    """Return the annotation that stands for a unit, if it was replaced."""
    role = unit_state(unit).find_role(unit.metadata.uid) if name_group(unit) else None
    return (name_own_annotation(unit),) if role is not None and role.is_replaced else ()


def may_publish(unit: ZoneUnit) -> bool:
    """Return True if a ledger may have published its zone, and has not read yet that another one does so now."""
    state = unit_state(unit)
    role = state.find_role(unit.metadata.uid)
    if role is None:
        # It has got the field late, or comes from a backup.
        return bool(state.zone_id) and state.new_ledger != hash_ledger(unit.metadata.uid)
    return role.role is Role.ACTIVE


def index_publisher(unit: ZoneUnit) -> tuple[str, ...]:
    """Return a value if the unit's next read can show that the whole cluster was replaced."""
    return (WHOLE_CLUSTER,) if name_group(unit) and speaks_for_cluster(unit) and may_publish(unit) else ()


def list_asked_publishers(units: Store[ZoneUnit]) -> list[ObjectKey]:
    """Return the units that each new Zone of the cluster asks whether they are still active."""
    return units.by_index(BY_PUBLISHER, WHOLE_CLUSTER)[:MOST_ASKED]


UNIT_INDEXES: Indexers[ZoneUnit] = {
    BY_CLASS: lambda unit: (str(unit.spec.zone.zone_class_ref.key),),
    BY_PROVIDER_ZONE: _zone_of,
    BY_ANCESTOR: domains_above,
    BY_DOMAIN: lambda unit: (unit.spec.zone.domain_name,),
    BY_NAMESPACE: lambda unit: (unit.metadata.namespace,),
    BY_GROUP: lambda unit: (name_group(unit),) if unit.spec.zone.active_passive else (),
    BY_ROLE: index_role,
    BY_OWN_TURN: index_own_turn,
    BY_REPLACEMENT: index_replacement,
    BY_PUBLISHER: index_publisher,
    BY_DELETING: lambda unit: (DELETING,) if unit.metadata.deleting else (),
}
SLICE_INDEXES: Indexers[ZoneUnitSlice] = {BY_UNIT: lambda held: (str(held.unit_key),)}


@dataclass(frozen=True, slots=True, kw_only=True)
class Claim:
    """The cached part of a Zone or RecordSet: its uid for Events, and whether it is being deleted."""

    uid: str
    leaving: bool
    retains: bool
    """True if deleting the RecordSet leaves its record: core keeps it, or waits for a valid deletion policy."""
    source: str
    """The pipeline that created the RecordSet, for the history."""
    life: tuple[datetime | None, datetime | None] | None = field(compare=False)
    """The creation and deletion times of a RecordSet that is being deleted."""


def claim_of(key: ObjectKey, found: PartialObject) -> Claim:
    """Return the part of an object's metadata that is cached."""
    del key
    metadata = found.metadata
    retains = metadata.annotations.get(DELETION_POLICY_ANNOTATION, "Delete") not in ("Delete", IMMEDIATE)
    retains |= POLICY_ANNOTATION in metadata.annotations
    source = metadata.annotations.get(PIPELINE_ANNOTATION, "")[:_LONGEST_SOURCE]
    life = (metadata.creation_timestamp, metadata.deletion_timestamp) if metadata.deleting else None
    return Claim(uid=metadata.uid, leaving=metadata.deleting, retains=retains, source=sys.intern(source), life=life)


Claims = SummaryStore[PartialObject, Claim]


@dataclass(frozen=True, slots=True)
class Stores:
    """One cache for each kind. Zones and RecordSets are cached as a small part of their metadata.

    `units` and `slices` need UNIT_INDEXES and SLICE_INDEXES. `classes` needs the index BY_IDENTITY.
    """

    units: Store[ZoneUnit]
    slices: Store[ZoneUnitSlice]
    classes: Store[ZoneClass]
    identities: Store[Any]
    """The identities of this provider's kind."""
    namespaces: Store[Namespace]
    providers: Store[Provider]
    zones: Claims
    record_sets: Claims

    def namespace_labels(self, name: str) -> Mapping[str, str]:
        """Return the labels of a namespace. Empty if the namespace is not known."""
        namespace = self.namespaces.get(ObjectKey("", name))
        return namespace.metadata.labels if namespace is not None else {}
