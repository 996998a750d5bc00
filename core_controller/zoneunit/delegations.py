"""Links parent and child Zones through `fromZone`. When one side changes, it marks the other for a new pass."""

from collections.abc import Iterator

from core_controller.zoneunit.caches import (
    BY_CHILD,
    BY_DOMAIN,
    BY_ZONE_AND_NAME,
    DELETED_BELOW,
    CoreCaches,
    unit_and_name,
)
from core_controller.zoneunit.entries import LedgerEntries
from core_controller.zoneunit.neighbours import Mark
from core_controller.zoneunit.plan.status.signing import is_signed
from core_controller.zoneunit.plan.status.undelegated import current_reports
from core_controller.zoneunit.snapshot import ParentClaim
from libdnsapi.api._domains import relative_name
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract.record_sets import child_problem
from libdnsapi.dns.visibility import ancestors
from libdnsapi.runtime.store import Change


def parent_zones(caches: CoreCaches, child: Zone) -> Iterator[tuple[Zone, str]]:
    """Yield each Zone above a Zone, with the owner name that the child has there."""
    domain = child.spec.domain_name
    for above in ancestors(domain):
        for parent in filter(None, map(caches.zones.fitting, caches.zones.by_index(BY_DOMAIN, above))):
            yield parent, relative_name(domain, above)


def parent_claims(caches: CoreCaches, child: Zone) -> Iterator[ParentClaim]:
    """Yield the claims with `fromZone` at a Zone's domain whose namespace may name it, and delayed items."""
    for parent, name in parent_zones(caches, child):
        entries = LedgerEntries(caches, parent.key)
        keys = caches.record_sets.by_index(BY_ZONE_AND_NAME, unit_and_name(parent.key, name))
        for claim in filter(None, map(caches.record_sets.fitting, keys)):
            may_name = claim.key.namespace in {child.key.namespace, parent.key.namespace}
            if claim.child_key is not None and may_name and child_problem(claim) is None:
                yield ParentClaim(claim.key, claim, parent, entries.of_claim(claim.key))
        for place in entries.of_name(name):
            if place.item is not None and place.item.is_delayed:
                yield ParentClaim(place.item.key, None, parent, (place,))


class Delegations:
    """Marks the claims that follow a changed child Zone, and the deleted children that wait for a changed parent."""

    def __init__(self, caches: CoreCaches, mark: Mark) -> None:
        """Store the caches. `mark` is called with the units and names that need a new pass."""
        self._caches = caches
        self._mark = mark

    def attach(self) -> None:
        """Register the listeners. Call it before the informers run, so that no object is missed."""
        self._caches.zones.add_listener(self._zone)
        self._caches.record_sets.add_listener(self._record_set)
        self._caches.units.add_listener(self._unit)
        self._caches.slices.add_listener(self._slice)

    def _zone(self, change: Change[Zone]) -> None:
        self._mark_followers(change.key)
        reports = set(current_reports(change.old)) ^ set(current_reports(change.new))
        if is_signed(change.old) != is_signed(change.new):
            reports.update(current_reports(change.new))
        if change.new is not None and (signed := {one.domain_name for one in reports if one.dnssec}):
            self._mark(change.key, {relative_name(domain, change.new.spec.domain_name) for domain in signed})
        for domain in sorted({report.domain_name for report in reports}):
            for key in self._caches.zones.by_index(BY_DOMAIN, domain):
                self._mark(key, ())
        for zone in filter(None, (change.old, change.new)):
            self._mark_deleted_children(zone)

    def _record_set(self, change: Change[RecordSet]) -> None:
        for claim in filter(None, (change.old, change.new)):
            if claim.child_key is not None or change.new is None:
                self._content_changed(claim.zone_key)

    def _unit(self, change: Change[ZoneUnit]) -> None:
        self._content_changed(change.key)

    def _slice(self, change: Change[ZoneUnitSlice]) -> None:
        known = change.new or change.old
        if known is not None:
            self._content_changed(known.unit_key)

    def _content_changed(self, key: ObjectKey) -> None:
        """After a Zone's content changes, queue its deleted children and, if it is deleted, the delegations to it."""
        zone = self._caches.zones.fitting(key)
        if zone is None:
            return
        self._mark_deleted_children(zone)
        if zone.metadata.deleting:
            self._mark_followers(key)

    def _mark_followers(self, child: ObjectKey) -> None:
        claims = self._caches.record_sets
        for claim in filter(None, map(claims.fitting, claims.by_index(BY_CHILD, str(child)))):
            self._mark(claim.zone_key, (claim.spec.name,))
        zone = self._caches.zones.fitting(child)
        for parent, name in parent_zones(self._caches, zone) if zone is not None and zone.metadata.deleting else ():
            if any(usage.delays.names for usage in self._caches.usages.of(parent.key)):
                self._mark(parent.key, (name,))

    def _mark_deleted_children(self, parent: Zone) -> None:
        for key in self._caches.zones.by_index(DELETED_BELOW, parent.spec.domain_name):
            self._mark(key, ())
