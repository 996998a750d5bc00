"""The caches of the zone controller, and which ZoneUnits a change enqueues.

A unit is enqueued when something changes that its reconcile reads: the unit, its slices, its class, the class's
identity and Provider, the labels of its namespace, or its Zone. It is also enqueued when another unit of its domain is
deleted, or one below it comes or goes. During its own deletion, changes of its RecordSets count too.

A change of status alone enqueues nothing, except a change of an identity's conditions, and what the units above and
below say about DNSSEC.
"""

from dataclasses import dataclass

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import KubernetesObject, Namespace, ObjectKey, PartialObject
from libdnsapi.engine.watches.caches import BY_PROVIDER, Add, SharedCaches, add_all, same_generation
from libdnsapi.engine.zone.gather.relatives import affected_domains
from libdnsapi.engine.zone.gather.stores import (
    BY_CLASS,
    BY_DELETING,
    BY_DOMAIN,
    BY_GROUP,
    BY_IDENTITY,
    BY_NAMESPACE,
    BY_OWN_TURN,
    DELETING,
    WHOLE_CLUSTER,
    Claim,
    Stores,
    index_role,
    list_asked_publishers,
    name_group,
)
from libdnsapi.engine.zone.model.ledger import unit_state
from libdnsapi.runtime.informer import Informer, SummaryInformer
from libdnsapi.runtime.store import Change
from libdnsapi.runtime.summary_store import News


@dataclass(frozen=True, slots=True)
class UnitCaches:
    """The caches that only the ZoneUnit controller reads, in addition to the shared ones."""

    shared: SharedCaches
    units: Informer[ZoneUnit]
    slices: Informer[ZoneUnitSlice]
    namespaces: Informer[Namespace]
    zones: SummaryInformer[PartialObject, Claim]
    record_sets: SummaryInformer[PartialObject, Claim]

    @property
    def stores(self) -> Stores:
        """The caches in the form that the controller needs."""
        return Stores(
            units=self.units.store,
            slices=self.slices.store,
            classes=self.shared.zone_classes.store,
            identities=self.shared.identities.store,
            namespaces=self.namespaces.store,
            providers=self.shared.providers.store,
            zones=self.zones.store,
            record_sets=self.record_sets.store,
        )


