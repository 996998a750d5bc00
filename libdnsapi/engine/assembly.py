"""Builds the process of one provider's controllers: caches, queues and services."""

from random import random
from typing import Any

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.provider import PROVIDERS, Provider
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES, ZoneClass
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES, ZoneUnitSlice
from libdnsapi.api.meta import NAMESPACES, SECRETS, Namespace, ObjectKey, PartialObject, ResourceType
from libdnsapi.contract.cel import default_engine
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.cluster.parameters import ClassParameters
from libdnsapi.engine.cluster.scope import Unserved, scope_of
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets, secret_trim
from libdnsapi.engine.cluster.status import StatusWriter
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.identity.adapter import IdentityAdapter
from libdnsapi.engine.identity.gather import IdentityGatherer
from libdnsapi.engine.identity.metrics import IdentityMetrics
from libdnsapi.engine.identity.observe import CredentialObserver
from libdnsapi.engine.identity.reconciler import IdentityReconciler
from libdnsapi.engine.settings import EngineSettings
from libdnsapi.engine.watches.caches import (
    IDENTITY_INDEXES,
    ZONE_CLASS_INDEXES,
    SharedCaches,
    watch_identities,
    watch_zone_classes,
)
from libdnsapi.engine.watches.late_secrets import AfterSecrets
from libdnsapi.engine.watches.stored_waits import has_stored_waits
from libdnsapi.engine.watches.units import UnitCaches, UnitMappers
from libdnsapi.engine.watches.uses import UseMappers
from libdnsapi.engine.zone.apply.dnssec import SigningCalls
from libdnsapi.engine.zone.apply.inuse import InUseReconciler, UseKeeper, UseKey
from libdnsapi.engine.zone.gather.stores import SLICE_INDEXES, UNIT_INDEXES, Claim, Stores, claim_of
from libdnsapi.engine.zone.history.recorder import HistoryRecorder
from libdnsapi.engine.zone.history.writer import HistoryWriter
from libdnsapi.engine.zone.inventory.writer import InventoryWriter
from libdnsapi.engine.zone.metrics import ZoneMetrics
from libdnsapi.engine.zone.reconciler import Dependencies, ZoneUnitReconciler
from libdnsapi.engine.zoneclass.gather import ClassGatherer
from libdnsapi.engine.zoneclass.reconciler import ZoneClassReconciler
from libdnsapi.ledger.ledgers import SLICES_A_PAGE
from libdnsapi.runtime.conversion import HttpConversionClient
from libdnsapi.runtime.informer import Informer, SummaryInformer
from libdnsapi.runtime.launch import launch
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.workqueue import WorkQueue

ZONE_CLASS_CONTROLLER = "zoneclass"
ZONE_UNIT_CONTROLLER = "zoneunit"
IN_USE_CONTROLLER = "in-use"
HISTORY_CONTROLLER = "history"
_INVENTORY_CONTROLLER = "inventory"
HISTORY_WORKERS = 2
_SIGNING_CONTROLLER = "dnssec"
_SIGNING_WORKERS = 4
PARSED_LEDGERS = 2
"""The number of parsed ledger objects in the cache. Each takes half a MiB, and planning keeps its own short form."""
_PARSED_SLICES = 8
"""In a bulk, one page of a read answers items of several slices. Those that do not fit are parsed three times."""
LEDGERS_PER_PAGE = 10
"""ZoneUnits in one page of a list. With a hundred items, one is a hundred times larger than other objects."""
IDENTITY_WORKERS = 4


def run[IdentityT: Identity, SettingsT: EngineSettings](
    controller: ProviderController[IdentityT, SettingsT], settings: SettingsT
) -> int:
    """Run the controllers until a signal arrives. Return the exit status."""

    def set_up(manager: Manager) -> None:
        if controller.use_date is not None:
            controller.use_date(manager.clock.estimate_true_date)
        assemble(controller, settings, manager)

    return launch(controller.names.process, settings, set_up)


