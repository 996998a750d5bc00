"""What the console's demo and tests look at: a shared Zone, its owner, two teams, and some things that went wrong."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import yaml

from e2e.claims import DNS, is_true, verdict
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack import Stack, demo
from e2e.stack.sources import sources
from e2e.suite.manifests import PROVIDER
from e2e.suite.sources import Implementer

DOMAIN, PLATFORM = "example.com", "dns-platform"
OWNER, SHOP, PAYMENTS, VISITOR = "owner", "shop", "payments", "visitor"
TEAMS = (SHOP, PAYMENTS)
NAMESPACES = {OWNER: PLATFORM, SHOP: SHOP, PAYMENTS: PAYMENTS, VISITOR: "default"}
"""The namespace of each user's service account. The visitor has no rights."""
NEW_ADDRESS = "198.51.100.21"

_REFUSALS = {"shop/blog": "False/NotAllowedByZone", "shop/checkout": "False/RecordSetConflict"}
_EDIT = {"a": {"addresses": [NEW_ADDRESS]}}
_RBAC = "rbac.authorization.k8s.io"
_NETWORKING = "networking.k8s.io/v1"
_PIPELINES = "externaldns.k8s.io/v1alpha1"
_SOURCE_ROLES = {"console-sources-view": ["get", "list"], "console-sources-edit": ["get", "list", "create", "patch"]}
"""They stand in for the roles `view` and `edit`, which people have in a real cluster."""


@dataclass(frozen=True)
class Scene:
    """A stack that has the objects of scene.yaml."""

    stack: Stack

    def kubeconfig(self, user: str) -> Path:
        """Return the kubeconfig of one of the users in NAMESPACES."""
        return self.stack.layout.kubeconfig(user)


def prepare(stack: Stack) -> Scene:
    """Fill a fresh stack, and wait until it has settled. Raises DeadlineError, DemoError, KubeError."""
    scene = Scene(stack)
    with closing(stack.kube()) as kube:
        for role, verbs in _SOURCE_ROLES.items():
            rule = {"apiGroups": ["", "networking.k8s.io"], "resources": ["services", "ingresses"], "verbs": verbs}
            kube.apply(
                {"apiVersion": f"{_RBAC}/v1", "kind": "ClusterRole", "metadata": {"name": role}, "rules": [rule]}
            )
        for user in NAMESPACES:
            _add_user(kube, scene, user)
        _publish(kube)
        demo.apply_and_wait(kube, [record_set("shop/api", _specs("records")["shop/api"] | _EDIT)])
        delete(kube, SHOP, "sale")
        await_text(kube, "ZoneHistory", PLATFORM, NEW_ADDRESS)
        await_text(kube, "RecordSet", PAYMENTS, "HiddenByDelegation")
    return scene


@contextmanager
def with_ingresses(scene: Scene) -> Iterator[Scene]:
    """Run the sources with a pipeline for both Zones, and publish the teams' Ingresses. Then take these away."""
    folder = scene.stack.layout.directory / "sources"
    folder.mkdir(exist_ok=True)
    zones = [dict(zip(("namespace", "name"), key.split("/"), strict=True)) for key in _specs("zones")]
    pipeline = {"apiVersion": _PIPELINES, "kind": "ClusterDNSProvider", "metadata": {"name": DOMAIN}}
    with closing(scene.stack.kube()) as kube, sources(scene.stack, folder):
        kube.apply(pipeline | {"spec": {"type": "dns-api", "zones": {"refs": zones}}})
        for key, spec in _specs("ingresses").items():
            publish_ingress(kube, key, **spec)
        yield scene
        for team in TEAMS:
            for stored in kube.list(_NETWORKING, "Ingress", team):
                kube.delete(_NETWORKING, "Ingress", team, stored["metadata"]["name"])
        kube.delete(_PIPELINES, "ClusterDNSProvider", "", DOMAIN)


def ingress(key: str, host: str) -> Document:
    """Return the Ingress NAMESPACE/NAME."""
    namespace, name = key.split("/")
    backend = {"service": {"name": name, "port": {"number": 80}}}
    rule = {"host": host, "http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": backend}]}}
    metadata = {"namespace": namespace, "name": name}
    return {"apiVersion": _NETWORKING, "kind": "Ingress", "metadata": metadata, "spec": {"rules": [rule]}}