class UnitMappers:
    """Finds the ZoneUnits that a change affects."""

    def __init__(self, caches: UnitCaches, add: Add) -> None:
        """Create the mappers. `attach` starts them."""
        self._caches = caches
        self._add = add

    def attach(self) -> None:
        """Listen to all caches."""
        caches = self._caches
        caches.units.add_listener(self.on_unit)
        caches.slices.add_listener(self.on_slice)
        caches.shared.zone_classes.add_listener(self.on_class)
        caches.shared.identities.add_listener(self.on_identity)
        caches.shared.providers.add_listener(self.on_provider)
        caches.namespaces.add_listener(self.on_namespace)
        caches.zones.add_listener(self.on_zone)
        caches.record_sets.add_listener(self.on_record_set)

    def on_unit(self, change: Change[ZoneUnit]) -> None:
        """Enqueue the unit. If it is gone, enqueue the other units of its domain, which may wait for its zone."""
        if is_news(change.old_partial, change.new):
            self._add(change.key)
        if change.new is None and change.old is not None:
            add_all(self._caches.units.store.by_index(BY_DOMAIN, change.old.spec.zone.domain_name), self._add)
        for domain in affected_domains(change):
            add_all(self._caches.units.store.by_index(BY_DOMAIN, domain), self._add)
        if group := _find_group_with_new_role(change):  # its new Zones follow the roles of the others
            units = self._caches.units.store
            add_all(units.by_index(BY_GROUP, group), self._add)
            add_all(units.by_index(BY_OWN_TURN, WHOLE_CLUSTER), self._add)
            add_all(list_asked_publishers(units), self._add)

    def on_slice(self, change: Change[ZoneUnitSlice]) -> None:
        """Enqueue the unit that owns the slice."""
        old, new = change.old_partial, change.new
        if old is None or new is None or old.metadata.uid != new.metadata.uid:
            versions = (change.old, new)
            add_all({version.unit_key for version in versions if version is not None}, self._add)
        elif is_news(old, new) or old.metadata.owner_references != new.metadata.owner_references:
            self._add(new.unit_key)

    def on_class(self, change: Change[ZoneClass]) -> None:
        """Enqueue the units of the class."""
        if is_news(change.old, change.new):
            add_all(self._units_of(change.key), self._add)

    def on_identity(self, change: Change[Identity]) -> None:
        """Enqueue the units of all classes that name the identity."""
        if identity_facts(change.old) != identity_facts(change.new):
            classes = self._caches.shared.zone_classes.store.by_index(BY_IDENTITY, str(change.key))
            add_all((key for zone_class in classes for key in self._units_of(zone_class)), self._add)

    def on_provider(self, change: Change[Provider]) -> None:
        """Enqueue the units of all classes of the Provider."""
        if not same_generation(change.old, change.new):
            classes = self._caches.shared.zone_classes.store.by_index(BY_PROVIDER, change.key.name)
            add_all((key for zone_class in classes for key in self._units_of(zone_class)), self._add)

    def on_namespace(self, change: Change[Namespace]) -> None:
        """Enqueue the units of a namespace that is being deleted, or whose labels changed: allowedZones reads them."""
        old, new = (namespace.metadata.labels if namespace else None for namespace in (change.old, change.new))
        is_deleted = change.new is not None and change.new.metadata.deleting
        if old != new or is_deleted:
            add_all(self._caches.units.store.by_index(BY_NAMESPACE, change.key.name), self._add)

    def on_zone(self, news: News[Claim]) -> None:
        """Enqueue the unit of a Zone that is being deleted. The unit has the same name as the Zone."""
        if is_leaving(news.after):
            self._add(news.key)

    def on_record_set(self, news: News[Claim]) -> None:
        """Enqueue the units that are being deleted, because they wait until their RecordSets are gone."""
        if is_leaving(news.after):
            add_all(self._caches.units.store.by_index(BY_DELETING, DELETING), self._add)

    def _units_of(self, zone_class: ObjectKey) -> list[ObjectKey]:
        return self._caches.units.store.by_index(BY_CLASS, str(zone_class))


def is_news(old: KubernetesObject | None, new: KubernetesObject | None) -> bool:
    """Return True if an object changed in more than its status or finalizers."""
    return _facts(old) != _facts(new)


def is_leaving(claim: Claim | None) -> bool:
    """Return True if a Zone or RecordSet is gone or being deleted."""
    return claim is None or claim.leaving


def identity_facts(identity: Identity | None) -> tuple[object, ...]:
    """Return the parts of an identity that its zones depend on."""
    if identity is None:
        return ()
    conditions = sorted(
        (condition.type, condition.status, condition.reason, condition.observed_generation)
        for condition in identity.status.conditions
    )
    return (*_facts(identity), *conditions)


def _facts(found: KubernetesObject | None) -> tuple[object, ...]:
    if found is None:
        return ()
    metadata = found.metadata
    return metadata.uid, metadata.generation, metadata.deleting, tuple(sorted(metadata.annotations.items()))


def _describe_role(unit: ZoneUnit) -> tuple[object, ...]:
    """Return all that the other Zones of a unit's group read from it."""
    state = unit_state(unit)
    role = state.find_role(unit.metadata.uid)
    own = role and (role.role, role.own_turn)
    return name_group(unit), index_role(unit), own, state.role_read_for


def _find_group_with_new_role(change: Change[ZoneUnit]) -> str:
    """Return the unit's value in the index BY_GROUP if its role has come, changed or gone. Otherwise return ""."""
    if b'"activePassive"' not in (change.before or b""):
        return ""  # the old unit need not be parsed
    old, new = change.old, change.new
    if old is None or (new is not None and _describe_role(new) == _describe_role(old)):
        return ""
    return name_group(old)
