"""Follows Zones, namespaces and ledgers, and queues the ZoneGrants that a change affects."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import chain

from core_controller.grants.deletions import Deletion, deletions_in, shown
from core_controller.grants.kept_records import count_kept, list_kept_names
from core_controller.grants.plan import LedgerFacts, Offer, ZoneFacts, facts_of, grant_name, grant_of, offer_of
from core_controller.grants.quota_left_overs import count_earlier_deletions, count_unclaimed
from libdnsapi.api.dns.zone import AllowedRecords, Zone
from libdnsapi.api.dns.zonegrant import ZoneGrantSpec
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import Namespace, ObjectKey, ObjectMeta
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.runtime.store import Change

COLLECT_DELETIONS = timedelta(milliseconds=200)
"""A grant follows the ledger this much later, so that many deletions share one write."""


class _Parts[T]:
    """What each ledger object has of each namespace. A grant reads only the objects that have a part of its own."""

    def __init__(self) -> None:
        self._by_object: dict[LedgerRef, Mapping[str, T]] = {}
        self.by_namespace: dict[str, dict[LedgerRef, T]] = {}

    def of(self, namespace: str) -> Iterable[T]:
        """Return a namespace's parts."""
        return self.by_namespace.get(namespace, {}).values()

    def replace(self, ref: LedgerRef, new: Mapping[str, T]) -> set[str]:
        """Store the parts of a ledger object, and return the namespaces whose part has changed."""
        old = self._by_object.pop(ref, {})
        for namespace in old:
            del self.by_namespace[namespace][ref]
            if not self.by_namespace[namespace]:
                del self.by_namespace[namespace]

        if new:
            self._by_object[ref] = new
        for namespace, part in new.items():
            self.by_namespace.setdefault(namespace, {})[ref] = part
        return {namespace for namespace in old.keys() | new.keys() if old.get(namespace) != new.get(namespace)}


@dataclass(slots=True)
class _Ledger:
    """What the grants need of a Zone's ledger. Its slices can be seen before its ZoneUnit."""

    facts: LedgerFacts | None = None
    deletions: _Parts[tuple[Deletion, ...]] = field(default_factory=_Parts)
    unclaimed: _Parts[int] = field(default_factory=_Parts)
    """How many records of each namespace stay without a RecordSet."""
    kept_names: dict[LedgerRef, str] = field(default_factory=dict)

    def has(self, namespace: str) -> bool:
        """Return True if records of a namespace wait."""
        return namespace in self.deletions.by_namespace

    @property
    def is_empty(self) -> bool:
        """True if no grant needs anything of it."""
        has_records = self.deletions.by_namespace or self.unclaimed.by_namespace or self.kept_names
        return self.facts is None and not has_records


