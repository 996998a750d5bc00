"""A test environment for one zone: an in-memory API server, caches and a clock. Tests play the part of core."""

from datetime import timedelta
from typing import Any, Protocol

import orjson
from pydantic import Field

from libdnsapi.api.dns.identity import Identity, IdentityKind, IdentityStatus
from libdnsapi.api.dns.provider import PROVIDERS, Provider
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES, ZoneClass
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES, ZoneUnitSlice
from libdnsapi.api.meta import (
    NAMESPACES,
    JsonObject,
    Namespace,
    ObjectKey,
    PartialObject,
    ResourceType,
    WireModel,
)
from libdnsapi.engine.adapter import Dialect, ServiceSource
from libdnsapi.engine.cluster.parameters import Parameters
from libdnsapi.engine.names import ControllerNames
from libdnsapi.engine.watches.caches import ZONE_CLASS_INDEXES
from libdnsapi.engine.zone.gather.stores import SLICE_INDEXES, UNIT_INDEXES, Stores, claim_of
from libdnsapi.engine.zone.metrics import ZoneMetrics
from libdnsapi.engine.zone.reconciler import Dependencies, ZoneUnitReconciler
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.events import Event
from libdnsapi.runtime.store import Store
from libdnsapi.runtime.summary_store import SummaryStore
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.items import CLASS, DOMAIN, UNIT, unit_document
from libdnsapi.testing.kubernetes import FakeKubernetes
from libdnsapi.testing.results import ZoneResults

IDENTITY = ObjectKey("platform", "account")
NAMES = ControllerNames("dnsapi-testing", "testing.example", "testing")
SETTINGS = ZoneUnitSettings("testing.example/controller", "testing.example")
SETTLED = timedelta(seconds=90)


class AccountSpec(WireModel):
    """Names an account."""

    account: str = ""


class AccountIdentity(Identity):
    """An identity that has only an account."""

    spec: AccountSpec
    status: IdentityStatus = Field(default_factory=IdentityStatus)

    @property
    def account(self) -> str:
        """The account that the spec names."""
        return self.spec.account


ACCOUNTS = IdentityKind(
    ResourceType("testing.example", "v1alpha1", "AccountIdentity", "accountidentities"), AccountIdentity
)


class Cache(Protocol):
    """A store or a summary store of any kind."""

    def observe(self, raw: bytes) -> bool:
        """Store an object."""
        ...

    def version(self, key: ObjectKey) -> int:
        """Return the resource version of the stored object, or 0."""
        ...

    def keys(self) -> list[ObjectKey]:
        """Return the keys of the stored objects."""
        ...

    def forget(self, key: ObjectKey) -> bool:
        """Drop an object."""
        ...


class PlainParameters:
    """Reads parameters that are in the storage version already."""

    def __init__(self, dialect: Dialect) -> None:
        """Store the dialect that reads the parameters."""
        self._dialect = dialect

    async def read(self, zone_class: ZoneClass, provider: Provider | None) -> Parameters:
        """Return a ZoneClass's parameters as the dialect parses them, without a conversion."""
        del provider
        return self._dialect.policy(zone_class.spec.parameters)


