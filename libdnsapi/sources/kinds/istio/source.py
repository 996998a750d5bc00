"""Istio's Gateways and VirtualServices as sources: which kinds are watched, and when they are evaluated again."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.sources.kinds.istio.evaluation import (
    ISTIO_GROUP,
    IstioGateway,
    IstioGatewayView,
    VirtualService,
    VirtualServiceView,
    evaluate_istio_gateway,
    evaluate_virtual_service,
    selects,
)
from libdnsapi.sources.kinds.service.model import KubernetesService
from libdnsapi.sources.kinds.service.source import SERVICES
from libdnsapi.sources.objects.adapters import Adapter, Claimants, Parents
from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import SourceEvaluation
from libdnsapi.sources.objects.sources import SourceWatches
from libdnsapi.sources.objects.target_from import find_reference
from libdnsapi.sources.objects.watches import Change, WatchedKind

BY_GATEWAY = "gateway"


def istio_gateways(sources: SourceWatches) -> Adapter[IstioGateway]:
    """Return the source of Istio Gateways."""
    gateways, lookup = sources.watch_sources(ISTIO_GATEWAYS), _Gateways(sources)
    lookup.services.add_listener(lambda change: sources.evaluate(gateways, lookup.selecting(change)))
    lookup.services.on_seen(lambda: sources.evaluate_all(gateways))

    def detach(gateway: IstioGateway) -> Parents[IstioGateway]:
        return Parents((), partial(_evaluate_gateway, lookup.read([gateway])))

    def evaluate(claimant: Claimant, gateway: IstioGateway, rules: Rules) -> SourceEvaluation:
        return detach(gateway).evaluate(sources.claimants, claimant, gateway, rules)

    return Adapter(gateways, sources.claimants, evaluate, (lookup.services,), legacy_ingress=True, detach=detach)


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

    def detach(found: VirtualService) -> Parents[VirtualService]:
        read = lookup.read(lookup.gateways.objects(dict.fromkeys(found.gateway_keys)))
        return Parents(read.gateways, partial(_evaluate_virtual_service, read))

    def evaluate(claimant: Claimant, found: VirtualService, rules: Rules) -> SourceEvaluation:
        return detach(found).evaluate(sources.claimants, claimant, found, rules)

    def count_bytes(found: VirtualService) -> int:
        return lookup.gateways.count_bytes(set(found.gateway_keys))

    needs = (lookup.gateways, lookup.services)
    return Adapter(
        routes, sources.claimants, evaluate, needs, legacy_ingress=True, detach=detach, count_related_bytes=count_bytes
    )


@dataclass(frozen=True, slots=True)
class _ReadGateways:
    """Istio Gateways and the Services of each, as they were read from the caches."""

    gateways: tuple[IstioGateway, ...]
    services: Mapping[ObjectKey, list[KubernetesService]]

    def list_views(self, claimants: Claimants, source: Claimant) -> tuple[IstioGatewayView, ...]:
        """Return the Gateways' views for one source object. Their references are recorded for that object."""
        views = []
        for gateway in self.gateways:
            annotations = Annotations(gateway.metadata.annotations)
            namespace = gateway.metadata.namespace
            declared = claimants.declared(source.key, annotations, namespace, legacy_ingress=True)
            services = tuple(self.services.get(gateway.key, ()))
            views.append(IstioGatewayView(gateway, declared, services, claimants.rules.cluster_domain))
        return tuple(views)


def _evaluate_gateway(
    read: _ReadGateways, claimants: Claimants, claimant: Claimant, _gateway: IstioGateway, rules: Rules
) -> SourceEvaluation:
    (view,) = read.list_views(claimants, claimant)
    return evaluate_istio_gateway(claimant, view, rules)


def _evaluate_virtual_service(
    read: _ReadGateways, claimants: Claimants, claimant: Claimant, found: VirtualService, rules: Rules
) -> SourceEvaluation:
    existing = {gateway.key for gateway in read.gateways}
    missing = tuple(key for key in dict.fromkeys(found.gateway_keys) if key not in existing)
    view = VirtualServiceView(claimant, found, read.list_views(claimants, claimant), missing)
    return evaluate_virtual_service(view, rules)


def _declares_targets(gateway: IstioGateway) -> bool:
    annotations = Annotations(gateway.metadata.annotations)
    return bool(annotations.items("target")) or find_reference(annotations, legacy_ingress=True) is not None


class _Gateways:
    """Istio Gateways, with the Services that provide their addresses."""

    def __init__(self, sources: SourceWatches) -> None:
        """Start to watch the Gateways and the Services that they select."""
        self.gateways, self.services = sources.watch(ISTIO_GATEWAYS), sources.watch(SERVICES)

    def read(self, gateways: Iterable[IstioGateway]) -> _ReadGateways:
        """Return Gateways with the Services that they need."""
        found = tuple(gateways)
        selecting = [gateway for gateway in found if not _declares_targets(gateway)]
        return _ReadGateways(found, self._select_services(selecting) if selecting else {})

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
