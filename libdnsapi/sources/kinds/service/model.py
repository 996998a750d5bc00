"""Models of Services, EndpointSlices, Pods and Nodes, with only the fields that provide addresses."""

from pydantic import Field

from libdnsapi.api.meta import KubernetesObject, ObjectKey, WireModel
from libdnsapi.sources.objects.targets import Targets, outside, sort_targets

SERVICE_NAME_LABEL = "kubernetes.io/service-name"
NODE_READY = "Ready"
EXCLUSION_LABEL = "node.kubernetes.io/exclude-from-external-load-balancers"
REMOVAL_TAINTS = ("ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted")
"""The cluster autoscaler and Karpenter set these before they drain and delete a node."""


class LoadBalancerIngress(WireModel):
    """One address of a load balancer."""

    ip: str = ""
    hostname: str = ""


class LoadBalancerStatus(WireModel):
    """The addresses of a load balancer."""

    ingress: tuple[LoadBalancerIngress, ...] = ()

    def list_reported(self) -> Targets:
        """Return all addresses and host names."""
        values = (value for entry in self.ingress for value in (entry.ip, entry.hostname) if value)
        return sort_targets(values)[0]

    def targets(self, cluster_domain: str) -> Targets:
        """Return the addresses and host names, without those that only the cluster knows."""
        return outside(self.list_reported(), cluster_domain)

    def is_internal(self, cluster_domain: str) -> bool:
        """Return True if the load balancer has only host names that cannot be published."""
        return any(entry.hostname for entry in self.ingress) and not self.targets(cluster_domain)


class ServicePort(WireModel):
    """A port that clients connect to."""

    port: int = 0
    protocol: str = "TCP"


class ServiceSpec(WireModel):
    """How a Service is reached."""

    type: str = "ClusterIP"
    cluster_ip: str = Field(default="", alias="clusterIP")
    cluster_ips: tuple[str, ...] = Field(default=(), alias="clusterIPs")
    external_ips: tuple[str, ...] = Field(default=(), alias="externalIPs")
    external_name: str = ""
    external_traffic_policy: str = ""
    ports: tuple[ServicePort, ...] = ()
    publish_not_ready_addresses: bool = False
    selector: dict[str, str] = Field(default_factory=dict)


class ServiceStatus(WireModel):
    """The addresses of the Service's load balancer."""

    load_balancer: LoadBalancerStatus = Field(default_factory=LoadBalancerStatus)


class KubernetesService(KubernetesObject):
    """A Service."""

    spec: ServiceSpec = Field(default_factory=ServiceSpec)
    status: ServiceStatus = Field(default_factory=ServiceStatus)


class EndpointConditions(WireModel):
    """Whether an address is ready. As in Kubernetes, an unknown state counts as ready."""

    ready: bool | None = None


class MemberReference(WireModel):
    """The object behind an address."""

    kind: str = ""
    name: str = ""


class SliceEndpoint(WireModel):
    """Addresses of one pod."""

    addresses: tuple[str, ...] = ()
    hostname: str | None = None
    node_name: str | None = None
    conditions: EndpointConditions = Field(default_factory=EndpointConditions)
    target_ref: MemberReference | None = None

    @property
    def pod(self) -> str:
        """The name of the endpoint's pod, or "" if the endpoint is not a pod."""
        return self.target_ref.name if self.target_ref is not None and self.target_ref.kind == "Pod" else ""

    @property
    def is_ready(self) -> bool:
        """Whether the addresses may be used."""
        return self.conditions.ready is not False


class EndpointSlice(KubernetesObject):
    """Part of the addresses behind a Service."""

    address_type: str = ""
    endpoints: tuple[SliceEndpoint, ...] | None = None

    @property
    def members(self) -> tuple[SliceEndpoint, ...]:
        """The endpoints. Empty if the list is null."""
        return self.endpoints or ()

    @property
    def pods(self) -> list[ObjectKey]:
        """The keys of the slice's pods, always in the slice's namespace, so that no other team's pods are read."""
        return [ObjectKey(self.metadata.namespace, member.pod) for member in self.members if member.pod]


class PodSpec(WireModel):
    """A pod's own name in DNS."""

    hostname: str = ""


class Pod(KubernetesObject):
    """A pod."""

    spec: PodSpec = Field(default_factory=PodSpec)


class NodeAddress(WireModel):
    """One address of a node."""

    type: str = ""
    address: str = ""


class NodeCondition(WireModel):
    """One condition of a node."""

    type: str = ""
    status: str = ""


class NodeStatus(WireModel):
    """A node's addresses and conditions."""

    addresses: tuple[NodeAddress, ...] = ()
    conditions: tuple[NodeCondition, ...] = ()

    @property
    def is_ready(self) -> bool:
        """True unless a condition says that the node is not ready or unknown."""
        return all(condition.status == "True" for condition in self.conditions if condition.type == NODE_READY)


class NodeTaint(WireModel):
    """One taint of a node."""

    key: str = ""


class NodeSpec(WireModel):
    """Whether a node is cordoned, as during an upgrade, and its taints."""

    unschedulable: bool = False
    taints: tuple[NodeTaint, ...] = ()


class KubernetesNode(KubernetesObject):
    """A node."""

    spec: NodeSpec = Field(default_factory=NodeSpec)
    status: NodeStatus = Field(default_factory=NodeStatus)

    @property
    def is_leaving(self) -> bool:
        """True if the node is cordoned, is being deleted, or an autoscaler is about to remove it."""
        if self.spec.unschedulable or self.metadata.deletion_timestamp is not None:
            return True
        return any(taint.key in REMOVAL_TAINTS for taint in self.spec.taints)

    @property
    def is_excluded(self) -> bool:
        """True if a label keeps outside traffic away. As in Kubernetes, every value but a false one counts."""
        value = self.metadata.labels.get(EXCLUSION_LABEL)
        return value is not None and value not in {"0", "f", "F", "false", "False", "FALSE"}
