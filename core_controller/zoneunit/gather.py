"""Reads the caches into one frozen snapshot of a unit; payloads are converted on the way."""

import asyncio
from collections.abc import Callable, Collection, Iterable
from dataclasses import replace
from datetime import datetime

from core_controller.payloads import Payloads
from core_controller.zoneunit.facts.placed_items import PlacedItem, is_item_of
from core_controller.zoneunit.facts.quota_room import QuotaFacts
from core_controller.zoneunit.gather_followers import add_leader, add_originals, find_unaddressed_servers
from core_controller.zoneunit.indexes.acme_copies import compare_with_wildcard
from core_controller.zoneunit.indexes.caches import (
    BY_DOMAIN,
    BY_ZONE,
    BY_ZONE_AND_NAME,
    CoreCaches,
    is_host_without_record,
    unit_and_name,
)
from core_controller.zoneunit.indexes.delegations import find_serving_partners, parent_claims, parent_zones, same_domain
from core_controller.zoneunit.indexes.entries import LedgerEntries
from core_controller.zoneunit.indexes.names_in_use import NamesInUse
from core_controller.zoneunit.indexes.neighbours import VisibleZone
from core_controller.zoneunit.indexes.quota_counts import QuotaCounts
from core_controller.zoneunit.indexes.wildcard_hosts import WildcardLookup, has_wildcard, may_rely_on_wildcard
from core_controller.zoneunit.pacing.limits import AT_ONCE
from core_controller.zoneunit.plan.acceptance.child_zones import child_values, is_ds, placed_values
from core_controller.zoneunit.plan.acceptance.shared_children import is_shared
from core_controller.zoneunit.plan.acceptance.zones import keeps
from core_controller.zoneunit.snapshot import (
    ChildZone,
    ClaimFacts,
    LedgerLimits,
    NameGroup,
    NameInUse,
    OwnerState,
    PublishedClaim,
    UnitSnapshot,
)
from libdnsapi.api.dns.fields.notices import Delegation
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem, ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import YIELDS_TO_ANNOTATION
from libdnsapi.contract.record_sets import child_problem
from libdnsapi.contract.versions import Contract
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.visibility import Visibility, visibility
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.ledger.ledgers import require_whole_ledger
from libdnsapi.rules.access.quotas import is_disposable
from libdnsapi.rules.ownership.owners import seniority
from libdnsapi.runtime.errors import UndecodableError