class WantedGrants:
    """The grants that should exist. It stores the few facts that it needs, so that no change parses a whole cache."""

    def __init__(self, enqueue: Callable[[ObjectKey, timedelta], None]) -> None:
        """Start without Zones and namespaces. `enqueue` queues a grant after a delay."""
        self._enqueue = enqueue
        self._offers: dict[str, Offer] = {}
        """The offers by the name of their grants."""
        self._ledgers: dict[str, _Ledger] = {}
        """The ledgers by the name of their grants."""
        self._namespaces: dict[str, ObjectMeta] = {}
        """The namespaces that are not being deleted."""

    def get(self, key: ObjectKey) -> ZoneGrantSpec | None:
        """Return the spec that a grant should have, or None if it should not exist."""
        namespace = self._namespaces.get(key.namespace)
        ledger = self._ledgers.get(key.name, _Ledger())
        offered = _offered(self._offers.get(key.name), namespace)
        facts = ledger.facts
        if namespace is None or facts is None:
            return None if offered is None else grant_of(*offered, None)

        waiting = list(chain.from_iterable(ledger.deletions.of(key.namespace)))
        created = namespace.creation_timestamp
        held = facts.holds_deletions
        stays = key.name in self._offers
        deletions = shown(waiting, facts.zone.provider, created, facts.chosen_at, held=held, zone_stays=stays)
        if offered is None:
            return None if deletions is None else grant_of(facts.zone, [], deletions)

        zone, records = offered
        unclaimed = sum(ledger.unclaimed.of(key.namespace))
        left_over = unclaimed + count_earlier_deletions(waiting, created)
        kept_count = count_kept(ledger.kept_names.values(), records)
        return grant_of(zone, records, deletions, left_over, kept_count)

    def uid_of(self, namespace: str) -> str | None:
        """Return the uid of the namespace that `get` answers for."""
        known = self._namespaces.get(namespace)
        return None if known is None else known.uid

    def zone(self, change: Change[Zone]) -> None:
        """Remember a changed Zone's rules for other namespaces, and queue the ZoneGrants that change."""
        name = grant_name(change.key)
        old, new = self._offers.pop(name, None), offer_of(change.new)
        if new is not None:
            # A Zone's status changes often. An equal offer has indexed its rules already.
            self._offers[name] = old if old is not None and old == new else new
        if old != new:
            for namespace in self._namespaces.values():
                if _offered(old, namespace) != _offered(new, namespace):
                    self._enqueue(ObjectKey(namespace.name, name), timedelta())

    def namespace(self, change: Change[Namespace]) -> None:
        """Remember a changed namespace, and queue the ZoneGrants that change."""
        namespace = change.key.name
        old, new = self._namespaces.pop(namespace, None), _needed(change.new)
        if new is not None:
            self._namespaces[namespace] = new
        if old != new:
            offered = (name for name, offer in self._offers.items() if _offered(offer, old) != _offered(offer, new))
            waiting = (name for name, ledger in self._ledgers.items() if ledger.has(namespace))
            for name in dict.fromkeys(chain(offered, waiting)):
                self._enqueue(ObjectKey(namespace, name), timedelta())

    def unit(self, change: Change[ZoneUnit]) -> None:
        """Remember a changed ZoneUnit and its waiting records, and queue the ZoneGrants that show them."""
        name = grant_name(change.key)
        ledger, facts = self._ledgers.setdefault(name, _Ledger()), None if change.new is None else facts_of(change.new)
        if ledger.facts != facts:
            ledger.facts = facts
            for namespace in sorted(ledger.deletions.by_namespace):
                self._enqueue(ObjectKey(namespace, name), COLLECT_DELETIONS)
        self._note(name, LedgerRef(change.key), change.new)

    def slice(self, change: Change[ZoneUnitSlice]) -> None:
        """Remember a changed slice's waiting records, and queue the ZoneGrants that show them."""
        if (known := change.new or change.old) is not None:
            self._note(grant_name(known.unit_key), LedgerRef(change.key, is_slice=True), change.new)

    def _note(self, name: str, ref: LedgerRef, found: ZoneUnit | ZoneUnitSlice | None) -> None:
        ledger = self._ledgers.setdefault(name, _Ledger())
        self._note_kept(name, ref, "" if found is None else list_kept_names(found))
        changed = ledger.unclaimed.replace(ref, {} if found is None else count_unclaimed(found))
        changed |= ledger.deletions.replace(ref, {} if found is None else deletions_in(found))
        if ledger.is_empty:
            del self._ledgers[name]
        for namespace in sorted(changed):
            self._enqueue(ObjectKey(namespace, name), COLLECT_DELETIONS)

    def _note_kept(self, name: str, ref: LedgerRef, new: str) -> None:
        kept_names = self._ledgers[name].kept_names
        old = kept_names.pop(ref, "")
        if new:
            kept_names[ref] = new
        # Only the patterns say whose names these are. A grant whose count stays the same is not written.
        for namespace in self._namespaces if old != new else ():
            self._enqueue(ObjectKey(namespace, name), COLLECT_DELETIONS)


def _needed(namespace: Namespace | None) -> ObjectMeta | None:
    if namespace is None or (meta := namespace.metadata).deleting:
        return None
    return ObjectMeta(name=meta.name, uid=meta.uid, creation_timestamp=meta.creation_timestamp, labels=meta.labels)


def _offered(offer: Offer | None, namespace: ObjectMeta | None) -> tuple[ZoneFacts, list[AllowedRecords]] | None:
    """Return what a Zone offers a namespace, or None if no rule applies."""
    if offer is None or namespace is None or not (records := offer.to(namespace)):
        return None
    return offer.describe_zone(namespace), records
