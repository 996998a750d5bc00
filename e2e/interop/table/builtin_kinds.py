"""Makes Services, Ingresses, pods and nodes, with the status that their controllers would write."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from e2e.kube import Document
from e2e.suite.sources import balanced

NAMESPACE, OTHER_NAMESPACE = "apps", "infra"
ADDRESS = "192.0.2.1"
NEW, ALPHA = "external-dns.kubernetes.io/", "external-dns.alpha.kubernetes.io/"


@dataclass(frozen=True)
class Draft:
    """What a row can say about an object of any kind. `spec` replaces fields of the usual one."""

    name: str
    prefix: str
    annotations: Document = field(default_factory=dict)
    namespace: str = NAMESPACE
    labels: Document = field(default_factory=dict)
    spec: Document = field(default_factory=dict)

    def document(
        self, api_version: str, kind: str, spec: Document, status: Document | None = None, **defaults: str
    ) -> Document:
        """Return the object. `defaults` are annotations, which a row removes with null."""
        written: Document = {**defaults, **self.annotations}
        annotations = {self._key(key): str(value) for key, value in written.items() if value is not None}
        metadata = {"namespace": self.namespace, "name": self.name, "labels": self.labels, "annotations": annotations}
        body = {"metadata": metadata, "spec": spec | self.spec} | ({"status": status} if status else {})
        return {"apiVersion": api_version, "kind": kind, **body}

    def _key(self, key: str) -> str:
        prefix, _, name = key.rpartition("/")
        return {"": self.prefix, "new": NEW, "alpha": ALPHA}.get(prefix, f"{prefix}/") + name


def ingress(draft: Draft, hosts: str = "$", tls: str = "", at: str = ADDRESS) -> list[Document]:
    """Return an Ingress. Here and in other kinds, lists of names and addresses are separated by spaces."""
    spec = {
        "defaultBackend": {"service": {"name": "web", "port": {"number": 80}}},
        "rules": [{"host": host} for host in hosts.split()],
        "tls": [{"hosts": [host]} for host in tls.split()],
    }
    return [draft.document("networking.k8s.io/v1", "Ingress", spec, balanced(*at.split()))]


def load_balancer(draft: Draft, at: str = ADDRESS) -> list[Document]:
    """Return a Service of this type."""
    return [_service(draft, balanced(*at.split()), type="LoadBalancer", allocateLoadBalancerNodePorts=False)]


def cluster_ip(draft: Draft) -> list[Document]:
    """Return a Service of this type."""
    return [_service(draft, type="ClusterIP")]


def external_name(draft: Draft, at: str = "lb.example.net") -> list[Document]:
    """Return a Service of this type."""
    return [_service(draft, type="ExternalName", externalName=at)]


def node_port(draft: Draft, local: Sequence[Document] = ()) -> list[Document]:
    """Return a Service of this type. With pods in `local`, only their nodes serve it."""
    policy = "Local" if local else "Cluster"
    return [_service(draft, type="NodePort", externalTrafficPolicy=policy), *_pods(draft, local)]


def headless(draft: Draft, pods: Sequence[Document] = ({}, {})) -> list[Document]:
    """Return a headless Service. Each of `pods` has the arguments of `_pod`."""
    return [_service(draft, type="ClusterIP", clusterIP="None"), *_pods(draft, pods)]


def node(draft: Draft, internal: str, external: str = "", *, ready: bool = True) -> list[Document]:
    """Return a node."""
    given = {"InternalIP": internal, "ExternalIP": external}
    addresses = [{"type": type_, "address": one} for type_, some in given.items() for one in some.split()]
    status = {"addresses": addresses, "conditions": [{"type": "Ready", "status": str(ready)}]}
    return [draft.document("v1", "Node", {}, status) | {"metadata": {"name": draft.name, "labels": draft.labels}}]


def _service(draft: Draft, status: Document | None = None, **spec: object) -> Document:
    usual = {"selector": {"app": draft.name}, "ports": [{"port": 80}]}
    return draft.document("v1", "Service", usual | spec, status, hostname="$")


def _pods(service: Draft, pods: Sequence[Document]) -> list[Document]:
    return [one for number, given in enumerate(pods, 1) for one in _pod(service, number, **given)]


def _pod(  # noqa: PLR0913 — each is a key of the table
    service: Draft,
    number: int,
    *,
    at: str = "",
    hostname: str = "",
    subdomain: str = "",
    target: str | None = None,
    node: int = 0,
    ready: bool = True,
    manual: bool = False,
) -> list[Document]:
    """Return pod N, by default with 198.51.100.N on node N, and its EndpointSlices. `manual` slices have no pod."""
    name, node, subdomain = f"{service.name}-pod-{number}", node or number, subdomain or service.name
    spec: Document = {"nodeName": f"node-{node}", "containers": [{"name": "main", "image": "none"}]}
    spec |= {"hostname": hostname, "subdomain": subdomain} if hostname else {}
    status = {"phase": "Running", "hostIP": f"10.0.0.{node}", "conditions": [{"type": "Ready", "status": str(ready)}]}
    draft = Draft(name, service.prefix, {"target": target}, labels={"app": service.name})
    endpoint: Document = {"conditions": {"ready": ready}, "nodeName": spec["nodeName"]}
    # Kubernetes copies a pod's hostname only into the slices of the Service that its subdomain names.
    endpoint |= {"hostname": hostname} if hostname and subdomain == service.name else {}
    endpoint |= {} if manual else {"targetRef": {"kind": "Pod", "namespace": NAMESPACE, "name": name}}
    slices = [_slice(service, name, address, endpoint) for address in at.split() or [f"198.51.100.{number}"]]
    return slices if manual else [draft.document("v1", "Pod", spec, status), *slices]


def _slice(service: Draft, pod: str, address: str, endpoint: Document) -> Document:
    family, labels = "IPv6" if ":" in address else "IPv4", {"kubernetes.io/service-name": service.name}
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {"namespace": NAMESPACE, "name": f"{pod}-{family.lower()}", "labels": labels},
        "addressType": family,
        "endpoints": [{"addresses": [address], **endpoint}],
    }
