"""The rights that each component must have, and those that a rendered chart grants."""

from e2e.kube import Document
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from tests.charts.values import of_kind, workload

Right = tuple[str, str, str]
READ = "get list watch"
DNS, ROUTE53, LEASES = "dns.appthrust.io", "route53.dns.appthrust.io", "coordination.k8s.io"
EXTERNALDNS, GATEWAY = "externaldns.k8s.io", "gateway.networking.k8s.io"
EVENTS = ("events.k8s.io", "events", "create patch")
FOLLOW = "list watch"
READ_PATCH = "get list patch watch"
DEFINITIONS = {
    ("apiextensions.k8s.io", f"customresourcedefinitions/={kind}.{DNS}", "get")
    for kind in ("recordsets", "zones", "zoneunits")
}
GRANTS = {
    (DNS, "zonegrants", "create delete list update watch"),
    ("rbac.authorization.k8s.io", "clusterroles/=dnsapi-core-zonegrants", "get"),
    ("", "namespaces", "get"),
}
FOLLOWERS = {(DNS, "recordsets", "create delete"), (DNS, "zonehistories", "list")}
SOURCES: set[Right] = {
    (EXTERNALDNS, "dnsproviders", FOLLOW),
    (EXTERNALDNS, "clusterdnsproviders", FOLLOW),
    (EXTERNALDNS, "dnsproviders/status", "patch"),
    (EXTERNALDNS, "clusterdnsproviders/status", "patch"),
    (DNS, "zones", FOLLOW),
    (DNS, "zoneclasses", "get"),
    *((row.group, row.identity_plural, FOLLOW) for row in PIPELINE_PROVIDERS.values()),
    ("", "namespaces", FOLLOW),
    ("apiextensions.k8s.io", "customresourcedefinitions", FOLLOW),
    (DNS, "recordsets", "create delete get list patch watch"),
    EVENTS,
}
"""What the sources need whatever they read."""


def leases(component: str) -> set[Right]:
    return {(LEASES, "leases", "create"), (LEASES, f"leases/={workload(component)}", "get update")}


EXPECTED: dict[str, set[Right]] = {
    "core": {
        *DEFINITIONS,
        (DNS, "providers", FOLLOW),
        (DNS, "zoneclasses", FOLLOW),
        ("", "namespaces", FOLLOW),
        (DNS, "zones", READ_PATCH),
        (DNS, "recordsets", READ_PATCH),
        (DNS, "zones/status", "patch"),
        (DNS, "recordsets/status", "patch"),
        (DNS, "zoneunits", "create delete get list update watch"),
        (DNS, "zoneunitslices", "create delete get list update watch"),
        (DNS, "zoneunits/finalizers", "update"),
        (LEASES, "leases/=dnsapi-core", "list"),
        (EXTERNALDNS, "dnsproviders", "list"),
        (EXTERNALDNS, "clusterdnsproviders", "list"),
        *GRANTS,
        *FOLLOWERS,
        EVENTS,
    },
    "core in dns-system": leases("core"),
    "route53": {
        *DEFINITIONS,
        (DNS, "providers", FOLLOW),
        (DNS, f"providers/={ROUTE53}", "patch"),
        ("", "namespaces", FOLLOW),
        (DNS, "zones", FOLLOW),
        (DNS, "recordsets", FOLLOW),
        (DNS, "zoneclasses", READ_PATCH),
        (DNS, "zoneclasses/status", "update"),
        (DNS, "zoneunits", READ_PATCH),
        (DNS, "zoneunitslices", READ_PATCH),
        (DNS, "zoneunits/status", "update"),
        (DNS, "zoneunitslices/status", "update"),
        (DNS, "zonehistories", "create delete list patch"),
        (DNS, "zoneinventories", "create delete list update"),
        (ROUTE53, "route53identities", READ_PATCH),
        (ROUTE53, "route53identities/status", "update"),
        EVENTS,
    },
    "route53 in dns-system": leases("route53"),
    "sources": {
        *SOURCES,
        *((GATEWAY, kind, FOLLOW) for kind in ("gateways", "listenersets")),
        *((GATEWAY, f"{protocol}routes", FOLLOW) for protocol in ("http", "grpc", "tls", "tcp", "udp")),
        *(("", kind, FOLLOW) for kind in ("services", "nodes", "pods")),
        ("discovery.k8s.io", "endpointslices", FOLLOW),
        ("networking.k8s.io", "ingresses", FOLLOW),
    },
    "sources in dns-system": leases("sources"),
    "webhook": {
        (DNS, "providers", READ),
        (DNS, "zones", READ),
        (DNS, "zoneunits", READ),
        (DNS, "zoneclasses", FOLLOW),
        (DNS, "recordsets", FOLLOW),
        (EXTERNALDNS, "dnsproviders", FOLLOW),
        (EXTERNALDNS, "clusterdnsproviders", FOLLOW),
        ("", "namespaces", FOLLOW),
        ("admissionregistration.k8s.io", "validatingwebhookconfigurations/=dnsapi-webhook", "get update"),
    },
    "webhook in dns-system": {("", "secrets", "create"), ("", "secrets/=dnsapi-webhook-tls", "get update")},
}


def rights(documents: list[Document]) -> dict[str, set[Right]]:
    """Return the rules of every binding's role, by component and namespace."""
    roles = {
        (one["kind"], one["metadata"].get("namespace", ""), one["metadata"]["name"]): one
        for one in of_kind(documents, "Role", "ClusterRole")
    }
    found: dict[str, set[Right]] = {}
    for binding in of_kind(documents, "RoleBinding", "ClusterRoleBinding"):
        namespace = binding["metadata"].get("namespace", "")
        role = roles[binding["roleRef"]["kind"], namespace, binding["roleRef"]["name"]]
        component = role["metadata"]["labels"]["app.kubernetes.io/component"]
        if "helm.sh/hook" in binding["metadata"].get("annotations", {}):
            continue
        assert [subject["name"] for subject in binding["subjects"]] == [f"dnsapi-{component}"]
        key = f"{component} in {namespace}" if namespace else component
        found.setdefault(key, set()).update(right for rule in role["rules"] for right in flattened(rule))
    return found


def flattened(rule: Document) -> list[Right]:
    names = [f"/={name}" for name in rule.get("resourceNames", [])] or [""]
    return [
        (group, resource + name, " ".join(sorted(rule["verbs"])))
        for group in rule["apiGroups"]
        for resource in rule["resources"]
        for name in names
    ]
