"""NetworkPolicies as rules of nftables (pure: objects in, text out).

The bridge plugin enforces no policy. This covers what the charts use: selectors with labels, address blocks and
numbered ports. The rules see addresses after a Service has been resolved to its pod, as those of Calico and Cilium do.
The node itself reaches every pod. A pod in the node's network counts as the node, so no selector matches it.
"""

from collections.abc import Iterator, Sequence
from ipaddress import ip_network
from itertools import product
from typing import NamedTuple

from e2e.cluster.layout import ADDRESS, BRIDGE, PODS
from e2e.kube import Document

TABLE = "ip network-policies"


class UnsupportedError(ValueError):
    """A policy has a field that is not translated. Ignoring it would enforce another policy."""


class _Direction(NamedTuple):
    type: str
    peers: str
    own_address: str
    peer_address: str


_EGRESS = _Direction("Egress", "to", "ip saddr", "ip daddr")
_INGRESS = _Direction("Ingress", "from", "ip daddr", "ip saddr")


def ruleset(policies: Sequence[Document], pods: Sequence[Document]) -> str:
    """Return a script that replaces all rules at once. Raises UnsupportedError.

    A pod whose address is not in its status yet has no network, so no connection can precede its policy.
    """
    running = [one for one in pods if one["status"].get("podIP") and one["status"]["phase"] in {"Pending", "Running"}]
    running = [one for one in running if one["status"]["podIP"] != ADDRESS]
    answers = "ct state established,related accept"
    chains = {
        "egress": list(_chain(_EGRESS, policies, running)),
        "ingress": list(_chain(_INGRESS, policies, running)),
        "to-pods": ["type filter hook forward priority filter", answers, "jump egress", "jump ingress"],
        "to-node": ["type filter hook input priority filter", answers, f'iifname "{BRIDGE}" jump egress'],
    }
    lines = [line for name, rules in chains.items() for line in (f"chain {name} {{", *rules, "}")]
    return "\n".join([f"add table {TABLE}", f"delete table {TABLE}", f"table {TABLE} {{", *lines, "}", ""])


def _chain(direction: _Direction, policies: Sequence[Document], pods: Sequence[Document]) -> Iterator[str]:
    for pod in pods:
        own = f"{direction.own_address} {pod['status']['podIP']}"
        specs = [one["spec"] for one in policies if _applies(one, direction, pod)]
        neighbours = [one for one in pods if one["metadata"]["namespace"] == pod["metadata"]["namespace"]]
        rules = [rule for spec in specs for rule in spec.get(direction.type.lower(), [])] if specs else [{}]
        for rule in rules:
            for peer, port in product(_peers(direction, rule, neighbours), _ports(rule)):
                yield " ".join(filter(None, (own, peer, port, "return")))
    yield f"{direction.own_address} {PODS} drop"


def _applies(policy: Document, direction: _Direction, pod: Document) -> bool:
    spec = policy["spec"]
    same_namespace = policy["metadata"]["namespace"] == pod["metadata"]["namespace"]
    return same_namespace and direction.type in spec["policyTypes"] and _selects(spec["podSelector"], pod)


def _selects(selector: Document, pod: Document) -> bool:
    _require_only(selector, {"matchLabels"})
    return bool(selector.get("matchLabels", {}).items() <= pod["metadata"].get("labels", {}).items())


def _peers(direction: _Direction, rule: Document, pods: Sequence[Document]) -> list[str]:
    if not rule.get(direction.peers):
        return [""]
    return [f"{direction.peer_address} {one}" for peer in rule[direction.peers] for one in _addresses(peer, pods)]


def _addresses(peer: Document, pods: Sequence[Document]) -> list[str]:
    _require_only(peer, {"ipBlock", "podSelector"})
    if block := peer.get("ipBlock"):
        _require_only(block, {"cidr"})
        return [block["cidr"]] if ip_network(block["cidr"]).version == 4 else []  # pods have no IPv6 here
    return [pod["status"]["podIP"] for pod in pods if _selects(peer["podSelector"], pod)]


def _ports(rule: Document) -> list[str]:
    ports = rule.get("ports", [])
    for one in ports:
        _require_only(one, {"port", "protocol"})
        if not isinstance(one.get("port"), int):
            raise UnsupportedError(f"this cluster enforces only ports with a number, not {one}")
    return [f"{one['protocol'].lower()} dport {one['port']}" for one in ports] or [""]


def _require_only(part: Document, fields: set[str]) -> None:
    if others := sorted(part.keys() - fields):
        raise UnsupportedError(f"this cluster does not enforce {', '.join(others)} in a NetworkPolicy")