class CoreGatherer:
    """Reads the caches for one pass; the only requests are those to conversion services."""

    def __init__(
        self,
        caches: CoreCaches,
        payloads: Payloads,
        limits: LedgerLimits,
        newest: Callable[[RecordSet], RecordSet] = lambda claim: claim,
    ) -> None:
        """Store the caches and the ledger's limits. `newest` returns a claim with its pending status."""
        self._caches = caches
        self._newest = newest
        self._payloads = payloads
        self._limits = limits
        self._names_in_use: dict[ObjectKey, NamesInUse] = {}

    def all_names(self, key: ObjectKey) -> tuple[str, ...]:
        """Return every owner name that a claim asks for or a ledger object has, for a full pass."""
        names = set(LedgerEntries(self._caches, key).names())
        outside = []
        has_quotas = self.count_quotas(key) is not None
        for claim in filter(None, map(self._caches.record_sets.fitting, self._claim_keys(key))):
            names.add(claim.spec.name)
            if has_quotas and not claim.shows_item:
                outside.append((seniority(claim.metadata.creation_timestamp, claim.key), claim.spec.name))
        by_age = dict.fromkeys(name for _, name in sorted(outside))  # several passes must admit the oldest, too
        return (*sorted(names - by_age.keys()), *by_age)

    def count_quotas(self, key: ObjectKey) -> QuotaCounts | None:
        """Return the current counts of a Zone's quotas, or None if it has none."""
        if (counts := self._caches.quotas.get(key)) is not None:
            counts.count(self._caches.usages.of(key), self._read_items)
        return counts

    def _read_items(self, ref: LedgerRef) -> tuple[RecordSetItem, ...]:
        ledger = self._caches.slices.fitting(ref.key) if ref.is_slice else self._caches.units.fitting(ref.key)
        return ledger.spec.record_sets if ledger is not None else ()

    async def snapshot(self, key: ObjectKey, names: Iterable[str], now: datetime) -> UnitSnapshot:
        """Return the input of one pass over these owner names.

        Raises UndecodableError if the Zone, the ZoneUnit or one of its slices does not fit its model.
        """
        require_whole_ledger(self._caches.slices, key)
        zone = self._caches.zones.get(key)
        unit = self._caches.units.get(key)
        contract = self._contract(zone, unit)
        entries = LedgerEntries(self._caches, key)

        view = VisibleZone(zone, self._caches) if zone is not None else None
        groups = await asyncio.gather(*(self._group(entries, key, name, view, contract) for name in sorted(names)))
        if len(groups) > AT_ONCE:  # the sources edit by age, so a failover then writes one ledger object after another
            groups.sort(key=_list_creation_times)
        if zone is not None and zone.leader_key is not None:
            groups = add_originals(groups, LedgerEntries(self._caches, zone.leader_key))
        if unit is not None and has_wildcard(self._caches, key):
            wildcards = WildcardLookup(self._caches, entries, unit)
            groups = [_add_wildcard(group, wildcards) for group in groups]
        serving_partners = find_serving_partners(self._caches, zone, unit)

        snapshot = UnitSnapshot(
            key=key,
            now=now,
            zone=zone,
            zone_class=self._caches.zone_classes.fitting(zone.class_key) if zone else None,
            zone_namespace_labels=self._labels(key.namespace),
            contract=contract,
            zone_conversion=await self._payloads.of_zone(contract, zone) if zone else None,
            unit=unit,
            usages=self._caches.usages.of(key),
            waiting_by_namespace=self._caches.usages.count_waiting(key),
            groups=tuple(groups),
            serving_partners=serving_partners,
            quotas=self._gather_quotas(key, groups),
            unaddressed_servers=find_unaddressed_servers(self._caches, serving_partners, key.name),
            names_in_use=self._find_names_in_use(key, zone, unit, groups),
            may_rely_on_wildcard=may_rely_on_wildcard(self._caches, key),
            limits=self._limits,
            other_zones=self._other_zones(groups),
            unwritable=self._unwritable(groups),
            followers=tuple(filter(None, map(self._caches.zones.fitting, self._caches.followers_of(key)))),
        )
        if zone is not None:
            snapshot = self._add_zone_facts(snapshot, zone)
            snapshot = add_leader(self._caches, snapshot, zone)
        return self._add_remaining_items(snapshot, entries)

    def _add_zone_facts(self, snapshot: UnitSnapshot, zone: Zone) -> UnitSnapshot:
        """Add the Zones above and beside a Zone, and why its finalizer could not be written."""
        # The delegations to a Zone matter only when its name servers are about to stop answering.
        partner = snapshot.own_partner
        is_leaving = partner is not None and snapshot.serving_partners.is_leaving(partner)
        return replace(
            snapshot,
            parents=tuple(parent_claims(self._caches, zone)) if zone.metadata.deleting or is_leaving else (),
            same_domain=same_domain(self._caches, zone),
            zones_above=tuple(above for above, _ in parent_zones(self._caches, zone)),
            zone_unwritable=self._caches.unwritable.reason(ZONES, snapshot.key, zone.metadata.uid) or "",
        )

    def _add_remaining_items(self, snapshot: UnitSnapshot, entries: LedgerEntries) -> UnitSnapshot:
        """Add what is left in the ledger of a deleted Zone or unit. Other passes must not read the whole ledger."""
        is_unit_deleted = snapshot.unit is not None and snapshot.unit.metadata.deleting
        if not is_unit_deleted and not snapshot.zone_deleting:
            return snapshot
        return replace(
            snapshot,
            holders=self._holders(snapshot.key, entries),
            orphans=self._orphans(snapshot.key, entries) if is_unit_deleted else (),
        )

    def _gather_quotas(self, key: ObjectKey, groups: Collection[NameGroup]) -> QuotaFacts:
        counts = self.count_quotas(key)
        return counts.gather(groups) if counts is not None else QuotaFacts()

    def _find_names_in_use(
        self, key: ObjectKey, zone: Zone | None, unit: ZoneUnit | None, groups: Iterable[NameGroup]
    ) -> tuple[NameInUse, ...]:
        known = self._names_in_use.pop(key, None)
        if zone is None:
            return ()
        if known is None or not known.is_for(zone):
            known = self._read_names_in_use(zone)
        self._names_in_use[key] = known
        if not known.has_patterns:
            return ()
        for group in groups:
            known.note_items(group.name, (placed.item for placed in group.items if placed.item is not None))
        return known.list_first(unit.status.zone if unit is not None else None)

    def _read_names_in_use(self, zone: Zone) -> NamesInUse:
        """Read the whole ledger at once. A large Zone needs many passes, and its warning must not come and go."""
        found = NamesInUse(zone, self._caches.namespaces)
        if not found.has_patterns:
            return found
        by_name: dict[str, list[RecordSetItem]] = {}
        for usage in self._caches.usages.of(zone.key):
            for item in self._read_items(usage.ref):
                by_name.setdefault(item.name, []).append(item)
        for name, items in by_name.items():
            found.note_items(name, items)
        return found

    def _unwritable(self, groups: Iterable[NameGroup]) -> dict[ObjectKey, str]:
        reasons = {}
        for group in groups:
            for facts in group.claims:
                reason = self._caches.unwritable.reason(RECORD_SETS, facts.claim.key, facts.claim.metadata.uid)
                if reason is not None:
                    reasons[facts.claim.key] = reason
        return reasons

    def _contract(self, zone: Zone | None, unit: ZoneUnit | None) -> Contract | None:
        if zone is not None:
            name = zone.spec.provider.name
        elif unit is not None:
            name = unit.spec.provider.name
        else:
            return None
        provider = self._caches.providers.fitting(ObjectKey("", name))
        return self._payloads.contract(provider) if provider is not None else None

    async def _group(
        self, entries: LedgerEntries, unit: ObjectKey, name: str, view: VisibleZone | None, contract: Contract | None
    ) -> NameGroup:
        """Return the claims and the items of one owner name."""
        keys = self._caches.record_sets.by_index(BY_ZONE_AND_NAME, unit_and_name(unit, name))
        claims = [claim for key in keys if (claim := self._claim(key)) is not None]
        places = entries.of_name(name)
        items = [place.item for place in places if place.item is not None]

        waiting_namespaces = {item.key.namespace for item in items if item.is_delayed}
        facts = [await self._facts(entries, claim, view, contract, waiting_namespaces) for claim in claims]
        return NameGroup(
            name=name,
            claims=_note_lost_heirs(facts),
            items=places,
            owners={item.key: self._owner(unit, item) for item in items},
            unreadable=frozenset(item.key for item in items if self._is_unreadable(item.key)),
            ending=self._find_ending_children(view.zone, name, items) if view is not None else (),
            awaits_followers=self._awaits_followers(unit, name, places),
        )

    def _awaits_followers(self, unit: ObjectKey, name: str, places: Iterable[PlacedItem]) -> bool:
        """Return True if a follower has yet to act on a completed deletion at this name."""
        completed = {place.item.key for place in places if place.item is not None and place.is_clean}
        if not completed:
            return False
        return self._caches.comparisons.awaits(name, completed, self._caches.followers_of(unit))

    def _find_ending_children(self, parent: Zone, name: str, items: Iterable[RecordSetItem]) -> tuple[Zone, ...]:
        """Return the Zones at this name whose ledger is deleted next, if a delegation waits for its deletion here."""
        if not any(item.is_delayed and item.type in ("NS", "DS") for item in items):
            return ()
        zones = self._caches.zones
        children = filter(None, map(zones.fitting, zones.by_index(BY_DOMAIN, fqdn(name, parent.spec.domain_name))))
        return tuple(zone for zone in children if zone.metadata.deleting and self._is_emptied(zone))

    async def _facts(
        self,
        entries: LedgerEntries,
        claim: RecordSet,
        view: VisibleZone | None,
        contract: Contract | None,
        waiting_namespaces: set[str],
    ) -> ClaimFacts:
        zone = view.zone if view is not None else None
        namespace = self._caches.namespaces.fitting(ObjectKey("", claim.metadata.namespace))
        labels = namespace.metadata.labels if namespace is not None else None
        facts = ClaimFacts(
            claim=claim,
            namespace_labels=labels,
            conversion=None if claim.metadata.deleting else await self._payloads.of_record_set(contract, claim, zone),
            placed=entries.of_claim(claim.key),
            visibility=Visibility() if view is None else visibility(PublishedClaim(claim), view),
            namespace_deleting=namespace is not None and namespace.metadata.deleting,
            namespace_deleted_at=namespace.metadata.deletion_timestamp if namespace is not None else None,
            child=self._child(claim, zone),
            has_lost_zone=view is not None and view.has_lost_zone(claim),
            wildcard_copy=None if view is None else compare_with_wildcard(claim, view),
            has_wrong_ds=view is not None and view.has_wrong_ds(claim),
            is_disposable=None if zone is None or labels is None else is_disposable(zone, claim.key.namespace, labels),
            comes_back=claim.key.namespace in waiting_namespaces,
            not_copied=self._caches.comparisons.warnings(claim, self._caches.followers_of(claim.zone_key)),
        )
        if view is None or facts.child is None or is_ds(claim):
            return facts
        return replace(facts, visibility=_following(facts, view))

    def _child(self, claim: RecordSet, parent: Zone | None) -> ChildZone | None:
        key = claim.child_key
        if key is None or parent is None or child_problem(claim) is not None:
            return None
        domain = fqdn(claim.spec.name, parent.spec.domain_name)
        zone = self._caches.zones.fitting(key)
        is_deleted = zone is not None and zone.metadata.deleting and zone.spec.domain_name == domain
        serving_partners = find_serving_partners(self._caches, zone, self._caches.units.fitting(key))
        return ChildZone(
            domain,
            zone,
            ends=zone is not None and is_deleted and self._is_emptied(zone),
            serving_partners=serving_partners,
        )

    def _is_emptied(self, zone: Zone) -> bool:
        """Return whether a Zone has a ledger without claims and waiting records, and no other cluster uses it."""
        try:
            require_whole_ledger(self._caches.slices, zone.key)
            unit = self._caches.units.get(zone.key)
        except UndecodableError:
            return False
        if unit is None or not keeps(unit, zone):
            return False  # a missing ledger proves nothing

        # The records that the Zone still publishes need its delegation.
        if self._holders(zone.key, LedgerEntries(self._caches, zone.key)):
            return False
        if any(usage.delays.summary for usage in self._caches.usages.of(zone.key)):
            return False
        return is_shared(zone, unit) is False  # None: the provider has not reported yet

    def _other_zones(self, groups: Iterable[NameGroup]) -> dict[ObjectKey, Zone]:
        keys = set[ObjectKey]()
        for group in groups:
            for facts in group.claims:
                for other in (facts.visibility.belongs_to, facts.visibility.delegates_past):
                    if other is not None:
                        keys.add(other.key)
        return {key: zone for key in keys if (zone := self._caches.zones.fitting(key)) is not None}

    def _owner(self, unit: ObjectKey, item: RecordSetItem) -> OwnerState:
        """Return whether the claim of an item still exists."""
        if (claim := self._caches.record_sets.fitting(item.key)) is None:
            last = self._caches.late_finalizers.deleted(item.key)
            is_deleted = last is not None and last.zone_key == unit and is_item_of(item, last)
            return OwnerState.DELETED if is_deleted else OwnerState.MISSING
        same = claim.zone_key == unit and is_item_of(item, claim)
        return OwnerState.PRESENT if same else OwnerState.DELETED

    def _claim(self, key: ObjectKey) -> RecordSet | None:
        """Return a claim. One that cannot be parsed counts as missing, which never causes a deletion."""
        claim = self._caches.record_sets.fitting(key)
        return None if claim is None else self._newest(claim)

    def _labels(self, namespace: str) -> dict[str, str] | None:
        found = self._caches.namespaces.fitting(ObjectKey("", namespace))
        return found.metadata.labels if found is not None else None

    def _claim_keys(self, zone: ObjectKey) -> list[ObjectKey]:
        return self._caches.record_sets.by_index(BY_ZONE, str(zone))

    def _holders(self, unit: ObjectKey, entries: LedgerEntries) -> tuple[ObjectKey, ...]:
        """Return the claims of this Zone that have an item; reads the whole ledger, and only while it is deleted."""
        asking = set(self._claim_keys(unit))
        placed_keys = {placed.item.key for placed in entries.all() if placed.item is not None}
        return tuple(sorted(key for key in placed_keys if key in asking or self._is_unreadable(key)))

    def _orphans(self, unit: ObjectKey, entries: LedgerEntries) -> tuple[PlacedItem, ...]:
        """Return the ledger items whose RecordSet is gone or refers to another Zone.

        Kept and delayed items are left out, because other rules decide when they are removed.
        """
        asking = set(self._claim_keys(unit))
        orphans = []
        for placed in entries.all():
            if placed.item is None or placed.item.key in asking or self._is_unreadable(placed.item.key):
                continue
            if not (placed.item.kept or placed.item.is_delayed):
                orphans.append(placed)
        return tuple(orphans)

    def _is_unreadable(self, key: ObjectKey) -> bool:
        """Return True if a claim exists but cannot be parsed, as after a downgrade. Its item then stays unchanged."""
        try:
            self._caches.record_sets.get(key)
        except UndecodableError:
            return True
        return False


