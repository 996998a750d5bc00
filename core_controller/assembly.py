"""Puts core's caches and controllers into a manager."""

from core_controller.conversions import PatientConversions
from core_controller.followers.apply import CopyApplier
from core_controller.followers.reconciler import FollowerReconciler
from core_controller.followers.watches import FollowerWatches
from core_controller.grants.reconciler import GrantReconciler
from core_controller.grants.watches import WantedGrants
from core_controller.metrics import CoreMetrics
from core_controller.other_cores import warn_of_other_cores
from core_controller.payloads import Payloads
from core_controller.settings import NAME, CoreSettings
from core_controller.stored_waits import has_stored_waits
from core_controller.watches import Mappers
from core_controller.zoneunit.apply import CoreApplier
from core_controller.zoneunit.gather import CoreGatherer
from core_controller.zoneunit.indexes.caches import (
    RECORD_SET_INDEXES,
    SLICE_INDEXES,
    UNIT_INDEXES,
    ZONE_INDEXES,
    CoreCaches,
)
from core_controller.zoneunit.indexes.late_finalizers import LateFinalizers
from core_controller.zoneunit.indexes.unwritable import UnwritableClaims
from core_controller.zoneunit.pacing.dirty_names import DirtyNames
from core_controller.zoneunit.pacing.finalizers import FinalizerWrites
from core_controller.zoneunit.probes.namespace_probe import NamespaceProbe
from core_controller.zoneunit.probes.webhook_probe import WebhookProbe
from core_controller.zoneunit.reconciler import CoreReconciler
from core_controller.zoneunit.snapshot import LedgerLimits
from core_controller.zoneunit.writers.status_backfill import Renewal
from core_controller.zoneunit.writers.statuses import ClaimStatuses
from libdnsapi.api.dns.provider import PROVIDERS, Provider
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES, ZoneClass
from libdnsapi.api.dns.zonegrant import ZONE_GRANTS, ZoneGrant
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES, ZoneUnitSlice
from libdnsapi.api.meta import NAMESPACES, Namespace, ObjectKey
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.ledger.ledgers import SLICES_A_PAGE
from libdnsapi.runtime.barrier import Barrier, confirm_listed
from libdnsapi.runtime.conversion import HttpConversionClient
from libdnsapi.runtime.isolation import IsolatingReconciler
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.store import Store
from libdnsapi.runtime.workqueue import WorkQueue

CONTROLLER = "zoneunit"
STATUS_CONTROLLER = "recordset-status"
COLLECTOR = "recordset-collector"
EDIT_COLLECTOR = "recordset-edits"
DELETION_COLLECTOR = "recordset-deletions"
GRANT_CONTROLLER = "zonegrant"
FOLLOWER_CONTROLLER = "follower"
LEDGERS_A_PAGE = 10
"""How many ZoneUnits are listed in one page. A page can take a megabyte or more, which is freed only slowly."""
PARSED_LEDGERS = 8
"""How many parsed ZoneUnits are cached. Each has up to a hundred items, and a pass reads each once."""
PARSED_SLICES = 1
"""How many parsed slices are cached. Each takes up to half a MiB, and passes read slices from their bytes."""


def add_zoneunit(settings: CoreSettings, manager: Manager) -> None:
    """Add the Core ZoneUnit Controller with its caches."""
    conversions = HttpConversionClient(settings.conversion_addresses)
    manager.at_end(conversions.close)
    claims = manager.informer(RECORD_SETS, RecordSet, indexers=RECORD_SET_INDEXES)
    caches = zoneunit_caches(manager, claims.store)
    queue = manager.queue(CONTROLLER, changes_first=True)
    dirty = DirtyNames()
    statuses = add_statuses(manager, caches, settings.status_workers)
    mappers = add_collectors(manager, caches, dirty, queue)
    metrics = CoreMetrics(manager.metrics.registry)
    caches.record_sets.add_listener(metrics.record_set)
    probe = WebhookProbe(manager.client, caches.zones, manager.clock, mappers.delays.webhook_changed)
    metrics.webhook_unreachable.set_function(lambda: float(bool(probe.known.unreachable)))
    payloads = Payloads(InterpretingEngine(), PatientConversions(conversions, manager.clock))
    limits = LedgerLimits(settings.inline_record_sets, settings.record_sets_per_slice, settings.ledger_object_bytes)
    gatherer = CoreGatherer(caches, payloads, limits, statuses.newest)

    def confirm_write() -> None:
        manager.confirm_leadership()
        confirm_listed(claims)

    finalizers = FinalizerWrites(caches.record_sets, mappers.queue_names, manager.clock)
    namespaces = NamespaceProbe(
        manager.client,
        manager.clock,
        mappers.delays.webhook_changed,
        mappers.queue_names,
        may_create=settings.followers,
    )
    applier = CoreApplier(manager.client, caches, manager.recorder, statuses, finalizers, confirm_write)
    barrier = Barrier[tuple[ObjectKey, str]](
        lambda: [claims], lambda at: mappers.queue_names(at[0], at[1:]), manager.clock
    )
    resumed_at = manager._resumed_at  # noqa: SLF001 — no part of the library's interface
    reconciler = CoreReconciler(
        gatherer, applier, dirty, queue, manager.clock, manager.client, probe, barrier, namespaces, resumed_at
    )
    manager.controller(CONTROLLER, reconciler, queue, workers=settings.workers)
    manager.keep_time_while(lambda: has_stored_waits(caches.zones))
    own = settings.lease_of(manager.name)
    manager.runnable("other-cores", lambda: warn_of_other_cores(manager.client, NAME, own, manager.clock), leading=True)
    for name, run in (
        ("webhook-probe", probe.run),
        ("namespace-probe", namespaces.run),
        ("finalizers", finalizers.run),
        ("barrier", barrier.run),
        ("renewal", Renewal(caches, gatherer, applier, manager.clock).run),
    ):
        manager.runnable(name, run, leading=True)
    if settings.zone_grants_owner:
        add_grants(manager, caches, settings.zone_grants_owner)
    if settings.followers:
        add_followers(manager, caches, payloads, mappers, metrics, settings.workers)


