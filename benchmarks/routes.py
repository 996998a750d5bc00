"""The objects that the sources are measured with: Gateways, HTTPRoutes and a pipeline."""

from e2e.bulk_objects import NAMESPACE
from e2e.kube import Document, Kube, load_documents
from e2e.stack import installation
from e2e.toolchain.gateway import definition_files
from libdnsapi.api.meta import ResourceType

GROUP = "gateway.networking.k8s.io"
HTTP_ROUTES = ResourceType(GROUP, "v1", "HTTPRoute", "httproutes")


def install_gateway_api(kube: Kube) -> None:
    """Create its CRDs."""
    installation.definitions(kube, [one for file in definition_files() for one in load_documents(file.read_text())])


def pipeline(type_: str = "aws") -> Document:
    """Return a pipeline for all Zones."""
    return {
        "apiVersion": "externaldns.k8s.io/v1alpha1",
        "kind": "ClusterDNSProvider",
        "metadata": {"name": "bench"},
        "spec": {"type": type_, "zones": {"selector": {}}},
    }


def gateway(name: str, namespace: str = NAMESPACE) -> Document:
    """Return a Gateway without a status."""
    listener = {"name": "http", "port": 80, "protocol": "HTTP"}
    return _document("Gateway", namespace, name, {"gatewayClassName": "x", "listeners": [listener]})


def route(name: str, parent: str, host: str, namespace: str = NAMESPACE) -> Document:
    """Return an HTTPRoute without a status."""
    return _document("HTTPRoute", namespace, name, {"parentRefs": [{"name": parent}], "hostnames": [host]})


def accepted_by(parent: str) -> Document:
    """Return the status of a route that this Gateway has accepted."""
    condition = {"type": "Accepted", "status": "True", "reason": "Accepted", "message": ""}
    entry = {
        "parentRef": {"name": parent, "group": GROUP, "kind": "Gateway"},
        "controllerName": "example.net/gateways",
        "conditions": [condition | {"lastTransitionTime": "2026-01-01T00:00:00Z"}],
    }
    return {"parents": [entry]}


def add_route(kube: Kube, name: str, parent: str, host: str, namespace: str = NAMESPACE) -> None:
    """Create a route that its Gateway has accepted."""
    kube.create(route(name, parent, host, namespace))
    _set_status(kube, "HTTPRoute", namespace, name, accepted_by(parent))


def set_address(kube: Kube, name: str, address: str | None, namespace: str = NAMESPACE) -> None:
    """Write a Gateway's address into its status, or remove it."""
    addresses = [{"type": "IPAddress", "value": address}] if address else []
    _set_status(kube, "Gateway", namespace, name, {"addresses": addresses})


def _set_status(kube: Kube, kind: str, namespace: str, name: str, status: Document) -> None:
    kube.merge_patch(f"{GROUP}/v1", kind, namespace, f"{name}/status", {"status": status})


def _document(kind: str, namespace: str, name: str, spec: Document) -> Document:
    return {"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": {"namespace": namespace, "name": name}, "spec": spec}
