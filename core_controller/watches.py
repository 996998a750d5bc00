"""Listens to all caches: each change marks the owner names that it concerns and queues their unit.

A listener sees the old and the new object, so a reference that moved marks both ends.
"""

from collections.abc import Callable, Iterable
from functools import partial

from core_controller.zoneunit.indexes.caches import (
    BY_CLAIM,
    BY_CLASS,
    BY_NAMESPACE,
    BY_PROVIDER,
    BY_ZONE_AND_NAME,
    CoreCaches,
    unit_and_name,
)
from core_controller.zoneunit.indexes.delay_watches import DelayWatches
from core_controller.zoneunit.indexes.delegations import Delegations
from core_controller.zoneunit.indexes.entries import LedgerEntries
from core_controller.zoneunit.indexes.late_finalizers import is_admitted
from core_controller.zoneunit.indexes.neighbours import Neighbours
from core_controller.zoneunit.indexes.quota_counts import QuotaCounts
from core_controller.zoneunit.indexes.wildcard_hosts import WildcardWatch
from core_controller.zoneunit.pacing.collector import Collector
from core_controller.zoneunit.pacing.dirty_names import DirtyNames
from core_controller.zoneunit.pacing.edits import EditCollector
from core_controller.zoneunit.pacing.limits import DUE_SOON, FLOOD, LONG_SERIES, ONE_OBJECT
from core_controller.zoneunit.plan.ownership.decisions import is_generated
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.deletions.delay import IMMEDIATE
from libdnsapi.api.dns.annotations import ours
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import Namespace, ObjectKey
from libdnsapi.api.names import (
    ALLOW_ADOPTION_ANNOTATION,
    ALLOW_MARKER_ADOPTION_ANNOTATION,
    ALLOW_RETAIN_ANNOTATION,
    CHOSEN_DELETIONS_ANNOTATION,
    DELETION_POLICY_ANNOTATION,
    KEEP_RECORDS_ANNOTATION,
    RECORDSET_FINALIZER,
)
from libdnsapi.api.status.previews import is_preview
from libdnsapi.ledger.documents import LedgerState, changed_names
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.rules.zones.other_zones import visibility_of
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.store import Change


