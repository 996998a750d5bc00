"""The addresses of nodes that Services publish. Pure."""

from collections.abc import Iterable, Sequence

from libdnsapi.sources.kinds.service.model import KubernetesNode
from libdnsapi.sources.objects.readings import DEFAULT, Reading
from libdnsapi.sources.objects.targets import Targets, sort_targets

PUBLIC, PRIVATE = "public", "private"


def available(nodes: Sequence[KubernetesNode], reading: Reading) -> Sequence[KubernetesNode]:
    """Leave out the nodes that are not ready, are excluded or are leaving, unless there are no others."""
    ready = [node for node in nodes if node.status.is_ready] or nodes
    wanted = [node for node in ready if not node.is_excluded]
    if not reading.cordoned_nodes:
        wanted = [node for node in wanted if not node.is_leaving]
    return wanted or ready


def node_targets(nodes: Sequence[KubernetesNode], access: str = "", reading: Reading = DEFAULT) -> Targets:
    """Return the nodes' external addresses, or their internal ones if they have none.

    `access` is the annotation of that name: `public` selects only external addresses, `private` only internal ones.
    """
    external = _addresses(nodes, "ExternalIP")
    if access == PRIVATE or (access != PUBLIC and not external):
        return sort_targets(_addresses(nodes, "InternalIP"))[0]
    return sort_targets(external + _internal_ipv6(nodes) if reading.internal_ipv6 else external)[0]


def depend_on_reading(nodes: Sequence[KubernetesNode]) -> bool:
    """Return True if pipelines can get different addresses from these nodes."""
    return any(node.is_leaving for node in nodes) or bool(_internal_ipv6(nodes))


def _internal_ipv6(nodes: Iterable[KubernetesNode]) -> list[str]:
    return [address for address in _addresses(nodes, "InternalIP") if ":" in address]


def _addresses(nodes: Iterable[KubernetesNode], type_: str) -> list[str]:
    return [address.address for node in nodes for address in node.status.addresses if address.type == type_]