def add_statuses(manager: Manager, caches: CoreCaches, workers: int) -> ClaimStatuses:
    """Add the controller that writes the statuses of RecordSets."""
    queue, clock = manager.queue(STATUS_CONTROLLER), manager.clock
    statuses = ClaimStatuses(manager.client, caches.record_sets, caches.own_statuses, queue, manager.recorder, clock)
    isolated = IsolatingReconciler(statuses, queue, clock, statuses.is_urgent)
    manager.controller(STATUS_CONTROLLER, isolated, queue, workers=workers)
    return statuses


def add_collectors(manager: Manager, caches: CoreCaches, dirty: DirtyNames, units: WorkQueue[ObjectKey]) -> Mappers:
    """Add the watches that queue units, and the controllers that collect many changes for one pass."""
    new, edits, deletions = map(manager.queue, (COLLECTOR, EDIT_COLLECTOR, DELETION_COLLECTOR))
    mappers = Mappers(caches, dirty, units.add, new.add, edits.add, deletions.add, manager.clock)
    mappers.attach()
    manager.controller(COLLECTOR, mappers.collector, new)
    manager.controller(EDIT_COLLECTOR, mappers.edits, edits)
    manager.controller(DELETION_COLLECTOR, mappers.long_series, deletions)
    return mappers


def add_followers(
    manager: Manager, caches: CoreCaches, payloads: Payloads, mappers: Mappers, metrics: CoreMetrics, workers: int
) -> None:
    """Add the controller that writes the copies of followers."""
    caches.comparisons.is_enabled = True
    queue = manager.queue(FOLLOWER_CONTROLLER)
    memories = FollowerWatches(caches, queue.add).memories
    applier = CopyApplier(manager.client, caches, manager.confirm_leadership)
    reconciler = FollowerReconciler(caches, payloads, applier, memories, mappers.queue_names, metrics, manager.clock)
    manager.controller(FOLLOWER_CONTROLLER, reconciler, queue, workers=workers)


def add_grants(manager: Manager, caches: CoreCaches, owner: str) -> None:
    """Add the controller of ZoneGrants. If their CRD is missing, records do not wait for it."""
    queue = manager.queue(GRANT_CONTROLLER)
    wanted, stored = WantedGrants(queue.add_after), manager.informer(ZONE_GRANTS, ZoneGrant, optional=True).store
    caches.zones.add_listener(wanted.zone)
    caches.namespaces.add_listener(wanted.namespace)
    caches.units.add_listener(wanted.unit)
    caches.slices.add_listener(wanted.slice)
    stored.add_listener(lambda change: queue.add(change.key))
    manager.controller(GRANT_CONTROLLER, GrantReconciler(manager.client, wanted, stored, owner), queue)


def zoneunit_caches(manager: Manager, record_sets: Store[RecordSet]) -> CoreCaches:
    """Add the other informers that the Core ZoneUnit Controller reads."""
    return CoreCaches(
        providers=manager.informer(PROVIDERS, Provider).store,
        namespaces=manager.informer(NAMESPACES, Namespace).store,
        zone_classes=manager.informer(ZONE_CLASSES, ZoneClass).store,
        zones=manager.informer(ZONES, Zone, indexers=ZONE_INDEXES).store,
        record_sets=record_sets,
        units=manager.informer(
            ZONE_UNITS, ZoneUnit, indexers=UNIT_INDEXES, parsed=PARSED_LEDGERS, page=LEDGERS_A_PAGE
        ).store,
        slices=manager.informer(
            ZONE_UNIT_SLICES, ZoneUnitSlice, indexers=SLICE_INDEXES, parsed=PARSED_SLICES, page=SLICES_A_PAGE
        ).store,
        unwritable=UnwritableClaims(manager.clock),
        late_finalizers=LateFinalizers(manager.clock),
    )