class Mappers:
    """The listeners of all stores."""

    def __init__(  # noqa: PLR0913, PLR0917 — the parts of the controller
        self,
        caches: CoreCaches,
        dirty: DirtyNames,
        enqueue: Callable[[ObjectKey], None],
        collect: Callable[[ObjectKey], None],
        collect_edits: Callable[[ObjectKey], None],
        collect_series: Callable[[ObjectKey], None],
        clock: Clock,
    ) -> None:
        """Store the caches, the dirty names, and the functions that queue a unit or a collector."""
        self.collector = Collector(self._queue_changes, collect, clock)
        self.edits = EditCollector(partial(self._queue_changes, is_edit=True), collect_edits, clock)
        self.long_series = Collector(self.queue_names, collect_series, clock)
        self.delays = DelayWatches(caches, self.queue_names, self._all)
        self._caches = caches
        self._dirty = dirty
        self._enqueue = enqueue
        self._clock = clock

    def attach(self) -> None:
        """Listen to every store; call it before the informers run, so that every object is seen."""
        Neighbours(self._caches, self.queue_names).attach()
        Delegations(self._caches, self.queue_names).attach()
        WildcardWatch(self._caches, self.queue_names).attach()
        self._caches.record_sets.add_listener(self.record_set)
        self._caches.zones.add_listener(self.zone)
        self._caches.units.add_listener(self._caches.usages.note_unit)
        self._caches.units.add_listener(self.unit)
        self._caches.slices.add_listener(self._caches.usages.note_slice)
        self._caches.slices.add_listener(self.slice)
        self._caches.zone_classes.add_listener(self.zone_class)
        self._caches.providers.add_listener(self.provider)
        self._caches.namespaces.add_listener(self.namespace)
        self.delays.attach()

    def record_set(self, change: Change[RecordSet]) -> None:
        """Queue the DNS name of a changed RecordSet, unless the only change is the status that core wrote."""
        self._caches.late_finalizers.note(change, from_list=self._caches.record_sets.is_replacing)
        old, new = change.old, change.new
        if old is None or new is None or not self._is_own_write(old, new):
            self._queue_claim(old, new)
        if new is not None and (old is None or old.metadata.uid != new.metadata.uid):
            self._replaced(new)

    def _queue_claim(self, old: RecordSet | None, new: RecordSet | None) -> None:
        if old is not None and new is not None:
            self._queue_update(old, new)
        elif new is not None:
            self._queue_creation(new)
        elif old is not None:
            self._queue_removal(old)

    def _queue_creation(self, claim: RecordSet) -> None:
        if _awaits_admission(claim):
            self.collector.add(claim.key.namespace, claim.zone_key, claim.spec.name)
        else:
            self._queue_at_once(claim)

    def _queue_update(self, old: RecordSet, new: RecordSet) -> None:
        if _is_edit(old, new):
            self._edited(old, new)
        elif _is_deletion(old, new):
            self._deleted(new)
        elif _is_admission(old, new):
            self._admitted(new)
        else:
            self._queue_at_once(old)
            self._queue_at_once(new)

    def _queue_removal(self, claim: RecordSet) -> None:
        if claim.metadata.deleting and claim.spec.set_identifier is None:
            self.edits.flush(claim.key.namespace, claim.zone_key)
            self.long_series.add(f"{claim.key.namespace}/gone", claim.zone_key, claim.spec.name, after=ONE_OBJECT)
        else:
            self._queue_at_once(claim)

    def _queue_at_once(self, claim: RecordSet) -> None:
        """Queue a RecordSet's name without collecting it. It must not overtake its namespace's earlier edits."""
        self.edits.flush(claim.key.namespace, claim.zone_key)
        self.queue_names(claim.zone_key, (claim.spec.name,))

    def _edited(self, old: RecordSet, new: RecordSet) -> None:
        namespace, unit, name = new.key.namespace, new.zone_key, new.spec.name
        if self._may_shift(new):
            self.edits.flush(namespace, unit)
            self._queue_changes(unit, (name,), is_edit=True)
        elif is_preview(old.spec.adoption):  # like a new RecordSet, it has no record that could be outdated
            self.collector.add(namespace, unit, name)
        else:
            self.edits.add(namespace, unit, name)

    def _admitted(self, claim: RecordSet) -> None:
        """Queue a new RecordSet that has got its finalizer. Those of a flood enter the ledger together."""
        series, unit, name = f"{claim.key.namespace}/admitted", claim.zone_key, claim.spec.name
        self.edits.flush(claim.key.namespace, unit)
        if not self.collector.has_many(claim.key.namespace) and not self.long_series.has_many(series):
            self._dirty.mark_urgent(unit, name)
        if claim.spec.set_identifier is None:
            self.long_series.add(series, unit, name, after=ONE_OBJECT)
        else:
            self.queue_names(unit, (name,))

    def _deleted(self, claim: RecordSet) -> None:
        namespace, unit, name = claim.key.namespace, claim.zone_key, claim.spec.name
        self.edits.flush(namespace, unit)  # a deletion must not overtake an earlier edit
        is_immediate = claim.metadata.annotations.get(DELETION_POLICY_ANNOTATION) == IMMEDIATE
        if is_immediate or not self.long_series.has_many(namespace):
            self._dirty.mark_urgent(unit, name)
        if is_immediate or claim.spec.set_identifier is not None or self._is_due_soon(claim):
            self.queue_names(unit, (name,))
        else:
            self.long_series.add(namespace, unit, name, after=LONG_SERIES)  # the guard must hear of a prune early

    def _may_shift(self, claim: RecordSet) -> bool:
        """Return whether a claim's group has other members. The provider waits only briefly for their edits."""
        if claim.spec.set_identifier is None:
            return False
        claims = self._caches.record_sets
        keys = claims.by_index(BY_ZONE_AND_NAME, unit_and_name(claim.zone_key, claim.spec.name))
        others = (claims.fitting(key) for key in keys if key != claim.key)
        return any(other is not None and other.spec.type == claim.spec.type for other in others)

    def _is_due_soon(self, claim: RecordSet) -> bool:
        """Return True if a claim's Zone is about to delete waiting records. Its guard must count all others by then."""
        zone = self._caches.zones.fitting(claim.zone_key)
        waiting = zone.status.waiting_deletions if zone is not None and zone.status.held_deletions is None else None
        return waiting is not None and waiting.next_due_at < self._clock.now() + DUE_SOON

    def _replaced(self, claim: RecordSet) -> None:
        """Queue other ZoneUnits' items that have a new RecordSet's key. Their own RecordSet must have been deleted."""
        key, usages = str(claim.key), self._caches.usages
        units = set(self._caches.units.by_index(BY_CLAIM, key))
        for piece in self._caches.slices.by_index(BY_CLAIM, key):
            if not usages.has(claim.zone_key, LedgerRef(piece, is_slice=True)):
                found = self._caches.slices.get(piece)
                units |= {found.unit_key} if found is not None else set()
        for unit in units - {claim.zone_key}:
            places = LedgerEntries(self._caches, unit).of_claim(claim.key)
            self.queue_names(unit, {placed.item.name for placed in places if placed.item is not None})

    def _is_own_write(self, old: RecordSet, new: RecordSet) -> bool:
        only_status_differs = old.metadata.generation == new.metadata.generation and _same_metadata(old, new)
        return only_status_differs and self._caches.own_statuses.is_ours(new.key, new.status)

    def zone(self, change: Change[Zone]) -> None:
        """Queue a changed Zone, with all its DNS names if the change affects its RecordSets."""
        old, new = change.old, change.new
        counts = self._caches.quotas.pop(change.key, None)
        if new is not None and new.spec.quotas:
            same = counts if counts is not None and counts.quotas == new.spec.quotas else None
            self._caches.quotas[new.key] = same or QuotaCounts(new, self._caches.namespaces)
        if old is not None and new is not None and _record_sets_see_the_same(old, new):
            self.queue_names(change.key, ())
        else:
            self._all(change.key)
        leaders = {zone.leader_key for zone in (old, new) if zone is not None and zone.leader_key is not None}
        for other in (*sorted(leaders), *self._caches.followers_of(change.key)):
            self.queue_names(other, ())

    def unit(self, change: Change[ZoneUnit]) -> None:
        """Queue the DNS names whose item or status entry changed in a ZoneUnit."""
        old, new = LedgerState(change.before), LedgerState(change.after)
        if change.before is None or change.after is None or old.zone() != new.zone():
            self._all(change.key)
        else:
            self._ledger(change.key, LedgerRef(change.key), old, new)
        for follower in self._caches.followers_of(change.key):
            self.queue_names(follower, ())

    def slice(self, change: Change[ZoneUnitSlice]) -> None:
        """Queue the DNS names that changed in a ZoneUnitSlice, or all its names if its owner references changed."""
        old, new = change.old_partial, change.new
        known = new or change.old
        if known is None:
            return
        moved = old is not None and new is not None and old.metadata.owner_references != new.metadata.owner_references
        ref = LedgerRef(change.key, is_slice=True)
        self._ledger(known.unit_key, ref, LedgerState(None if moved else change.before), LedgerState(change.after))

    def zone_class(self, change: Change[ZoneClass]) -> None:
        """Queue all Zones of a changed ZoneClass, unless only a finalizer or a label changed."""
        old, new = change.old, change.new
        if old is not None and new is not None and _class_says(old) == _class_says(new):
            return
        for key in self._caches.zones.by_index(BY_CLASS, str(change.key)):
            self._all(key)

    def provider(self, change: Change[Provider]) -> None:
        """Queue the Zones that use a Provider whose spec changed."""
        old, new = change.old, change.new
        if old is not None and new is not None and old.spec == new.spec:
            return
        for key in self._caches.zones.by_index(BY_PROVIDER, change.key.name):
            self._all(key)

    def namespace(self, change: Change[Namespace]) -> None:
        """Queue a changed namespace's Zones, and its RecordSets that are deleted or use another namespace's Zone."""
        old, new = change.old, change.new
        if old is not None and new is not None and _namespace_says(old) == _namespace_says(new):
            return
        name = change.key.name
        for key, counts in self._caches.quotas.items():
            if counts.forget_namespace(name):
                self.queue_names(key, ())
        for key in self._caches.zones.by_index(BY_NAMESPACE, name):
            self.queue_names(key, ())
        for claim_key in self._caches.record_sets.by_index(BY_NAMESPACE, name):
            claim = self._caches.record_sets.get(claim_key)
            if claim is not None and (claim.zone_key.namespace != name or claim.metadata.deleting):
                self.queue_names(claim.zone_key, (claim.spec.name,))

    def _ledger(self, unit: ObjectKey, ref: LedgerRef, old: LedgerState, new: LedgerState) -> None:
        """Queue the DNS names that changed in a ledger object. An entry without an item uses its RecordSet's name."""
        items, bare = changed_names(old, new, self._caches.own_items.get(ref))
        claims = map(self._caches.record_sets.fitting, bare)
        self.queue_names(unit, items | {claim.spec.name for claim in claims if claim is not None})
        for follower in self._caches.followers_of(unit):
            if names := old.find_disposable() - new.find_disposable():  # their copies lose the mark too
                self.queue_names(follower, {name for _, name in names})

    def queue_names(self, unit: ObjectKey, names: Iterable[str]) -> None:
        """Queue these DNS names of a Zone. Without names, the pass checks only the Zone itself."""
        self._dirty.mark(unit, names)
        self._enqueue(unit)

    def _queue_changes(self, unit: ObjectKey, names: Iterable[str], *, is_edit: bool = False) -> None:
        """Queue new or edited RecordSets. A single new one, or a limited number of edits, does not wait for a bulk."""
        names = tuple(names)
        most_urgent = FLOOD if is_edit else 1
        if len(names) <= most_urgent:
            for name in names:
                self._dirty.mark_urgent(unit, name, is_edit=is_edit)
        self.queue_names(unit, names)

    def _all(self, unit: ObjectKey) -> None:
        self._dirty.mark_all(unit)
        self._enqueue(unit)