def publish_ingress(kube: Kube, key: str, host: str, address: str = "") -> None:
    """Apply an Ingress. With an address, play its controller, and return when its record is live."""
    manifest = ingress(key, host)
    kube.apply(manifest)
    if address:
        Implementer(kube, (address,)).implement(manifest)
        eventually(partial(_is_live, kube, manifest["metadata"]["namespace"], address), what=f"a live {host}")


def _is_live(kube: Kube, namespace: str, address: str) -> bool:
    found = (stored for stored in kube.list(DNS, "RecordSet", namespace) if address in str(stored["spec"]))
    return any(is_true(stored, "Programmed") for stored in found)


def record_set(key: str, spec: Document) -> Document:
    """Return the RecordSet NAMESPACE/NAME, by default in the shared Zone."""
    return _claim("RecordSet", key, {"zoneRef": {"namespace": PLATFORM, "name": DOMAIN}, "ttl": 300} | spec)


def delete(kube: Kube, team: str, name: str) -> None:
    """Delete an A record of the shared Zone. Return when its team and the owner can see that it waits."""

    def waiting() -> int:
        return int(kube.get(DNS, "Zone", PLATFORM, DOMAIN)["status"].get("waitingDeletions", {}).get("count", 0))

    before, address = waiting(), kube.get(DNS, "RecordSet", team, name)["spec"]["a"]["addresses"][0]
    kube.delete(DNS, "RecordSet", team, name)
    eventually(lambda: kube.find(DNS, "RecordSet", team, name) is None, what=f"the end of {name}")
    await_text(kube, "ZoneGrant", team, address)
    eventually(lambda: waiting() > before, what="the deletion in the Zone's status")


def await_text(kube: Kube, kind: str, namespace: str, text: str) -> None:
    """Wait until an object of this kind contains the text."""
    eventually(lambda: text in str(kube.list(DNS, kind, namespace)), what=f"a {kind} with {text}")


def _publish(kube: Kube) -> None:
    identity, zone_class = (one for one in demo.documents() if one["kind"] in {"Route53Identity", "ZoneClass"})
    zone_class = demo.open_to_all(zone_class)
    in_class = {"zoneClassRef": {"namespace": PLATFORM, "name": zone_class["metadata"]["name"]}}
    zones = [
        _claim("Zone", key, spec | in_class | {"domainName": key.split("/")[1]})
        for key, spec in _specs("zones").items()
    ]
    records = {key: record_set(key, spec) for key, spec in _specs("records").items()}
    refused = [records.pop(key) for key in _REFUSALS]
    demo.apply_and_wait(kube, [identity, zone_class, *zones, *records.values()])
    kube.apply_all(refused)  # last, so that the conflict has a known loser
    for key, expected in _REFUSALS.items():
        eventually(partial(_accepted, kube, key), expected.__eq__, what=f"{expected} for {key}")


def _accepted(kube: Kube, key: str) -> str:
    return verdict(kube.get(DNS, "RecordSet", *key.split("/")), "Accepted")


def _specs(section: str) -> dict[str, Document]:
    return dict(yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text())[section])


def _claim(kind: str, key: str, spec: Document) -> Document:
    namespace, name = key.split("/")
    metadata = {"namespace": namespace, "name": name}
    return {"apiVersion": DNS, "kind": kind, "metadata": metadata, "spec": {"provider": PROVIDER} | spec}


def _add_user(kube: Kube, scene: Scene, user: str) -> None:
    namespace = NAMESPACES[user]
    kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    kube.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"namespace": namespace, "name": user}})
    if user == OWNER:
        kube.apply_all(
            _binding("ClusterRoleBinding", role, user) for role in ("dnsapi-platform", "console-sources-view")
        )
    elif user in TEAMS:
        roles = "dnsapi-tenant-view", "dnsapi-tenant-edit", "console-sources-edit"
        kube.apply_all(_binding("RoleBinding", role, user) for role in roles)
    path = scene.stack.control_plane.kubeconfig_for(namespace, user, scene.kubeconfig(user))
    config = yaml.safe_load(path.read_text())
    config["users"][0]["name"] = user
    config["contexts"][0]["context"] |= {"user": user, "namespace": namespace}
    path.write_text(yaml.safe_dump(config))


def _binding(kind: str, role: str, user: str) -> Document:
    return {
        "apiVersion": f"{_RBAC}/v1",
        "kind": kind,
        "metadata": {"name": role} | ({"namespace": NAMESPACES[user]} if kind == "RoleBinding" else {}),
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": role},
        "subjects": [{"kind": "ServiceAccount", "namespace": NAMESPACES[user], "name": user}],
    }
