"""Finds the targets of a route: its own, or those of its Gateway or ListenerSet. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache

from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.kinds.gateway.attachment import Attachment
from libdnsapi.sources.kinds.gateway.model import Gateway, GatewayAddress, GatewayRoute
from libdnsapi.sources.kinds.gateway.parents import RouteParents
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import MissingValue, ServedBy, SourceHold, note_local_name
from libdnsapi.sources.objects.targets import Targets, outside, sort_targets

REACHED_BY = frozenset({"IPAddress", "Hostname"})
"""The address types that can be published. The others have a meaning only to the Gateway's implementation."""
_CLUSTER = "Cluster"
"""The routability of an address that only the cluster's pods are sure to reach, such as a ClusterIP."""


@dataclass(frozen=True, slots=True)
class RouteView:
    """A route and all input for its evaluation, including the annotated targets of Gateways and ListenerSets."""

    claimant: Claimant
    route: GatewayRoute
    parents: RouteParents
    declared: Mapping[ObjectKey, Targets | SourceHold] = field(default_factory=dict)
    declared_by_sets: Mapping[ObjectKey, Targets | SourceHold] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Reached:
    """Targets, and whether they come from an annotation."""

    targets: Targets | SourceHold
    written: bool = False


def through(gateway: Gateway) -> ServedBy:
    """Return the facts about a Gateway that pipelines select by."""
    labels = tuple(sorted(gateway.metadata.labels.items()))
    is_cluster_only = any(address.routability == _CLUSTER for address in _choose_addresses(gateway))
    return _shared(gateway.key, gateway.spec.gateway_class_name, labels, is_cluster_only=is_cluster_only)


@lru_cache(maxsize=1024)
def _shared(key: ObjectKey, class_name: str, labels: tuple[tuple[str, str], ...], *, is_cluster_only: bool) -> ServedBy:
    """Return one object for all routes of a Gateway, so that thousands of them take no more memory."""
    return ServedBy(key, class_name, labels, is_cluster_only=is_cluster_only)


def _choose_addresses(gateway: Gateway) -> list[GatewayAddress]:
    """Return the addresses to publish. Clients pick any of them, so a cluster's own count only if there is no other."""
    usable = [address for address in gateway.status.addresses if address.type in REACHED_BY]
    external = [address for address in usable if address.routability != _CLUSTER]
    return external or usable


def gateway_targets(gateway: Gateway, rules: Rules) -> Targets | SourceHold:
    """Return the addresses of a Gateway. If it has none, the published records stay for the grace time."""
    found, _ = sort_targets(address.value for address in _choose_addresses(gateway))
    if targets := outside(found, rules.cluster_domain):
        return targets
    hold = SourceHold(
        "GatewayWithoutAddress", f"Gateway {gateway.key} has no address", expires=True, lack=MissingValue.ADDRESS
    )
    return note_local_name(hold, found)


def targets_at(view: RouteView, attachment: Attachment, rules: Rules) -> Reached:
    """Return the route's own targets, else its ListenerSet's, else the Gateway's annotated ones, else its addresses."""
    if view.claimant.declared is not None:
        return Reached(view.claimant.declared, written=True)
    by_set = view.declared_by_sets.get(attachment.listener_set) if attachment.listener_set is not None else None
    declared = view.declared.get(attachment.gateway.key) if by_set is None else by_set
    if declared is None:
        return Reached(gateway_targets(attachment.gateway, rules))
    return Reached(declared, written=True)