def _awaits_admission(claim: RecordSet) -> bool:
    """Return True for a new or refused RecordSet. In a bulk, the sources create theirs with the finalizer."""
    is_new = is_generated(claim) and not claim.status.conditions and not claim.metadata.deleting
    return is_new or RECORDSET_FINALIZER not in claim.metadata.finalizers


def _is_admission(old: RecordSet, new: RecordSet) -> bool:
    return old.metadata.uid == new.metadata.uid and is_admitted(old, new)


def _is_edit(old: RecordSet, new: RecordSet) -> bool:
    stays = (old.zone_key, old.spec.name) == (new.zone_key, new.spec.name) and not new.metadata.deleting
    return stays and old.metadata.generation != new.metadata.generation and _same_metadata(old, new)


def _is_deletion(old: RecordSet, new: RecordSet) -> bool:
    return old.metadata.uid == new.metadata.uid and new.metadata.deleting and not old.metadata.deleting


def _same_metadata(old: RecordSet, new: RecordSet) -> bool:
    return (
        old.metadata.uid == new.metadata.uid
        and old.metadata.finalizers == new.metadata.finalizers
        and old.metadata.deletion_timestamp == new.metadata.deletion_timestamp
        and ours(old.metadata.annotations) == ours(new.metadata.annotations)
    )


