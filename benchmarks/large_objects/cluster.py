"""A cluster with every kind of source and two teams: one writes large objects, the other edits an Ingress."""

import time

from benchmarks.routes import install_gateway_api, pipeline
from e2e.bulk_objects import NAMESPACE as OTHER_NAMESPACE
from e2e.bulk_objects import platform
from e2e.kube import Document, Kube
from e2e.stack import CORE, ROUTE53, Stack, installation
from e2e.stack.layout import SYSTEM_NAMESPACE
from e2e.stack.sources import ACCOUNT
from e2e.toolchain import daemons, externaldns, istio
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ResourceType
from tests.sources_controller.large_shapes import INGRESS_ROUTES, NAMESPACE, OPENSHIFT_ROUTES, SERVED, Objects
from tests.sources_controller.world import PREFIX

_WITHOUT_DEFINITION = (INGRESS_ROUTES, OPENSHIFT_ROUTES)
"""The kinds whose own CRDs the toolchain lacks. The stack's chart does not let the sources read them either."""
_RBAC = "rbac.authorization.k8s.io"
_POLL_SECONDS = 0.02


def prepare(found: Stack) -> None:
    """Install the kinds, the Zone and its pipeline. Stop the controllers that would work on RecordSets."""
    kube = found.kube()
    install_gateway_api(kube)
    installation.definitions(kube, [*externaldns.definitions(), *istio.definitions()])
    installation.definitions(kube, [_open_definition(kind) for kind in _WITHOUT_DEFINITION])
    for service in (CORE, ROUTE53):
        daemons.stop_recorded(service.name, found.layout.pids)

    *before_zone, zone = platform(domain=SERVED)
    everybody = {"selector": {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "Exists"}]}}
    rule = {"namespaces": everybody, "records": [{"name": {"pattern": ".+"}, "types": ["A", "TXT"]}]}
    kube.apply_all([*before_zone, _with_spec(zone, {"allowedRecordSets": [rule]})])
    kube.apply(pipeline())
    kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    kube.apply_all(_rights())
    kube.close()


def _with_spec(document: Document, more: Document) -> Document:
    return document | {"spec": document["spec"] | more}


def _open_definition(kind: ResourceType) -> Document:
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{kind.plural}.{kind.group}"},
        "spec": {
            "group": kind.group,
            "scope": "Namespaced",
            "names": {"kind": kind.kind, "plural": kind.plural},
            "versions": [{"name": kind.version, "served": True, "storage": True, "schema": schema}],
        },
    }


def _rights() -> list[Document]:
    head = {"apiVersion": f"{_RBAC}/v1", "metadata": {"name": "bench-sources"}}
    rules = [
        {"apiGroups": [kind.group], "resources": [kind.plural], "verbs": ["list", "watch"]}
        for kind in _WITHOUT_DEFINITION
    ]
    binding = {
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": "bench-sources"},
        "subjects": [{"kind": "ServiceAccount", "namespace": SYSTEM_NAMESPACE, "name": ACCOUNT}],
    }
    return [{**head, "kind": "ClusterRole", "rules": rules}, {**head, "kind": "ClusterRoleBinding", **binding}]


def create(kube: Kube, objects: Objects) -> None:
    """Create objects, each with its status."""
    for kind, document in objects:
        kube.create(document)
        if "status" in document and kind not in _WITHOUT_DEFINITION:
            path = f"{document['metadata']['name']}/status"
            kube.merge_patch(kind.api_version, kind.kind, NAMESPACE, path, {"status": document["status"]})


def remove(kube: Kube, objects: Objects) -> None:
    """Delete objects and their RecordSets, while the sources do not run."""
    for kind, document in objects:
        kube.delete(kind.api_version, kind.kind, NAMESPACE, document["metadata"]["name"])
    if objects:
        kube.request("DELETE", kube.path(RECORD_SETS.api_version, RECORD_SETS.kind, NAMESPACE))


def count_record_sets(kube: Kube) -> int:
    """Return how many RecordSets the team with the large objects has."""
    page = kube.request("GET", kube.path(RECORD_SETS.api_version, RECORD_SETS.kind, NAMESPACE) + "?limit=1")
    return len(page["items"]) + int(page["metadata"].get("remainingItemCount") or 0)


class OtherTeam:
    """A team with one small Ingress."""

    def __init__(self, kube: Kube) -> None:
        """Start without the Ingress. The first edit creates it."""
        self._kube = kube
        self._edits = 0

    def edit(self, limit: float) -> float:
        """Give the Ingress another address. Return the seconds until its RecordSet has it, or until the limit."""
        self._edits += 1
        address = f"10.1.{self._edits >> 8}.{self._edits & 255}"
        began = time.monotonic()
        self._kube.apply(
            {
                "apiVersion": "networking.k8s.io/v1",
                "kind": "Ingress",
                "metadata": {"namespace": OTHER_NAMESPACE, "name": "web", "annotations": {PREFIX + "target": address}},
                "spec": {"rules": [{"host": f"other-team.{SERVED}"}]},
            }
        )
        while not self._publishes(address) and time.monotonic() - began < limit:
            time.sleep(_POLL_SECONDS)
        return time.monotonic() - began

    def _publishes(self, address: str) -> bool:
        record_sets = self._kube.list(RECORD_SETS.api_version, RECORD_SETS.kind, OTHER_NAMESPACE)
        return any(address in record_set["spec"]["a"]["addresses"] for record_set in record_sets)
