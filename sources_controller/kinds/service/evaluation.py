"""Services: load balancers, external IPs, headless ones, node ports and external names. Pure."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from sources_controller.kinds.service.model import EndpointSlice, KubernetesNode, KubernetesService, SliceEndpoint
from sources_controller.objects.annotations import Annotations, SourceFinding
from sources_controller.objects.claimant import LEFT_OUT_ANNOTATION, Claimant, Rules
from sources_controller.objects.endpoints import (
    ALREADY_REPORTED,
    SourceEndpoint,
    SourceEvaluation,
    SourceHold,
    Targets,
    legal_hostnames,
    sort_targets,
)

HEADLESS = "None"
ENDPOINTS_TYPE = "endpoints-type"
NODE_ADDRESSES = {"hostip": "InternalIP", "nodeexternalip": "ExternalIP"}
"""The values of a headless Service's annotation `endpoints-type`, each with its type of node address."""


def needs_nodes(service: KubernetesService) -> bool:
    """Whether the addresses of a Service are those of nodes."""
    asked = Annotations(service.metadata.annotations).get(ENDPOINTS_TYPE)
    return service.spec.type == "NodePort" or (service.spec.cluster_ip == HEADLESS and asked is not None)


@dataclass(frozen=True, slots=True)
class ServiceView:
    """A Service and all input for its evaluation."""

    claimant: Claimant
    service: KubernetesService
    slices: tuple[EndpointSlice, ...] = ()
    nodes: tuple[KubernetesNode, ...] = ()


