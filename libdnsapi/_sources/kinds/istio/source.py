"""Istio's Gateways and VirtualServices as sources: which kinds are watched, and when they are evaluated again."""

from collections.abc import Iterable, Iterator

from libdnsapi._sources.kinds.istio.evaluation import (
    ISTIO_GROUP,
    IstioGateway,
    IstioGatewayView,
    VirtualService,
    VirtualServiceView,
    evaluate_istio_gateway,
    evaluate_virtual_service,
    selects,
)
from libdnsapi._sources.kinds.service.model import KubernetesService
from libdnsapi._sources.kinds.service.source import SERVICES
from libdnsapi._sources.objects.adapters import Adapter
from libdnsapi._sources.objects.annotations import Annotations
from libdnsapi._sources.objects.claimant import Claimant, Rules
from libdnsapi._sources.objects.endpoints import SourceEvaluation, SourceHold
from libdnsapi._sources.objects.sources import SourceWatches
from libdnsapi._sources.objects.targets import Targets
from libdnsapi._sources.objects.watches import Change, WatchedKind
from libdnsapi.api.meta import JsonObject, ObjectKey

BY_GATEWAY = "gateway"


def istio_gateways(sources: SourceWatches) -> Adapter[IstioGateway]:
    """Return the source of Istio Gateways."""
    gateways, lookup = sources.watch_sources(ISTIO_GATEWAYS), _Gateways(sources)
    lookup.services.add_listener(lambda change: sources.evaluate(gateways, lookup.selecting(change)))
    lookup.services.on_seen(lambda: sources.evaluate_all(gateways))

    def evaluate(claimant: Claimant, gateway: IstioGateway, rules: Rules) -> SourceEvaluation:
        return evaluate_istio_gateway(claimant, lookup.list_views(claimant, [gateway])[0], rules)

    return Adapter(gateways, sources.claimants, evaluate, needs=(lookup.services,), legacy_ingress=True)


def virtual_services(sources: SourceWatches) -> Adapter[VirtualService]:
    """Return the source of VirtualServices."""
    routes, lookup = sources.watch_sources(VIRTUAL_SERVICES), _Gateways(sources)

    def look(gateways: Iterable[ObjectKey]) -> None:
        for key in gateways:
            sources.evaluate(routes, routes.by_index(BY_GATEWAY, str(key)))

    lookup.gateways.add_listener(lambda change: look((change.key,)))
    lookup.services.add_listener(lambda change: look(lookup.selecting(change)))
    for watch in (lookup.gateways, lookup.services):
        watch.on_seen(lambda: sources.evaluate_all(routes))

    def evaluate(claimant: Claimant, found: VirtualService, rules: Rules) -> SourceEvaluation:
        gateways = {key: lookup.gateways.get(key) for key in found.gateway_keys}
        views = lookup.list_views(claimant, [gateway for gateway in gateways.values() if gateway is not None])
        missing = tuple(key for key, gateway in gateways.items() if gateway is None)
        return evaluate_virtual_service(VirtualServiceView(claimant, found, views, missing), rules)

    return Adapter(routes, sources.claimants, evaluate, needs=(lookup.gateways, lookup.services), legacy_ingress=True)


class _Gateways:
    """Istio Gateways, with the Services that provide their addresses."""

    def __init__(self, sources: SourceWatches) -> None:
        """Start to watch the Gateways and the Services that they select."""
        self.gateways, self.services = sources.watch(ISTIO_GATEWAYS), sources.watch(SERVICES)
        self._claimants = sources.claimants

    def list_views(self, source: Claimant, gateways: list[IstioGateway]) -> tuple[IstioGatewayView, ...]:
        """Return the views of Gateways for one source object. Their references are recorded for that object."""
        declared = [self._find_declared(source, gateway) for gateway in gateways]
        selecting = [gateway for gateway, targets in zip(gateways, declared, strict=True) if targets is None]
        selected = self._select_services(selecting) if selecting else {}
        domain = self._claimants.rules.cluster_domain
        return tuple(
            IstioGatewayView(gateway, targets, tuple(selected.get(gateway.key, ())), domain)
            for gateway, targets in zip(gateways, declared, strict=True)
        )

    def _find_declared(self, source: Claimant, gateway: IstioGateway) -> Targets | SourceHold | None:
        annotations = Annotations(gateway.metadata.annotations)
        namespace = gateway.metadata.namespace
        return self._claimants.declared(source.key, annotations, namespace, source.reading, legacy_ingress=True)

    def _select_services(self, gateways: list[IstioGateway]) -> dict[ObjectKey, list[KubernetesService]]:
        """Return the Services of each Gateway. The cluster's Services are parsed once, not once for each Gateway."""
        by_label: dict[tuple[str, str], list[IstioGateway]] = {}
        for gateway in gateways:
            # A Service must have all labels of the selector, so any one of them finds the Gateway.
            if gateway.spec.selector:
                by_label.setdefault(min(gateway.spec.selector.items()), []).append(gateway)

        selected: dict[ObjectKey, list[KubernetesService]] = {}
        for service in self.services.objects():
            for label in service.spec.selector.items():
                for gateway in by_label.get(label, ()):
                    if selects(gateway, service):
                        selected.setdefault(gateway.key, []).append(service)
        return selected

    def selecting(self, change: Change[KubernetesService]) -> Iterator[ObjectKey]:
        """Yield the Gateways that a Service selects or selected before."""
        states = [service for service in (change.old, change.new) if service is not None]
        return (
            gateway.key for gateway in self.gateways.objects() if any(selects(gateway, service) for service in states)
        )


def _trim_virtual_service(document: JsonObject) -> None:
    spec = document.get("spec")
    if isinstance(spec, dict):
        document["spec"] = {key: spec[key] for key in ("hosts", "gateways", "exportTo") if key in spec}


ISTIO_GATEWAYS = WatchedKind("Gateway", ISTIO_GROUP, "gateways", IstioGateway)
VIRTUAL_SERVICES = WatchedKind(
    "VirtualService",
    ISTIO_GROUP,
    "virtualservices",
    VirtualService,
    {BY_GATEWAY: lambda virtual_service: (str(key) for key in virtual_service.gateway_keys)},
    _trim_virtual_service,
)
