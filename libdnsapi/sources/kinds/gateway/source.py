"""Gateway API routes as sources: which other kinds are watched, and when routes are evaluated again."""

from collections.abc import Callable, Mapping
from functools import partial

from libdnsapi.api.meta import KubernetesObject, ObjectKey
from libdnsapi.sources.kinds.gateway.evaluation import evaluate_route
from libdnsapi.sources.kinds.gateway.model import (
    GATEWAY,
    GATEWAY_GROUP,
    LISTENER_SET,
    Gateway,
    GatewayRoute,
    ListenerSet,
    trim_route,
)
from libdnsapi.sources.kinds.gateway.parents import ListenerSets, RouteParents, parent_gateways, parent_listener_sets
from libdnsapi.sources.kinds.gateway.targets import RouteView
from libdnsapi.sources.objects.adapters import Adapter, Claimants, Parents
from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import SourceEvaluation, SourceHold
from libdnsapi.sources.objects.sources import SourceWatches
from libdnsapi.sources.objects.targets import Targets
from libdnsapi.sources.objects.watches import Change, WatchedKind

BY_GATEWAY = "gateway"
BY_LISTENER_SET = "listener-set"
BY_NAMESPACE = "namespace"
GATEWAYS = WatchedKind(GATEWAY, GATEWAY_GROUP, "gateways", Gateway)
LISTENER_SETS = WatchedKind(
    LISTENER_SET,
    GATEWAY_GROUP,
    "listenersets",
    ListenerSet,
    {
        BY_GATEWAY: lambda added: (str(added.gateway_key),) if added.gateway_key is not None else (),
        BY_NAMESPACE: lambda added: (added.metadata.namespace,),
    },
)


def routes(kind: str) -> Callable[[SourceWatches], Adapter[GatewayRoute]]:
    """Return the factory for the source of one kind of route."""
    watched = WatchedKind(
        kind,
        GATEWAY_GROUP,
        f"{kind.lower()}s",
        GatewayRoute,
        {
            BY_GATEWAY: lambda route: (str(key) for key in parent_gateways(route)),
            BY_LISTENER_SET: lambda route: (str(key) for key in parent_listener_sets(route)),
            BY_NAMESPACE: lambda route: (route.metadata.namespace,),
        },
        trim_route,
    )
    return lambda sources: _Routes(sources, watched).adapter


class _Routes:
    """Watches the routes of one kind, and their Gateways and ListenerSets."""

    def __init__(self, sources: SourceWatches, kind: WatchedKind[GatewayRoute]) -> None:
        """Start the watches. ListenerSets are watched too if the cluster serves them."""
        self._sources = sources
        self._routes = sources.watch_sources(kind)
        self._gateways, self._listener_sets = sources.watch(GATEWAYS), sources.watch(LISTENER_SETS)
        self._gateways.add_listener(self._gateway_changed)
        self._listener_sets.add_listener(lambda change: self._look(BY_LISTENER_SET, str(change.key)))
        for watch in (self._gateways, self._listener_sets):
            watch.on_seen(lambda: sources.evaluate_all(self._routes))
        sources.on_relabelled(lambda namespace: self._look_behind(BY_NAMESPACE, namespace))
        self.adapter = Adapter(
            self._routes,
            sources.claimants,
            self._evaluate,
            needs=(self._gateways,),
            detach=self._detach,
            count_related_bytes=self._count_parents_bytes,
        )

    def _gateway_changed(self, change: Change[Gateway]) -> None:
        """Queue a Gateway's routes if a field that we read has changed. Other status fields change with every route."""
        old, new, unread = change.old, change.new, {"metadata": {"resource_version"}}
        if old is None or new is None or old.model_dump(exclude=unread) != new.model_dump(exclude=unread):
            self._look_behind(BY_GATEWAY, str(change.key))

    def _look(self, index: str, value: str) -> None:
        self._sources.evaluate(self._routes, self._routes.by_index(index, value))

    def _look_behind(self, index: str, value: str) -> None:
        """Queue the routes of a Gateway or namespace, and those of its ListenerSets."""
        self._look(index, value)
        for key in self._listener_sets.by_index(index, value):
            self._look(BY_LISTENER_SET, str(key))

    def _evaluate(self, claimant: Claimant, route: GatewayRoute, rules: Rules) -> SourceEvaluation:
        return _evaluate_at(self._find_parents(route), self._sources.claimants, claimant, route, rules)

    def _detach(self, route: GatewayRoute) -> Parents[GatewayRoute]:
        parents = self._find_parents(route)
        return Parents((*parents.gateways.values(), *parents.sets.found.values()), partial(_evaluate_at, parents))

    def _count_parents_bytes(self, route: GatewayRoute) -> int:
        of_gateways = self._gateways.count_bytes(parent_gateways(route))
        return of_gateways + self._listener_sets.count_bytes(parent_listener_sets(route))

    def _find_parents(self, route: GatewayRoute) -> RouteParents:
        """Return the objects that decide where a route is attached."""
        listener_sets = self._listener_sets.objects(parent_listener_sets(route))
        sets = {listener_set.key: listener_set for listener_set in listener_sets}
        behind = {key for listener_set in sets.values() if (key := listener_set.gateway_key) is not None}
        gateways = {gateway.key: gateway for gateway in self._gateways.objects(parent_gateways(route) | behind)}
        labels = {key.namespace: self._labels(key.namespace) for key in sets}
        found = ListenerSets(sets, labels, self._listener_sets.seen)
        filters = self._sources.claimants.rules.gateways
        return RouteParents(gateways, self._labels(route.metadata.namespace), filters, found)

    def _labels(self, namespace: str) -> dict[str, str]:
        found = self._sources.namespaces.get(ObjectKey("", namespace))
        return found.metadata.labels if found is not None else {}


def _evaluate_at(
    parents: RouteParents, claimants: Claimants, claimant: Claimant, route: GatewayRoute, rules: Rules
) -> SourceEvaluation:
    by_gateways = _declared(claimants, claimant, parents.gateways)
    by_sets = _declared(claimants, claimant, parents.sets.found)
    return evaluate_route(RouteView(claimant, route, parents, by_gateways, by_sets), rules)


def _declared(
    claimants: Claimants, route: Claimant, parents: Mapping[ObjectKey, KubernetesObject]
) -> dict[ObjectKey, Targets | SourceHold]:
    """Return the targets from the annotations of a route's Gateways and ListenerSets."""
    found = {
        key: claimants.declared(route.key, Annotations(parent.metadata.annotations), key.namespace)
        for key, parent in parents.items()
    }
    return {key: targets for key, targets in found.items() if targets is not None}