def _add_wildcard(group: NameGroup, wildcards: WildcardLookup) -> NameGroup:
    if not any(is_host_without_record(facts.claim) for facts in group.claims):
        return group
    return replace(group, wildcard=wildcards.find(group.name))


def _list_creation_times(group: NameGroup) -> list[datetime]:
    return sorted(filter(None, (facts.claim.metadata.creation_timestamp for facts in group.claims)))


def _following(facts: ClaimFacts, view: VisibleZone) -> Visibility:
    """Return the DNS visibility of an `ns.fromZone` RecordSet, judged by its child Zone and no other of that domain."""
    servers = child_values(facts)
    seen = visibility(PublishedClaim(facts.claim, servers or placed_values(facts)), view)
    if servers:
        return replace(seen, delegates_past=None, delegation=Delegation.SERVED)
    return seen if placed_values(facts) else replace(seen, delegates_past=None)


def _note_lost_heirs(claims: Collection[ClaimFacts]) -> tuple[ClaimFacts, ...]:
    """Mark those claims of one DNS name that yield to a namespace without a live claim there."""
    asking = {facts.claim.key.namespace for facts in claims if not facts.claim.metadata.deleting}
    noted = []
    for facts in claims:
        heir = facts.claim.metadata.annotations.get(YIELDS_TO_ANNOTATION)
        is_lost = heir is not None and heir not in asking
        noted.append(replace(facts, has_lost_heir=True) if is_lost else facts)
    return tuple(noted)