class ZoneWorld(ZoneResults):
    """One ZoneUnit with its surroundings, and the controller of its provider."""

    identity_key = IDENTITY
    controller_name = SETTINGS.controller_name
    provider_name = SETTINGS.provider_name

    def __init__(  # noqa: PLR0913 — parts of the world, by keyword
        self,
        dialect: Dialect,
        services: ServiceSource[Any],
        *,
        settings: ZoneUnitSettings = SETTINGS,
        names: ControllerNames = NAMES,
        identities: IdentityKind[Any] = ACCOUNTS,
        parameters: JsonObject | None = None,
        identity: JsonObject | None = None,
        adoption: JsonObject | None = None,
        domain: str = DOMAIN,
        uid: str = "",
        metrics: ZoneMetrics | None = None,
    ) -> None:
        """Create an accepted class, a ready identity with this spec, and an empty ZoneUnit."""
        self.dialect = dialect
        self.services = services
        self.settings = settings
        self.names = names
        self.identities = identities
        self.domain = domain
        self.clock = FakeClock()
        self.kubernetes = FakeKubernetes(self.clock)
        self.events: list[Event] = []
        self.metrics = metrics or ZoneMetrics()
        self.stores = new_stores(identities)
        self.identity_spec = identity or {}
        self.put(NAMESPACES, {"metadata": {"name": "dns", "labels": {"team": "dns"}}})
        self.put_class(parameters or {})
        self.put_identity()
        self.put(ZONES, {"metadata": {"namespace": UNIT.namespace, "name": UNIT.name}, "spec": {}})
        self.put(ZONE_UNITS, unit_document(self.provider_name, adoption, domain=domain, uid=uid))
        self.start()

    def start(self) -> None:
        """Start the controller, or start it again without its memory."""
        means = Dependencies(
            self.dialect,
            self.names,
            self.identities,
            self.kubernetes,
            self.stores,
            self.services,
            PlainParameters(self.dialect),
            self,
            self.clock,
            lambda: 0.0,
            self.metrics,
        )
        self.reconciler = ZoneUnitReconciler(means, self.settings)

    def emit(self, event: Event) -> None:
        """Record an Event."""
        self.events.append(event)

    # The surroundings.

    def put(self, resource: ResourceType, document: JsonObject) -> None:
        """Store an object in the API server and in the cache."""
        self.kubernetes.seed(resource, document)
        self.sync()

    def put_class(self, parameters: JsonObject, **spec: object) -> None:
        """Store the ZoneClass."""
        document: JsonObject = {
            "metadata": {"namespace": CLASS.namespace, "name": CLASS.name, "generation": 1},
            "spec": {
                "provider": {"name": self.provider_name, "version": "v1alpha1"},
                "controllerName": self.controller_name,
                "identityRef": {"name": self.identity_key.name},
                "parameters": parameters,
                "allowedZones": {"namespaces": {"from": "All"}},
                **spec,  # type: ignore[dict-item]
            },
        }
        self.put(ZONE_CLASSES, document)

    def put_identity(
        self,
        *,
        accepted: str = "True",
        ready: str = "True",
        reason: str = "",
        generation: int = 1,
        judged: int = 1,
        **spec: object,
    ) -> None:
        """Store the identity with these conditions. "" omits a condition. `reason` is the reason of Ready.

        `judged` is the observed generation of the conditions.
        """
        conditions = [
            {
                "type": type_,
                "status": status,
                "reason": "Accepted" if type_ == "Accepted" else reason or "Ready",
                "message": "",
                "observedGeneration": judged,
                "lastTransitionTime": "2026-01-01T00:00:00Z",
            }
            for type_, status in (("Accepted", accepted), ("Ready", ready))
            if status
        ]
        key = self.identity_key
        document: JsonObject = {
            "metadata": {"namespace": key.namespace, "name": key.name, "generation": generation},
            "spec": {**self.identity_spec, **spec},  # type: ignore[dict-item]
            "status": {"conditions": conditions},  # type: ignore[dict-item]
        }
        self.put(self.identities.resource, document)

    def sync(self) -> None:
        """Bring the caches up to the API server's state."""
        for resource, store in self._caches():
            known = set(self.kubernetes.keys(resource))
            for key in known:
                if self.kubernetes.version(resource, key) > store.version(key):
                    store.observe(orjson.dumps(self.kubernetes.read(resource, key)))
            for key in set(store.keys()) - known:
                store.forget(key)

    def _caches(self) -> list[tuple[ResourceType, Cache]]:
        stores = self.stores
        return [
            (ZONE_UNITS, stores.units),
            (ZONE_UNIT_SLICES, stores.slices),
            (ZONE_CLASSES, stores.classes),
            (self.identities.resource, stores.identities),
            (NAMESPACES, stores.namespaces),
            (PROVIDERS, stores.providers),
            (ZONES, stores.zones),
            (RECORD_SETS, stores.record_sets),
        ]

    # Core's part.

    async def edit(self, resource: ResourceType, key: ObjectKey, change: JsonObject) -> None:
        """Change an object as core or a person would (a merge patch)."""
        await self.kubernetes.merge_patch(resource, key, change)
        self.sync()

    async def set_items(self, *items: JsonObject, resource: ResourceType = ZONE_UNITS, key: ObjectKey = UNIT) -> None:
        """Set the items of a ledger object."""
        await self.edit(resource, key, {"spec": {"recordSets": list(items)}})

    async def annotate(self, **annotations: str | None) -> None:
        """Set or remove annotations of the ZoneUnit; `_` stands for `-`."""
        named = {f"dns.appthrust.io/{name.replace('_', '-')}": value for name, value in annotations.items()}
        await self.edit(ZONE_UNITS, UNIT, {"metadata": {"annotations": named}})  # type: ignore[dict-item]

    async def delete_unit(self) -> None:
        """Ask for the ZoneUnit's deletion."""
        await self.kubernetes.delete(ZONE_UNITS, UNIT)
        self.sync()

    async def delete_zone(self) -> None:
        """Delete the Zone and its RecordSets. As in core, all items are marked, and the ledger waits for them."""
        items = [{**item.to_json(), "deletionRequested": True} for item in self.unit.spec.record_sets]
        await self.set_items(*items)
        await self.delete_unit()

    def claim(self, name: str, namespace: str = "app", *, deleting: bool = False) -> None:
        """Store a RecordSet's metadata."""
        metadata: JsonObject = {"namespace": namespace, "name": name}
        if deleting:
            metadata |= {"deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["x/y"]}
        self.put(RECORD_SETS, {"metadata": metadata, "spec": {}})

    # Running.

    async def step(self) -> timedelta | None:
        """Reconcile once; return when the controller wants to look again."""
        result = await self.reconciler.reconcile(UNIT)
        self.sync()
        return result.requeue_after

    async def run(self, rounds: int = 30, settled: timedelta = SETTLED) -> None:
        """Reconcile and let time pass until the controller has nothing to do soon."""
        for _ in range(rounds):
            wait = await self.step()
            memory, soon = self.reconciler._memories.get(UNIT), self.clock.now() + settled  # noqa: SLF001 — our own
            if memory and (rechecks := memory.content.rechecks).read_at and rechecks.read_at <= soon:
                rechecks.schedule(soon + settled)  # the reads of a conflict never end, so they are not awaited
                wait = await self.step()
            if wait is None or wait > settled:
                return
            self.clock.jump(wait)
        raise AssertionError("the controller does not settle")

    async def pass_time(self, duration: timedelta) -> None:
        """Advance the time and reconcile until nothing is left to do."""
        self.clock.jump(duration)
        await self.run()


def new_stores(identities: IdentityKind[Any]) -> Stores:
    """Return empty caches."""
    return Stores(
        units=Store(ZoneUnit, indexers=UNIT_INDEXES),
        slices=Store(ZoneUnitSlice, indexers=SLICE_INDEXES),
        classes=Store(ZoneClass, indexers=ZONE_CLASS_INDEXES),
        identities=Store(identities.model),
        namespaces=Store(Namespace),
        providers=Store(Provider),
        zones=SummaryStore(PartialObject, claim_of),
        record_sets=SummaryStore(PartialObject, claim_of),
    )
