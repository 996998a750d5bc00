"""The controller of ZoneClasses on an API server in memory."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from libdnsapi.api.dns.conversion import ConversionAnswer, ConversionCall
from libdnsapi.api.dns.provider import PROVIDERS, Provider
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES, ZoneClass
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES, Route53Identity
from libdnsapi.contract.cel import default_engine
from libdnsapi.engine.cluster.parameters import ClassParameters
from libdnsapi.engine.cluster.scope import serves_all
from libdnsapi.engine.cluster.status import StatusWriter
from libdnsapi.engine.watches.caches import IDENTITY_INDEXES, ZONE_CLASS_INDEXES, SharedCaches, watch_zone_classes
from libdnsapi.engine.zoneclass.gather import ClassGatherer
from libdnsapi.engine.zoneclass.reconciler import ZoneClassReconciler
from libdnsapi.runtime.events import Event
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from route53_controller.dialect import ROUTE53
from route53_controller.tags import tags_refusal

KEY = ObjectKey("platform", "public")


@dataclass
class NoConversions:
    """A conversion service that is down."""

    asked: list[ConversionCall] = field(default_factory=list)

    async def post(self, call: ConversionCall) -> ConversionAnswer:
        self.asked.append(call)
        return ConversionAnswer(failure="refused")

    def known(self, call: ConversionCall) -> ConversionAnswer | None:
        return None

    def forget(self, call: ConversionCall) -> None:
        """Nothing is kept."""


class World:
    """A cluster with a class, its Provider and its identity."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.kubernetes = FakeKubernetes(clock=self.clock)
        self.events: list[Event] = []
        self.patient: list[tuple[Event, Callable[[], bool]]] = []
        self.asked: list[ObjectKey] = []
        self.caches = SharedCaches(
            providers=Informer(self.kubernetes, PROVIDERS, Provider),
            zone_classes=Informer(self.kubernetes, ZONE_CLASSES, ZoneClass, indexers=ZONE_CLASS_INDEXES),
            identities=Informer(self.kubernetes, ROUTE53_IDENTITIES, Route53Identity, indexers=IDENTITY_INDEXES),
            secrets={},
        )
        controller = "route53.dns.appthrust.io/controller"
        watch_zone_classes(self.caches, self.asked.append, controller)
        parameters = ClassParameters(
            default_engine(),
            NoConversions(),
            ROUTE53,
            provider_name="route53.dns.appthrust.io",
            storage_version="v1alpha1",
        )
        classes = self.caches.zone_classes.store
        gatherer = ClassGatherer(
            classes,
            self.caches.providers.store,
            self.caches.identities.store,
            "Route53Identity",
            parameters,
            self.clock,
            controller,
            tags_refusal,
            serves_all,
        )
        writer = StatusWriter(self.kubernetes, ZONE_CLASSES, classes, self, "Accept")
        self.reconciler = ZoneClassReconciler(gatherer, writer)

    def emit(self, event: Event) -> None:
        self.events.append(event)

    def emit_if_it_stays(self, event: Event, stands: Callable[[], bool]) -> None:
        self.patient.append((event, stands))

    def let_time_pass(self) -> None:
        """Tell what was put off and still stands."""
        self.events += [event for event, stands in self.patient if stands()]
        self.patient.clear()

    def put(self, *found: ZoneClass | Provider | Route53Identity) -> World:
        for each in found:
            match each:
                case ZoneClass():
                    self.caches.zone_classes.store.observe(self.kubernetes.seed(ZONE_CLASSES, each))
                case Provider():
                    self.caches.providers.store.observe(self.kubernetes.seed(PROVIDERS, each))
                case Route53Identity():
                    self.caches.identities.store.observe(self.kubernetes.seed(ROUTE53_IDENTITIES, each))
        return self

    async def reason(self) -> str:
        await self.reconciler.reconcile(KEY)
        stored: Any = self.kubernetes.read(ZONE_CLASSES, KEY)
        conditions = stored.get("status", {}).get("conditions", [])
        return str(conditions[0]["reason"]) if conditions else ""
