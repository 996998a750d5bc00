"""The kinds that tell about an installation, with the fields that are read."""

from pydantic import Field

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import discovery
from kubectl_dns.objects.models import Stored
from libdnsapi.api.conditions import Condition
from libdnsapi.api.dns import provider
from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.api.meta import ResourceType, WireModel


class Provider(provider.Provider, Stored):
    """A Provider."""

    resource = provider.PROVIDERS


class _IdentitySpec(WireModel):
    instance: str = ""


class _IdentityStatus(WireModel):
    conditions: tuple[Condition, ...] = ()


class Identity(Stored):
    """An identity of any provider. It has no `resource`, because only API discovery tells that."""

    spec: _IdentitySpec = Field(default_factory=_IdentitySpec)
    status: _IdentityStatus = Field(default_factory=_IdentityStatus)


class _Container(WireModel):
    args: tuple[str, ...] = ()


class _PodSpec(WireModel):
    containers: tuple[_Container, ...] = ()


class _Waiting(WireModel):
    reason: str | None = None


class _ContainerState(WireModel):
    waiting: _Waiting = Field(default_factory=_Waiting)


class _ContainerStatus(WireModel):
    state: _ContainerState = Field(default_factory=_ContainerState)


class _PodStatus(WireModel):
    phase: str = ""
    init_container_statuses: tuple[_ContainerStatus, ...] = ()
    container_statuses: tuple[_ContainerStatus, ...] = ()


class Pod(Stored):
    """A pod."""

    resource = ResourceType("", "v1", "Pod", "pods")

    spec: _PodSpec = Field(default_factory=_PodSpec)
    status: _PodStatus = Field(default_factory=_PodStatus)


class _ClientConfig(WireModel):
    ca_bundle: str = ""


class WebhookEntry(WireModel):
    """One entry of a webhook's configuration."""

    name: str = ""
    client_config: _ClientConfig = Field(default_factory=_ClientConfig)
    namespace_selector: LabelSelector = Field(default_factory=LabelSelector)
    object_selector: LabelSelector = Field(default_factory=LabelSelector)


class WebhookConfiguration(Stored):
    """A ValidatingWebhookConfiguration."""

    resource = ResourceType(
        "admissionregistration.k8s.io",
        "v1",
        "ValidatingWebhookConfiguration",
        "validatingwebhookconfigurations",
        namespaced=False,
    )

    webhooks: tuple[WebhookEntry, ...] = ()


class ServerVersion(WireModel):
    """The version of Kubernetes."""

    major: str = ""
    minor: str = ""
    git_version: str = ""


def read_server_version(cluster: Cluster) -> ServerVersion:
    """Return the version of Kubernetes."""
    return ServerVersion.model_validate(cluster.request("GET", "/version").document)


def discover_versions(cluster: Cluster, group: str) -> list[str]:
    """Return the apiVersions of a group, whose name must be quoted for a URL. Raises RequestError."""
    return discovery.list_versions(cluster.request("GET", f"/apis/{group}").document)


def discover_resources(cluster: Cluster, api_version: str) -> tuple[discovery.ApiResource, ...]:
    """Return what an apiVersion serves. Raises RequestError."""
    return discovery.list_resources(cluster.request("GET", f"/apis/{api_version}").document)
