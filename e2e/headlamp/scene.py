"""What the pages show: a protected Zone, and a team with healthy, troubled and deleted records."""

from pathlib import Path

import yaml

from e2e.claims import DNS
from e2e.kube import Document
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.documented import examples

TEAM, DOMAIN = "team-a", "example.com"
ZONE = {"namespace": manifests.PLATFORM, "name": "shared"}
MARKUP = "<img src=x onerror=alert(1)><b>bold</b>"
MANY = [f"198.51.100.{number}" for number in range(101, 110)]
_RBAC = "rbac.authorization.k8s.io"


def address(name: str, *addresses: str, namespace: str = TEAM, zone: dict[str, str] = ZONE) -> Document:
    """Return an A RecordSet."""
    spec = {"name": name, "type": "A", "ttl": 300, "a": {"addresses": list(addresses)}}
    return manifests.record_set(namespace, name, zone, spec)


def arrange(cluster: Cluster) -> None:
    """Apply the objects, and wait for their states."""
    typed = examples(TEAM)
    for one in typed.values():
        one["spec"]["zoneRef"] = ZONE
    zone = manifests.zone(ZONE["namespace"], ZONE["name"], DOMAIN, shared=True)
    zone["spec"]["protection"] = {"deletionDelay": "1h"}
    zone["spec"]["allowedRecordSets"][0]["records"][0]["types"] = ["A", *typed]
    cluster.apply(manifests.namespace(TEAM, manifests.TEAM_LABEL), zone)
    cluster.programmed(zone)

    text = {"name": "markup", "type": "TXT", "ttl": 60, "txt": {"values": [MARKUP]}}
    hidden, deleted = address("hidden", "192.0.2.2"), address("deleted", "192.0.2.3")
    hidden["spec"]["name"] += f".{typed['NS']['spec']['name']}"
    live = [hidden, deleted, address("many", *MANY), manifests.record_set(TEAM, "markup", ZONE, text), *typed.values()]
    cluster.programmed(*cluster.apply(*live, address("taken", "192.0.2.4", namespace=manifests.PLATFORM)))
    cluster.wait([hidden], lambda one: "warnings" in one["status"], "a warning", WITHIN)

    loser = address("taken", "192.0.2.5")
    cluster.apply(loser, address("lost", "192.0.2.6", zone={"name": "misspelt"}))
    cluster.having(loser, "Accepted", "False/RecordSetConflict")
    cluster.delete(deleted)
    eventually(lambda: any("deletions" in one["spec"] for one in cluster.kube.list(DNS, "ZoneGrant", TEAM)))

    rule = {"apiGroups": ["dns.appthrust.io"], "resources": ["recordsets"], "verbs": ["get", "list", "watch"]}
    role = {"apiVersion": f"{_RBAC}/v1", "kind": "ClusterRole", "metadata": {"name": "only-records"}, "rules": [rule]}
    cluster.apply(role)


def account(cluster: Cluster, role: str, namespace: str, folder: Path) -> Path:
    """Return the kubeconfig of a service account that has one role: in a namespace, or else everywhere."""
    where = {"namespace": namespace} if namespace else {}
    name = role.replace(":", "-")
    metadata = {"namespace": TEAM, "name": name}
    binding = {
        "apiVersion": f"{_RBAC}/v1",
        "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
        "metadata": {"name": f"headlamp-{role}", **where},
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": role},
        "subjects": [{"kind": "ServiceAccount", **metadata}],
    }
    cluster.apply(binding, {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata})
    issued = cluster.kube.request("POST", f"/api/v1/namespaces/{TEAM}/serviceaccounts/{name}/token", {"spec": {}})
    config = yaml.safe_load(cluster.kube.kubeconfig.read_text())
    config["users"] = [{"name": role, "user": {"token": issued["status"]["token"]}}]
    config["contexts"][0]["context"] |= {"user": role, **where}
    (folder / role).write_text(yaml.safe_dump(config))
    return folder / role
