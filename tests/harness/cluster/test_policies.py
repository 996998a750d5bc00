"""The packet filter that stands for NetworkPolicies."""

import pytest

from e2e.cluster.layout import PODS
from e2e.cluster.policies import UnsupportedError, ruleset
from e2e.kube import Document

WEB, DATABASE = "10.244.0.2", "10.244.0.3"


def pod(app: str, address: str, namespace: str = "shop", phase: str = "Running") -> Document:
    return {"metadata": {"namespace": namespace, "labels": {"app": app}}, "status": {"podIP": address, "phase": phase}}


def policy(type_: str, *rules: Document) -> Document:
    spec = {"podSelector": {"matchLabels": {"app": "web"}}, "policyTypes": [type_], type_.lower(): list(rules)}
    return {"metadata": {"namespace": "shop"}, "spec": spec}


def chain(name: str, policies: list[Document], *pods: Document) -> list[str]:
    """Return the rules of a chain that let a packet pass; the last rule must drop all others."""
    *passing, last = ruleset(policies, pods).partition(f"chain {name} {{\n")[2].partition("\n}")[0].splitlines()
    assert last.endswith(f"{PODS} drop")
    return [rule.removesuffix(" return") for rule in passing]


def test_a_policy_limits_only_its_own_pods_and_direction() -> None:
    pods = pod("web", WEB), pod("database", DATABASE), pod("web", "10.244.0.4", namespace="other")

    assert chain("ingress", [policy("Ingress")], *pods) == [f"ip daddr {DATABASE}", "ip daddr 10.244.0.4"]
    assert f"ip saddr {WEB}" in chain("egress", [policy("Ingress")], *pods)


def test_the_rules_of_all_policies_add_up() -> None:
    names = policy("Egress", {"ports": [{"port": 53, "protocol": "UDP"}]})
    blocks = [{"ipBlock": {"cidr": cidr}} for cidr in ("192.0.2.0/24", "2001:db8::/32")]
    outside = policy("Egress", {"to": blocks, "ports": [{"port": 443, "protocol": "TCP"}]})

    assert chain("egress", [names, outside], pod("web", WEB)) == [
        f"ip saddr {WEB} udp dport 53",
        f"ip saddr {WEB} ip daddr 192.0.2.0/24 tcp dport 443",
    ]


def test_a_selector_admits_the_pods_of_its_namespace_and_nobody_if_there_are_none() -> None:
    policies = [policy("Ingress", {"from": [{"podSelector": {"matchLabels": {"app": "database"}}}]})]
    web = pod("web", WEB)

    assert f"ip daddr {WEB} ip saddr {DATABASE}" in chain("ingress", policies, web, pod("database", DATABASE))
    assert chain("ingress", policies, web, pod("database", DATABASE, namespace="other")) == [f"ip daddr {DATABASE}"]


def test_a_pod_that_has_ended_or_has_no_address_gets_no_rule() -> None:
    assert chain("egress", [], pod("web", WEB, phase="Succeeded"), pod("web", "", phase="Pending")) == []


@pytest.mark.parametrize(
    "rule",
    [
        {"to": [{"namespaceSelector": {}}]},
        {"to": [{"podSelector": {"matchExpressions": []}}]},
        {"to": [{"ipBlock": {"cidr": "192.0.2.0/24", "except": ["192.0.2.1/32"]}}]},
        {"ports": [{"port": "https", "protocol": "TCP"}]},
        {"ports": [{"port": 1, "endPort": 9, "protocol": "TCP"}]},
    ],
)
def test_a_field_that_is_not_enforced_is_an_error(rule: Document) -> None:
    with pytest.raises(UnsupportedError, match="this cluster"):
        ruleset([policy("Egress", rule)], [pod("web", WEB)])