def assemble(controller: ProviderController[Any, Any], settings: EngineSettings, manager: Manager) -> None:
    """Add a provider's controllers for identities, classes and zones to a manager."""
    caches = shared_caches(controller, settings, manager)
    conversions = HttpConversionClient(settings.conversion_addresses)
    manager.at_end(conversions.close)
    parameters = ClassParameters(
        default_engine(),
        conversions,
        controller.dialect,
        provider_name=settings.provider_name,
        storage_version=settings.provider_version,
    )
    adapter = add_identities(controller, settings, manager, caches)
    add_zone_classes(controller, settings, manager, caches, parameters, unserved=scope_of(adapter))
    add_zone_units(controller, settings, manager, caches, parameters, adapter)


def shared_caches(controller: ProviderController[Any, Any], settings: EngineSettings, manager: Manager) -> SharedCaches:
    """Add the informers that several controllers read.

    The process does not wait for the Secret caches. If it may not read the Secrets of one namespace, only the
    identities of that namespace fail.
    """
    kind = controller.identities
    trim = secret_trim(controller.secret_keys)
    caches = SharedCaches(
        providers=manager.informer(PROVIDERS, Provider),
        zone_classes=manager.informer(ZONE_CLASSES, ZoneClass, indexers=ZONE_CLASS_INDEXES),
        identities=manager.informer(kind.resource, kind.model, indexers=IDENTITY_INDEXES),
        secrets={
            namespace: Informer(
                manager.client,
                SECRETS,
                CredentialSecret,
                namespace=namespace,
                trim=trim,
                clock=manager.clock,
                metrics=manager.metrics,
            )
            for namespace in settings.secret_namespaces
        },
    )
    for namespace, informer in caches.secrets.items():
        manager.show(informer)
        manager.runnable(f"secrets-{namespace}", informer.run)
    return caches


def add_identities(
    controller: ProviderController[Any, Any], settings: EngineSettings, manager: Manager, caches: SharedCaches
) -> IdentityAdapter[Any]:
    """Add the controller for identities. Return the adapter, which provides a service for each identity."""
    resource = controller.identities.resource
    name = resource.kind.lower()
    queue = manager.queue(name)
    watch_identities(caches, queue.add)

    def check_again(identity: ObjectKey) -> None:
        gatherer.doubt(identity)
        queue.add(identity)

    secrets = IdentitySecrets(caches.secrets, controller.dialect.words.provider)
    registry = manager.metrics.registry
    caches.identities.add_listener(IdentityMetrics(registry, controller.names.metrics).note)
    context = AdapterContext(secrets, manager.clock, registry, manager.confirm_leadership, check_again)
    adapter = controller.connect(settings, context)
    manager.at_end(adapter.aclose)
    store = caches.identities.store
    gatherer = IdentityGatherer(
        store, adapter, secrets, manager.clock, started_at=manager.clock.monotonic(), intervals=settings.check_intervals
    )
    writer = StatusWriter(manager.client, resource, store, manager.recorder, "CheckCredentials")
    reconciler = IdentityReconciler(gatherer, CredentialObserver(adapter, manager.clock), writer)
    manager.controller(name, reconciler, queue, workers=IDENTITY_WORKERS)
    return adapter


def add_zone_classes(
    controller: ProviderController[Any, Any],
    settings: EngineSettings,
    manager: Manager,
    caches: SharedCaches,
    parameters: ClassParameters,
    *,
    unserved: Unserved,
) -> None:
    """Add the controller for ZoneClasses."""
    queue = manager.queue(ZONE_CLASS_CONTROLLER)
    watch_zone_classes(caches, queue.add, settings.controller_name)
    store = caches.zone_classes.store
    gatherer = ClassGatherer(
        zone_classes=store,
        providers=caches.providers.store,
        identities=caches.identities.store,
        identity_kind=controller.identities.resource.kind,
        parameters=parameters,
        clock=manager.clock,
        controller_name=settings.controller_name,
        rule=controller.class_rule,
        unserved=unserved,
    )
    writer = StatusWriter(manager.client, ZONE_CLASSES, store, manager.recorder, "Accept")
    manager.controller(ZONE_CLASS_CONTROLLER, ZoneClassReconciler(gatherer, writer), queue)


