"""Which classes and identities a change enqueues, so that unused ones lose our finalizer."""

from collections.abc import Callable

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.engine.watches.units import UnitCaches, is_news
from libdnsapi.engine.zone.apply.inuse import Used, UseKey
from libdnsapi.engine.zone.model.ledger import unit_state
from libdnsapi.runtime.store import Change


class UseMappers:
    """Finds the classes and identities that may be unused after a change."""

    def __init__(self, caches: UnitCaches, unit_finalizer: str, add: Callable[[UseKey], None]) -> None:
        """Create the mappers. `attach` starts them. `unit_finalizer` is our finalizer on ZoneUnits."""
        self._caches = caches
        self._finalizer = unit_finalizer
        self._add = add

    def attach(self) -> None:
        """Listen to units, classes and identities."""
        self._caches.units.add_listener(self.on_unit)
        self._caches.shared.zone_classes.add_listener(self.on_class)
        self._caches.shared.identities.add_listener(self.on_identity)

    def on_unit(self, change: Change[ZoneUnit]) -> None:
        """Enqueue the class and identity of a unit that no longer needs them.

        That is so when it has nothing at the provider any more, or when our finalizer was removed from it.
        """
        if has_external(change.new) and not self._let_go(change):
            return
        if change.old is None or not has_external(change.old):
            return
        key = change.old.spec.zone.zone_class_ref.key
        self._add(UseKey(Used.ZONE_CLASS, key))
        zone_class = self._caches.shared.zone_classes.store.get(key)
        if zone_class is not None:
            self._add(identity_use(zone_class))

    def on_class(self, change: Change[ZoneClass]) -> None:
        """Enqueue the class, its identity and its previous identity."""
        if not is_news(change.old, change.new):
            return
        self._add(UseKey(Used.ZONE_CLASS, change.key))
        for zone_class in (change.old, change.new):
            if zone_class is not None:
                self._add(identity_use(zone_class))

    def on_identity(self, change: Change[Identity]) -> None:
        """Enqueue the identity."""
        if is_news(change.old, change.new):
            self._add(UseKey(Used.IDENTITY, change.key))

    def _let_go(self, change: Change[ZoneUnit]) -> bool:
        """Return True if our finalizer was removed from a unit."""
        return not self._is_held(change.new) and self._is_held(change.old)

    def _is_held(self, unit: ZoneUnit | None) -> bool:
        return unit is not None and self._finalizer in unit.metadata.finalizers


def identity_use(zone_class: ZoneClass) -> UseKey:
    """Return the identity that a class names."""
    return UseKey(Used.IDENTITY, zone_class.identity_key)


def has_external(unit: ZoneUnit | None) -> bool:
    """Return True if the provider may have records or a zone of this unit."""
    return unit is not None and unit_state(unit).has_external
