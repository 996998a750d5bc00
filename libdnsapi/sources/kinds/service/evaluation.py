"""Services: load balancers, external IPs, headless ones, node ports and external names. Pure."""

from collections.abc import Sequence
from dataclasses import replace

from libdnsapi.api.providers.cloudflare.rules import PROXIED_PORTS
from libdnsapi.sources.kinds.service.differences import differences
from libdnsapi.sources.kinds.service.headless import ENDPOINTS_TYPE, member_targets
from libdnsapi.sources.kinds.service.model import KubernetesNode, KubernetesService
from libdnsapi.sources.kinds.service.nodes import available, depend_on_reading, node_targets
from libdnsapi.sources.kinds.service.view import HEADLESS, ServiceView
from libdnsapi.sources.objects.annotations import Annotations, SourceFinding
from libdnsapi.sources.objects.claimant import LEFT_OUT_ANNOTATION, Claimant, Rules
from libdnsapi.sources.objects.endpoints import (
    ALREADY_REPORTED,
    MissingValue,
    SourceEndpoint,
    SourceEvaluation,
    SourceHold,
    legal_hostnames,
    note_local_name,
)
from libdnsapi.sources.objects.readings import OTHER_READINGS
from libdnsapi.sources.objects.targets import Targets, change_targets, sort_targets


def needs_nodes(service: KubernetesService) -> bool:
    """Whether the addresses of a Service are those of nodes."""
    asked = Annotations(service.metadata.annotations).get(ENDPOINTS_TYPE)
    return service.spec.type == "NodePort" or (service.spec.cluster_ip == HEADLESS and asked is not None)


def evaluate_service(view: ServiceView, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of a Service, or the reason to leave its published records unchanged."""
    claimant = view.claimant.differing(*differences(view, rules))
    if not _has_http_port(view.service):
        claimant = replace(claimant, has_http_port=False)
    found = _evaluate(replace(view, claimant=claimant), rules)
    if not found.endpoints and not found.withheld:
        return found
    return replace(found, varies_for=OTHER_READINGS) if depend_on_reading(view.nodes) else found


def _has_http_port(service: KubernetesService) -> bool:
    """Return False if Cloudflare's proxy passes none of a Service's ports. An external name need not list any."""
    ports = service.spec.ports
    return not ports or any(port.protocol == "TCP" and port.port in PROXIED_PORTS for port in ports)


def _evaluate(view: ServiceView, rules: Rules) -> SourceEvaluation:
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
    lack = wanted.lack if isinstance(wanted, SourceHold) else None
    if isinstance(wanted, SourceHold) and claimant.is_over(wanted):
        wanted = {}
    if isinstance(wanted, SourceHold):
        external = set(names)
        others = dict.fromkeys((name for name in internal if name not in external), inside)
        return claimant.evaluation(
            claimant.publish(others, rules), wanted, findings, claimant.withheld(names, ALREADY_REPORTED, lack=lack)
        )
    nothing = Targets()
    wanted |= change_targets({name: wanted.get(name, nothing) for name in internal}, lambda targets: targets | inside)
    led = {name: wanted.get(name, nothing) for name in (*names, *internal)}
    findings += claimant.without_target(led, rules, _hint(view.service))
    published = claimant.publish(wanted, rules)
    left_out = claimant.left_out(wanted, rules) + _ignored(view, rules)
    left_out += claimant.withheld((name for name in names if not led[name]), ALREADY_REPORTED, lack=lack)
    return claimant.evaluation(published, findings=findings, withheld=left_out)


def _hint(service: KubernetesService) -> str:
    """Return advice for a ClusterIP Service, which has no address outside of the cluster."""
    if service.spec.type != "ClusterIP" or service.spec.cluster_ip == HEADLESS:
        return ""
    return (
        "A ClusterIP Service is reached only inside the cluster: change its type, set the annotation target, or"
        " publish its cluster address with internal-hostname"
    )


def _internal_names(claimant: Claimant, rules: Rules) -> tuple[tuple[str, ...], tuple[SourceFinding, ...]]:
    """Return the names to publish with the Service's cluster addresses.

    They are treated like its other names if an annotation sets the targets, or if the Service has no cluster address.
    """
    if rules.ignore_hostname_annotation:
        return (), ()
    return claimant.legal(claimant.annotations.items("internal-hostname"))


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
    if view.publishes_members:
        return member_targets(view, names) or _without_pod(view.service)
    targets = _native(view, rules) if declared is None else declared
    return targets if isinstance(targets, SourceHold) else dict.fromkeys(names, targets)


def _native(view: ServiceView, rules: Rules) -> Targets | SourceHold:
    """Return the Service's own targets, by its type. External IPs have priority if ExternalDNS would read them."""
    spec = view.service.spec
    match spec.type:
        case "LoadBalancer" | "ExternalName" if spec.external_ips:
            return _given(view, spec.external_ips)
        case "LoadBalancer":
            return view.service.status.load_balancer.targets(rules.cluster_domain) or _without_address(view.service)
        case "NodePort":
            access = (view.claimant.annotations.get("access") or "").lower()
            return node_targets(_serving_nodes(view), access, view.claimant.reading) or _without_node(view.service)
        case "ExternalName":
            return _given(view, (spec.external_name,))
        case _:
            return Targets()


def _given(view: ServiceView, values: tuple[str, ...]) -> Targets | SourceHold:
    """Return the targets from a Service's spec or, if one is invalid, a reason to leave its records unchanged."""
    targets, findings = view.claimant.targets(values)
    return SourceHold(findings[0].reason, findings[0].note) if findings else targets


def _without_address(service: KubernetesService) -> SourceHold:
    name = service.metadata.name
    hold = SourceHold(
        "LoadBalancerWithoutAddress",
        f"the load balancer of Service {name} has no address",
        expires=True,
        quiet=True,
        lack=MissingValue.ADDRESS,
    )
    return note_local_name(hold, service.status.load_balancer.list_reported())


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


def _serving_nodes(view: ServiceView) -> Sequence[KubernetesNode]:
    """Return the available nodes that answer: all, or with externalTrafficPolicy Local those that run a ready pod."""
    nodes = view.nodes
    if view.service.spec.external_traffic_policy == "Local":
        serving = {member.node_name for member in view.ready()}
        nodes = tuple(node for node in nodes if node.metadata.name in serving)
    return available(nodes, view.claimant.reading)
