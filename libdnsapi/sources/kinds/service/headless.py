"""The names and targets of a headless Service's members. Pure."""

from collections.abc import Mapping
from itertools import chain

from libdnsapi.sources.kinds.service.model import KubernetesNode, Pod, SliceEndpoint
from libdnsapi.sources.kinds.service.nodes import PRIVATE, PUBLIC, node_targets
from libdnsapi.sources.kinds.service.view import ServiceView
from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.endpoints import SourceHold
from libdnsapi.sources.objects.size_limits import check_names
from libdnsapi.sources.objects.targets import Targets, sort_targets, unite_targets

ENDPOINTS_TYPE = "endpoints-type"
HOST_IP = "hostip"
_ACCESS = {HOST_IP: PRIVATE, "nodeexternalip": PUBLIC}
"""The values of the annotation `endpoints-type`, each with the node addresses that it selects."""
PODS_NOT_READ = SourceHold(
    "PodsNotRead",
    "its ready pods cannot be read or found; published records are kept. The sources must list and watch pods",
    report_after_delay=True,
)


def member_targets(view: ServiceView, names: tuple[str, ...]) -> dict[str, Targets] | SourceHold:
    """Return the ready addresses for each name. Members with a host name are also published as `hostname.name`."""
    if (mistyped := _mistyped_type(view)) is not None:
        return mistyped
    if (members := _with_pods(view)) is None:
        return PODS_NOT_READ
    nodes = {node.metadata.name: node for node in view.nodes}
    by_hostname: dict[str, list[Targets]] = {}
    # Many members can name one pod, whose annotation can be long.
    pods = {member.pod: pod for member, pod in members}
    declared = {name: _declared(pod) for name, pod in pods.items()}
    for member, pod in members:
        targets = declared[member.pod] or _published(view, member, nodes)
        if isinstance(targets, SourceHold):
            return targets
        hostname = (pod.spec.hostname if pod else "") or member.hostname or ""
        by_hostname.setdefault(hostname, []).append(targets)
    if not by_hostname:
        return {}

    wanted = dict.fromkeys(names, unite_targets(chain.from_iterable(by_hostname.values())))
    by_hostname.pop("", None)
    parents = [name for name in names if not name.startswith("*")]
    check_names(len(parents) * len(by_hostname))
    for hostname, parts in by_hostname.items():
        own = unite_targets(parts)
        for parent in parents:
            # If the Service has this name itself, the name has the addresses of all members.
            wanted.setdefault(f"{hostname}.{parent}", own)
    return wanted


def _with_pods(view: ServiceView) -> list[tuple[SliceEndpoint, Pod | None]] | None:
    """Return a headless Service's ready members with their pods, or None if the pods are needed but not known.

    A member waits for its pod, because the pod's own address may not be meant for the public. If all pods are
    unknown, the cache may be stale, which must not delete the name.
    """
    if not view.has_pods:
        return [(member, None) for member in view.ready()]
    if view.pods is None:
        return None
    members = [member for member in view.ready() if not member.pod or member.pod in view.pods]
    return [(member, view.pods.get(member.pod)) for member in members] or None


def _declared(pod: Pod | None) -> Targets | SourceHold | None:
    if pod is None:
        return None
    targets, findings = sort_targets(Annotations(pod.metadata.annotations).items("target"))
    return SourceHold(findings[0].reason, f"pod {pod.metadata.name}: {findings[0].note}") if findings else targets


def _mistyped_type(view: ServiceView) -> SourceHold | None:
    """Return a reason to leave records unchanged if `endpoints-type` is mistyped: pod addresses may be private."""
    asked = view.claimant.annotations.get(ENDPOINTS_TYPE)
    if asked is None or asked.lower() in _ACCESS:
        return None
    note = f"{ENDPOINTS_TYPE} is {asked[:40]!r}: use HostIP or NodeExternalIP; its published records stay until then"
    return SourceHold("InvalidOption", note)


def _published(view: ServiceView, member: SliceEndpoint, nodes: Mapping[str, KubernetesNode]) -> Targets:
    """Return the addresses of a member, or those of its node that the annotation `endpoints-type` asks for."""
    asked = view.claimant.annotations.get(ENDPOINTS_TYPE)
    if asked is None:
        return sort_targets(member.addresses)[0]
    node = nodes.get(member.node_name or "")
    return node_targets([node] if node else [], _ACCESS[asked.lower()], view.claimant.reading)