def add_zone_units(
    controller: ProviderController[Any, Any],
    settings: EngineSettings,
    manager: Manager,
    shared: SharedCaches,
    parameters: ClassParameters,
    adapter: IdentityAdapter[Any],
) -> None:
    """Add the ZoneUnit controller, and the controller that removes finalizers from unused classes and identities."""
    names, kind, dialect = controller.names, controller.identities, controller.dialect
    caches = unit_caches(manager, shared)
    stores = caches.stores
    queue = manager.queue(ZONE_UNIT_CONTROLLER, changes_first=True)
    signing_queue = manager.queue(_SIGNING_CONTROLLER)
    signing = SigningCalls(signing_queue.add, queue.add, manager.clock, settings.zone_units)
    manager.controller(_SIGNING_CONTROLLER, signing, signing_queue, workers=_SIGNING_WORKERS)
    inventory_queue = manager.queue(_INVENTORY_CONTROLLER)
    inventory = InventoryWriter(manager.client, inventory_queue, dialect, stores.units.get)
    manager.controller(_INVENTORY_CONTROLLER, inventory, inventory_queue)
    means = Dependencies(
        dialect,
        names,
        kind,
        manager.client,
        stores,
        adapter,
        parameters,
        manager.recorder,
        manager.clock,
        random,
        ZoneMetrics(manager.metrics.registry, names.metrics),
        history=_add_history(dialect, settings, manager, stores),
        inventory=inventory,
        signing=signing,
        unserved=scope_of(adapter),
        enqueue=queue.add,
    )
    reconciler = ZoneUnitReconciler(means, settings.zone_units)

    def ask(unit: ObjectKey) -> None:
        queue.add(unit)
        reconciler.hurry(unit)

    UnitMappers(caches, ask).attach()
    patient = AfterSecrets(reconciler, stores, shared.secrets, manager.clock, manager.clock.monotonic())
    manager.controller(ZONE_UNIT_CONTROLLER, patient, queue, workers=settings.workers)
    manager.keep_time_while(lambda: has_stored_waits(stores.units, manager.clock.now()))

    uses: WorkQueue[UseKey] = WorkQueue(IN_USE_CONTROLLER, manager.clock, metrics=manager.metrics)
    UseMappers(caches, names.unit_finalizer, uses.add).attach()
    keeper = UseKeeper(manager.client, stores, names, kind, settings.controller_name)
    in_use = InUseReconciler(keeper, stores, manager.recorder, dialect.words.event, unserved=means.unserved)
    manager.controller(IN_USE_CONTROLLER, in_use, uses)


def _add_history(dialect: Dialect, settings: EngineSettings, manager: Manager, stores: Stores) -> HistoryRecorder:
    queue = manager.queue(HISTORY_CONTROLLER)
    writer = HistoryWriter(
        manager.client, queue, manager.clock, dialect, settings.history, lambda key: bool(stores.units.version(key))
    )
    manager.controller(HISTORY_CONTROLLER, writer, queue, workers=HISTORY_WORKERS)
    manager.before_handover(writer.flush)
    return HistoryRecorder(writer, stores, settings.history)


def unit_caches(manager: Manager, shared: SharedCaches) -> UnitCaches:
    """Add the informers that only the ZoneUnit controller reads. Zones and RecordSets are cached as metadata only."""
    return UnitCaches(
        shared=shared,
        units=manager.informer(
            ZONE_UNITS, ZoneUnit, indexers=UNIT_INDEXES, parsed=PARSED_LEDGERS, page=LEDGERS_PER_PAGE
        ),
        slices=manager.informer(
            ZONE_UNIT_SLICES, ZoneUnitSlice, indexers=SLICE_INDEXES, parsed=_PARSED_SLICES, page=SLICES_A_PAGE
        ),
        namespaces=manager.informer(NAMESPACES, Namespace),
        zones=claims_informer(manager, ZONES),
        record_sets=claims_informer(manager, RECORD_SETS),
    )


def claims_informer(manager: Manager, resource: ResourceType) -> SummaryInformer[PartialObject, Claim]:
    """Create the cache for Zones or RecordSets. It keeps only a small part of their metadata."""
    return manager.roster(resource, PartialObject, claim_of, metadata_only=True)
