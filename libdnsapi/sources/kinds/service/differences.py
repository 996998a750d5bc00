"""Finds the differences from ExternalDNS that apply to a Service. Pure."""

from collections.abc import Iterator

from libdnsapi.api.advice.differences import Difference
from libdnsapi.sources.kinds.service.headless import ENDPOINTS_TYPE, HOST_IP
from libdnsapi.sources.kinds.service.view import ServiceView
from libdnsapi.sources.objects.claimant import Rules


def differences(view: ServiceView, rules: Rules) -> Iterator[Difference]:
    """Yield the differences from ExternalDNS that can affect any of a Service's names."""
    is_internal = view.claimant.annotations.get("internal-hostname") is not None
    if is_internal and rules.fqdn_template is not None:
        yield Difference.TEMPLATE_NAMES
    if view.claimant.declared is not None:
        return
    if view.service.status.load_balancer.is_internal(rules.cluster_domain):
        yield Difference.UNUSABLE_TARGETS
    if is_internal and len(view.service.spec.cluster_ips) > 1:
        yield Difference.CLUSTER_IP_FAMILIES
    if view.publishes_members:
        yield from _of_members(view)
    elif view.service.spec.type == "NodePort":
        yield from _of_node_port(view, is_internal=is_internal)


def _of_node_port(view: ServiceView, *, is_internal: bool) -> Iterator[Difference]:
    yield Difference.NODE_PORT_SRV
    if is_internal:
        yield Difference.NODE_PORT_INTERNAL
    if any(node.is_leaving or node.is_excluded or not node.status.is_ready for node in view.nodes):
        yield Difference.UNREADY_NODES


def _of_members(view: ServiceView) -> Iterator[Difference]:
    if any(not member.pod or len(member.addresses) > 1 for member in view.ready()):
        yield Difference.ENDPOINTS_WITHOUT_PODS
    if (view.claimant.annotations.get(ENDPOINTS_TYPE) or "").lower() == HOST_IP:
        yield Difference.HOST_IP_FAMILIES
