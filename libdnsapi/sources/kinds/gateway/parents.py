"""Resolves a parent reference to listeners: a Gateway's own, or those that a ListenerSet adds to it. Pure.

A ListenerSet counts only if the Gateway's `allowedListeners` allows its namespace. By default it allows none.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from libdnsapi.api.meta import KubernetesObject, ObjectKey
from libdnsapi.sources.kinds.gateway.model import (
    GATEWAY,
    GATEWAY_GROUP,
    LISTENER_SET,
    NO_SCOPE,
    Gateway,
    GatewayRoute,
    Listener,
    ListenerSet,
    ParentRef,
    RouteNamespaces,
)
from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.claimant import GatewayFilters
from libdnsapi.sources.objects.endpoints import LEFT_OUT_BY_FILTER, WithheldCause

Labels = Mapping[str, str]


@dataclass(frozen=True, slots=True)
class ListenerSets:
    """The ListenerSets that a route names, and the labels of their namespaces. `seen` is True if they are complete."""

    found: Mapping[ObjectKey, ListenerSet] = field(default_factory=dict)
    namespace_labels: Mapping[str, Labels] = field(default_factory=dict)
    seen: bool = True


@dataclass(frozen=True, slots=True)
class RouteParents:
    """The Gateways that a route names, itself or through ListenerSets, and the labels of its namespace."""

    gateways: Mapping[ObjectKey, Gateway]
    namespace_labels: Labels = field(default_factory=dict)
    filters: GatewayFilters = field(default_factory=GatewayFilters)
    sets: ListenerSets = field(default_factory=ListenerSets)


@dataclass(frozen=True, slots=True)
class Parent:
    """A Gateway and the listeners that a reference may select. `namespace` belongs to the object with the listeners.

    `listener_set` is that object, unless it is the Gateway itself. `cause` says why none of the listeners counts.
    """

    gateway: Gateway
    listeners: tuple[Listener, ...]
    namespace: str
    listener_set: ObjectKey | None = None
    cause: WithheldCause | None = None


def is_gateway(ref: ParentRef) -> bool:
    """Whether a reference is to a Gateway."""
    return ref.group == GATEWAY_GROUP and ref.kind == GATEWAY


def is_listener_set(ref: ParentRef) -> bool:
    """Whether a reference is to a ListenerSet."""
    return ref.group == GATEWAY_GROUP and ref.kind == LISTENER_SET


def parent_key(ref: ParentRef, route: GatewayRoute) -> ObjectKey:
    """Return the key of the object that a parent reference names."""
    return ObjectKey(ref.namespace or route.metadata.namespace, ref.name)


def parent_gateways(route: GatewayRoute) -> frozenset[ObjectKey]:
    """Return the keys of all Gateways that a route names, in spec or in status."""
    return frozenset(parent_key(ref, route) for ref in _references(route) if is_gateway(ref))


def parent_listener_sets(route: GatewayRoute) -> frozenset[ObjectKey]:
    """Return the keys of all ListenerSets that a route names, in spec or in status."""
    return frozenset(parent_key(ref, route) for ref in _references(route) if is_listener_set(ref))


def list_wanted_parents(route: GatewayRoute, parents: RouteParents) -> list[ParentRef]:
    """Return the parents in a route's spec, and the default Gateways that have claimed it in its status.

    A Gateway that is missing still counts, so that the route's records stay for the grace time.
    """
    wanted = list(route.spec.parent_refs)
    if route.spec.use_default_gateways == NO_SCOPE:
        return wanted
    for status in route.status.parents:
        ref = status.parent_ref
        gateway = parents.gateways.get(parent_key(ref, route))
        has_scope = gateway is None or gateway.spec.default_scope == route.spec.use_default_gateways
        if is_gateway(ref) and has_scope and ref not in wanted:
            wanted.append(ref)
    return wanted


def is_parent(ref: ParentRef) -> bool:
    """Whether a reference is to something that may have listeners."""
    return is_gateway(ref) or is_listener_set(ref)


def is_selected(ref: ParentRef, route: GatewayRoute, parents: RouteParents) -> bool:
    """Return True if a reference leads to a Gateway that passes the filters, as far as that is known."""
    if not is_parent(ref):
        return False
    key = _gateway_key(ref, route, parents)
    return key is None or parents.filters.admit(key, parents.gateways.get(key))


def find_parent(ref: ParentRef, route: GatewayRoute, parents: RouteParents) -> Parent | None:
    """Resolve a reference. Return None if its ListenerSet or its Gateway does not exist."""
    key = _gateway_key(ref, route, parents)
    gateway = parents.gateways.get(key) if key is not None else None
    if gateway is None:
        return None
    cause = _of_others(GATEWAY, gateway)
    if not parents.filters.admit(gateway.key, gateway):
        values = "sources.settings.gatewayName, gatewayNamespace or gatewayLabelFilter"
        note = f"the chart value {values} leaves out Gateway {gateway.key}"
        cause = WithheldCause(LEFT_OUT_BY_FILTER, note, quiet=True)
    if is_gateway(ref):
        return Parent(gateway, gateway.spec.listeners, gateway.metadata.namespace, cause=cause)
    found = parents.sets.found[parent_key(ref, route)]
    namespace = found.metadata.namespace
    labels = parents.sets.namespace_labels.get(namespace, {})
    rule = gateway.spec.allowed_listeners.namespaces
    if not admits(rule, gateway.metadata.namespace, namespace, labels):
        cause = cause or not_admitted(f"Gateway {gateway.key}", f"listeners of namespace {namespace}", rule)
    return Parent(gateway, found.spec.listeners, namespace, found.key, cause or _of_others(LISTENER_SET, found))


def not_admitted(who: str, what: str, rule: RouteNamespaces) -> WithheldCause:
    """Return the cause for a rule that does not admit a namespace; its text names the label that the rule checks."""
    selector = rule.selector if rule.from_ == "Selector" else None
    keys = (*selector.match_labels, *(term.key for term in selector.match_expressions)) if selector is not None else ()
    looked_at = f"label {', '.join(keys)}" if keys else f"from: {rule.from_}"
    return WithheldCause(
        "NotAdmitted", f"{who} does not admit {what} ({looked_at})", f"{who} no longer admits {what} ({looked_at})"
    )


def _of_others(kind: str, parent: KubernetesObject) -> WithheldCause | None:
    """Return a cause if an annotation assigns a Gateway or a ListenerSet to another DNS controller."""
    if Annotations(parent.metadata.annotations).is_for_us:
        return None
    return WithheldCause(
        "OtherController", f"{kind} {parent.key} names another DNS controller in its annotation controller"
    )


def admits(rule: RouteNamespaces, own: str, other: str, labels: Labels) -> bool:
    """Whether a rule of an object in namespace `own` admits namespace `other` with these labels."""
    match rule.from_:
        case "All":
            return True
        case "Same":
            return other == own
        case "Selector":
            return rule.selector is not None and rule.selector.matches(labels)
        case _:
            return False


def _gateway_key(ref: ParentRef, route: GatewayRoute, parents: RouteParents) -> ObjectKey | None:
    if is_gateway(ref):
        return parent_key(ref, route)
    found = parents.sets.found.get(parent_key(ref, route))
    return found.gateway_key if found is not None else None


def _references(route: GatewayRoute) -> tuple[ParentRef, ...]:
    return (*route.spec.parent_refs, *(parent.parent_ref for parent in route.status.parents))
