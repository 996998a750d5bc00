"""The kinds that a cluster serves, and what discovery says about them."""

import re
from collections.abc import Sequence

from kubectl_dns.client.cluster import Document
from libdnsapi.api.meta import ResourceType
from tests.kubectl_dns.connection.requests import refuse_path


def name_resource(kind: str) -> str:
    """Return the plural of a kind, such as `zoneclasses` for ZoneClass."""
    name = re.sub(r"(?<![aeiou])y$", "ie", kind.lower())
    return f"{name}es" if name.endswith("s") else f"{name}s"


def make_kinds(api_version: str, *kinds: str, namespaced: bool = True) -> list[ResourceType]:
    group, _, version = api_version.rpartition("/")
    return [ResourceType(group, version, kind, name_resource(kind), namespaced) for kind in kinds]


BUILT_IN = (
    *make_kinds("v1", "Namespace", "Node", namespaced=False),
    *make_kinds("v1", "ConfigMap", "Event", "Pod", "Secret", "Service", "ServiceAccount"),
    *make_kinds("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", namespaced=False),
    *make_kinds("apiextensions.k8s.io/v1", "CustomResourceDefinition", namespaced=False),
    *make_kinds("apps/v1", "DaemonSet", "Deployment", "StatefulSet"),
    *make_kinds("coordination.k8s.io/v1", "Lease"),
    *make_kinds("networking.k8s.io/v1", "Ingress"),
)
"""Of the kinds that every cluster has, those that commands ask for."""
INSTALLED = (
    *make_kinds("dns.appthrust.io/v1alpha1", "Provider", namespaced=False),
    *make_kinds("dns.appthrust.io/v1alpha1", "ZoneClass", "Zone", "RecordSet", "ZoneGrant"),
    *make_kinds("dns.appthrust.io/v1alpha1", "ZoneUnit", "ZoneUnitSlice", "ZoneHistory", "ZoneInventory"),
    *make_kinds("route53.dns.appthrust.io/v1alpha1", "Route53Identity"),
    *make_kinds("externaldns.k8s.io/v1alpha1", "ClusterDNSProvider", namespaced=False),
    *make_kinds("externaldns.k8s.io/v1alpha1", "DNSProvider", "DNSEndpoint"),
)
"""The custom kinds of dnsapi with Route 53."""


def describe_server(address: str, served: Sequence[ResourceType]) -> Document:
    """Answer `/version` and discovery, which everybody may read."""
    if address == "/version":
        return {"major": "1", "minor": "34", "gitVersion": "v1.34.3"}

    groups = _list_groups(served)
    if address == "/apis":
        return {"groups": list(groups.values())}
    name = re.sub(r"^/apis?/", "", address)
    if name in groups:
        return groups[name]

    kinds = [kind for kind in dict.fromkeys(served) if kind.api_version == name]
    if not kinds:
        raise refuse_path()
    return {"resources": [{"name": kind.plural, "kind": kind.kind, "namespaced": kind.namespaced} for kind in kinds]}


def _list_groups(served: Sequence[ResourceType]) -> dict[str, Document]:
    groups: dict[str, Document] = {}
    for kind in served:
        if not kind.group:
            continue
        version = {"groupVersion": kind.api_version, "version": kind.version}
        group = groups.setdefault(kind.group, {"name": kind.group, "versions": [], "preferredVersion": version})
        if version not in group["versions"]:
            group["versions"].append(version)
    return groups