def evaluate_service(view: ServiceView, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of a Service, or the hold that keeps what it has published."""
    claimant = view.claimant
    if (dismissed := claimant.dismissed) is not None:
        return dismissed
    names, findings = claimant.names((), rules)
    internal, illegal = _internal_names(claimant, rules)
    findings += illegal + claimant.options()[1]
    inside = cluster_targets(view.service) if claimant.declared is None else Targets()
    if not inside:
        names, internal = tuple(dict.fromkeys((*names, *internal))), ()
    wanted = _wanted(view, names, rules)
    if isinstance(wanted, SourceHold):
        others = dict.fromkeys((name for name in internal if name not in names), inside)
        return claimant.evaluation(
            claimant.publish(others, rules), wanted, findings, claimant.withheld(names, ALREADY_REPORTED)
        )
    for name in internal:
        wanted[name] = wanted.get(name, Targets()) | inside
    led = {name: wanted.get(name, Targets()) for name in (*names, *internal)}
    findings += claimant.without_target(led, rules, _hint(view.service))
    published = claimant.publish(wanted, rules)
    left_out = claimant.left_out(wanted, rules) + _ignored(view, rules)
    left_out += claimant.withheld((name for name in names if not led[name]), ALREADY_REPORTED)
    return claimant.evaluation(published, findings=findings, withheld=left_out)


def _hint(service: KubernetesService) -> str:
    """Return advice for a ClusterIP Service, which has no address outside of the cluster."""
    if service.spec.type != "ClusterIP" or service.spec.cluster_ip == HEADLESS:
        return ""
    return (
        ". A ClusterIP Service is reached only inside the cluster: change its type, set the annotation target, or"
        " publish its cluster address with internal-hostname"
    )


def _internal_names(claimant: Claimant, rules: Rules) -> tuple[tuple[str, ...], tuple[SourceFinding, ...]]:
    """Return the names to publish with the Service's cluster addresses.

    They are treated like its other names if an annotation sets the targets, or if the Service has no cluster address.
    """
    if rules.ignore_hostname_annotation:
        return (), ()
    return legal_hostnames(claimant.annotations.items("internal-hostname"))


def _ignored(view: ServiceView, rules: Rules) -> tuple[SourceEndpoint, ...]:
    """Return the internal names with their cluster addresses, if a setting ignores their annotation."""
    if not rules.ignore_hostname_annotation:
        return ()
    names, _ = legal_hostnames(view.claimant.annotations.items("internal-hostname"))
    return view.claimant.withheld(names, LEFT_OUT_ANNOTATION, targets=cluster_targets(view.service))


def cluster_targets(service: KubernetesService) -> Targets:
    """Return the cluster addresses of a Service that has any."""
    addresses = service.spec.cluster_ips or (service.spec.cluster_ip,)
    return sort_targets(address for address in addresses if address not in ("", HEADLESS))[0]


def _wanted(view: ServiceView, names: tuple[str, ...], rules: Rules) -> dict[str, Targets] | SourceHold:
    if not names:
        return {}
    declared = view.claimant.declared
    if declared is None and view.service.spec.cluster_ip == HEADLESS:
        if (mistyped := _mistyped_type(view)) is not None:
            return mistyped
        waiting = _without_pod(view.service)
        return _headless(view, names) or ({} if view.claimant.is_over(waiting) else waiting)
    targets = view.claimant.settled(_native(view, rules) if declared is None else declared)
    return targets if isinstance(targets, SourceHold) else dict.fromkeys(names, targets)


def _native(view: ServiceView, rules: Rules) -> Targets | SourceHold:
    """Return the Service's own targets, by its type. External IPs have priority if ExternalDNS would read them."""
    spec = view.service.spec
    match spec.type:
        case "LoadBalancer" | "ExternalName" if spec.external_ips:
            return _given(spec.external_ips)
        case "LoadBalancer":
            return view.service.status.load_balancer.targets(rules.cluster_domain) or _without_address(view.service)
        case "NodePort":
            access = (view.claimant.annotations.get("access") or "").lower()
            return node_targets(_serving_nodes(view), access) or _without_node(view.service)
        case "ExternalName":
            return _given((spec.external_name,))
        case _:
            return Targets()


def _given(values: tuple[str, ...]) -> Targets | SourceHold:
    """Return the targets from a spec. An invalid one holds the published records."""
    targets, findings = sort_targets(values)
    return SourceHold(findings[0].reason, findings[0].note) if findings else targets


def _without_address(service: KubernetesService) -> SourceHold:
    name = service.metadata.name
    return SourceHold(
        "LoadBalancerWithoutAddress",
        f"the load balancer of Service {name} has no address",
        expires=True,
        quiet=True,
    )


def _without_node(service: KubernetesService) -> SourceHold:
    return SourceHold(
        "NodesWithoutAddress",
        f"no node answers for Service {service.metadata.name}",
        expires=True,
        quiet=True,
    )


def _without_pod(service: KubernetesService) -> SourceHold:
    return SourceHold(
        "PodsWithoutAddress",
        f"no pod of Service {service.metadata.name} is ready",
        expires=True,
        quiet=True,
    )


def _headless(view: ServiceView, names: tuple[str, ...]) -> dict[str, Targets]:
    """Return the ready addresses for each name. Pods with a host name are also published as `hostname.name`."""
    wanted: dict[str, Targets] = {}
    for member in _ready(view):
        targets = _published(view, member)
        for name in names:
            wanted[name] = wanted.get(name, Targets()) | targets
            if member.hostname and not name.startswith("*"):
                own = f"{member.hostname}.{name}"
                wanted[own] = wanted.get(own, Targets()) | targets
    return wanted


def _mistyped_type(view: ServiceView) -> SourceHold | None:
    """Return a hold if `endpoints-type` is mistyped: the pods' own addresses may not be meant for the public."""
    asked = view.claimant.annotations.get(ENDPOINTS_TYPE)
    if asked is None or asked.lower() in NODE_ADDRESSES:
        return None
    note = f"{ENDPOINTS_TYPE} is {asked[:40]!r}: use HostIP or NodeExternalIP; its published records stay until then"
    return SourceHold("InvalidOption", note)


def _published(view: ServiceView, member: SliceEndpoint) -> Targets:
    """Return the addresses of a pod, or those of its node that the annotation `endpoints-type` asks for."""
    asked = view.claimant.annotations.get(ENDPOINTS_TYPE)
    if asked is None:
        return sort_targets(member.addresses)[0]
    wanted = NODE_ADDRESSES.get(asked.lower())
    addresses = (one for node in view.nodes if node.metadata.name == member.node_name for one in node.status.addresses)
    return sort_targets(one.address for one in addresses if one.type == wanted)[0]


def _ready(view: ServiceView) -> Iterable[SliceEndpoint]:
    unready_too = view.service.spec.publish_not_ready_addresses
    addresses = [piece for piece in view.slices if piece.address_type in ("IPv4", "IPv6")]
    return (member for piece in addresses for member in piece.members if unready_too or member.is_ready)


def _serving_nodes(view: ServiceView) -> tuple[KubernetesNode, ...]:
    """Return the nodes that answer: all, or with externalTrafficPolicy Local those that run a ready pod.

    Nodes that are not ready or are cordoned are left out, unless there are no others.
    """
    nodes = view.nodes
    if view.service.spec.external_traffic_policy == "Local":
        serving = {member.node_name for member in _ready(view)}
        nodes = tuple(node for node in nodes if node.metadata.name in serving)
    ready = tuple(node for node in nodes if node.status.is_ready) or nodes
    return tuple(node for node in ready if not node.spec.unschedulable) or ready


def node_targets(nodes: tuple[KubernetesNode, ...], access: str = "") -> Targets:
    """Return the nodes' external addresses, or their internal ones if they have none.

    `access` is the annotation of that name: `public` selects only external addresses, `private` only internal ones.
    """
    by_type: Mapping[str, list[str]] = {"ExternalIP": [], "InternalIP": []}
    for node in nodes:
        for address in node.status.addresses:
            if address.type in by_type:
                by_type[address.type].append(address.address)
    match access:
        case "public":
            chosen = by_type["ExternalIP"]
        case "private":
            chosen = by_type["InternalIP"]
        case _:
            chosen = by_type["ExternalIP"] or by_type["InternalIP"]
    return sort_targets(chosen)[0]
