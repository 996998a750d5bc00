"""Sets of values that the chart must render with, and ways into what it renders."""

from typing import Any

from e2e.kube import Document
from libdnsapi.api.provider_table import BUILT_IN
from tools.providers.package import PACKAGES

PROVIDERS = tuple(row.name for row in BUILT_IN)
COMPONENTS = ("core", *PROVIDERS, "webhook", "sources")
OPTIONAL = frozenset(package.row.name for package in PACKAGES if not package.packaging.enabled)
"""Components that are off by default."""
INSTANCE = "home"
WEBHOOK: dict[str, Any] = {
    "image": {"repository": "registry.example/webhook", "tag": "v1"},
    "resources": {"requests": {"cpu": "10m", "memory": "32Mi"}, "limits": {"memory": "64Mi"}},
    "startupProbe": {"httpGet": {"path": "/healthz", "port": "http-webhook"}},
}
NEEDED: dict[str, dict[str, Any]] = {
    row.name: {"instances": {INSTANCE: {"identityNamespaces": ["team-a"], "webhook": WEBHOOK}}}
    for row in BUILT_IN
    if row.has_instances
}
"""The values without which a component has no pods."""


def switched(component: str, on: bool = True) -> dict[str, Any]:
    """Return the values of a component that runs with its defaults, or does not run."""
    return {"enabled": on, **NEEDED.get(component, {})}


def workload(component: str) -> str:
    """Return the name of its Deployment and its Lease with these values."""
    return f"dnsapi-{component}-{INSTANCE}" if component in NEEDED else f"dnsapi-{component}"


