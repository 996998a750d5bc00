"""Zones, Challenges and Orders for the tests of certificates."""

from collections.abc import Sequence

from tests.sources_controller.world import Document

NAME = "team-a.example.com"
FQDN = f"_acme-challenge.{NAME}"
KEY, OTHER_KEY = "a" * 43, "b" * 43
SERVER = "https://ca.example/directory"
NAME_LABEL = "kubernetes.io/metadata.name"


def namespace(name: str) -> Document:
    return {"metadata": {"name": name, "labels": {NAME_LABEL: name}}}


def rule(team: str = "team-a", pattern: str = "(.+\\.)?team-a", types: Sequence[str] = ("TXT",)) -> Document:
    return {
        "namespaces": {"selector": {"matchLabels": {NAME_LABEL: team}}},
        "records": [{"name": {"pattern": pattern}, "types": [*types]}],
    }


def zone(
    name: str = "main",
    domain: str = "example.com",
    rules: Sequence[Document] | None = None,
    status: Document | None = None,
    **metadata: object,
) -> Document:
    return {
        "metadata": {"namespace": "dns", "name": name, **metadata},
        "spec": {
            "domainName": domain,
            "provider": {"name": "route53.dns.appthrust.io", "version": "v1alpha1"},
            "zoneClassRef": {"name": "public"},
            "allowedRecordSets": rules or [rule()],
        },
        "status": {"nameServers": ["ns.example.net"]} if status is None else status,
    }


def solver(config: object = None, **selector: object) -> Document:
    webhook = {"groupName": "acme.dns.appthrust.io", "solverName": "recordset", "config": config}
    follows = {"cnameStrategy": "Follow"} if isinstance(config, dict) and "recordName" in config else {}
    return {"dns01": {"webhook": webhook, **follows}, "selector": selector}


def issuer(name: str, *solvers: Document, key: str = "account", server: str = SERVER, **status: str) -> Document:
    acme = {"server": server, "privateKeySecretRef": {"name": key}, "solvers": [*solvers]}
    return {"metadata": {"name": name}, "spec": {"acme": acme}, "status": {"acme": status}}


def challenge(
    name: str = "one",
    team: str = "team-a",
    dns_name: str = NAME,
    key: str = KEY,
    config: object = None,
    **status: object,
) -> Document:
    return {
        "metadata": {"namespace": team, "name": name, "uid": f"{team}-{name}"},
        "spec": {"dnsName": dns_name, "key": key, "solver": solver(config)},
        "status": {"processing": True, "state": "pending", **status},
    }


def order(*names: str, team: str = "team-a", labels: Document | None = None, **spec: object) -> Document:
    return {
        "apiVersion": "acme.cert-manager.io/v1",
        "kind": "Order",
        "metadata": {"namespace": team, "name": "web", "labels": labels or {}},
        "spec": {"dnsNames": [*names], "issuerRef": {"kind": "ClusterIssuer", "name": "acme"}, **spec},
    }


def call(action: str = "Present", **fields: object) -> Document:
    return {"uid": "", "action": action, "dnsName": NAME, "key": KEY, "resolvedFQDN": f"{FQDN}.", **fields}
