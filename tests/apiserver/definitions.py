"""Our CRDs in the session's API server, and ExternalDNS's definition of DNSEndpoint."""

from e2e.kube import Document, Kube
from e2e.stack import charts, installation

_installed: set[tuple[str, str]] = set()
"""The uid and resource version of each of our CRDs, as they were last applied."""
CRD = ("apiextensions.k8s.io/v1", "CustomResourceDefinition", "", "dnsendpoints.externaldns.k8s.io")
OPEN = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
THEIRS: Document = {
    "apiVersion": CRD[0],
    "kind": CRD[1],
    "metadata": {"name": CRD[3], "annotations": {"api-approved.kubernetes.io": "unapproved, theirs"}},
    "spec": {
        "group": "externaldns.k8s.io",
        "scope": "Namespaced",
        "names": {"kind": "DNSEndpoint", "plural": "dnsendpoints"},
        "versions": [{"name": "v1alpha1", "served": True, "storage": True, "schema": {"openAPIV3Schema": OPEN}}],
    },
}


def install(kube: Kube, namespaces: tuple[str, ...] = ()) -> None:
    """Apply every CRD and wait until it is served, unless none has changed since the last time; create namespaces."""
    if not _installed or not _installed <= set(_versions(kube).values()):
        documents = charts.custom_resource_definitions()
        installation.definitions(kube, documents)
        versions = _versions(kube)
        _installed.clear()
        _installed.update(versions[one["metadata"]["name"]] for one in documents)
    for namespace in namespaces:
        kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})


def _versions(kube: Kube) -> dict[str, tuple[str, str]]:
    found = [one["metadata"] for one in kube.list("apiextensions.k8s.io/v1", "CustomResourceDefinition")]
    return {one["name"]: (one["uid"], one["resourceVersion"]) for one in found}