VALUES: dict[str, dict[str, Any]] = {
    "defaults": {},
    "cert-manager": {"webhook": {"tls": {"mode": "certManager", "certManager": {"issuerRef": {"name": "internal"}}}}},
    "an existing certificate": {
        "webhook": {"tls": {"mode": "secret", "secretName": "tls", "caBundle": "Q0E="}},
    },
    "everything set": {
        **{one: switched(one) for one in PROVIDERS},
        "global": {
            "image": {"registry": "registry.example/dns", "tag": "1.2.3"},
            "imagePullSecrets": [{"name": "registry"}],
            "serviceAccountNames": {"core": "own-core"},
            "extraControllerAccounts": ["other:provider"],
            "commonLabels": {"cost-centre": "dns", "team": "platform"},
            "podMonitor": {"enabled": True, "labels": {"release": "prometheus"}},
            "prometheusRule": {"enabled": True, "labels": {"release": "prometheus"}, "runbookURL": "https://x.test/r/"},
            "dashboards": {"enabled": True},
            "networkPolicy": {
                "healthFrom": [{"namespaceSelector": {"matchLabels": {"monitoring": "true"}}}],
                "egress": {"enabled": True, "ports": [443, 16443], "extra": [{"ports": [{"port": 9000}]}]},
            },
        },
        "rbac": {"zonesForAdmins": True},
        "uninstall": {"release": True},
        "sources": {
            "enabled": True,
            "managed": {"enabled": True},
            "references": [{"apiGroups": ["networking.istio.io"], "resources": ["gateways"]}],
            "settings": {
                "source": ["gateway-httproute", "gateway-grpcroute", "service", "crd"],
                "labelFilter": "dns=yes",
                "combineFqdnAnnotation": True,
                "fqdnTemplate": "{{.Name}}.example.com",
                "excludeTargetNet": ["10.0.0.0/8"],
                "gatewayAddressGrace": 600,
            },
        },
        "cloudflare": {"enabled": True, "settings": {"secretNamespaces": ["team-a"], "driftInterval": "1h"}},
        "rfc2136": {
            "enabled": True,
            "settings": {
                "secretNamespaces": ["team-a"],
                "driftInterval": "1h",
                "allowedServers": ["*.example.net", "2001:db8::/32:5353"],
                "maxTransferBytes": 67108864,
            },
        },
        "core": {
            "priorityClassName": "high",
            "topologySpreadConstraints": [],
            "podDisruptionBudget": {"enabled": False},
            "zoneGrants": {"enabled": False},
            "followers": {"enabled": False},
            "settings": {"inlineRecordSets": 50},
        },
        "route53": {
            "replicas": 1,
            "image": {"digest": "sha256:" + "a" * 64},
            "serviceAccount": {"annotations": {"eks.amazonaws.com/role-arn": "role"}},
            "podLabels": {"team": "dns"},
            "podAnnotations": {"note": "x"},
            "nodeSelector": {"kubernetes.io/os": "linux"},
            "tolerations": [{"operator": "Exists"}],
            "affinity": {"podAntiAffinity": {}},
            "env": [{"name": "AWS_REGION", "value": "eu-central-1"}],
            "envFrom": [{"secretRef": {"name": "proxy"}}],
            "extraVolumes": [{"name": "ca", "secret": {"secretName": "ca"}}],
            "extraVolumeMounts": [{"name": "ca", "mountPath": "/etc/ssl/ca", "readOnly": True}],
            "topologySpreadConstraints": [
                {"topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"},
                {"topologyKey": "rack", "maxSkew": 2, "labelSelector": {"matchLabels": {"team": "dns"}}},
            ],
            "extraArgs": ["--log-format=console"],
            "settings": {
                "controllerName": "example.org/second",
                "debugPage": True,
                "requestsPerSecond": 2.5,
                "driftInterval": "1h30m",
                "maxDeleteCount": 0,
                "secretNamespaces": ["team-a", "team-b"],
                "allowedRoleArns": ["arn:aws:iam::123456789012:role/dns-*"],
            },
        },
    },
    "without the sources": {"sources": {"enabled": False}},
    "certificates": {"acme": {"enabled": True}},
    **{row.title: {row.name: {"enabled": True}} for row in BUILT_IN if row.name in OPTIONAL - NEEDED.keys()},
    "two instances of the bridge": {
        "bridge": {
            "enabled": True,
            "podLabels": {"team": "dns", "site": "all"},
            "settings": {"driftInterval": "1h", "debugPage": True},
            "instances": {
                INSTANCE: {"identityNamespaces": ["team-a"], "webhook": WEBHOOK},
                "no": {
                    "identityNamespaces": ["team-a", "team-b"],
                    "webhook": {
                        **WEBHOOK,
                        "image": {"repository": "registry.example/external-dns", "digest": "sha256:" + "b" * 64},
                        "args": ["--webhook-server", "--source=empty", "--provider=pdns", "--txt-prefix={{ x }}"],
                        "env": [{"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "pdns", "key": "key"}}}],
                        "envFrom": [{"secretRef": {"name": "pdns"}}],
                        "port": 8889,
                        "healthPort": 7979,
                        "extraVolumeMounts": [{"name": "ca", "mountPath": "/etc/ssl/ca"}],
                    },
                    "extraVolumes": [{"name": "ca", "secret": {"secretName": "ca"}}],
                    "podLabels": {"site": "oslo"},
                    "podAnnotations": {"note": "x"},
                    "settings": {"debugPage": False, "maxDeleteCount": 0},
                    "replicas": 1,
                    "nodeSelector": {"site": "oslo"},
                },
            },
        },
    },
    "static keys": {"route53": {"aws": {"region": "eu-central-1", "secretName": "aws-keys"}}},
    "IRSA": {"route53": {"aws": {"roleARN": "arn:aws:iam::123456789012:role/dnsapi"}}},
    "IPv4 only": {"global": {"bindAddress": "0.0.0.0"}},  # noqa: S104 — only rendered
    **{f"{alone} alone": {one: switched(one, one == alone) for one in COMPONENTS} for alone in COMPONENTS},
    "large numbers, as a file of values gives them": {
        "global": {"podSecurityContext": {"runAsUser": 1000650000}},
        "core": {"terminationGracePeriodSeconds": 1000000, "settings": {"ledgerObjectBytes": 1048576}},
        "route53": {"settings": {"maxDeleteCount": 1234567, "driftInterval": 3600000, "requestsPerSecond": 2.5}},
    },
    "nobody else writes ledgers": {"webhook": {"ledgerWriters": []}},
    "a second provider controller": {
        "core": {"enabled": False},
        "webhook": {"enabled": False},
        "rbac": {"aggregateToDefaultRoles": False, "platformRole": False},
        "route53": {"provider": {"install": False}, "settings": {"controllerName": "example.org/second"}},
    },
}


def of_kind(documents: list[Document], *kinds: str) -> list[Document]:
    """Return the documents of these kinds."""
    return [document for document in documents if document["kind"] in kinds]


def named(documents: list[Document], kind: str, name: str) -> Document:
    """Return one document."""
    return next(one for one in of_kind(documents, kind) if one["metadata"]["name"] == name)


def pods(documents: list[Document]) -> list[Document]:
    """Return the pod specs of all workloads, hooks included."""
    templates = [document["spec"]["template"]["spec"] for document in of_kind(documents, "Deployment", "Job")]
    return templates + [document["spec"] for document in of_kind(documents, "Pod")]


def deployed(documents: list[Document], component: str) -> Document:
    """Return the pod spec of a component."""
    deployments = of_kind(documents, "Deployment")
    found: Document = next(
        one["spec"]["template"]["spec"]
        for one in deployments
        if one["metadata"]["labels"]["app.kubernetes.io/component"] == component
    )
    return found


def arguments(documents: list[Document], component: str) -> list[str]:
    """Return the command line of a component."""
    found: list[str] = deployed(documents, component)["containers"][0]["args"]
    return found


def open_ports(policy: Document) -> list[int]:
    return [port["port"] for rule in policy["spec"]["ingress"] for port in rule["ports"]]
