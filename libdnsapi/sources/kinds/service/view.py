"""A Service with the objects that provide its addresses. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass

from libdnsapi.sources.kinds.service.model import EndpointSlice, KubernetesNode, KubernetesService, Pod, SliceEndpoint
from libdnsapi.sources.objects.claimant import Claimant

HEADLESS = "None"


@dataclass(frozen=True, slots=True)
class ServiceView:
    """A Service and all input for its evaluation. `pods` are by name, and None if they are not read."""

    claimant: Claimant
    service: KubernetesService
    slices: tuple[EndpointSlice, ...] = ()
    nodes: tuple[KubernetesNode, ...] = ()
    pods: Mapping[str, Pod] | None = None

    @property
    def publishes_members(self) -> bool:
        """True for a headless Service without an annotated target."""
        return self.claimant.declared is None and self.service.spec.cluster_ip == HEADLESS

    @property
    def has_pods(self) -> bool:
        """True if the Service publishes its endpoints, and at least one ready endpoint is a pod."""
        return self.publishes_members and any(member.pod for member in self.ready())

    def ready(self) -> list[SliceEndpoint]:
        """Return the members whose addresses may be used."""
        unready_too = self.service.spec.publish_not_ready_addresses
        addresses = [piece for piece in self.slices if piece.address_type in ("IPv4", "IPv6")]
        return [member for piece in addresses for member in piece.members if unready_too or member.is_ready]