def _record_sets_see_the_same(old: Zone, new: Zone) -> bool:
    annotations = (
        ALLOW_RETAIN_ANNOTATION,
        KEEP_RECORDS_ANNOTATION,
        ALLOW_ADOPTION_ANNOTATION,
        ALLOW_MARKER_ADOPTION_ANNOTATION,
        CHOSEN_DELETIONS_ANNOTATION,
    )
    return (
        old.metadata.generation == new.metadata.generation
        and old.metadata.uid == new.metadata.uid
        and old.metadata.deletion_timestamp == new.metadata.deletion_timestamp
        and all(old.metadata.annotations.get(name) == new.metadata.annotations.get(name) for name in annotations)
        and _acceptance(old) == _acceptance(new)
        and visibility_of(old) is visibility_of(new)
    )


def _namespace_says(found: Namespace) -> tuple[object, ...]:
    return found.metadata.labels, found.metadata.deleting


def _class_says(found: ZoneClass) -> tuple[object, ...]:
    meta, accepted = found.metadata, find_condition(found.status.conditions, ConditionType.ACCEPTED)
    verdict = None if accepted is None else (accepted.status, accepted.reason, accepted.observed_generation)
    return meta.uid, meta.generation, meta.deleting, found.spec, verdict


def _acceptance(zone: Zone) -> tuple[str, str] | None:
    accepted = find_condition(zone.status.conditions, ConditionType.ACCEPTED)
    return None if accepted is None else (accepted.status, accepted.reason)
